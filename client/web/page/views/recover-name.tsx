/** The form that recovers a name from its recovery phrase, and makes this browser its only device. */

import { ClientError, type NewKeyOptions } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import type { AccountSession } from '../page.js'
import { parseTypedName, requirePossibleName } from '../typed-names.js'
import { createSubmitHandler, type FormValues } from './form.js'
import { ExistingNameInput } from './name-field.js'
import { createPaperKey } from './paper-key-dialogs.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'
import { PaperChoice, requireValidWords, WordsField } from './words-fields.js'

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
  const recover = async (name: string, words: string, options: NewKeyOptions) => {
    const rookery = await account.waitForOnlineRookery()
    try {
      await rookery.recover(words, { name, ...options })
    } catch (error) {
      const code = error instanceof ClientError ? error.code : undefined
      if (code === 'not-owner') throw new Error(recovering.otherName(name))
      if (code === 'superseded') throw new Error(recovering.replaced(name))
      throw error
    }
  }
  const submit = async ({ name: typed = '', words: text, paper }: FormValues) => {
    const name = requirePossibleName(parseTypedName(typed))
    const words = await requireValidWords(text)
    if (paper === undefined) await recover(name, words, { storesNewKey: true })
    else if (!(await createPaperKey(name, (newWords) => recover(name, words, { newWords })))) return
    await keeping.recordKeyReplaced()
    account.setActiveName(name)
  }
  return (
    <form onSubmit={createSubmitHandler((values) => task.run(() => submit(values)))}>
      <h2>{recovering.title}</h2>
      <p>{recovering.text}</p>
      <ExistingNameInput account={account} label={recovering.name} name="name" known={known} />
      <WordsField label={recovering.words} />
      <PaperChoice isDefault />
      <ErrorAlert text={task.problem} />
      {task.isRunning && <p role="status">{recovering.running}</p>}
      <button type="submit" disabled={task.isRunning}>
        {recovering.open}
      </button>
    </form>
  )
}
