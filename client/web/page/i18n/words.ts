/** The words of the language that the user reads. */
import { computed, type ReadonlySignal, signal } from '@preact/signals'
import { describeReason, reasonOf } from '../../../library/browser.js'
import { isNoRoom } from '../../../library/browser-storage.js'
import { changeSettings, settings } from '../account/settings.js'
import { english, type Words } from './english.js'

interface Language {
  /** As its readers call it. */
  readonly name: string
  readonly load: () => Promise<Words>
}

/** By their tags. All but English are fetched when somebody reads them. */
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

/** Fetches the words of the language that the user wants, and shows them. @throws TypeError when they are out of reach */
export async function showLanguage(): Promise<void> {
  const tag = wishedTag()
  const words = (await languages[tag]?.load()) ?? english
  // Somebody may have chosen another one meanwhile.
  if (tag === wishedTag()) shown.value = { tag, words }
}

/** @throws TypeError as `showLanguage` */
export async function chooseLanguage(tag: string): Promise<void> {
  await changeSettings({ language: tag })
  await showLanguage()
}

/** Its tag, for `lang`. */
export const language: ReadonlySignal<string> = computed(() => shown.value.tag)

/** With the country, where the browser tells it: for dates and times. */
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

/** What went wrong, in the user's language where it is a known kind, or else as it was told. */
export function problemText(error: unknown): string {
  if (isNoRoom(error)) return words.value.diskFull.problem
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  const message = error instanceof Error ? error.message : String(error)
  const { problems, otherProblem } = words.value
  return translatedReason(error) ?? problems[code] ?? otherProblem(code, message)
}

/** Reasons that are in the user's language already. There are few different ones. */
const ownReasons = new Set<string>()

/** `problemText` for a state that the page makes itself: `reasonText` leaves it as it is. */
export function ownReason(error: unknown): string {
  const text = problemText(error)
  ownReasons.add(text)
  return text
}

/** A reason that the library gives beside a state. Undefined: the user's language does not have it. */
export function reasonText(sentence: string): string | undefined {
  const isReadable = language.value === 'en' || ownReasons.has(sentence)
  return translatedReason(sentence) ?? (isReadable ? sentence : undefined)
}
