/** Translations for the screens that come before the chats, such as unlocking and registering. They are loaded with those screens. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  elsewhere: {
    title: 'Rookery is open in another tab',
    text: 'You can use it in one tab at a time.',
    here: 'Use here',
  },
  uninvited: {
    title: 'Welcome to Rookery',
    text: 'Paste the invite from your community. It starts with rookery:',
    invite: 'Invite',
    join: 'Continue',
  },
  locked: {
    title: 'Your messages are locked',
    passphrase: 'Passphrase',
    open: 'Unlock',
    wrong: 'Wrong passphrase.',
    forgot: 'Forgot passphrase?',
    forgotText:
      'No one can recover it. You can delete your data in this browser and start again. Then restore a backup, or use your 24 words to get your name back.',
    anew: 'Delete and start again',
  },
  locking: {
    title: 'Locking your messages …',
    text: 'This takes a few seconds, or longer if you have many messages.',
  },
  lost: {
    title: (name: string) => `Your browser deleted ${name}’s data`,
    text: 'This happens when storage runs out, or when someone clears the browser’s data. The name is still yours. A backup brings everything back. Your 24 words bring back just the name.',
    words: 'Use my 24 words',
    anew: 'Start over with another name',
  },
  begin: {
    title: 'Choose your name',
    friend: (name: string) =>
      `This link opens a chat with ${name}. First you need a name of your own.`,
    text: 'People find you by this name. No phone number or email address needed.',
    forGood: 'Your name stays public for good, even if you stop using it.',
    name: 'Name',
    looking: 'Checking …',
    free: (name: string) => `${name} is available.`,
    taken: (name: string) => `${name} is taken.`,
    unknown: 'Could not check whether this name is available.',
    register: 'Claim this name',
    dataCost: {
      balanced: 'Chatting uses up to 1.2 MB a minute. You can lower this in the settings.',
      'save-data': 'Chatting uses about 1 MB an hour.',
      maximum: 'Chatting uses about 850 MB an hour. You can lower this in the settings.',
    },
    invitation: {
      cut: 'This invitation link is incomplete. Ask for the whole link.',
      foreign: 'This invitation is for another community.',
    },
    others: 'Already have a name?',
    back: 'Back',
    noDevice: 'No other device?',
    gone: 'Some browsers delete a page’s data. Safari does this after a week without a visit. Your name is still yours, and you can get it back here.',
  },
  registering: {
    title: (name: string) => `Claiming ${name} …`,
    connecting: 'Connecting to the mixnet',
    working: 'Solving a small puzzle that keeps bots out',
    sending: 'Sending your request',
    deciding: 'Waiting for the nodes to agree',
    homes: 'Setting up your mailbox',
  },
  restoring: {
    title: 'Restore a backup',
    text: 'This browser will replace the device that the backup was made on. If you still use that device, link this one instead.',
    file: 'Backup file',
    passphrase: 'Backup passphrase',
    open: 'Restore',
    running: 'Restoring. This takes a few seconds …',
  },
}

const german: typeof english = {
  elsewhere: {
    title: 'Rookery ist in einem anderen Tab offen',
    text: 'Du kannst es immer nur in einem Tab benutzen.',
    here: 'Hier benutzen',
  },
  uninvited: {
    title: 'Willkommen bei Rookery',
    text: 'Füge die Einladung deiner Community ein. Sie beginnt mit rookery:',
    invite: 'Einladung',
    join: 'Weiter',
  },
  locked: {
    title: 'Deine Nachrichten sind gesperrt',
    passphrase: 'Passwort',
    open: 'Entsperren',
    wrong: 'Falsches Passwort.',
    forgot: 'Passwort vergessen?',
    forgotText:
      'Niemand kann es wiederherstellen. Du kannst deine Daten in diesem Browser löschen und neu anfangen. Danach bekommst du mit einer Sicherung alles zurück, mit deinen 24 Wörtern nur den Namen.',
    anew: 'Löschen und neu anfangen',
  },
  locking: {
    title: 'Deine Nachrichten werden gesperrt …',
    text: 'Das dauert einige Sekunden, bei vielen Nachrichten auch länger.',
  },
  lost: {
    title: (name) => `Dein Browser hat die Daten von ${name} gelöscht`,
    text: 'Das passiert, wenn der Speicher knapp wird oder jemand die Browserdaten löscht. Der Name gehört dir weiterhin. Mit einer Sicherung bekommst du alles zurück, mit deinen 24 Wörtern nur den Namen.',
    words: 'Meine 24 Wörter eingeben',
    anew: 'Mit einem anderen Namen neu anfangen',
  },
  begin: {
    title: 'Wähle deinen Namen',
    friend: (name) =>
      `Dieser Link öffnet einen Chat mit ${name}. Zuerst brauchst du einen eigenen Namen.`,
    text: 'Andere finden dich unter diesem Namen. Du brauchst keine Telefonnummer und keine E-Mail-Adresse.',
    forGood: 'Dein Name bleibt für immer öffentlich, auch wenn du ihn nicht mehr benutzt.',
    name: 'Name',
    looking: 'Wird geprüft …',
    free: (name) => `${name} ist verfügbar.`,
    taken: (name) => `${name} ist vergeben.`,
    unknown: 'Es ließ sich nicht prüfen, ob dieser Name verfügbar ist.',
    register: 'Namen registrieren',
    dataCost: {
      balanced:
        'Chatten braucht bis zu 1,2 MB pro Minute. In den Einstellungen kannst du das senken.',
      'save-data': 'Chatten braucht etwa 1 MB pro Stunde.',
      maximum: 'Chatten braucht etwa 850 MB pro Stunde. In den Einstellungen kannst du das senken.',
    },
    invitation: {
      cut: 'Dieser Einladungslink ist unvollständig. Bitte um den ganzen Link.',
      foreign: 'Diese Einladung gehört zu einer anderen Community.',
    },
    others: 'Hast du schon einen Namen?',
    back: 'Zurück',
    noDevice: 'Kein anderes Gerät?',
    gone: 'Manche Browser löschen die Daten einer Seite, Safari zum Beispiel nach einer Woche ohne Besuch. Dein Name gehört dir weiterhin, und du kannst ihn hier zurückholen.',
  },
  registering: {
    title: (name) => `${name} wird registriert …`,
    connecting: 'Mit dem Mixnet verbinden',
    working: 'Ein kleines Rätsel lösen, das Bots fernhält',
    sending: 'Anfrage senden',
    deciding: 'Warten, bis die Knoten sich einig sind',
    homes: 'Postfach einrichten',
  },
  restoring: {
    title: 'Sicherung wiederherstellen',
    text: 'Dieser Browser ersetzt das Gerät, auf dem die Sicherung erstellt wurde. Wenn du das Gerät noch benutzt, verknüpfe stattdessen dieses hier.',
    file: 'Sicherungsdatei',
    passphrase: 'Passwort der Sicherung',
    open: 'Wiederherstellen',
    running: 'Wird wiederhergestellt. Das dauert einige Sekunden …',
  },
}

export const startupTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
