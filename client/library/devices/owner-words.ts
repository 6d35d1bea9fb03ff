/**
 * An owner key as 24 words to write down: the 32 bytes of the private key in the English list of BIP39, whose last word has
 * a checksum. Nothing is derived from them, so that every name has its words, however old it is.
 */
import { entropyToMnemonic, mnemonicToEntropy } from '@scure/bip39'
import { wordlist } from '@scure/bip39/wordlists/english.js'
import { distance } from 'fastest-levenshtein'
import { p256Signer } from '../../../proto/signatures/portable-signatures.js'
import { ClientError } from '../../core/errors.js'

/** The number of recovery words. */
export const ownerWordsCount = 24

/** No two words of the list begin with the same four letters. */
const beginningLength = 4
const known = new Set(wordlist)

/** What is wrong with words that somebody typed. */
export type WordsFault =
  | { readonly kind: 'count'; readonly count: number }
  /** The word at this place, from 1, is not on the list; the nearest one is. */
  | {
      readonly kind: 'unknown'
      readonly place: number
      readonly word: string
      readonly nearest: string
    }
  /** All are on the list, and one of them is another one, or at another place. */
  | { readonly kind: 'checksum' }

/** @param privateKey 32 bytes @returns words with spaces between */
export function wordsOfKey(privateKey: Uint8Array): string {
  return entropyToMnemonic(privateKey, wordlist)
}

/** As they are typed or pasted: with numbers, commas and line breaks. Four letters are enough for a word. */
export function typedWords(text: string): readonly string[] {
  const typed = text.toLowerCase().match(/\p{L}+/gu) ?? []
  return typed.map((word) => {
    if (known.has(word) || word.length < beginningLength) return word
    return wordlist.find((one) => one.startsWith(word)) ?? word
  })
}

/** Returns what is wrong with typed recovery words, or undefined if they are valid. */
export function findWordsFault(text: string): WordsFault | undefined {
  const words = typedWords(text)
  const at = words.findIndex((word) => !known.has(word))
  const word = words[at]
  if (word !== undefined) return { kind: 'unknown', place: at + 1, word, nearest: nearestTo(word) }
  if (words.length !== ownerWordsCount) return { kind: 'count', count: words.length }
  return keyIn(words) === undefined ? { kind: 'checksum' } : undefined
}

/** @returns the private key @throws ClientError `invalid-input`, saying what is wrong with them */
export function keyOfWords(text: string): Uint8Array {
  const fault = findWordsFault(text)
  const key = fault === undefined ? keyIn(typedWords(text)) : undefined
  if (key !== undefined) return key
  throw new ClientError('invalid-input', sentenceOf(fault ?? { kind: 'checksum' }))
}

/** Undefined: the checksum is wrong, or it is the number of no key. */
function keyIn(words: readonly string[]): Uint8Array | undefined {
  try {
    const key = mnemonicToEntropy(words.join(' '), wordlist)
    p256Signer(key)
    return key
  } catch {
    return undefined
  }
}

function nearestTo(typed: string): string {
  const [first = ''] = wordlist
  return wordlist.reduce((best, word) => {
    return distance(typed, word) < distance(typed, best) ? word : best
  }, first)
}

function sentenceOf(fault: WordsFault): string {
  switch (fault.kind) {
    case 'count':
      if (fault.count === 0)
        return `No words given. You need all ${ownerWordsCount} recovery words.`
      return `You entered ${fault.count} words. You need all ${ownerWordsCount} recovery words.`
    case 'unknown':
      return `Word ${fault.place}, '${fault.word}', is not a recovery word. Did you mean '${fault.nearest}'?`
    case 'checksum':
      return 'A word is wrong, or in the wrong place. Check each word and the order.'
  }
}
