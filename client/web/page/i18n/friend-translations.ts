/** Translations for inviting friends. They are loaded with the component that shows them. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  title: 'Invite a friend',
  open: 'Send your link. Your friend chooses a name, and the chat with you opens.',
  needed: 'New people need an invitation to join this community.',
  asking: 'Loading …',
  left: (count: number) =>
    count === 0
      ? 'You have no invitations left this month.'
      : `You have ${count === 1 ? '1 invitation' : `${count} invitations`} left this month.`,
  create: 'Create an invitation',
  last: 'Your last invitation',
  once: 'It works for one person. Your friend chooses a name, and the chat with you opens.',
}

const german: typeof english = {
  title: 'Jemanden einladen',
  open: 'Schick deinen Link. Wer ihn öffnet, wählt einen Namen und landet im Chat mit dir.',
  needed: 'Wer neu in diese Community kommt, braucht eine Einladung.',
  asking: 'Wird geladen …',
  left: (count) =>
    count === 0
      ? 'Du hast diesen Monat keine Einladung mehr.'
      : `Du hast diesen Monat noch ${count === 1 ? 'eine Einladung' : `${count} Einladungen`}.`,
  create: 'Einladung erstellen',
  last: 'Deine letzte Einladung',
  once: 'Sie gilt für eine Person. Wer sie öffnet, wählt einen Namen und landet im Chat mit dir.',
}

export const friendTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
