/** Names: fixed normalisation, and a grammar that is policy. docs/protocol/names.md, "Normal form and grammar". */
import { RefusedError } from '../errors.js'
import { nameLengthLimit } from '../limits.js'

/** A federation's rules for the length and the characters of names. */
export interface NameGrammar {
  readonly lengthMin: number
  readonly lengthMax: number
  /** Characters that may stand single and inside: a subset of '-', '.', '_', ascending. */
  readonly separators: string
}

/** The rules for names in a federation that has not chosen its own. */
export const defaultNameGrammar: NameGrammar = { lengthMin: 2, lengthMax: 32, separators: '-._' }

/** What a policy may allow at most: no name outside of it was ever registered anywhere. */
export const widestNameGrammar: NameGrammar = {
  lengthMin: 1,
  lengthMax: nameLengthLimit,
  separators: '-._',
}

/** Spaces, characters that do not show, and an `@` come along when a name is copied. */
export function copiedName(text: string): string {
  return text
    .replace(/\p{Cf}/gu, '')
    .trim()
    .replace(/^@/, '')
}

/** What somebody means who types `@Bob`, whether or not it can be a name. */
export function meantName(text: string): string {
  return copiedName(text).replace(/[A-Z]/g, (letter) => letter.toLowerCase())
}

/**
 * The name that somebody means who types `@Bob`, in normal form.
 * @throws RefusedError `invalid-name` for what no federation can have registered, saying what a name may be
 */
export function typedName(text: string): string {
  const name = meantName(text)
  if (nameFault(name, widestNameGrammar) === undefined) return name
  const what = text.length <= nameLengthLimit ? JSON.stringify(text) : 'This'
  throw new RefusedError(
    'invalid-name',
    `${what} is not a valid name. Use letters (a-z), digits, and single '-', '.' or '_' between them, up to ${nameLengthLimit} characters.`,
  )
}

/**
 * The normal form of what a user typed: ASCII lower-case, for ever. Only it travels.
 * @throws RefusedError `invalid-name` for anything beyond ASCII
 */
export function normaliseName(text: string): string {
  for (const character of text) {
    if (character > '\u007e' || character < '\u0021') {
      throw new RefusedError(
        'invalid-name',
        `A name can only have visible ASCII characters, not ${JSON.stringify(character)}.`,
      )
    }
  }
  return text.replace(/[A-Z]/g, (letter) => letter.toLowerCase())
}

/** Which rule of a grammar a name breaks. */
export type NameFault =
  | { readonly kind: 'short' | 'long'; readonly length: number; readonly limit: number }
  /** character: one that no name has; begin, end: a separator that stands there. */
  | { readonly kind: 'character' | 'begin' | 'end'; readonly character: string }
  /** Two separators, one after the other. */
  | { readonly kind: 'pair'; readonly pair: string }

/** What is wrong with a name (in normal form), or undefined when it is inside a grammar. */
export function findNameFault(name: string, grammar: NameGrammar): NameFault | undefined {
  const { length } = name
  if (length < grammar.lengthMin) return { kind: 'short', length, limit: grammar.lengthMin }
  const limit = Math.min(grammar.lengthMax, nameLengthLimit)
  if (length > limit) return { kind: 'long', length, limit }
  if (/^[a-z0-9]*$/.test(name)) return undefined
  for (const [i, character] of [...name].entries()) {
    if (/[a-z0-9]/.test(character)) continue
    if (!grammar.separators.includes(character)) return { kind: 'character', character }
    if (i === 0) return { kind: 'begin', character }
    if (grammar.separators.includes(name[i - 1] ?? '')) {
      return { kind: 'pair', pair: name.slice(i - 1, i + 1) }
    }
    if (i === length - 1) return { kind: 'end', character }
  }
  return undefined
}

/** Why a name (in normal form) is outside a grammar, as a sentence, or undefined when it is inside. */
export function nameFault(name: string, grammar: NameGrammar): string | undefined {
  const fault = findNameFault(name, grammar)
  const separators = [...grammar.separators].map((one) => `'${one}'`).join(', ')
  switch (fault?.kind) {
    case undefined:
      return undefined
    case 'short':
      return `A name needs at least ${fault.limit} characters. This one has ${fault.length}.`
    case 'long':
      return `A name can have at most ${fault.limit} characters. This one has ${fault.length}.`
    case 'character':
      return `A name can only have a-z, 0-9 and ${separators} in between, not ${JSON.stringify(fault.character)}.`
    case 'begin':
    case 'end':
      return `A name cannot start or end with '${fault.character}'.`
    case 'pair':
      return `A name cannot have two of ${separators} in a row, as in '${fault.pair}'.`
  }
}

/** @throws RefusedError `invalid-name`, saying which rule is broken */
export function expectName(name: string, grammar: NameGrammar): string {
  const fault = nameFault(name, grammar)
  if (fault !== undefined) throw new RefusedError('invalid-name', fault)
  return name
}

/**
 * A name as it travels, whatever the grammar of its time.
 * @throws RefusedError `invalid-name`
 */
export function expectNormalName(name: string): string {
  if (name.length === 0 || name.length > nameLengthLimit || normaliseName(name) !== name) {
    throw new RefusedError(
      'invalid-name',
      `A name travels in lower case, with 1 to ${nameLengthLimit} characters.`,
    )
  }
  return name
}
