/**
 * Validates display names, so that none can be mistaken for a registered name or for another person. A registered name
 * is bound to a key, but a display name is only what its owner claims.
 */
import { displayNameLengthMax } from '../../../proto/limits.js'
import { findNameFault, widestNameGrammar } from '../../../proto/names/names.js'
import { displayNameKeyCacheMax } from '../runtime/limits.js'
import { lookAlikeFormsOf } from './look-alikes.js'

/**
 * The reason why a display name is refused.
 * - `characters`: it has characters that could deceive, or that do not belong in names.
 * - `registered`: it is written like a registered name.
 */
export type DisplayNameFault = 'characters' | 'registered'

/**
 * Matches letters with their marks, digits and separators. Emoji are excluded, because a tick or a lock would suggest
 * verification.
 */
const allowedPattern = /^[\p{L}\p{M}\p{Nd} '’.,&()\-\u200c\u200d]+$/u
/** Matches invisible characters, and runs of four combining marks, which would cover the line above. */
const invisiblePattern = /(?![\u200c\u200d])\p{Default_Ignorable_Code_Point}|\p{M}{4}/u
/**
 * Matches a zero-width joiner or non-joiner that is only invisible. They have a meaning only within Arabic and Indic
 * words.
 */
const loneJoiner = /(?<![\p{Script=Arabic}\u0900-\u0dff])[\u200c\u200d]|[\u200c\u200d](?!\p{L})/u
/** The scripts that one word must not mix, because many of their letters look the same. */
const confusableScripts = [/\p{Script=Latin}/u, /\p{Script=Greek}/u, /\p{Script=Cyrillic}/u]

/** Normalizes a display name that the user typed: applies NFKC, collapses white space and trims it. */
export function normalizeDisplayName(text: string): string {
  return text.normalize('NFKC').replace(/\s+/gu, ' ').trim()
}

/** Returns why a display name is not allowed, or undefined if it is. @param owner is the registered name of its user */
export function displayNameFault(text: string, owner: string): DisplayNameFault | undefined {
  const isMixed = (word: string) =>
    confusableScripts.filter((letter) => letter.test(word)).length > 1
  const isName =
    text.length <= displayNameLengthMax &&
    normalizeDisplayName(text) === text &&
    allowedPattern.test(text) &&
    /\p{L}/u.test(text) &&
    !invisiblePattern.test(text) &&
    !loneJoiner.test(text) &&
    !text.split(' ').some(isMixed)
  if (!isName) return 'characters'
  const isLowerCase = text === text.toLowerCase()
  const isRegistrable = findNameFault(foldToLatin(text), widestNameGrammar) === undefined
  return isLowerCase && isRegistrable && text !== owner ? 'registered' : undefined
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

/**
 * Returns the text as a reader of Latin script would see it: in lower case, without accents, and with homoglyphs
 * replaced.
 */
function foldToLatin(text: string): string {
  const plain = text.normalize('NFKD').replace(/[\p{M}\u200c\u200d]/gu, '')
  return [...plain].map((letter) => latinOf.get(letter) ?? letter.toLowerCase()).join('')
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
