/** The contact picker of New chat, New group and Add members: a field that searches known people, and also takes other names. */
import { useEffect, useId, useState } from 'preact/hooks'
import { dialogTranslations } from '../i18n/dialog-translations.js'
import { knownPeople, matchesPerson, withoutSearchFor } from '../known-people.js'
import type { AccountSession } from '../page.js'
import { parseTypedName, parseTypedNames, partialNameErrorText } from '../typed-names.js'
import { PersonAvatar, PersonName } from './avatar.js'
import type { FormValues } from './form.js'
import { useNameGrammar } from './use-name-grammar.js'

interface ContactPickerProps {
  readonly session: AccountSession
  readonly label: string
  /** If set, the user picks one person, by a click or in the form field `typed`. Otherwise `pickedNames` returns several. */
  readonly onPick?: (name: string) => void
  /** The people who are not offered, because they are members already. */
  readonly members?: readonly string[]
  readonly isRequired?: boolean
}

/** Returns the ticked and the typed names of a submitted form. They are not validated. */
export function pickedNames({ ticked, typed }: FormValues): string[] {
  return [...new Set([...parseTypedNames(ticked), ...parseTypedNames(typed)])]
}

export function ContactPicker(props: ContactPickerProps) {
  const { session, label, onPick, members = [], isRequired = true } = props
  const { account, chats, profiles } = session
  const { picker } = dialogTranslations.value
  const grammar = useNameGrammar(account)
  const problemId = useId()
  const [typed, setTyped] = useState('')
  const [chosen, setChosen] = useState<readonly string[]>([])
  const isAddable = (name: string): boolean =>
    name !== account.name.value && !members.includes(name)
  // Removes the people who have been added from the form.
  useEffect(() => {
    if (members.length === 0) return
    setChosen((names) => names.filter(isAddable))
    setTyped((text) => (parseTypedNames(text).some(isAddable) ? text : ''))
  }, [members.join()])

  const conversations = chats.ordered.value.map(({ conversation }) => conversation)
  const people = knownPeople(conversations, chats.contacts.value).filter(isAddable)
  const ticked = people.filter((name) => chosen.includes(name))
  const namesOf = (name: string): string =>
    `${profiles.byName.value.get(name)?.displayName ?? ''} ${name}`
  const words = onPick ? [parseTypedName(typed)] : parseTypedNames(typed)
  const query = onPick ? typed : (words.at(-1) ?? '')
  const found = people.filter((name) => matchesPerson(namesOf(name), query))
  // If a new name was typed into a list, the user can still tick anybody.
  const shown =
    found.length === 0 && !onPick
      ? people
      : people.filter((name) => found.includes(name) || ticked.includes(name))
  // A search for a display name may contain characters that no registered name has.
  const problem =
    found.length > 0
      ? undefined
      : words.map((word) => partialNameErrorText(word, grammar)).find(Boolean)
  // A word that finds a known person must not add the stranger who has exactly that name.
  const searchWord = (onPick ? [] : words).find(
    (word) =>
      !people.includes(word) &&
      !typed.toLowerCase().includes(`@${word}`) &&
      people.some((name) => matchesPerson(namesOf(name), word)),
  )
  const toggle = (name: string): void => {
    if (ticked.includes(name)) setChosen(ticked.filter((other) => other !== name))
    else {
      setChosen([...ticked, name])
      setTyped(
        withoutSearchFor(namesOf(name), words)
          .map((word) => `${word} `)
          .join(''),
      )
    }
  }
  return (
    <div class="contact-picker">
      <label>
        {label}
        <input
          ref={(input) => input?.setCustomValidity(searchWord ? picker.tick(searchWord) : '')}
          name="typed"
          required={isRequired && ticked.length === 0}
          autocomplete="off"
          autocapitalize="none"
          spellcheck={false}
          placeholder={people.length > 0 ? picker.search : undefined}
          value={typed}
          aria-describedby={problemId}
          aria-invalid={problem !== undefined}
          onInput={(event) => setTyped(event.currentTarget.value)}
        />
      </label>
      {!onPick && <input type="hidden" name="ticked" value={ticked.join(' ')} />}
      <p id={problemId} class="answer fault" aria-live="polite">
        {problem}
      </p>
      <ul aria-label={picker.people} hidden={shown.length === 0}>
        {shown.map((name) => (
          <li key={name}>
            {onPick ? (
              <button type="button" class="item" onClick={() => onPick(name)}>
                <PersonAvatar session={session} name={name} />
                <PersonName session={session} name={name} />
              </button>
            ) : (
              <label class="item">
                <input
                  type="checkbox"
                  checked={ticked.includes(name)}
                  onChange={() => toggle(name)}
                />
                <PersonAvatar session={session} name={name} />
                <PersonName session={session} name={name} />
              </label>
            )}
          </li>
        ))}
      </ul>
    </div>
  )
}
