import { useState } from 'preact/hooks'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { createSubmitHandler } from './form.js'
import { ErrorAlert } from './problem.js'
import { useAsyncTaskState } from './use-task.js'

/** A form that asks for a new passphrase twice, and rejects one that is easy to guess. */
export function NewPassphraseForm({
  action,
  isRunning,
  onChosen,
}: {
  readonly action: string
  readonly isRunning: boolean
  readonly onChosen: (passphrase: string) => void
}) {
  const labels = dialogTranslations.value.settings
  const [fault, setFault] = useState<string | undefined>(undefined)
  const check = useAsyncTaskState()
  const choose = async (first: string, second: string | undefined) => {
    setFault(undefined)
    if (first !== second) return setFault(labels.differ)
    const { isGuessable } = await import('../passphrase-strength.js')
    if (isGuessable(first)) return setFault(labels.guessable)
    onChosen(first)
  }
  return (
    <form
      onSubmit={createSubmitHandler(({ first = '', second }) =>
        check.run(() => choose(first, second)),
      )}
    >
      <label>
        {labels.passphrase}
        <input type="password" name="first" required autocomplete="new-password" />
      </label>
      <label>
        {labels.passphraseAgain}
        <input type="password" name="second" required autocomplete="new-password" />
      </label>
      <ErrorAlert text={fault ?? check.problem} />
      <button type="submit" disabled={isRunning || check.isRunning}>
        {action}
      </button>
    </form>
  )
}
