/** Translations for display names and profile pictures. They are loaded with the dialogs that show them. */
import { computed, type ReadonlySignal } from '@preact/signals'
import type { DisplayNameFault } from '../../../library/browser.js'
import { language } from './translations.js'

const english = {
  title: 'Your profile',
  text: (name: string) =>
    `People get your picture and display name with your next message to them. Everyone else sees ${name}.`,
  displayName: 'Display name',
  save: 'Save',
  choose: 'Choose a picture',
  removePicture: 'Remove the picture',
  faults: {
    characters: 'Use only letters, digits and spaces.',
    registered: 'This could be someone else’s registered name. Start it with a capital letter.',
  } as Readonly<Record<DisplayNameFault, string>>,
  alike: (contact: string) => `People could mistake you for ${contact}. Choose another name.`,
  unreadable: 'Could not read this picture.',
  ownWord: (name: string) =>
    `Anyone can choose any display name. Only the name ${name} is registered.`,
  hiddenAlike: (name: string, contact: string) =>
    `The display name of ${name} is hidden, because it looks like that of ${contact}.`,
  hidden: (name: string) => `The display name of ${name} is hidden, because it could mislead you.`,
}

const german: typeof english = {
  title: 'Dein Profil',
  text: (name) =>
    `Andere bekommen dein Bild und deinen Anzeigenamen mit deiner nächsten Nachricht an sie. Alle übrigen sehen ${name}.`,
  displayName: 'Anzeigename',
  save: 'Speichern',
  choose: 'Bild wählen',
  removePicture: 'Bild entfernen',
  faults: {
    characters: 'Erlaubt sind nur Buchstaben, Ziffern und Leerzeichen.',
    registered:
      'Das könnte der registrierte Name von jemand anderem sein. Beginne mit einem Großbuchstaben.',
  },
  alike: (contact) => `Andere könnten dich mit ${contact} verwechseln. Wähle einen anderen Namen.`,
  unreadable: 'Dieses Bild lässt sich nicht lesen.',
  ownWord: (name) => `Jeder kann jeden Anzeigenamen wählen. Registriert ist nur der Name ${name}.`,
  hiddenAlike: (name, contact) =>
    `Der Anzeigename von ${name} ist ausgeblendet, weil er dem von ${contact} ähnlich sieht.`,
  hidden: (name) => `Der Anzeigename von ${name} ist ausgeblendet, weil er dich täuschen könnte.`,
}

export const profileTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
