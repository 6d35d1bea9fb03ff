/** Translations for the traffic setting. They are loaded with the settings. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { language } from './translations.js'

const english = {
  title: 'Privacy and data use',
  text: 'Dummy traffic can hide your activity from your internet provider and from the gateway, your entry to the mixnet.',
  modes: {
    balanced: {
      name: 'Balanced',
      hides:
        'Hides the timing of short messages while you use this page, but not that you use it, roughly how much you write, or that you send files.',
      cost: 'Up to 1.2 MB a minute in use, 10 MB an hour untouched.',
    },
    'save-data': {
      name: 'Save data',
      hides: 'Hides whom you write to, but not when.',
      cost: 'About 1 MB an hour.',
    },
    maximum: {
      name: 'Maximum',
      hides:
        'Hides the timing of messages and files, and whether you are using this page while it is open.',
      cost: 'About 850 MB an hour.',
    },
  },
  downloads: {
    name: 'Download small pictures automatically',
    text: 'Only in chats that you have accepted and not muted. Videos and other files always wait for a tap.',
    saving: 'While you save data, every picture and file waits for a tap.',
  },
  usedToday: (size: string) => `Data used today: ${size}`,
}

const german: typeof english = {
  title: 'Privatsphäre und Datenverbrauch',
  text: 'Scheinverkehr kann deine Aktivität vor deinem Internetanbieter und vor dem Gateway verbergen, deinem Zugang zum Mixnet.',
  modes: {
    balanced: {
      name: 'Ausgewogen',
      hides:
        'Verbirgt, wann du während der Nutzung eine kurze Nachricht sendest, aber nicht, dass du die Seite nutzt, wie viel du ungefähr schreibst oder dass du Dateien sendest.',
      cost: 'Bis zu 1,2 MB pro Minute bei Nutzung, sonst 10 MB pro Stunde.',
    },
    'save-data': {
      name: 'Daten sparen',
      hides: 'Verbirgt, wem du schreibst, aber nicht, wann.',
      cost: 'Etwa 1 MB pro Stunde.',
    },
    maximum: {
      name: 'Maximal',
      hides:
        'Verbirgt, wann du Nachrichten und Dateien sendest und ob du die geöffnete Seite gerade nutzt.',
      cost: 'Etwa 850 MB pro Stunde.',
    },
  },
  downloads: {
    name: 'Kleine Bilder automatisch laden',
    text: 'Nur in Chats, die du angenommen und nicht stummgeschaltet hast. Videos und andere Dateien laden immer erst beim Antippen.',
    saving: 'Solange du Daten sparst, laden alle Bilder und Dateien erst beim Antippen.',
  },
  usedToday: (size) => `Heute verbraucht: ${size}`,
}

export const trafficTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
