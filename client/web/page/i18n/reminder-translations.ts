/** Translations for the first steps, and the reminders of the recovery phrase and of backups. They are loaded when one is due. */
import { computed, type ReadonlySignal } from '@preact/signals'
import type { Reminder } from '../account/backup-reminders.js'
import { language } from './translations.js'

const english = {
  firstSteps: {
    title: 'First steps',
    chat: 'Start your first chat',
    findFriend: 'Find or invite a friend',
    notifications: 'Know when someone writes',
    turnOn: 'Turn on notifications',
    decline: 'No thanks',
    areOn: 'Notifications are on while this page runs. Phones stop pages in the background.',
    name: 'Keep your name safe',
    done: 'Done',
  },
  reminders: {
    texts: {
      words:
        'Browsers can lose your data. Write down 24 words to keep your name, or save a backup to keep your messages, too.',
      'new-words':
        'Your name has a new key, and new 24 words. Old backups still have your messages, but cannot recover your name.',
      backup: 'Browsers can lose your data. Save a backup to keep your messages.',
      check: 'A few days ago, you wrote down 24 words. Do you still have them?',
    } as Readonly<Record<Reminder, string>>,
    notPersistent:
      'This browser may delete your name and messages. A private window does so when you close it. Write down 24 words to keep your name.',
    words: 'Write down the words',
    backup: 'Save a backup',
    'check-words': 'Check three of them',
    later: 'Later',
  },
}

const german: typeof english = {
  firstSteps: {
    title: 'Erste Schritte',
    chat: 'Beginne deinen ersten Chat',
    findFriend: 'Leute finden oder einladen',
    notifications: 'Verpasse keine Nachricht',
    turnOn: 'Benachrichtigungen einschalten',
    decline: 'Nein, danke',
    areOn:
      'Benachrichtigungen sind an, solange diese Seite läuft. Handys halten Seiten im Hintergrund an.',
    name: 'Sichere deinen Namen',
    done: 'Fertig',
  },
  reminders: {
    texts: {
      words:
        'Browser können deine Daten verlieren. Schreib 24 Wörter auf, um deinen Namen zu behalten, oder speichere eine Sicherung, um auch deine Nachrichten zu behalten.',
      'new-words':
        'Dein Name hat einen neuen Schlüssel und neue 24 Wörter. Alte Sicherungen enthalten weiter deine Nachrichten, holen aber deinen Namen nicht zurück.',
      backup:
        'Browser können deine Daten verlieren. Speichere eine Sicherung, um deine Nachrichten zu behalten.',
      check: 'Vor einigen Tagen hast du 24 Wörter aufgeschrieben. Hast du sie noch?',
    },
    notPersistent:
      'Dieser Browser kann deinen Namen und deine Nachrichten löschen. Ein privates Fenster tut das beim Schließen. Schreib 24 Wörter auf, um deinen Namen zu behalten.',
    words: 'Wörter aufschreiben',
    backup: 'Sicherung speichern',
    'check-words': 'Drei davon prüfen',
    later: 'Später',
  },
}

export const reminderTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
