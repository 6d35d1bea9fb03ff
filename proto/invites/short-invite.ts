/**
 * The short form of an invite, for QR codes and for typing: `ROOKERY:`, followed by the unpadded base32 (RFC 4648) of:
 * - the version, which is 1, or 2 if the invite names a recovery (1 byte)
 * - the federation id (32 bytes)
 * - in version 2, the id of the recovery record (32 bytes)
 * - the identity, encryption and gateway keys of each address (96 bytes per address)
 * - a checksum (3 bytes): a prefix of the SHA-256 over a domain and all preceding bytes
 *
 * A manifest pin may follow. The form has no lower-case letters, so QR codes store it more compactly than other text.
 */

import { utf8ToBytes } from '@noble/hashes/utils.js'
import { base32nopad } from '@scure/base'
import { concatBytes, equalBytes } from '../basics/bytes.js'
import { hashBytes, inviteAddressesMax } from '../limits.js'
import { sha256 } from '../signatures/sha256.js'
import { formatManifestPin, type ManifestPin } from './manifest-pin.js'
import { formatMixnetAddress, tryParseMixnetAddress } from './mixnet-address.js'

const keyBytes = 32
const addressBytes = 3 * keyBytes
const checksumBytes = 3
const checksumDomain = utf8ToBytes('rookery short invite\n')

interface ShortInvite {
  readonly federationId: Uint8Array
  readonly recoveryId?: Uint8Array | undefined
  readonly manifest?: ManifestPin | undefined
  readonly addresses: readonly string[]
}

/** Returns the short form of an invite, or undefined if one of its addresses is not a Nym address. */
export function formatShortInvite(invite: ShortInvite): string | undefined {
  const known = invite.addresses.flatMap((address) => {
    const keys = tryParseMixnetAddress(address)
    return keys === undefined ? [] : [concatBytes(...keys)]
  })
  if (known.length !== invite.addresses.length) return undefined
  // The version equals the number of ids.
  const ids = invite.recoveryId ? [invite.federationId, invite.recoveryId] : [invite.federationId]
  const content = concatBytes(Uint8Array.of(ids.length), ...ids, ...known)
  const pin = invite.manifest ? formatManifestPin(invite.manifest).toUpperCase() : ''
  return `ROOKERY:${base32nopad.encode(concatBytes(content, checksumOf(content)))}${pin}`
}

/**
 * Parses the text after the scheme, ignoring case. The digits 0, 1 and 8, which base32 lacks, are read as O, I and B.
 * @returns Undefined unless the text is a complete short invite with a valid checksum.
 */
export function parseShortInvite(text: string): ShortInvite | undefined {
  const version = [1, 2].find((one) => isLengthOfShortInvite(text.length, one))
  if (version === undefined) return undefined
  const letters = text.toUpperCase().replace(/0/g, 'O').replace(/1/g, 'I').replace(/8/g, 'B')
  if (!/^[A-Z2-7]+$/.test(letters)) return undefined
  const bytes = tryDecodeBase32(letters)
  const content = bytes?.subarray(0, -checksumBytes)
  if (bytes === undefined || content?.[0] !== version) return undefined
  if (!equalBytes(checksumOf(content), bytes.subarray(content.length))) return undefined
  const keys = content.subarray(1 + version * hashBytes)
  const addresses = Array.from({ length: keys.length / addressBytes }, (_, i) => {
    return mixnetAddressFromPackedKeys(keys.subarray(i * addressBytes, (i + 1) * addressBytes))
  })
  return {
    federationId: content.slice(1, 1 + hashBytes),
    ...(version === 2 && { recoveryId: content.slice(1 + hashBytes, 1 + 2 * hashBytes) }),
    addresses,
  }
}

/** Whether a short invite of this version can have this many letters. No length fits both versions. */
function isLengthOfShortInvite(letters: number, version: number): boolean {
  const bytes = Math.floor((letters * 5) / 8)
  const addresses = (bytes - 1 - version * hashBytes - checksumBytes) / addressBytes
  const isWhole = Number.isInteger(addresses) && addresses >= 1 && addresses <= inviteAddressesMax
  return isWhole && Math.ceil((bytes * 8) / 5) === letters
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
