/**
 * Validates display names, so that none can be mistaken for a registered name or for another person. A registered name
 * is bound to a key, but a display name is only what its owner claims.
 */
import { displayNameLengthMax } from '../../../proto/limits.js'
import { findNameFault, widestNameGrammar } from '../../../proto/names/names.js'
import { displayNameKeyCacheMax } from '../runtime/limits.js'
import { changeAroundEmoji, withoutEmoji } from './display-name-emoji.js'
import { lookAlikeFormsOf } from './look-alikes.js'

/**
 * The reason why a display name is refused.
 * - `characters`: it has characters that could deceive, or that do not belong in names.
 * - `registered`: it is written like a registered name.
 */
export type DisplayNameFault = 'characters' | 'registered'

/**
 * What the user must change in a refused display name.
 * - `character`: it has a character that is not allowed.
 * - `long`, `no-letter`: it is too long, or has only digits and punctuation.
 * - `marks`: a letter has so many combining marks that they would cover the line above.
 * - `alphabets`: a word mixes Latin, Greek and Cyrillic letters.
 * - `registered`: it is written like a registered name.
 */
export type DisplayNameProblem =
  | { readonly kind: 'character'; readonly character: string }
  | { readonly kind: 'alphabets'; readonly word: string }
  | { readonly kind: 'long' | 'no-letter' | 'marks' | 'registered' }

/** Matches anything but letters with their marks, digits and separators. The allowed emoji are removed before this check. */
const refusedCharacter = /[^\p{L}\p{M}\p{Nd} '’.,&()\-\u200c\u200d]/u
/** Matches invisible characters other than joiners, such as the direction marks around a copied name. */
const invisibleCharacters = /(?![\u200c\u200d])\p{Default_Ignorable_Code_Point}/gu
/**
 * Matches a zero-width joiner or non-joiner that is only invisible. They have a meaning only within Arabic and Indic
 * words.
 */
const loneJoiners = /(?<![\p{Script=Arabic}\u0900-\u0dff])[\u200c\u200d]|[\u200c\u200d](?!\p{L})/gu
/** The scripts that one word must not mix, because many of their letters look the same. */
const confusableScripts = [/\p{Script=Latin}/u, /\p{Script=Greek}/u, /\p{Script=Cyrillic}/u]

/**
 * The Malayalam chillu letters and the Bengali khanda ta, by their consonant. Older keyboards write each as that
 * consonant, a virama and a joiner.
 */
const finalLetters = new Map([
  ['\u0d23\u0d4d', '\u0d7a'],
  ['\u0d28\u0d4d', '\u0d7b'],
  ['\u0d30\u0d4d', '\u0d7c'],
  ['\u0d32\u0d4d', '\u0d7d'],
  ['\u0d33\u0d4d', '\u0d7e'],
  ['\u0d15\u0d4d', '\u0d7f'],
  ['\u09a4\u09cd', '\u09ce'],
])

/**
 * Normalizes a display name that the user typed or pasted. It applies NFKC, removes invisible characters, and collapses
 * and trims white space. Other spellings of apostrophes, hyphens and final letters become those that all clients show.
 */
export function normalizeDisplayName(text: string): string {
  return changeAroundEmoji(text.replace(/´/g, '’').normalize('NFKC'), normalizeSpelling)
    .replace(/[\s・]+/gu, ' ')
    .trim()
    .normalize('NFKC')
}

function normalizeSpelling(text: string): string {
  return text
    .replace(/[‘`׳]/g, '’')
    .replace(invisibleCharacters, '')
    .replace(/\p{Dash_Punctuation}/gu, '-')
    .replace(/(.\p{M})\u200d(?!\p{L})/gu, (all, stem: string) => finalLetters.get(stem) ?? all)
    .replace(loneJoiners, '')
}

/** Returns why a display name is not allowed, or undefined if it is. @param owner is the registered name of its user */
export function displayNameFault(text: string, owner: string): DisplayNameFault | undefined {
  if (normalizeDisplayName(text) !== text) return 'characters'
  const kind = findDisplayNameProblem(text, owner)?.kind
  return kind === undefined || kind === 'registered' ? kind : 'characters'
}

/**
 * Returns what is wrong with a display name once it is normalized, or undefined if it is allowed.
 * @param owner The registered name of its user.
 */
export function findDisplayNameProblem(
  typed: string,
  owner: string,
): DisplayNameProblem | undefined {
  const normal = normalizeDisplayName(typed)
  if (normal.length > displayNameLengthMax) return { kind: 'long' }
  const text = withoutEmoji(normal)
  const character = refusedCharacter.exec(text)?.[0]
  if (character !== undefined) return { kind: 'character', character }
  if (!/\p{L}/u.test(text)) return { kind: 'no-letter' }
  if (/\p{M}{4}/u.test(text)) return { kind: 'marks' }
  const isMixed = (word: string) =>
    confusableScripts.filter((letter) => letter.test(word)).length > 1
  const word = text.split(' ').find(isMixed)
  if (word !== undefined) return { kind: 'alphabets', word }
  const isLowerCase = text === text.toLowerCase()
  const isRegistrable = findNameFault(foldToLatin(text), widestNameGrammar) === undefined
  return isLowerCase && isRegistrable && text !== owner ? { kind: 'registered' } : undefined
}

/** The upper-case and lower-case characters that look like each Latin letter. */
const homoglyphs = Object.entries({
  a: 'АаΑα',
  b: 'ВвЬьΒβ',
  c: 'Сс',
  d: 'ԁđ',
  e: 'ЕеΕε',
  g: 'ɡ',
  h: 'НнҺһΗħ',
  i: 'ІіΙιı',
  j: 'Јј',
  k: 'КкΚκ',
  l: 'Ӏӏł',
  m: 'МмΜ',
  n: 'пΝη',
  o: 'ОоΟοø',
  p: 'РрΡρ',
  q: 'ԛ',
  r: 'г',
  s: 'Ѕѕ',
  t: 'ТтΤτŧ',
  u: 'μυ',
  v: 'ν',
  w: 'ԝω',
  x: 'ХхΧχ',
  y: 'УуΥγ',
  z: 'Ζζ',
})
const latinOf = new Map(homoglyphs.flatMap(([latin, all]) => [...all].map((one) => [one, latin])))
/** The consonant of each final letter, so that both spellings of a name look alike. */
const consonantOf = new Map([...finalLetters].map(([stem, letter]) => [letter, stem.charAt(0)]))

/**
 * Returns the text as a reader of Latin script would see it: in lower case, without accents, and with homoglyphs
 * replaced.
 */
function foldToLatin(text: string): string {
  const plain = text.normalize('NFKD').replace(/[\p{M}\u200c\u200d]/gu, '')
  return [...plain]
    .map((letter) => latinOf.get(letter) ?? consonantOf.get(letter) ?? letter.toLowerCase())
    .join('')
}

/** Returns the first of the names that a reader could confuse with a display name. */
export function findLookAlike(names: readonly string[], displayName: string): string | undefined {
  const keys = lookAlikeKeysOf(displayName)
  return names.find((name) => lookAlikeKeysOf(name).some((look) => keys.includes(look)))
}

/** Caches the results of `lookAlikeKeysOf`, because all contacts are compared with each other repeatedly. */
const keyCache = new Map<string, readonly string[]>()

/** Returns the comparison keys of a registered name or a display name. Two names look alike if they share a key. */
export function lookAlikeKeysOf(name: string): readonly string[] {
  const before = keyCache.get(name)
  if (before !== undefined) return before
  const letters = foldToLatin(name).replace(/[^\p{L}\p{N}]/gu, '')
  const keys = lookAlikeFormsOf(letters).map((shape, i) => `${i} ${shape}`)
  if (keyCache.size >= displayNameKeyCacheMax) keyCache.clear()
  keyCache.set(name, keys)
  return keys
}
