/** Translations for the user's notes to self. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  title: 'Notes to self',
  audience: 'Only for you',
  about: 'Only your own devices can read these notes. Nobody else can join them.',
  deleteTitle: 'Delete your notes?',
}

const german: typeof english = {
  title: 'Notizen an mich',
  audience: 'Nur für dich',
  about: 'Nur deine eigenen Geräte können diese Notizen lesen. Niemand sonst kann ihnen beitreten.',
  deleteTitle: 'Deine Notizen löschen?',
}

export const notesTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
