/**
 * The public link to a poll, or to a service's passes: `rookery-poll:`, followed by the unpadded base32 (RFC 4648) of
 * the poll file's hash (32 bytes) and a checksum (4 bytes), which also covers the federation id.
 *
 * A client fetches the file from any member. The hash assures it that all other voters read the same file.
 */
import { hashBytes } from '../limits.js'
import { extractVerifiedLinkContent, formatLink, linkChecksumBytes } from './checksummed-link.js'

/**
 * Formats the link to a poll.
 * @param fileHash The hash of the poll file.
 */
export function formatPollLink(federationId: Uint8Array, fileHash: Uint8Array): string {
  return formatLink('poll', federationId, fileHash)
}

/**
 * Finds and parses a poll link in pasted text. The link may contain line breaks, be surrounded by other text, or be
 * part of a URL.
 * @returns The hash of the poll file.
 * @throws RefusedError `malformed`, with a message that says what is wrong.
 */
export function parsePollLink(federationId: Uint8Array, text: string): Uint8Array {
  return extractVerifiedLinkContent('poll', federationId, text, () => hashBytes + linkChecksumBytes)
}
