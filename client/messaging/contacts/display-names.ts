/**
 * Which display names are shown: those that nobody takes for a registered name or for somebody else. A registered name belongs
 * to a key; a display name is only what its owner writes.
 */
import { displayNameLengthMax } from '../../../proto/limits.js'
import { findNameFault, widestNameGrammar } from '../../../proto/names/names.js'
import { shapesOf } from './look-alikes.js'

/** characters: some could deceive, or are no part of names; registered: it is written as registered names are. */
export type DisplayNameFault = 'characters' | 'registered'

/** Letters with their marks, digits, and what stands between them. No emoji: ticks and locks would promise something. */
const allowed = /^[\p{L}\p{M}\p{Nd} '’.,&()\-\u200c\u200d]+$/u
/** Some letters show nothing, and so many marks cover the line above. */
const hidden = /(?![\u200c\u200d])\p{Default_Ignorable_Code_Point}|\p{M}{4}/u
/** Between Arabic and Indian letters they mean something; elsewhere nobody sees them. */
const loneJoiner = /(?<![\p{Script=Arabic}\u0900-\u0dff])[\u200c\u200d]|[\u200c\u200d](?!\p{L})/u
/** Many letters of these three look the same. */
const alphabets = [/\p{Script=Latin}/u, /\p{Script=Greek}/u, /\p{Script=Cyrillic}/u]

/** What somebody means who types a display name: without spaces too many, and with letters in their usual form. */
export function typedDisplayName(text: string): string {
  return text.normalize('NFKC').replace(/\s+/gu, ' ').trim()
}

/** Returns why a display name is not allowed, or undefined if it is. @param owner is the registered name of its user */
export function displayNameFault(text: string, owner: string): DisplayNameFault | undefined {
  const isMixed = (word: string) => alphabets.filter((letter) => letter.test(word)).length > 1
  const isName =
    text.length <= displayNameLengthMax &&
    typedDisplayName(text) === text &&
    allowed.test(text) &&
    /\p{L}/u.test(text) &&
    !hidden.test(text) &&
    !loneJoiner.test(text) &&
    !text.split(' ').some(isMixed)
  if (!isName) return 'characters'
  const isLowerCase = text === text.toLowerCase()
  const isRegistrable = findNameFault(inLatin(text), widestNameGrammar) === undefined
  return isLowerCase && isRegistrable && text !== owner ? 'registered' : undefined
}

/** Letters that look like a Latin one, large or small. */
const twins = Object.entries({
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
const latinOf = new Map(twins.flatMap(([latin, all]) => [...all].map((one) => [one, latin])))

/** As it looks to somebody who reads Latin letters: small, and without accents. */
function inLatin(text: string): string {
  const plain = text.normalize('NFKD').replace(/[\p{M}\u200c\u200d]/gu, '')
  return [...plain].map((letter) => latinOf.get(letter) ?? letter.toLowerCase()).join('')
}

/** Returns the first of the names that a reader could confuse with a display name. */
export function alikeAmong(names: readonly string[], displayName: string): string | undefined {
  const looks = looksOf(displayName)
  return names.find((name) => looksOf(name).some((look) => looks.includes(look)))
}

/** Whoever has many contacts compares them all, again and again. */
const known = new Map<string, readonly string[]>()
const knownMax = 20_000

/** Names that look alike, registered or not, have one of these in common. */
export function looksOf(name: string): readonly string[] {
  const before = known.get(name)
  if (before !== undefined) return before
  const letters = inLatin(name).replace(/[^\p{L}\p{N}]/gu, '')
  const looks = shapesOf(letters).map((shape, i) => `${i} ${shape}`)
  if (known.size >= knownMax) known.clear()
  known.set(name, looks)
  return looks
}
