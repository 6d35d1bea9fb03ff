/** Translations for suspended names, loaded with their notices. */
import { computed, type ReadonlySignal } from '@preact/signals'
import type { SuspensionReason } from '../../../library/browser.js'
import { language } from './translations.js'

const english = {
  ownTitle: 'Your name is suspended',
  own: (date: string) => `The operators of this community suspended your name on ${date}.`,
  ownEffects:
    'You cannot send or receive messages. You can still read your chats, remove devices and make a backup.',
  ask: 'To ask about it, contact:',
  askInviter: 'To ask about it, contact the person who invited you.',
  reportsTo: (name: string) => `${name}, from a name that is not suspended`,
  other: (name: string, date: string) =>
    `The operators of this community suspended ${name} on ${date}.`,
  otherEffects: (name: string) =>
    `New messages from ${name} are hidden, and ${name} receives none.`,
  reason: (reason: string) => `Reason: ${reason}.`,
  reasons: {
    other: 'not given',
    spam: 'spam',
    harassment: 'harassment',
    impersonation: 'impersonation',
    'offensive-name': 'offensive name',
    'illegal-content': 'illegal content',
    compromised: 'the name may be in the wrong hands',
  } satisfies Record<SuspensionReason, string>,
}

const german: typeof english = {
  ownTitle: 'Dein Name ist gesperrt',
  own: (date) => `Die Betreiber dieser Community haben deinen Namen am ${date} gesperrt.`,
  ownEffects:
    'Du kannst keine Nachrichten senden oder empfangen. Du kannst weiterhin deine Chats lesen, Geräte entfernen und eine Sicherung erstellen.',
  ask: 'Bei Fragen wende dich an:',
  askInviter: 'Bei Fragen wende dich an die Person, die dich eingeladen hat.',
  reportsTo: (name) => `${name}, von einem Namen aus, der nicht gesperrt ist`,
  other: (name, date) => `Die Betreiber dieser Community haben ${name} am ${date} gesperrt.`,
  otherEffects: (name) =>
    `Neue Nachrichten von ${name} werden ausgeblendet, und ${name} erhält keine.`,
  reason: (reason) => `Grund: ${reason}.`,
  reasons: {
    other: 'nicht angegeben',
    spam: 'Spam',
    harassment: 'Belästigung',
    impersonation: 'Vortäuschen einer fremden Identität',
    'offensive-name': 'anstößiger Name',
    'illegal-content': 'rechtswidrige Inhalte',
    compromised: 'Der Name ist möglicherweise in falschen Händen',
  },
}

export const suspensionTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
