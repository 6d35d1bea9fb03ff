/** Translations for reports of abuse, loaded with their dialog. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  title: (name: string) => `Report ${name}`,
  asking: 'Finding out who receives reports …',
  nobody: 'The operators of this community have not announced anybody who receives reports.',
  retry: 'Try again',
  recipient: (to: string) =>
    `The operators receive reports at the name “${to}”. Yours is sent as an end-to-end encrypted message under your name.`,
  messages: 'Messages to include',
  contents: 'Earlier versions of edited messages are included. Files are only named.',
  comment: 'What happened? (optional)',
  noProof: 'A report does not prove who wrote the messages.',
  send: (to: string) => `Send to ${to}`,
}

const german: typeof english = {
  title: (name) => `${name} melden`,
  asking: 'Es wird geprüft, wer Meldungen erhält …',
  nobody: 'Die Betreiber dieser Community haben niemanden benannt, der Meldungen erhält.',
  retry: 'Erneut versuchen',
  recipient: (to) =>
    `Die Betreiber erhalten Meldungen unter dem Namen „${to}“. Deine wird unter deinem Namen als Ende-zu-Ende-verschlüsselte Nachricht gesendet.`,
  messages: 'Diese Nachrichten mitsenden',
  contents:
    'Frühere Fassungen bearbeiteter Nachrichten werden mitgesendet. Dateien werden nur genannt.',
  comment: 'Was ist passiert? (optional)',
  noProof: 'Eine Meldung beweist nicht, wer die Nachrichten geschrieben hat.',
  send: (to) => `An ${to} senden`,
}

export const abuseReportTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
