/** Translations for unconfirmed keys and for changes of the user's name, loaded with their notices. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  unconfirmed: (since?: string) =>
    since ? `Keys could not be confirmed since ${since}.` : 'Keys could not be confirmed.',
  outdated: 'No node has a recent confirmation.',
  clock: 'The clock of this device is wrong. Please check its date and time.',
  clockAhead: (duration: string) =>
    `The clock of this device is about ${duration} ahead. Please check its date and time.`,
  clockBehind: (duration: string) =>
    `The clock of this device is about ${duration} behind. Please check its date and time.`,
  goesOn: 'You can go on chatting, but a recent change of a key may be missing.',
  confirmed: (time: string) =>
    `The members have confirmed that no change before ${time} is missing.`,
  unsupported: 'Not confirmed as up to date: the nodes of this community cannot prove that yet.',
  keySince: (date: string) => `The name has had this key since ${date}.`,
  keySinceAtLeast: (date: string) => `The name has had this key since at least ${date}.`,
  nameKnown: (date: string) => `You have known this name since at least ${date}.`,
  changed: (name: string) => `Did you change your name ${name}?`,
  noticed: (time: string) =>
    `This browser noticed a change (${time}), and cannot tell that one of your devices made it:`,
  retired: 'The name was given up.',
  ownerKey: 'The name has a new key.',
  added: (device: string) => `A device was added: ${device}`,
  removed: (device: string) => `A device was removed: ${device}`,
  removedHere: 'This browser receives no more messages.',
  homeNodes: 'Other nodes store your messages.',
  undone: 'Your devices and nodes are now as they were before.',
  ifYou:
    'If that was you, perhaps with your 24 words, a backup or an older version of Rookery, all is well.',
  ifTaken:
    'If not, somebody else controls the name. Tell your contacts, by another way, not to accept its new key, and ask the operators to suspend it.',
  ifRetired:
    'If not, somebody has your 24 words or a backup. Tell your contacts by another way, and ask the operators to suspend the name.',
  ifStolen:
    'If not, somebody has your 24 words or a backup. Replace your key now: in the settings, open “Lost or stolen device”.',
  openSettings: 'Open the settings',
  mailboxGap: 'Some messages may be missing: they expired before this device could fetch them.',
  dismiss: 'Dismiss',
}

const german: typeof english = {
  unconfirmed: (since) =>
    since
      ? `Schlüssel konnten seit ${since} nicht bestätigt werden.`
      : 'Schlüssel konnten nicht bestätigt werden.',
  outdated: 'Kein Knoten hat eine aktuelle Bestätigung.',
  clock: 'Die Uhr dieses Geräts geht falsch. Bitte prüfe Datum und Uhrzeit.',
  clockAhead: (duration) =>
    `Die Uhr dieses Geräts geht etwa ${duration} vor. Bitte prüfe Datum und Uhrzeit.`,
  clockBehind: (duration) =>
    `Die Uhr dieses Geräts geht etwa ${duration} nach. Bitte prüfe Datum und Uhrzeit.`,
  goesOn: 'Du kannst weiter chatten, aber ein kürzlich geänderter Schlüssel könnte fehlen.',
  confirmed: (time) =>
    `Die Mitglieder haben bestätigt, dass keine Änderung fehlt (Stand: ${time}).`,
  unsupported:
    'Nicht als aktuell bestätigt: Die Knoten dieser Community können das noch nicht nachweisen.',
  keySince: (date) => `Der Name hat diesen Schlüssel seit dem ${date}.`,
  keySinceAtLeast: (date) => `Der Name hat diesen Schlüssel mindestens seit dem ${date}.`,
  nameKnown: (date) => `Du kennst diesen Namen mindestens seit dem ${date}.`,
  changed: (name) => `Hast du etwas an deinem Namen ${name} geändert?`,
  noticed: (time) =>
    `Dieser Browser hat eine Änderung bemerkt (${time}) und kann sie keinem deiner Geräte zuordnen:`,
  retired: 'Der Name wurde aufgegeben.',
  ownerKey: 'Der Name hat einen neuen Schlüssel.',
  added: (device) => `Ein Gerät wurde hinzugefügt: ${device}`,
  removed: (device) => `Ein Gerät wurde entfernt: ${device}`,
  removedHere: 'Dieser Browser erhält keine Nachrichten mehr.',
  homeNodes: 'Andere Knoten speichern deine Nachrichten.',
  undone: 'Deine Geräte und Knoten sind jetzt wieder wie zuvor.',
  ifYou:
    'Wenn du das warst, etwa mit deinen 24 Wörtern, einer Sicherung oder einer älteren Version von Rookery, ist alles in Ordnung.',
  ifTaken:
    'Wenn nicht, hat jemand anderes den Namen übernommen. Sag deinen Kontakten auf anderem Weg, dass sie den neuen Schlüssel nicht annehmen sollen, und bitte die Betreiber, den Namen zu sperren.',
  ifRetired:
    'Wenn nicht, hat jemand deine 24 Wörter oder eine Sicherung. Sag deinen Kontakten auf anderem Weg Bescheid und bitte die Betreiber, den Namen zu sperren.',
  ifStolen:
    'Wenn nicht, hat jemand deine 24 Wörter oder eine Sicherung. Ersetze jetzt deinen Schlüssel: Öffne in den Einstellungen „Gerät verloren oder gestohlen“.',
  openSettings: 'Einstellungen öffnen',
  mailboxGap:
    'Es könnten Nachrichten fehlen: Sie sind abgelaufen, bevor dieses Gerät sie abholen konnte.',
  dismiss: 'Ausblenden',
}

export const noticeTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
