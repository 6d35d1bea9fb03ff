/** The form that recovers a name from its recovery phrase, and makes this browser its only device. */

import { useSignal } from '@preact/signals'
import { ClientError, checkRecoveryPhrase } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import type { AccountSession } from '../page.js'
import { parseTypedName, requirePossibleName } from '../typed-names.js'
import { createSubmitHandler } from './form.js'
import { ExistingNameInput } from './name-field.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

interface RecoverNameProps {
  readonly session: AccountSession
  /** The name to recover, if it is already known. */
  readonly name: string | undefined
}

export function RecoverNameForm({
  session: { account, reminders: keeping },
  name: known,
}: RecoverNameProps) {
  const { recovering } = deviceTranslations.value
  const task = useAsyncTaskState()
  const text = useSignal('')
  const recover = async (typed: string) => {
    const name = requirePossibleName(parseTypedName(typed))
    const { problem } = await checkRecoveryPhrase(text.value)
    if (problem !== undefined) throw new Error(recovering.fault(problem))
    const rookery = await account.waitForOnlineRookery()
    try {
      await rookery.recover(text.value, { name })
    } catch (error) {
      const code = error instanceof ClientError ? error.code : undefined
      if (code === 'not-owner') throw new Error(recovering.otherName(name))
      if (code === 'superseded') throw new Error(recovering.replaced(name))
      throw error
    }
    await keeping.recordKeyReplaced()
    account.setActiveName(name)
  }
  return (
    <form onSubmit={createSubmitHandler(({ name }) => task.run(() => recover(name ?? '')))}>
      <h2>{recovering.title}</h2>
      <p>{recovering.text}</p>
      <ExistingNameInput account={account} label={recovering.name} name="name" known={known} />
      <label>
        {recovering.words}
        <textarea
          rows={5}
          required
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          lang="en"
          value={text.value}
          onInput={(event) => {
            text.value = event.currentTarget.value
          }}
        />
      </label>
      <ErrorAlert text={task.problem} />
      {task.isRunning && <p role="status">{recovering.running}</p>}
      <button type="submit" disabled={task.isRunning}>
        {recovering.open}
      </button>
    </form>
  )
}
