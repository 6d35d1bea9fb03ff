/** Translations for the admin controls of a group. They are loaded with the dialogs that show them. */
import { computed, type ReadonlySignal } from '@preact/signals'
import type { MemberRight } from '../../../library/browser.js'
import { language } from './translations.js'

const english = {
  title: 'Permissions',
  admin: 'Admin',
  promote: 'Make admin',
  promoteSure: (name: string) =>
    `Make ${name} an admin? Admins can delete any message, and remove any member, including you.`,
  demote: 'Dismiss as admin',
  demoteSure: (name: string) => `Dismiss ${name} as admin? ${name} will stay in the group.`,
  stepDown: 'Step down',
  stepDownSure: 'Step down as admin? Only another admin can appoint you again.',
  othersCan: 'Members who are not admins can:',
  rights: {
    invite: 'Add people and share the link',
    rename: 'Rename the group',
    timer: 'Set disappearing messages',
  } as Readonly<Record<MemberRight, string>>,
  /** Each completes the sentence of `onlyAdmins`. */
  adminActions: ['remove members', 'manage the link'],
  onlyAdmins: (actions: string) => `Only admins can ${actions}.`,
  none: 'This group has no admins. Every member can change it, and remove any other member.',
  onlyCreator: (name: string) => `Only ${name} can turn on admins.`,
  turnOn: 'Turn on admins',
  turnOnSure: 'You will be the first admin. Admins cannot be turned off again.',
  olderClients: (names: string) =>
    `${names} may use an older version of Rookery, which does not enforce these permissions.`,
  ownOlderClient:
    'One of your other devices may not enforce these permissions. Update Rookery there.',
  succession:
    'You are the only admin. The member who has been in the group longest will take over.',
}

const german: typeof english = {
  title: 'Berechtigungen',
  admin: 'Admin',
  promote: 'Zum Admin machen',
  promoteSure: (name) =>
    `${name} zum Admin machen? Admins können jede Nachricht löschen und jedes Mitglied entfernen, auch dich.`,
  demote: 'Rolle entziehen',
  demoteSure: (name) => `${name} die Adminrolle entziehen? ${name} bleibt in der Gruppe.`,
  stepDown: 'Rolle abgeben',
  stepDownSure: 'Adminrolle abgeben? Nur ein anderer Admin kann dich wieder ernennen.',
  othersCan: 'Mitglieder ohne Adminrolle können:',
  rights: {
    invite: 'Personen hinzufügen und den Link teilen',
    rename: 'Die Gruppe umbenennen',
    timer: 'Verschwindende Nachrichten einstellen',
  },
  adminActions: ['Mitglieder entfernen', 'den Link verwalten'],
  onlyAdmins: (actions) => `Nur Admins können ${actions}.`,
  none: 'Diese Gruppe hat keine Admins. Jedes Mitglied kann sie ändern und jedes andere entfernen.',
  onlyCreator: (name) => `Nur ${name} kann Admins einschalten.`,
  turnOn: 'Admins einschalten',
  turnOnSure: 'Du wirst der erste Admin. Admins lassen sich nicht wieder ausschalten.',
  olderClients: (names) =>
    `Bei ${names} läuft vielleicht eine ältere Version von Rookery, die diese Berechtigungen nicht durchsetzt.`,
  ownOlderClient:
    'Eines deiner anderen Geräte setzt diese Berechtigungen vielleicht nicht durch. Aktualisiere Rookery dort.',
  succession: 'Du bist der einzige Admin. Das Mitglied, das am längsten dabei ist, übernimmt.',
}

export const groupAdminTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
