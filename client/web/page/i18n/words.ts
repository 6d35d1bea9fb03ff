/** Selects the user's language, provides its translations, and turns errors into translated text. */
import { computed, type ReadonlySignal, signal } from '@preact/signals'
import { describeReason, reasonOf } from '../../../library/browser.js'
import { isNoRoom } from '../../../library/browser-storage.js'
import { changeSettings, settings } from '../account/settings.js'
import { english, type Words } from './english.js'

interface Language {
  /** The language's name in that language. */
  readonly name: string
  readonly load: () => Promise<Words>
}

/** The available languages, by tag. All but English are loaded on demand. */
export const languages: Readonly<Record<string, Language>> = {
  en: { name: 'English', load: async () => english },
  de: { name: 'Deutsch', load: async () => (await import('./german.js')).german },
}

const shown = signal<{ readonly tag: string; readonly words: Words }>({ tag: 'en', words: english })

const languageOf = (tag: string) => tag.slice(0, 2).toLowerCase()

function wishedTag(): string {
  const wished = [settings.value.language ?? [], navigator.languages].flat()
  return wished.map(languageOf).find((tag) => tag in languages) ?? 'en'
}

/**
 * Loads and activates the translations of the user's preferred language.
 * @throws TypeError if they cannot be fetched.
 */
export async function showLanguage(): Promise<void> {
  const tag = wishedTag()
  const words = (await languages[tag]?.load()) ?? english
  // The user may have chosen another language while this one was loading.
  if (tag === wishedTag()) shown.value = { tag, words }
}

/**
 * Saves the user's choice of language and activates it.
 * @throws TypeError as `loadPreferredLanguage` does.
 */
export async function chooseLanguage(tag: string): Promise<void> {
  await changeSettings({ language: tag })
  await showLanguage()
}

/** The tag of the active language, for the `lang` attribute. */
export const language: ReadonlySignal<string> = computed(() => shown.value.tag)

/** The locale for formatting dates and times: the active language, with the region if the browser reports one. */
export const locale: ReadonlySignal<string> = computed(
  () => navigator.languages.find((tag) => languageOf(tag) === language.value) ?? language.value,
)

export const words: ReadonlySignal<Words> = computed(() => shown.value.words)

/** Returns undefined if the error or text has no code, or the user's language has no entry for it. */
function translatedReason(source: unknown): string | undefined {
  const reason = reasonOf(source)
  const { reasons } = words.value
  return reason !== undefined && reason.code in reasons
    ? describeReason(reason, reasons)
    : undefined
}

/** Returns the text to show for an error: a translation if the error is known, otherwise its original message. */
export function problemText(error: unknown): string {
  if (isNoRoom(error)) return words.value.diskFull.problem
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  const message = error instanceof Error ? error.message : String(error)
  const { problems, otherProblem } = words.value
  return translatedReason(error) ?? problems[code] ?? otherProblem(code, message)
}

/**
 * The reasons that `translatedReasonOf` has already translated. There are few distinct ones, so the set stays small.
 */
const ownReasons = new Set<string>()

/**
 * Translates an error for a delivery state that the page creates itself, and marks the result so that `reasonText`
 * leaves it unchanged.
 */
export function ownReason(error: unknown): string {
  const text = problemText(error)
  ownReasons.add(text)
  return text
}

/**
 * Translates a reason that the library reports with a state. Returns undefined if the active language has no
 * translation.
 */
export function reasonText(sentence: string): string | undefined {
  const isReadable = language.value === 'en' || ownReasons.has(sentence)
  return translatedReason(sentence) ?? (isReadable ? sentence : undefined)
}
