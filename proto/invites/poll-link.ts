/**
 * The link of a poll, or of a service's passes, for everybody: `rookery-poll:` and base32 (RFC 4648, without padding) of
 *
 *     hash of the poll file (32 bytes) | checksum (4)
 *
 * The checksum is of the federation too. Whoever has the link gets the file from any member, and knows by the hash that it is the one
 * that all others read.
 */
import { hashBytes } from '../limits.js'
import { checkBytes, formatLink, readLink, schemeOf } from './checked-link.js'

/** The text with which the link of a poll begins. */
export const pollScheme = schemeOf('poll')

/** @param fileHash of the poll file */
export function formatPollLink(federationId: Uint8Array, fileHash: Uint8Array): string {
  return formatLink('poll', federationId, fileHash)
}

/**
 * Finds the link in what was pasted: with line breaks in it, with words around it, or in the address of a page.
 * @returns the hash of the poll file
 * @throws RefusedError `malformed`, saying what is wrong
 */
export function parsePollLink(federationId: Uint8Array, text: string): Uint8Array {
  return readLink('poll', federationId, text, () => hashBytes + checkBytes)
}
