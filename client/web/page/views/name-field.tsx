import { useSignal } from '@preact/signals'
import { useId } from 'preact/hooks'
import type { Account } from '../account/account.js'
import { parseTypedName, partialNameErrorText } from '../typed-names.js'
import { useNameGrammar } from './use-name-grammar.js'

interface NameFieldProps {
  readonly account: Account
  readonly label: string
  /** The name of the form field. */
  readonly name: string
  /** The initial value. */
  readonly known?: string | undefined
}

/** An input for an existing name. It reports an invalid name while the user types. */
export function ExistingNameInput(props: NameFieldProps) {
  const { account, label, name, known } = props
  const grammar = useNameGrammar(account)
  const problem = useSignal<string | undefined>(undefined)
  const id = useId()
  const validate = (typed: string) => {
    problem.value = partialNameErrorText(parseTypedName(typed), grammar)
  }
  return (
    <>
      <label>
        {label}
        <input
          name={name}
          required
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          defaultValue={known}
          aria-describedby={id}
          aria-invalid={problem.value !== undefined}
          onInput={(event) => validate(event.currentTarget.value)}
        />
      </label>
      <p id={id} class="answer fault" aria-live="polite">
        {problem.value}
      </p>
    </>
  )
}
