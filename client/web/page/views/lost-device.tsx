/** The form for a lost or stolen device: it gives the name a new owner key and removes all other devices. */

import { useState } from 'preact/hooks'
import type { Device, LossOptions, NewKeyOptions } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { paperKeyTranslations } from '../i18n/paper-key-translations.js'
import type { AccountSession } from '../page.js'
import { BackupFields } from './backup-fields.js'
import { confirmDeviceRemoval } from './confirm-device-removal.js'
import { createPaperKey } from './paper-key-dialogs.js'
import { ErrorAlert } from './problem.js'
import { RecoverNameForm } from './recover-name.js'
import { runAsOwner, useOwnerKeyLocation } from './run-as-owner.js'
import { useAsyncTaskState } from './use-task.js'
import { PaperChoice, requireValidWords, WordsField } from './words-fields.js'

interface LostDeviceProps {
  readonly session: AccountSession
  /** Called with the remaining devices. */
  readonly onDropped: (devices: readonly Device[]) => void
}

export function RemoveLostDevicesForm({ session, onDropped }: LostDeviceProps) {
  const { loss, recovering } = deviceTranslations.value
  const { account, reminders: keeping } = session
  const labels = paperKeyTranslations.value
  const [doneText, setDoneText] = useState<string | undefined>(undefined)
  const task = useAsyncTaskState()
  const location = useOwnerKeyLocation(account, task)
  const isElsewhere = location === 'elsewhere'
  const submit = (form: HTMLFormElement) =>
    task.run(async () => {
      setDoneText(undefined)
      const values = new FormData(form)
      const backup = values.get('file')
      const words = values.has('words')
        ? [await requireValidWords(String(values.get('words')))]
        : []
      const drop = async (options: LossOptions) =>
        onDropped(await (await account.waitForOnlineRookery()).devices.lost(options))
      const change = (newKey: NewKeyOptions) =>
        backup instanceof File
          ? drop({ ...newKey, backup, passphrase: String(values.get('passphrase')) })
          : runAsOwner((options) => drop({ ...options, ...newKey }), words)
      if (!values.has('paper')) await change({ storesNewKey: true })
      else if (
        !(await createPaperKey(account.name.value ?? '', (newWords) => change({ newWords })))
      )
        return
      form.reset()
      await keeping.recordKeyReplaced()
      setDoneText(values.has('paper') ? labels.done : loss.done)
    })
  return (
    <details>
      <summary>{loss.title}</summary>
      <form
        onSubmit={async (event) => {
          event.preventDefault()
          const form = event.currentTarget
          if (await confirmDeviceRemoval('others')) await submit(form)
        }}
      >
        <p>{loss.text}</p>
        {location === 'paper' ? <WordsField label={labels.present} /> : <p>{loss.thief}</p>}
        {isElsewhere && (
          <>
            <p>{loss.elsewhere}</p>
            <BackupFields />
          </>
        )}
        <PaperChoice isDefault={location === 'paper' || location === 'pending'} />
        <ErrorAlert text={task.problem} />
        <p role="status" class={doneText ? 'good' : ''}>
          {task.isRunning && loss.running}
          {doneText}
        </p>
        <button type="submit" class="danger" disabled={task.isRunning}>
          {loss.drop}
        </button>
      </form>
      {isElsewhere && (
        <>
          <h3>{recovering.title}</h3>
          <RecoverNameForm session={session} name={account.name.value} />
        </>
      )}
    </details>
  )
}
