/**
 * The text form of a pass, which a user presents to a service: `rookery-pass:`, followed by the base64url of the
 * service's mark (5 bytes), the day (1), the key (32), the signers (8), the signature (96) and a checksum (5).
 *
 * The mark lets a service distinguish a pass for another service from a damaged one.
 */
import { base64urlnopad } from '@scure/base'
import { asciiBytes, concatBytes, equalBytes } from '../basics/bytes.js'
import { normalizePastedText } from '../basics/pasted-text.js'
import { RefusedError } from '../errors.js'
import { sha256OfParts } from '../signatures/sha256.js'
import { type PollTicket, readTicket, ticketToWire } from './ballot.js'
import type { PollFile } from './poll-file.js'

export interface ServicePass {
  /** Identifies the service that the pass is for (see `serviceFingerprintOf`). */
  readonly mark: Uint8Array
  readonly ticket: PollTicket
}

const scheme = 'rookery-pass:'
const markBytes = 5
const checksumBytes = 5
/** The number of base64url characters that encode the 147 bytes of a pass. */
const letterCount = 196
const checksumDomain = asciiBytes('rookery pass\n')

export function serviceFingerprintOf({ hash }: Pick<PollFile, 'hash'>): Uint8Array {
  return hash.slice(0, markBytes)
}

export function formatPass(file: Pick<PollFile, 'hash'>, ticket: PollTicket): string {
  const { key, day, signers, signature } = ticketToWire(ticket)
  const none = new Uint8Array()
  const content = concatBytes(
    serviceFingerprintOf(file),
    Uint8Array.of(day ?? 0),
    key ?? none,
    signers ?? none,
    signature ?? none,
  )
  return scheme + base64urlnopad.encode(concatBytes(content, checksumOf(content)))
}

/**
 * Finds and parses a pass in pasted text. The pass may contain line breaks, or be surrounded by other text. The
 * members' signature is not verified.
 * @throws RefusedError `malformed`, with a message that says what is wrong.
 */
export function parsePass(text: string): ServicePass {
  const joined = normalizePastedText(text).replace(/\s/g, '')
  const [, letters] = /rookery-pass:([\w-]*)/i.exec(joined) ?? []
  if (letters === undefined) throw malformedError(`A pass begins with '${scheme}'.`)
  if (letters.length < letterCount) throw malformedError('This pass is cut off. Copy all of it.')
  const bytes = base64urlnopad.decode(letters.slice(0, letterCount))
  const content = bytes.subarray(0, -checksumBytes)
  if (!equalBytes(checksumOf(content), bytes.subarray(-checksumBytes))) {
    throw malformedError('This pass has a typo. Copy it again.')
  }
  let at = 0
  const take = (length: number) => {
    at += length
    return content.slice(at - length, at)
  }
  const mark = take(markBytes)
  const [day = 0] = take(1)
  const [key, signers, signature] = [take(32), take(8), take(96)]
  return { mark, ticket: readTicket({ key, day, signers, signature }) }
}

function checksumOf(content: Uint8Array): Uint8Array {
  return sha256OfParts(checksumDomain, content).slice(0, checksumBytes)
}

function malformedError(message: string): RefusedError {
  return new RefusedError('malformed', message)
}
