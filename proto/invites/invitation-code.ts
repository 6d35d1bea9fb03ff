/**
 * Invitation codes, with which a newcomer registers a name in a federation where names are by invitation. A code has 40
 * letters and digits, which are the base32 (RFC 4648) of:
 * - a secret (16 bytes)
 * - a prefix of the issuing member's node key (6 bytes)
 * - a checksum (3 bytes): a prefix of the SHA-256 over a domain and all preceding bytes
 */
import { base32 } from '@scure/base'
import { concatBytes, equalBytes } from '../basics/bytes.js'
import { invitationNodeBytes, invitationSecretBytes } from '../limits.js'
import { domainSeparatedHash } from '../signatures/domains.js'

export interface InvitationCode {
  /** The secret of 16 random bytes, which the invited user presents to the issuing member. */
  readonly secret: Uint8Array
  /** The first bytes of the issuing member's node key. */
  readonly node: Uint8Array
}

const checksumBytes = 3
export const invitationCodeLength = 40

/**
 * Formats an invitation code.
 * @param nodeKey The node key of the member that accepts the code, or a prefix of it.
 */
export function formatInvitationCode(secret: Uint8Array, nodeKey: Uint8Array): string {
  const content = concatBytes(secret, nodeKey.subarray(0, invitationNodeBytes))
  return base32.encode(concatBytes(content, checksumOf(content)))
}

/**
 * Parses a typed code, ignoring case, spaces and hyphens. The digits 0, 1 and 8, which base32 lacks, are read as O, I
 * and B.
 * @returns Undefined unless the text is a complete code with a valid checksum.
 */
export function parseInvitationCode(text: string): InvitationCode | undefined {
  const letters = normalizeInvitationCode(text)
  if (letters.length !== invitationCodeLength || !/^[A-Z2-7]+$/.test(letters)) return undefined
  const bytes = base32.decode(letters)
  const content = bytes.subarray(0, bytes.length - checksumBytes)
  if (!equalBytes(checksumOf(content), bytes.subarray(content.length))) return undefined
  return {
    secret: content.slice(0, invitationSecretBytes),
    node: content.slice(invitationSecretBytes),
  }
}

/** Converts a typed code to its printed form: upper case, without spaces, hyphens or look-alike digits. */
export function normalizeInvitationCode(text: string): string {
  const letters = text.replace(/[\s-]/g, '').toUpperCase()
  return letters.replace(/0/g, 'O').replace(/1/g, 'I').replace(/8/g, 'B')
}

/** Returns the hash that the member stores in place of a code, so that its disk reveals no usable codes. */
export function hashInvitationSecret(secret: Uint8Array): Uint8Array {
  return domainSeparatedHash('invitation', secret)
}

function checksumOf(content: Uint8Array): Uint8Array {
  return domainSeparatedHash('invitation', Uint8Array.of(0), content).slice(0, checksumBytes)
}
