/**
 * The short form of an invite, for QR codes and for typing: `ROOKERY:`, followed by the unpadded base32 (RFC 4648) of:
 * - the version, which is 1 (1 byte)
 * - the federation id (32 bytes)
 * - the identity, encryption and gateway keys of each address (96 bytes per address)
 * - a checksum (3 bytes): a prefix of the SHA-256 over a domain and all preceding bytes
 *
 * It uses only capital letters and digits, which QR codes store more compactly than other text.
 */
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { base32nopad } from '@scure/base'
import { concatBytes, equalBytes } from '../basics/bytes.js'
import { hashBytes, inviteAddressesMax } from '../limits.js'
import { sha256 } from '../signatures/sha256.js'
import { formatMixnetAddress, tryParseMixnetAddress } from './mixnet-address.js'

const version = 1
const keyBytes = 32
const addressBytes = 3 * keyBytes
const checksumBytes = 3
const overheadBytes = 1 + hashBytes + checksumBytes
const checksumDomain = utf8ToBytes('rookery short invite\n')

/** Returns the short form of an invite, or undefined if one of its addresses is not a Nym address. */
export function formatShortInvite(invite: {
  readonly federationId: Uint8Array
  readonly addresses: readonly string[]
}): string | undefined {
  const known = invite.addresses.flatMap((address) => {
    const keys = tryParseMixnetAddress(address)
    return keys === undefined ? [] : [concatBytes(...keys)]
  })
  if (known.length !== invite.addresses.length) return undefined
  const content = concatBytes(Uint8Array.of(version), invite.federationId, ...known)
  return `ROOKERY:${base32nopad.encode(concatBytes(content, checksumOf(content)))}`
}

/**
 * Parses the text after the scheme, ignoring case. The digits 0, 1 and 8, which base32 lacks, are read as O, I and B.
 * @returns Undefined unless the text is a complete short invite with a valid checksum.
 */
export function parseShortInvite(
  text: string,
): { readonly federationId: Uint8Array; readonly addresses: readonly string[] } | undefined {
  const length = shortInviteBytes(text.length)
  if (length === undefined) return undefined
  const letters = text.toUpperCase().replace(/0/g, 'O').replace(/1/g, 'I').replace(/8/g, 'B')
  if (!/^[A-Z2-7]+$/.test(letters)) return undefined
  const bytes = tryDecodeBase32(letters)
  const content = bytes?.subarray(0, length - checksumBytes)
  if (bytes === undefined || content?.[0] !== version) return undefined
  if (!equalBytes(checksumOf(content), bytes.subarray(content.length))) return undefined
  const keys = content.subarray(1 + hashBytes)
  const addresses = Array.from({ length: keys.length / addressBytes }, (_, i) => {
    return mixnetAddressFromPackedKeys(keys.subarray(i * addressBytes, (i + 1) * addressBytes))
  })
  return { federationId: content.slice(1, 1 + hashBytes), addresses }
}

/** Returns the decoded size of a short invite with this many letters, or undefined if no invite has that length. */
function shortInviteBytes(letters: number): number | undefined {
  const bytes = Math.floor((letters * 5) / 8)
  const addresses = (bytes - overheadBytes) / addressBytes
  const isWhole = Number.isInteger(addresses) && addresses >= 1 && addresses <= inviteAddressesMax
  return isWhole && Math.ceil((bytes * 8) / 5) === letters ? bytes : undefined
}

function tryDecodeBase32(letters: string): Uint8Array | undefined {
  try {
    return base32nopad.decode(letters)
  } catch {
    // The last letter has non-zero padding bits, so it is a typo.
    return undefined
  }
}

function mixnetAddressFromPackedKeys(keys: Uint8Array): string {
  const keyAt = (i: number) => keys.subarray(i * keyBytes, (i + 1) * keyBytes)
  return formatMixnetAddress([keyAt(0), keyAt(1), keyAt(2)])
}

function checksumOf(content: Uint8Array): Uint8Array {
  return sha256(concatBytes(checksumDomain, content)).slice(0, checksumBytes)
}
