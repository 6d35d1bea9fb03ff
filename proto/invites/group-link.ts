/**
 * The join link of a group: `rookery-group:`, followed by the unpadded base32 (RFC 4648) of these fields:
 * - the total length (1 byte)
 * - the secret (16 bytes)
 * - the group's mark (8 bytes)
 * - the number of names (1 byte), then each name preceded by its length
 * - the title
 * - a checksum (4 bytes), which also covers the federation id
 *
 * The mark lets a newcomer who has been added to a group recognise it as the one from the link. It does not reveal the
 * group id.
 */
import { asciiBytes, concatBytes } from '../basics/bytes.js'
import { decodeText, encodeText } from '../basics/utf8.js'
import { RefusedError } from '../errors.js'
import { linkSecretBytes } from '../limits.js'
import { expectNormalName } from '../names/names.js'
import { sha256OfParts } from '../signatures/sha256.js'
import { extractVerifiedLinkContent, formatLink, linkChecksumBytes } from './checksummed-link.js'

export interface GroupLink {
  /** The link's secret of 16 random bytes. Any user who knows it can request to join. */
  readonly secret: Uint8Array
  /** A short hash that identifies the group, from `groupFingerprintOf`. */
  readonly mark: Uint8Array
  /** The 1 to 3 members to whom a join request can be sent, in order of preference. */
  readonly names: readonly string[]
  /** The group's title when the link was made, truncated if it is long. */
  readonly title: string
}

export const linkNamesMax = 3

const markBytes = 8
const bytesMax = 255
const alphabet = 'abcdefghijklmnopqrstuvwxyz234567'
const markDomain = asciiBytes('rookery group\n')

export function groupFingerprintOf(secret: Uint8Array, groupId: Uint8Array): Uint8Array {
  return sha256OfParts(markDomain, secret, groupId).slice(0, markBytes)
}

export function formatGroupLink(federationId: Uint8Array, link: GroupLink): string {
  const names = link.names.flatMap((name) => [Uint8Array.of(name.length), asciiBytes(name)])
  const head = concatBytes(link.secret, link.mark, Uint8Array.of(link.names.length), ...names)
  const title = encodeTruncatedTitle(link.title, bytesMax - 1 - head.length - linkChecksumBytes)
  const length = Uint8Array.of(1 + head.length + title.length + linkChecksumBytes)
  return formatLink('group', federationId, concatBytes(length, head, title))
}

/** Encodes as many whole characters of the title as fit into `bytesFree` bytes. */
function encodeTruncatedTitle(title: string, bytesFree: number): Uint8Array {
  const characters = [...title]
  while (encodeText(characters.join('')).length > bytesFree) characters.pop()
  return encodeText(characters.join(''))
}

/**
 * Finds and parses a join link in pasted text. The link may contain line breaks, be surrounded by other text, or be
 * part of a URL. The title is not checked for deceptive characters.
 * @throws RefusedError `malformed`, with a message that says what is wrong.
 */
export function parseGroupLink(federationId: Uint8Array, text: string): GroupLink {
  return decodeLinkContent(extractVerifiedLinkContent('group', federationId, text, readLinkLength))
}

function decodeLinkContent(content: Uint8Array): GroupLink {
  let at = 1
  const take = (length: number) => {
    if (at + length > content.length) throw malformedError('This link is incomplete.')
    at += length
    return content.slice(at - length, at)
  }
  const secret = take(linkSecretBytes)
  const mark = take(markBytes)
  const [count = 0] = take(1)
  if (count < 1 || count > linkNamesMax)
    throw malformedError('This link does not contain any members.')
  const names = Array.from({ length: count }, () => {
    const [length = 0] = take(1)
    return expectNormalName(decodeUtf8OrRefuse(take(length)))
  })
  const title = decodeUtf8OrRefuse(content.subarray(at))
  return { secret, mark, names: [...new Set(names)], title }
}

function decodeUtf8OrRefuse(bytes: Uint8Array): string {
  try {
    return decodeText(bytes)
  } catch {
    throw malformedError('This link is damaged.')
  }
}

/**
 * Reads the link's length byte from its first two base32 letters. With fewer letters it returns the maximum, so that
 * the link counts as truncated.
 */
function readLinkLength(letters: string): number {
  const [high = -1, low = -1] = [...letters.slice(0, 2)].map((one) => alphabet.indexOf(one))
  return low === -1 ? bytesMax : (high << 3) | (low >> 2)
}

function malformedError(message: string): RefusedError {
  return new RefusedError('malformed', message)
}
