/**
 * Contact tokens, by which home nodes recognise envelopes from a name's contacts. The sender derives each message id
 * from the token, so older nodes and relays see nothing new. On the wire and on disk a token is called a `word`. See
 * docs/protocol/messages.md, "Contact tokens".
 */
import { hmac } from '@noble/hashes/hmac.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { asciiBytes, concatBytes } from '../basics/bytes.js'
import { expectLength } from '../codec.js'
import { RefusedError } from '../errors.js'
import { contactTokenBytes, contactTokensMax, messageIdBytes } from '../limits.js'
import type * as wire from '../wire.js'

export interface ContactToken {
  /** The sequence number, at least 1. A newer token has a higher one. */
  readonly number: number
  /** The token itself, 16 random bytes. */
  readonly word: Uint8Array
}

export interface ContactTokensBody {
  readonly kind: 'contact-words'
  /** The tokens that the device knows, newest first, at most 2. An empty list only asks which tokens are valid. */
  readonly words: readonly ContactToken[]
}

export interface ContactTokensAnswer {
  readonly kind: 'contact-words'
  /** The tokens that the node accepts after this request, newest first. */
  readonly words: readonly ContactToken[]
  /** Whether the node has refused envelopes with one of these tokens because there were too many. */
  readonly isFlooded: boolean
}

/**
 * Derives the message id for an envelope from the recipient's contact token.
 * @param receiptHash The envelope's receipt hash, which is unique to it.
 */
export function contactMessageId(
  word: Uint8Array,
  recipient: string,
  receiptHash: Uint8Array,
): Uint8Array {
  const hash = hmac(sha256, word, concatBytes(asciiBytes(recipient), receiptHash))
  return hash.slice(0, messageIdBytes)
}

/**
 * Selects the valid tokens, newest first: the newest one, and the newest with a lower number. All devices and home
 * nodes select the same, in whichever order they learn of tokens. If two devices create a new token at the same time,
 * the previous token thus stays valid for the contacts who have it.
 */
export function selectValidTokens(tokens: readonly ContactToken[]): readonly ContactToken[] {
  const [latest, ...others] = [...tokens].sort(compareLatestFirst)
  if (latest === undefined) return []
  const different = others.filter((one) => compareLatestFirst(latest, one) !== 0)
  const before = different.find(({ number }) => number < latest.number) ?? different[0]
  return before === undefined ? [latest] : [latest, before]
}

/** Orders tokens newest first. Of two with the same number, the one with the greater bytes counts as newer. */
export function compareLatestFirst(one: ContactToken, other: ContactToken): number {
  if (one.number !== other.number) return other.number - one.number
  const at = one.word.findIndex((byte, i) => byte !== other.word[i])
  return at === -1 ? 0 : (other.word[at] ?? 0) - (one.word[at] ?? 0)
}

/** Whether two lists of tokens are equal. Both must be sorted newest first. */
export function areSameTokens(
  one: readonly ContactToken[],
  other: readonly ContactToken[],
): boolean {
  const isSame = (word: ContactToken, i: number) =>
    compareLatestFirst(word, other[i] as ContactToken) === 0
  return one.length === other.length && one.every(isSame)
}

export function contactTokensToWire(
  tokens: readonly ContactToken[],
): wire.ContactWord.$Properties[] {
  return tokens.map(({ number, word }) => ({ number, word }))
}

/**
 * Converts a contact token from its wire form.
 * @throws RefusedError `malformed`
 */
export function readContactToken({ number, word }: wire.ContactWord.$Properties): ContactToken {
  if (!number) throw new RefusedError('malformed', 'A word for contacts has a number from 1 on.')
  const bytes = expectLength(word ?? new Uint8Array(), contactTokenBytes, 'Word for contacts')
  return { number, word: bytes }
}

/**
 * Converts a list of contact tokens from its wire form, and checks its order and length.
 * @throws RefusedError `malformed`
 */
export function readContactTokens(
  given: readonly wire.ContactWord.$Properties[] | null | undefined,
): readonly ContactToken[] {
  const tokens = (given ?? []).map(readContactToken)
  const isInOrder = tokens.every(
    (one, i) => i === 0 || compareLatestFirst(tokens[i - 1] as ContactToken, one) < 0,
  )
  if (isInOrder && tokens.length <= contactTokensMax) return tokens
  const message = `At most ${contactTokensMax} different words for contacts come at once, latest first.`
  throw new RefusedError('malformed', message)
}

export function contactTokensAnswerToWire({
  words,
  isFlooded,
}: ContactTokensAnswer): wire.ContactWordsAnswer.$Properties {
  return { words: contactTokensToWire(words), flooded: isFlooded }
}

/**
 * Converts a node's answer about contact tokens from its wire form.
 * @throws RefusedError `malformed`
 */
export function readContactTokensAnswer({
  words,
  flooded,
}: wire.ContactWordsAnswer.$Properties): ContactTokensAnswer {
  return { kind: 'contact-words', words: readContactTokens(words), isFlooded: flooded ?? false }
}
