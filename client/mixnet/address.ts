import { base58 } from '@scure/base'
import { formatMixnetAddress, tryParseMixnetAddress } from '../../proto/invites/mixnet-address.js'
import { CarrierError, type SenderTag } from './transport.js'

/** The length of a sender tag. See docs/protocol/nym.md, "Addresses and sender tags". */
export const senderTagBytes = 16
const senderTagCharactersMax = 22

/** The three public keys of a Nym address, 32 bytes each. They are not checked to be valid curve points. */
export interface NymAddress {
  readonly identity: Uint8Array
  readonly encryption: Uint8Array
  readonly gateway: Uint8Array
}

/**
 * Parses `<identity>.<encryption>@<gateway>`, where each part is the base58 of 32 bytes.
 * @throws CarrierError `invalid-address`
 */
export function parseAddress(text: string): NymAddress {
  const keys = typeof text === 'string' ? tryParseMixnetAddress(text) : undefined
  if (keys === undefined) throw invalidAddressError()
  const [identity, encryption, gateway] = keys
  return { identity, encryption, gateway }
}

/**
 * Returns the base58 key of the gateway in an address.
 * @throws CarrierError `invalid-address`
 */
export function gatewayKeyOf(address: string): string {
  return base58.encode(parseAddress(address).gateway)
}

/** Formats an address as text. This is the inverse of `parseAddress`. */
export function formatAddress({ identity, encryption, gateway }: NymAddress): string {
  return formatMixnetAddress([identity, encryption, gateway])
}

/** Encodes Nym's 16 bytes as the sender tag that the transport interface uses. */
export function senderTagFromBytes(bytes: Uint8Array): SenderTag {
  if (bytes.length !== senderTagBytes) throw new RangeError('a sender tag has 16 bytes')
  return base58.encode(bytes) as SenderTag
}

/** Returns the 16 bytes of a sender tag, or undefined if the text is not a valid tag. */
export function senderTagToBytes(tag: string): Uint8Array | undefined {
  if (typeof tag !== 'string' || tag.length > senderTagCharactersMax) return undefined
  if (!/^[1-9A-HJ-NP-Za-km-z]+$/.test(tag)) return undefined
  const bytes = base58.decode(tag)
  return bytes.length === senderTagBytes ? bytes : undefined
}

function invalidAddressError(): CarrierError {
  return new CarrierError(
    'invalid-address',
    'not a mixnet address: it must read <identity>.<encryption>@<gateway>, each base58 of 32 bytes',
  )
}
