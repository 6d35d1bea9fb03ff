/**
 * Translations for push notifications, used by the page and its service worker. They are separate from the other texts
 * so that they can be loaded on demand.
 */
import type { PushSetupProblem } from '../account/push-notifications.js'

interface PushSettingTranslations {
  readonly label: string
  readonly text: string
  readonly running: string
  /** Shown on devices whose browser delivers pushes only to pages installed on the home screen. */
  readonly install: string
  readonly problems: Readonly<Record<PushSetupProblem, string>>
}

export const pushSettingTranslations: Readonly<Record<string, PushSettingTranslations>> = {
  en: {
    label: 'Also notify me when this page is closed',
    text: 'The maker of your browser will see when something arrives for this device, but not your name here or who sent it.',
    running: 'Updating …',
    install:
      'To get notifications on an iPhone or iPad while this page is closed, tap Share, then “Add to Home Screen”, and open the page there. If it asks for a name, choose “Already have a name?”',
    problems: {
      'no-node':
        'No node in this community can do this for you yet. An operator has to set it up on a node that is not your home node.',
      'old-homes': 'Your home nodes cannot do this yet. They may have an older version.',
    },
  },
  de: {
    label: 'Auch benachrichtigen, wenn diese Seite geschlossen ist',
    text: 'Der Hersteller deines Browsers sieht dann, wann etwas für dieses Gerät ankommt, aber weder deinen Namen hier noch, wer dir schreibt.',
    running: 'Wird aktualisiert …',
    install:
      'Um auf einem iPhone oder iPad Benachrichtigungen zu bekommen, wenn diese Seite geschlossen ist, tippe auf Teilen, dann auf „Zum Home-Bildschirm“, und öffne die Seite dort. Fragt sie nach einem Namen, wähle „Hast du schon einen Namen?“',
    problems: {
      'no-node':
        'Noch kann das kein Knoten dieser Community für dich tun. Ein Betreiber muss es auf einem Knoten einrichten, der nicht dein Heimatknoten ist.',
      'old-homes':
        'Deine Heimatknoten können das noch nicht. Vielleicht läuft dort eine ältere Version.',
    },
  },
}

/** The texts of the notifications that the service worker shows while the page is closed. */
export interface PushNotificationTexts {
  /** Shown after a push, when no page could fetch the messages. */
  readonly ring: string
  /** Shown when the push subscription has changed, so that no more pushes arrive until the page is opened. */
  readonly renew: string
}

export const pushNotificationTexts: Readonly<Record<string, PushNotificationTexts>> = {
  en: {
    ring: 'You may have new messages.',
    renew: 'Open Rookery once to keep getting notifications.',
  },
  de: {
    ring: 'Vielleicht hast du neue Nachrichten.',
    renew: 'Öffne Rookery einmal, um weiter Benachrichtigungen zu bekommen.',
  },
}
