/** The form that recovers a name from its recovery phrase, and makes this browser its only device. */
import { useSignal } from '@preact/signals'
import { ClientError } from '../../../library/browser.js'
import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { expectPerson, nameIn } from '../typed-names.js'
import { submitted } from './form.js'
import { NameField } from './name-field.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

interface WordsOpenerProps {
  readonly session: Session
  /** The name to recover, if it is already known. */
  readonly name: string | undefined
}

export function WordsOpener({ session: { account, keeping }, name: known }: WordsOpenerProps) {
  const { recovering } = words.value
  const task = useTask()
  const text = useSignal('')
  const open = async (typed: string) => {
    const name = expectPerson(nameIn(typed))
    const { findWordsFault } = await import('../../../library/browser-words.js')
    const fault = findWordsFault(text.value)
    if (fault !== undefined) throw new Error(recovering.fault(fault))
    const rookery = await account.online()
    try {
      await rookery.recover(text.value, { name })
    } catch (error) {
      const code = error instanceof ClientError ? error.code : undefined
      if (code === 'not-owner') throw new Error(recovering.otherName(name))
      if (code === 'superseded') throw new Error(recovering.replaced(name))
      throw error
    }
    await keeping.keyReplaced()
    account.spoken(name)
  }
  return (
    <form onSubmit={submitted(({ name }) => task.run(() => open(name ?? '')))}>
      <h2>{recovering.title}</h2>
      <p>{recovering.text}</p>
      <NameField account={account} label={recovering.name} name="name" known={known} />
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
      <Problem text={task.problem} />
      {task.isRunning && <p role="status">{recovering.running}</p>}
      <button type="submit" disabled={task.isRunning}>
        {recovering.open}
      </button>
    </form>
  )
}
