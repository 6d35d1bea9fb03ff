/** Translations for the settings and the dialogs of contacts, chats and groups, loaded with the dialogs. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  settings: {
    sections: {
      general: 'General',
      profile: 'Profile',
      devices: 'Devices',
      security: 'Security',
      advanced: 'Advanced',
    },
    language: 'Language',
    notifications: 'Notifications',
    off: 'Off',
    plain: 'Without name and message',
    names: 'With name and message',
    blocked: 'Your browser blocks notifications from this page. Allow them in its settings.',
    namesLocked:
      'With a passphrase set, notifications show no names or messages, because browsers store notifications unencrypted.',
    kept: 'Your browser will keep your messages, unless this is a private window.',
    notKept:
      'Your browser may delete your messages when space runs out or a private window closes. Save a backup.',
    askToKeep: 'Ask the browser to keep them',
    backup: 'Backup',
    backupText:
      'A file with your keys, contacts and messages, encrypted with a passphrase that you choose.',
    wordsText: 'To get back just your name, 24 words on paper are enough.',
    showWords: 'Show the 24 words',
    makeBackup: 'Save a backup',
    backupRunning: 'Creating the backup …',
    backupMade: (file: string) =>
      `Saved as ${file}. Keep the file and its passphrase where you can find them without this browser.`,
    passphrase: 'Passphrase',
    passphraseAgain: 'Repeat passphrase',
    differ: 'The passphrases do not match.',
    guessable: 'This passphrase is easy to guess. Use three or more unrelated words.',
    lock: 'Lock',
    lockText: 'Ask for a passphrase whenever the page opens.',
    lockNow: 'Set a passphrase',
    unlockNow: 'Remove the passphrase',
    locked: 'Passphrase set. The page will ask for it when it opens.',
    lockGone:
      'Your backup is restored. The page no longer asks for a passphrase: to lock your messages again, set one.',
    notLocked: (problem: string) => `${problem} No passphrase was set.`,
    direct: 'Direct mode',
    directText:
      'Send messages straight to people who use direct mode too, without a node in between. They will see your mixnet address.',
    devicesText: 'To link another device, open this page there and choose “Already have a name?”',
    homes: 'Home nodes',
    homesText: 'They store your messages until you receive them.',
    about: 'About',
    federation: 'Community ID',
  },
  picker: {
    search: 'Search, or enter a new name',
    people: 'People from your chats',
    tick: (word: string) =>
      `Tick the person you mean. For somebody else with that name, write @${word}.`,
  },
  group: {
    title: (title: string) => `About ${title}`,
    create: 'New group',
    name: 'Group name',
    members: 'Members',
    invited: 'Names, separated by spaces',
    make: 'Create group',
    making: 'Creating the group …',
    alikeAgain: 'To continue anyway, press the button again.',
    addMembers: 'Add members',
    invite: 'Add',
    remove: (name: string) => `Remove ${name}`,
    removeSure: (name: string) => `Remove ${name} from this group?`,
    rename: 'Rename',
    leave: 'Leave group',
    sure: 'Leave this group? You will no longer receive its messages.',
    stuck: 'Changes not going through?',
    recreateText: 'Create the group again, with the same members.',
    recreate: 'Create again',
    waiting: 'Saving changes …',
    madeBy: (name: string) => `Created by ${name}`,
  },
  deleting: {
    title: (name: string) => `Delete the chat with ${name}?`,
    groupTitle: (title: string) => `Delete the group “${title}”?`,
    leaving: 'You will leave the group.',
    text: 'All its messages and files will be deleted, here and on your other devices. Messages that are still waiting will not be sent. This cannot be undone.',
    later: (name: string) =>
      `${name} will still have the messages. If ${name} messages you again, a new chat starts.`,
    groupLater: 'The other members will still have the messages.',
  },
  person: {
    title: (name: string) => `About ${name}`,
    safety: 'Safety number',
    safetyText: (name: string) =>
      `Compare these digits with ${name}, in person or on a call. If they match, no one else can read your messages.`,
    show: 'Show as a QR code',
    scan: 'Scan a QR code',
    scanning: 'Point the camera at the QR code.',
    same: 'The numbers match. You are talking to the right person.',
    different:
      'The numbers do not match. Do not share anything private here, and contact this person in another way.',
    noCamera: 'Could not use the camera. Allow it in your browser.',
    certificate: 'Who confirms this name',
    certified: (votes: number, members: number) =>
      `Confirmed by ${votes} of ${members} ${members === 1 ? 'node' : 'nodes'}:`,
    keyChanged: 'This key has changed. Compare the safety number above.',
    asking: 'Loading …',
  },
}

const german: typeof english = {
  settings: {
    sections: {
      general: 'Allgemein',
      profile: 'Profil',
      devices: 'Geräte',
      security: 'Sicherheit',
      advanced: 'Erweitert',
    },
    language: 'Sprache',
    notifications: 'Benachrichtigungen',
    off: 'Aus',
    plain: 'Ohne Namen und Nachricht',
    names: 'Mit Namen und Nachricht',
    blocked:
      'Dein Browser blockiert Benachrichtigungen dieser Seite. Erlaube sie in seinen Einstellungen.',
    namesLocked:
      'Wenn ein Passwort festgelegt ist, zeigen Benachrichtigungen weder Namen noch Nachrichten, denn Browser speichern Benachrichtigungen unverschlüsselt.',
    kept: 'Dein Browser behält deine Nachrichten, außer in einem privaten Fenster.',
    notKept:
      'Dein Browser löscht deine Nachrichten vielleicht, wenn der Speicher knapp wird oder du ein privates Fenster schließt. Speichere eine Sicherung.',
    askToKeep: 'Browser bitten, sie zu behalten',
    backup: 'Sicherung',
    backupText:
      'Eine Datei mit deinen Schlüsseln, Kontakten und Nachrichten, verschlüsselt mit einem Passwort, das du wählst.',
    wordsText: 'Um nur deinen Namen zurückzuholen, genügen 24 Wörter auf Papier.',
    showWords: 'Die 24 Wörter anzeigen',
    makeBackup: 'Sicherung speichern',
    backupRunning: 'Die Sicherung wird erstellt …',
    backupMade: (file) =>
      `Gespeichert als ${file}. Bewahre die Datei und ihr Passwort dort auf, wo du sie ohne diesen Browser findest.`,
    passphrase: 'Passwort',
    passphraseAgain: 'Passwort wiederholen',
    differ: 'Die Passwörter stimmen nicht überein.',
    guessable:
      'Dieses Passwort ist leicht zu erraten. Nimm mindestens drei Wörter, die nichts miteinander zu tun haben.',
    lock: 'Sperre',
    lockText: 'Beim Öffnen der Seite nach einem Passwort fragen.',
    lockNow: 'Passwort festlegen',
    unlockNow: 'Passwort entfernen',
    locked: 'Passwort festgelegt. Die Seite fragt beim Öffnen danach.',
    lockGone:
      'Deine Sicherung ist wiederhergestellt. Die Seite fragt nicht mehr nach einem Passwort: Um deine Nachrichten wieder zu sperren, lege eines fest.',
    notLocked: (problem) => `${problem} Es wurde kein Passwort festgelegt.`,
    direct: 'Direktmodus',
    directText:
      'Nachrichten ohne einen Knoten dazwischen an Leute senden, die den Direktmodus auch benutzen. Sie sehen dann deine Mixnet-Adresse.',
    devicesText:
      'Um ein weiteres Gerät zu verknüpfen, öffne dort diese Seite und wähle „Hast du schon einen Namen?“',
    homes: 'Heimatknoten',
    homesText: 'Sie speichern deine Nachrichten, bis du sie empfängst.',
    about: 'Info',
    federation: 'Community-ID',
  },
  picker: {
    search: 'Suchen oder Namen eingeben',
    people: 'Leute aus deinen Chats',
    tick: (word) =>
      `Wähle die gemeinte Person aus. Für jemand anderen mit diesem Namen schreibe @${word}.`,
  },
  group: {
    title: (title) => `Über ${title}`,
    create: 'Neue Gruppe',
    name: 'Gruppenname',
    members: 'Mitglieder',
    invited: 'Namen, durch Leerzeichen getrennt',
    make: 'Gruppe erstellen',
    making: 'Die Gruppe wird erstellt …',
    alikeAgain: 'Um trotzdem fortzufahren, drücke den Button noch einmal.',
    addMembers: 'Mitglieder hinzufügen',
    invite: 'Hinzufügen',
    remove: (name) => `${name} entfernen`,
    removeSure: (name) => `${name} aus dieser Gruppe entfernen?`,
    rename: 'Umbenennen',
    leave: 'Gruppe verlassen',
    sure: 'Gruppe verlassen? Du bekommst dann keine Nachrichten mehr aus dieser Gruppe.',
    stuck: 'Änderungen kommen nicht an?',
    recreateText: 'Erstelle die Gruppe neu, mit denselben Mitgliedern.',
    recreate: 'Neu erstellen',
    waiting: 'Änderungen werden gespeichert …',
    madeBy: (name) => `Erstellt von ${name}`,
  },
  deleting: {
    title: (name) => `Chat mit ${name} löschen?`,
    groupTitle: (title) => `Gruppe „${title}“ löschen?`,
    leaving: 'Du verlässt die Gruppe.',
    text: 'Alle Nachrichten und Dateien darin werden gelöscht, hier und auf deinen anderen Geräten. Wartende Nachrichten werden nicht mehr gesendet. Das lässt sich nicht rückgängig machen.',
    later: (name) =>
      `${name} behält die Nachrichten. Schreibt ${name} dir wieder, beginnt ein neuer Chat.`,
    groupLater: 'Die anderen Mitglieder behalten die Nachrichten.',
  },
  person: {
    title: (name) => `Über ${name}`,
    safety: 'Sicherheitsnummer',
    safetyText: (name) =>
      `Vergleiche diese Ziffern mit ${name}, persönlich oder am Telefon. Stimmen sie überein, kann niemand sonst eure Nachrichten lesen.`,
    show: 'Als QR-Code anzeigen',
    scan: 'QR-Code scannen',
    scanning: 'Richte die Kamera auf den QR-Code.',
    same: 'Die Nummern stimmen überein. Du schreibst mit der richtigen Person.',
    different:
      'Die Nummern stimmen nicht überein. Schreib hier nichts Privates, und melde dich auf einem anderen Weg bei der Person.',
    noCamera: 'Kein Zugriff auf die Kamera. Erlaube ihn in deinem Browser.',
    certificate: 'Wer diesen Namen bestätigt',
    certified: (votes, members) => `Bestätigt durch ${votes} von ${members} Knoten:`,
    keyChanged: 'Dieser Schlüssel hat sich geändert. Vergleiche die Sicherheitsnummer oben.',
    asking: 'Wird geladen …',
  },
}

export const dialogTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
