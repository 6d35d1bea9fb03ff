/**
 * The short form of an invite, for QR codes, and for whoever must type it: `ROOKERY:` and base32 (RFC 4648, without
 * padding) of
 *
 *     version (1 byte, 1) | federation id (32) | for each address identity, encryption and gateway key (96) | checksum (3)
 *
 * The checksum is the beginning of SHA-256 over a domain and all bytes before it. In capital letters and digits a QR
 * code has more room than in any other text.
 */
import { utf8ToBytes } from '@noble/hashes/utils.js'
import { base32nopad } from '@scure/base'
import { concatBytes, equalBytes } from '../basics/bytes.js'
import { hashBytes, inviteAddressesMax } from '../limits.js'
import { sha256 } from '../signatures/sha256.js'
import { mixnetAddressOf, mixnetKeysOf } from './mixnet-address.js'

const version = 1
const keyBytes = 32
const addressBytes = 3 * keyBytes
const checksumBytes = 3
const frameBytes = 1 + hashBytes + checksumBytes
const checksumDomain = utf8ToBytes('rookery short invite\n')

/** Returns the short form of an invite, or undefined if one of its addresses is not a Nym address. */
export function formatShortInvite(invite: {
  readonly federationId: Uint8Array
  readonly addresses: readonly string[]
}): string | undefined {
  const known = invite.addresses.flatMap((address) => {
    const keys = mixnetKeysOf(address)
    return keys === undefined ? [] : [concatBytes(...keys)]
  })
  if (known.length !== invite.addresses.length) return undefined
  const content = concatBytes(Uint8Array.of(version), invite.federationId, ...known)
  return `ROOKERY:${base32nopad.encode(concatBytes(content, checksumOf(content)))}`
}

/**
 * Reads what stands behind the scheme, in letters of any case; digits that the code does not have are the letters
 * that look like them.
 * @returns undefined for what is no whole short invite
 */
export function parseShortInvite(
  text: string,
): { readonly federationId: Uint8Array; readonly addresses: readonly string[] } | undefined {
  const length = shortInviteBytes(text.length)
  if (length === undefined) return undefined
  const letters = text.toUpperCase().replace(/0/g, 'O').replace(/1/g, 'I').replace(/8/g, 'B')
  if (!/^[A-Z2-7]+$/.test(letters)) return undefined
  const bytes = decoded(letters)
  const content = bytes?.subarray(0, length - checksumBytes)
  if (bytes === undefined || content?.[0] !== version) return undefined
  if (!equalBytes(checksumOf(content), bytes.subarray(content.length))) return undefined
  const keys = content.subarray(1 + hashBytes)
  const addresses = Array.from({ length: keys.length / addressBytes }, (_, i) => {
    return addressOf(keys.subarray(i * addressBytes, (i + 1) * addressBytes))
  })
  return { federationId: content.slice(1, 1 + hashBytes), addresses }
}

/** Of a whole one with so many letters; undefined: none has. */
function shortInviteBytes(letters: number): number | undefined {
  const bytes = Math.floor((letters * 5) / 8)
  const addresses = (bytes - frameBytes) / addressBytes
  const isWhole = Number.isInteger(addresses) && addresses >= 1 && addresses <= inviteAddressesMax
  return isWhole && Math.ceil((bytes * 8) / 5) === letters ? bytes : undefined
}

function decoded(letters: string): Uint8Array | undefined {
  try {
    return base32nopad.decode(letters)
  } catch {
    // Its last letter says more than a whole byte needs: a slip.
    return undefined
  }
}

function addressOf(keys: Uint8Array): string {
  const keyAt = (i: number) => keys.subarray(i * keyBytes, (i + 1) * keyBytes)
  return mixnetAddressOf([keyAt(0), keyAt(1), keyAt(2)])
}

function checksumOf(content: Uint8Array): Uint8Array {
  return sha256(concatBytes(checksumDomain, content)).slice(0, checksumBytes)
}
