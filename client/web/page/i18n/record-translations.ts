/** Translations for the records on a contact's card. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  title: 'Public records',
  about: (name: string) => `${name} has published these. Nobody has checked what they say.`,
  expired: 'The public records of this name have expired.',
  unverified: 'Could not check whether this name has valid public records.',
}

const german: typeof english = {
  title: 'Öffentliche Einträge',
  about: (name) => `${name} hat sie veröffentlicht. Niemand hat ihren Inhalt geprüft.`,
  expired: 'Die öffentlichen Einträge dieses Namens sind abgelaufen.',
  unverified: 'Ob dieser Name gültige öffentliche Einträge hat, ließ sich nicht prüfen.',
}

export const recordTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
