/**
 * Translations for problem reports, loaded with the settings. The report itself is always in English, for the person
 * who helps.
 */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  title: 'Problem report',
  text: 'Shows how this page is working, without names, messages, keys or addresses. Nothing is sent: read the report, then copy it for the person helping you.',
  show: 'Show the report',
  making: 'Checking your home nodes …',
}

const german: typeof english = {
  title: 'Fehlerbericht',
  text: 'Der Bericht zeigt den Zustand dieser Seite, ohne Namen, Nachrichten, Schlüssel oder Adressen. Nichts wird gesendet: Lies ihn, und kopiere ihn für die Person, die dir hilft. Er ist auf Englisch.',
  show: 'Bericht anzeigen',
  making: 'Deine Heimatknoten werden geprüft …',
}

export const reportTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
