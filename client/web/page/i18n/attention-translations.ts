/** Translations for the notification of message requests, and for the mark of an unread mention. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  request: 'You have a new message request.',
  mentioned: 'You were mentioned',
}

const german: typeof english = {
  request: 'Du hast eine neue Nachrichtenanfrage.',
  mentioned: 'Du wurdest erwähnt',
}

export const attentionTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
