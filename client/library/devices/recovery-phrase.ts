/**
 * Converts between an owner key and its recovery phrase of 24 words. The phrase encodes the 32 bytes of the private key
 * with the English word list of BIP39, and its last word includes a checksum. The key is not derived from the phrase,
 * so every name has a phrase, however old the name is.
 */

import { entropyToMnemonic, mnemonicToEntropy } from '@scure/bip39'
import { wordlist } from '@scure/bip39/wordlists/english.js'
import { distance } from 'fastest-levenshtein'
import { recoveryPhraseLength } from '../../../proto/limits.js'
import { p256PrivateKey, p256Signer } from '../../../proto/signatures/portable-signatures.js'
import { ClientError } from '../../core/errors.js'
import { systemRandom } from '../../core/ports.js'

/** The number of letters that identify a word. No two words of the list begin with the same four letters. */
const uniquePrefixLength = 4
const knownWords = new Set(wordlist)

/** A problem with a recovery phrase that the user has typed. */
export type RecoveryPhraseProblem =
  | { readonly kind: 'count'; readonly count: number }
  /** The word at position `place`, counted from 1, is not on the list. `nearest` is the most similar word that is. */
  | {
      readonly kind: 'unknown'
      readonly place: number
      readonly word: string
      readonly nearest: string
    }
  /** All words are on the list, but one is wrong or in the wrong position. */
  | { readonly kind: 'checksum' }

/**
 * Returns the recovery phrase of a key, with spaces between the words.
 * @param privateKey The private key, 32 bytes.
 */
export function formatRecoveryPhrase(privateKey: Uint8Array): string {
  return entropyToMnemonic(privateKey, wordlist)
}

export function randomRecoveryPhrase(): string {
  return formatRecoveryPhrase(p256PrivateKey(systemRandom(48)))
}

/**
 * Splits a typed or pasted phrase into words, ignoring numbers, commas and line breaks. A word is completed from its
 * first four or more letters.
 */
export function splitRecoveryPhrase(text: string): readonly string[] {
  const typed = text.toLowerCase().match(/\p{L}+/gu) ?? []
  return typed.map((word) => {
    if (knownWords.has(word) || word.length < uniquePrefixLength) return word
    return wordlist.find((one) => one.startsWith(word)) ?? word
  })
}

/** Returns what is wrong with typed recovery words, or undefined if they are valid. */
export function findRecoveryPhraseProblem(text: string): RecoveryPhraseProblem | undefined {
  const words = splitRecoveryPhrase(text)
  const at = words.findIndex((word) => !knownWords.has(word))
  const word = words[at]
  if (word !== undefined)
    return { kind: 'unknown', place: at + 1, word, nearest: closestWordlistWord(word) }
  if (words.length !== recoveryPhraseLength) return { kind: 'count', count: words.length }
  return privateKeyFromPhrase(words) === undefined ? { kind: 'checksum' } : undefined
}

/**
 * Returns the private key that a recovery phrase encodes.
 * @throws ClientError `invalid-input`, whose message says what is wrong with the phrase
 */
export function parseRecoveryPhrase(text: string): Uint8Array {
  const problem = findRecoveryPhraseProblem(text)
  const key = problem === undefined ? privateKeyFromPhrase(splitRecoveryPhrase(text)) : undefined
  if (key !== undefined) return key
  throw new ClientError('invalid-input', describePhraseProblem(problem ?? { kind: 'checksum' }))
}

/** Returns the private key, or undefined if the checksum is wrong or the number is not a valid P-256 key. */
function privateKeyFromPhrase(words: readonly string[]): Uint8Array | undefined {
  try {
    const key = mnemonicToEntropy(words.join(' '), wordlist)
    p256Signer(key)
    return key
  } catch {
    return undefined
  }
}

function closestWordlistWord(typed: string): string {
  const [first = ''] = wordlist
  return wordlist.reduce((best, word) => {
    return distance(typed, word) < distance(typed, best) ? word : best
  }, first)
}

function describePhraseProblem(problem: RecoveryPhraseProblem): string {
  switch (problem.kind) {
    case 'count':
      if (problem.count === 0)
        return `No words given. You need all ${recoveryPhraseLength} recovery words.`
      return `You entered ${problem.count} words. You need all ${recoveryPhraseLength} recovery words.`
    case 'unknown':
      return `Word ${problem.place}, '${problem.word}', is not a recovery word. Did you mean '${problem.nearest}'?`
    case 'checksum':
      return 'A word is wrong, or in the wrong place. Check each word and the order.'
  }
}
