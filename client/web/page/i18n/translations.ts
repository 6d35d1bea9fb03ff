/** Selects the user's language, provides its translations, and turns errors into translated text. */
import { computed, type ReadonlySignal, signal } from '@preact/signals'
import { describeReason, type Reason, reasonOf } from '../../../library/browser.js'
import { isQuotaExceeded } from '../../../library/browser-storage.js'
import { settings, updateAndSaveSettings } from '../account/settings.js'
import { english, type Translations } from './english.js'

interface Language {
  /** The language's name in that language. */
  readonly name: string
  readonly load: () => Promise<Translations>
}

/** The available languages, by tag. All but English are loaded on demand. */
export const languages: Readonly<Record<string, Language>> = {
  en: { name: 'English', load: async () => english },
  de: { name: 'Deutsch', load: async () => (await import('./german.js')).german },
}

const active = signal<{ readonly tag: string; readonly words: Translations }>({
  tag: 'en',
  words: english,
})

const languageOf = (tag: string) => tag.slice(0, 2).toLowerCase()

function preferredLanguageTag(): string {
  const preferred = [settings.value.language ?? [], navigator.languages].flat()
  return preferred.map(languageOf).find((tag) => tag in languages) ?? 'en'
}

/**
 * Loads and activates the translations of the user's preferred language.
 * @throws TypeError if they cannot be fetched.
 */
export async function loadPreferredLanguage(): Promise<void> {
  const tag = preferredLanguageTag()
  const words = (await languages[tag]?.load()) ?? english
  // The user may have chosen another language while this one was loading.
  if (tag === preferredLanguageTag()) active.value = { tag, words }
}

/**
 * Saves the user's choice of language and activates it.
 * @throws TypeError as `loadPreferredLanguage` does.
 */
export async function saveAndActivateLanguage(tag: string): Promise<void> {
  await updateAndSaveSettings({ language: tag })
  await loadPreferredLanguage()
}

/** The tag of the active language, for the `lang` attribute. */
export const language: ReadonlySignal<string> = computed(() => active.value.tag)

/** The locale for formatting dates and times: the active language, with the region if the browser reports one. */
export const locale: ReadonlySignal<string> = computed(
  () => navigator.languages.find((tag) => languageOf(tag) === language.value) ?? language.value,
)

export const translations: ReadonlySignal<Translations> = computed(() => active.value.words)

/** Returns undefined if there is no code, or the user's language has no entry for it. */
function findTranslationByErrorCode(reason: Reason | undefined): string | undefined {
  const { reasons } = translations.value
  return reason !== undefined && reason.code in reasons
    ? describeReason(reason, reasons)
    : undefined
}

/** Returns the text to show for an error: a translation if the error is known, otherwise its original message. */
export function errorDisplayText(error: unknown): string {
  if (isQuotaExceeded(error)) return translations.value.diskFull.problem
  const code = error instanceof Error && 'code' in error ? String(error.code) : ''
  const message = error instanceof Error ? error.message : String(error)
  const { problems, otherProblem } = translations.value
  return (
    findTranslationByErrorCode(reasonOf(error)) ?? problems[code] ?? otherProblem(code, message)
  )
}

/**
 * The reasons that `errorToMarkedDeliveryReason` has already translated. There are few distinct ones, so the set stays small.
 */
const translatedReasons = new Set<string>()

/**
 * Translates an error for a delivery state that the page creates itself, and marks the result so that `translateStateReason`
 * leaves it unchanged.
 */
export function errorToMarkedDeliveryReason(error: unknown): string {
  const text = errorDisplayText(error)
  translatedReasons.add(text)
  return text
}

/**
 * Translates a reason that the library reports with a state. Returns undefined if the active language has no
 * translation.
 */
export function translateStateReason(reason: string, coded = reasonOf(reason)): string | undefined {
  const isReadable = language.value === 'en' || translatedReasons.has(reason)
  return findTranslationByErrorCode(coded) ?? (isReadable ? reason : undefined)
}
