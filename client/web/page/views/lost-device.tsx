/** The form for a lost or stolen device: it gives the name a new owner key and removes all other devices. */

import { useEffect, useState } from 'preact/hooks'
import type { Device, LossOptions } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import type { AccountSession } from '../page.js'
import { BackupFields } from './backup-fields.js'
import { ErrorAlert } from './problem.js'
import { RecoverNameForm } from './recover-name.js'
import { useAsyncTaskState } from './use-task.js'

interface LostDeviceProps {
  readonly session: AccountSession
  /** Called with the remaining devices. */
  readonly onDropped: (devices: readonly Device[]) => void
}

export function RemoveLostDevicesForm({ session, onDropped }: LostDeviceProps) {
  const { loss } = deviceTranslations.value
  const { account, reminders: keeping } = session
  const [isOwner, setOwner] = useState(true)
  const [isDone, setDone] = useState(false)
  const task = useAsyncTaskState()
  useEffect(() => {
    void keeping.words().then((phrase) => setOwner(phrase !== undefined))
  }, [keeping])
  const removeOtherDevices = (options: LossOptions) =>
    task.run(async () => {
      onDropped(await (await account.waitForOnlineRookery()).devices.lost(options))
      await keeping.recordKeyReplaced()
      setOwner(true)
      setDone(true)
    })
  const submit = (form: HTMLFormElement) => {
    if (isOwner) return removeOtherDevices({})
    const formData = new FormData(form)
    const backup = formData.get('file')
    const passphrase = String(formData.get('passphrase'))
    return backup instanceof File ? removeOtherDevices({ backup, passphrase }) : undefined
  }
  return (
    <details>
      <summary>{loss.title}</summary>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          void submit(event.currentTarget)
        }}
      >
        <p>{loss.text}</p>
        <p>{loss.thief}</p>
        {!isOwner && (
          <>
            <p>{loss.elsewhere}</p>
            <BackupFields />
          </>
        )}
        <ErrorAlert text={task.problem} />
        <p role="status" class={isDone ? 'good' : ''}>
          {task.isRunning && loss.running}
          {isDone && loss.done}
        </p>
        <button type="submit" class="danger" disabled={task.isRunning}>
          {loss.drop}
        </button>
      </form>
      {!isOwner && <RecoverNameForm session={session} name={account.name.value} />}
    </details>
  )
}
