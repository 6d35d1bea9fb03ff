/**
 * Checksummed links that can be found in pasted text. A link is `rookery-group:` or `rookery-poll:`, followed by the
 * unpadded base32 (RFC 4648) of its content and a 4-byte checksum. The checksum also covers the federation id.
 */
import { base32nopad } from '@scure/base'
import { asciiBytes, concatBytes, equalBytes } from '../basics/bytes.js'
import { normalizePastedText } from '../basics/pasted-text.js'
import { RefusedError } from '../errors.js'
import { sha256OfParts } from '../signatures/sha256.js'

export type LinkKind = 'group' | 'poll'

export const linkChecksumBytes = 4

export function linkSchemeOf(kind: LinkKind): string {
  return `rookery-${kind}:`
}

export function formatLink(kind: LinkKind, federationId: Uint8Array, content: Uint8Array): string {
  const bytes = concatBytes(content, checksumOf(kind, federationId, content))
  return linkSchemeOf(kind) + base32nopad.encode(bytes).toLowerCase()
}

/**
 * Finds a link in pasted text, verifies its checksum and returns its content.
 * @param lengthOf Returns the length in bytes, with the checksum, of a link that begins with the given base32 letters.
 * @throws RefusedError `malformed`, with a message that says what is wrong.
 */
export function extractVerifiedLinkContent(
  kind: LinkKind,
  federationId: Uint8Array,
  text: string,
  lengthOf: (letters: string) => number,
): Uint8Array {
  const joined = normalizePastedText(text).toLowerCase().replace(/\s/g, '')
  const scheme = linkSchemeOf(kind)
  const begin = joined.indexOf(scheme)
  if (begin === -1)
    throw malformedError(`This is not the link of a ${kind}. It must contain '${scheme}'.`)
  const [letters = ''] = /^[a-z2-7]*/.exec(joined.slice(begin + scheme.length)) ?? []
  const lettersMax = Math.ceil((lengthOf(letters) * 8) / 5)
  if (letters.length < lettersMax) throw malformedError('This link is cut off. Copy all of it.')
  const bytes = decodeBase32OrEmpty(letters.slice(0, lettersMax))
  const content = bytes.slice(0, -linkChecksumBytes)
  if (equalBytes(checksumOf(kind, federationId, content), bytes.slice(-linkChecksumBytes)))
    return content
  throw malformedError('This link has a typo, or belongs to another community.')
}

/** Decodes base32. Invalid input gives an empty array, which then fails the checksum. */
function decodeBase32OrEmpty(letters: string): Uint8Array {
  try {
    return base32nopad.decode(letters.toUpperCase())
  } catch {
    return new Uint8Array()
  }
}

function checksumOf(kind: LinkKind, federationId: Uint8Array, content: Uint8Array): Uint8Array {
  const domain = asciiBytes(`rookery ${kind} link\n`)
  return sha256OfParts(domain, federationId, content).slice(0, linkChecksumBytes)
}

function malformedError(message: string): RefusedError {
  return new RefusedError('malformed', message)
}
