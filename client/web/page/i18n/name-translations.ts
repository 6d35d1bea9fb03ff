/** Translations for invalid names. They are loaded with the forms that ask for a name. */
import { computed, type ReadonlySignal } from '@preact/signals'
import type { NameFault, NameGrammar } from '../../../library/browser.js'
import { language } from './translations.js'

const english = {
  /** Explains why the input is not a valid name. */
  nameFault(fault: NameFault, { separators }: NameGrammar): string {
    const inner = [...separators].join(' ').replace(/ (?=\S+$)/, ' or ')
    switch (fault.kind) {
      case 'short':
        return `Use at least ${fault.limit} characters.`
      case 'long':
        return `Use at most ${fault.limit} characters. This name has ${fault.length}.`
      case 'character': {
        const allowed = `Use a to z${inner ? `, digits, and ${inner} between them` : ' and digits'}.`
        if (fault.character.trim() === '') return `Names cannot contain spaces. ${allowed}`
        return `Names cannot contain “${fault.character}”. ${allowed}`
      }
      case 'begin':
        return `Names cannot start with “${fault.character}”.`
      case 'end':
        return `Names cannot end with “${fault.character}”.`
      case 'pair':
        return `Use only one ${inner} in a row.`
    }
  },
}

const german: typeof english = {
  nameFault(fault, { separators }) {
    const inner = [...separators].join(' ').replace(/ (?=\S+$)/, ' oder ')
    switch (fault.kind) {
      case 'short':
        return `Der Name braucht mindestens ${fault.limit} Zeichen.`
      case 'long':
        return `Höchstens ${fault.limit} Zeichen. Dieser Name hat ${fault.length}.`
      case 'character': {
        const allowed = `Erlaubt sind a bis z${inner ? `, Ziffern und dazwischen ${inner}` : ' und Ziffern'}.`
        if (fault.character.trim() === '')
          return `Ein Name kann keine Leerzeichen enthalten. ${allowed}`
        return `Ein Name kann „${fault.character}“ nicht enthalten. ${allowed}`
      }
      case 'begin':
        return `Ein Name kann nicht mit „${fault.character}“ beginnen.`
      case 'end':
        return `Ein Name kann nicht mit „${fault.character}“ enden.`
      case 'pair':
        return `Nur einmal ${inner} hintereinander.`
    }
  },
}

export const nameTranslations: ReadonlySignal<typeof english> = computed(() =>
  language.value === 'de' ? german : english,
)
