/** The parts of a form that show 24 words, read them, or ask where a new key is kept. */
import { checkRecoveryPhrase } from '../../../library/browser.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { paperKeyTranslations } from '../i18n/paper-key-translations.js'

/** Shows everything that belongs on the user's sheet. */
export function WordsSheet({
  name,
  words,
}: {
  readonly name: string
  readonly words: readonly string[]
}) {
  return (
    <>
      <p class="paper-name">
        <strong>{name}</strong> {location.host}
        {location.pathname.replace(/\/$/, '')}
      </p>
      <ol class="words" lang="en" translate={false}>
        {words.map((word, i) => (
          <li key={i}>{word}</li>
        ))}
      </ol>
      <p class="hint">{deviceTranslations.value.paper.secret}</p>
    </>
  )
}

/** The field `words`. Its attributes ask the browser neither to remember the text nor to send it to a spelling service. */
export function WordsField({ label }: { readonly label: string }) {
  return (
    <label>
      {label}
      <textarea
        name="words"
        rows={5}
        required
        autocomplete="off"
        autocapitalize="none"
        spellcheck={false}
        lang="en"
      />
    </label>
  )
}

/**
 * Returns typed words in their normal form.
 * @throws Error with a translated message if they are no valid phrase.
 */
export async function requireValidWords(text = ''): Promise<string> {
  const { words, problem } = await checkRecoveryPhrase(text)
  if (problem !== undefined) throw new Error(deviceTranslations.value.recovering.fault(problem))
  return words.join(' ')
}

/** The checkbox `paper`. */
export function PaperChoice({ isDefault }: { readonly isDefault: boolean }) {
  return (
    <label class="check">
      <input type="checkbox" name="paper" defaultChecked={isDefault} />
      {paperKeyTranslations.value.choice}
    </label>
  )
}
