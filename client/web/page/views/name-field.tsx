import { useSignal } from '@preact/signals'
import { useId } from 'preact/hooks'
import type { Account } from '../account/account.js'
import { parseTypedName, parseTypedNames, partialNameErrorText } from '../typed-names.js'
import { useNameGrammar } from './use-name-grammar.js'

interface NameFieldProps {
  readonly account: Account
  readonly label: string
  /** The name of the form field. */
  readonly name: string
  /** The initial value. */
  readonly known?: string | undefined
  /** Whether the field accepts several names, separated by spaces. */
  readonly isList?: boolean
  readonly isRequired?: boolean
}

/** An input for existing names. It reports an invalid name while the user types. */
export function ExistingNameInput(props: NameFieldProps) {
  const { account, label, name, known, isList = false, isRequired = true } = props
  const grammar = useNameGrammar(account)
  const problem = useSignal<string | undefined>(undefined)
  const id = useId()
  const validate = (typed: string) => {
    const names = isList ? parseTypedNames(typed) : [parseTypedName(typed)]
    problem.value = names
      .map((one) => partialNameErrorText(one, grammar))
      .find((fault) => fault !== undefined)
  }
  return (
    <>
      <label>
        {label}
        <input
          name={name}
          required={isRequired}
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
