/** Translations for display names and profile pictures. They are loaded with the dialogs that show them. */
import { computed, type ReadonlySignal } from '@preact/signals'
import { type DisplayNameProblem, inputLimits } from '../../../library/browser.js'
import { language } from './translations.js'

const english = {
  title: 'Your profile',
  text: (name: string) =>
    `People get your picture and display name with your next message to them. Everyone else sees ${name}.`,
  displayName: 'Display name',
  save: 'Save',
  choose: 'Choose a picture',
  removePicture: 'Remove the picture',
  problem(problem: DisplayNameProblem): string {
    switch (problem.kind) {
      case 'character':
        return `You cannot use “${problem.character}”. Use letters, digits, spaces, and emoji that look like no tick, lock or letter.`
      case 'long':
        return `Use at most ${inputLimits.displayNameLengthMax} characters.`
      case 'no-letter':
        return 'Use at least one letter.'
      case 'marks':
        return 'Use at most three accents on a letter.'
      case 'alphabets':
        return `“${problem.word}” mixes alphabets. Write each word in one alphabet.`
      case 'registered':
        return 'This could be someone else’s registered name. Start it with a capital letter.'
    }
  },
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
  problem(problem) {
    switch (problem.kind) {
      case 'character':
        return `„${problem.character}“ ist nicht erlaubt. Verwende Buchstaben, Ziffern, Leerzeichen und Emojis, die keinem Haken, Schloss oder Buchstaben ähneln.`
      case 'long':
        return `Verwende höchstens ${inputLimits.displayNameLengthMax} Zeichen.`
      case 'no-letter':
        return 'Verwende mindestens einen Buchstaben.'
      case 'marks':
        return 'Verwende höchstens drei Akzente pro Buchstabe.'
      case 'alphabets':
        return `„${problem.word}“ mischt Alphabete. Schreib jedes Wort in nur einem Alphabet.`
      case 'registered':
        return 'Das könnte der registrierte Name von jemand anderem sein. Beginne mit einem Großbuchstaben.'
    }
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
