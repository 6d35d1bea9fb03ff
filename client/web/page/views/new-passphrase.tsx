import { useState } from 'preact/hooks'
import { translations } from '../i18n/translations.js'
import { submitHandler } from './form.js'
import { Problem } from './problem.js'
import { useTask } from './use-task.js'

/** A form that asks for a new passphrase twice, and rejects one that is easy to guess. */
export function NewPassphrase({
  action,
  isRunning,
  onChosen,
}: {
  readonly action: string
  readonly isRunning: boolean
  readonly onChosen: (passphrase: string) => void
}) {
  const labels = translations.value.settings
  const [fault, setFault] = useState<string | undefined>(undefined)
  const check = useTask()
  const choose = async (first: string, second: string | undefined) => {
    setFault(undefined)
    if (first !== second) return setFault(labels.differ)
    const { isGuessable } = await import('../passphrase-strength.js')
    if (isGuessable(first)) return setFault(labels.guessable)
    onChosen(first)
  }
  return (
    <form
      onSubmit={submitHandler(({ first = '', second }) => check.run(() => choose(first, second)))}
    >
      <label>
        {labels.passphrase}
        <input type="password" name="first" required autocomplete="new-password" />
      </label>
      <label>
        {labels.passphraseAgain}
        <input type="password" name="second" required autocomplete="new-password" />
      </label>
      <Problem text={fault ?? check.problem} />
      <button type="submit" disabled={isRunning || check.isRunning}>
        {action}
      </button>
    </form>
  )
}
