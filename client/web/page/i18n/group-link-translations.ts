/** Translations for group links and join requests. They are loaded with the dialogs that show them. */
import { computed, type ReadonlySignal } from '@preact/signals'
import type { GroupEntry } from '../../../library/browser.js'
import { language } from './translations.js'

const english = {
  title: 'Group link',
  none: 'Create a link to let people join by themselves.',
  make: 'Create link',
  who: 'Who can join with the link',
  entries: {
    known: 'Members’ contacts right away, others with approval',
    'by-hand': 'Only people a member approves',
    anybody: 'Anyone with the link',
  } as Readonly<Record<GroupEntry, string>>,
  /** Replaces `entries` in a group in which only admins can add people. */
  restrictedEntries: {
    known: 'Admins’ contacts right away, others with approval',
    'by-hand': 'Only people an admin approves',
    anybody: 'Anyone with the link',
  } as Readonly<Record<GroupEntry, string>>,
  renew: 'Reset link',
  renewSure: 'Reset the link? The old one will stop working.',
  end: 'Turn off link',
  endSure: 'Turn off the link? No one will be able to join with it.',

  knocks: 'Requests to join',
  asks: (name: string) => `${name} wants to join with the group link.`,
  letIn: 'Approve',
  notNow: 'Ignore',
  comes: (name: string) => `Adding ${name} …`,
  more: (count: number) =>
    count === 1 ? '1 more person wants to join.' : `${count} more people want to join.`,

  join: (title: string) => `Join ${title}?`,
  whom: (names: string) => `Your request goes to ${names}. All members will see your name.`,
  ask: 'Ask to join',
  askAgain: 'Ask again',
  states: {
    asked: 'Request sent. The group will appear in your chats when a member approves.',
    unanswered: 'No one has answered for a week. Ask again, or send a member a message.',
    withdrawn: 'This link no longer works. Ask for a new one.',
    'not-in-group': 'The members named in this link have left the group. Ask for a new link.',
  },
  waiting: 'Your requests to join groups',
  forget: (title: string) => `Cancel your request to join ${title}`,
  broken: 'This link is incomplete, or belongs to another community. Copy the whole link.',
}

const german: typeof english = {
  title: 'Gruppenlink',
  none: 'Erstelle einen Link, mit dem andere selbst beitreten können.',
  make: 'Link erstellen',
  who: 'Wer mit dem Link beitreten kann',
  entries: {
    known: 'Kontakte der Mitglieder sofort, andere nach Zustimmung',
    'by-hand': 'Nur mit Zustimmung eines Mitglieds',
    anybody: 'Alle mit dem Link',
  },
  restrictedEntries: {
    known: 'Kontakte der Admins sofort, andere nach Zustimmung',
    'by-hand': 'Nur mit Zustimmung eines Admins',
    anybody: 'Alle mit dem Link',
  },
  renew: 'Link zurücksetzen',
  renewSure: 'Link zurücksetzen? Der alte funktioniert dann nicht mehr.',
  end: 'Link ausschalten',
  endSure: 'Link ausschalten? Niemand kann dann mehr damit beitreten.',

  knocks: 'Beitrittsanfragen',
  asks: (name) => `${name} möchte mit dem Gruppenlink beitreten.`,
  letIn: 'Zustimmen',
  notNow: 'Ignorieren',
  comes: (name) => `${name} wird hinzugefügt …`,
  more: (count) =>
    count === 1 ? '1 weitere Person möchte beitreten.' : `${count} weitere möchten beitreten.`,

  join: (title) => `${title} beitreten?`,
  whom: (names) => `Deine Anfrage geht an ${names}. Alle Mitglieder sehen deinen Namen.`,
  ask: 'Beitritt anfragen',
  askAgain: 'Erneut anfragen',
  states: {
    asked: 'Anfrage gesendet. Die Gruppe erscheint in deinen Chats, sobald ein Mitglied zustimmt.',
    unanswered:
      'Seit einer Woche hat niemand geantwortet. Frag erneut an, oder schreib einem Mitglied.',
    withdrawn: 'Dieser Link funktioniert nicht mehr. Bitte um einen neuen.',
    'not-in-group':
      'Die Mitglieder, die dieser Link nennt, haben die Gruppe verlassen. Bitte um einen neuen Link.',
  },
  waiting: 'Deine Beitrittsanfragen',
  forget: (title) => `Anfrage für ${title} zurückziehen`,
  broken:
    'Dieser Link ist unvollständig oder gehört zu einer anderen Community. Kopiere den ganzen Link.',
}

export const groupLinkTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
