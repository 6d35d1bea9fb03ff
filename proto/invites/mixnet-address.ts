/** Nym mixnet addresses as text: `<identity>.<encryption>@<gateway>`. Each part is the base58 of a 32-byte key. */
import { base58 } from '@scure/base'
import { normalizePastedText } from '../basics/pasted-text.js'

const keyBytes = 32
const key = '([1-9A-HJ-NP-Za-km-z]{32,44})'
const addressPattern = new RegExp(`^${key}\\.${key}@${key}$`)

export type MixnetKeys = readonly [
  identity: Uint8Array,
  encryption: Uint8Array,
  gateway: Uint8Array,
]

/**
 * Returns the three keys of a Nym address, or undefined for any other text. It does not check that they are curve
 * points.
 */
export function tryParseMixnetAddress(address: string): MixnetKeys | undefined {
  const parts =
    addressPattern
      .exec(address)
      ?.slice(1)
      .map((part) => base58.decode(part)) ?? []
  const [identity, encryption, gateway] = parts.filter((part) => part.length === keyBytes)
  if (identity === undefined || encryption === undefined || gateway === undefined) return undefined
  return [identity, encryption, gateway]
}

export function formatMixnetAddress([identity, encryption, gateway]: MixnetKeys): string {
  return `${base58.encode(identity)}.${base58.encode(encryption)}@${base58.encode(gateway)}`
}

/**
 * Extracts a mixnet address from typed or pasted text, ignoring whitespace and surrounding quotes. Returns undefined if
 * there is no complete address.
 */
export function parsePastedAddress(text: string): string | undefined {
  const joined = normalizePastedText(text).replace(/\s/g, '')
  const [address] = /[0-9A-Za-z].*[0-9A-Za-z]/.exec(joined) ?? []
  return address !== undefined && tryParseMixnetAddress(address) ? address : undefined
}

/** Returns the gateway part of a mixnet address, which says where its owner is connected. */
export function gatewayPartOf(address: string): string | undefined {
  return address.split('@')[1]
}
