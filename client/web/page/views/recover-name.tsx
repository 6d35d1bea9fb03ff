/** The form that recovers a name from its recovery phrase, and makes this browser its only device. */

import { ClientError, type NewKeyOptions } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import type { AccountSession } from '../page.js'
import { parseTypedName, requirePossibleName } from '../typed-names.js'
import { confirmDeviceRemoval } from './confirm-device-removal.js'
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

/** @throws Error with a translated message if the name or the words are invalid. */
async function parseNameAndWords({
  name = '',
  words,
}: FormValues): Promise<{ name: string; words: string }> {
  return { name: requirePossibleName(parseTypedName(name)), words: await requireValidWords(words) }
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
  const replaceKey = async (values: FormValues) => {
    const { name, words } = await parseNameAndWords(values)
    if (values.paper === undefined) await recover(name, words, { storesNewKey: true })
    else if (!(await createPaperKey(name, (newWords) => recover(name, words, { newWords })))) return
    await keeping.recordKeyReplaced()
    account.setActiveName(name)
  }
  const submit = async (values: FormValues) => {
    const isValid = await task.run(() => parseNameAndWords(values))
    if (isValid && (await confirmDeviceRemoval('others'))) await task.run(() => replaceKey(values))
  }
  return (
    <form onSubmit={createSubmitHandler(submit)}>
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
