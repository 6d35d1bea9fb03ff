/**
 * The inner message of an envelope: a version byte, a kind byte, and the payload. An unknown version or kind is
 * distinguished from a damaged message, so that the envelope can be kept, or acknowledged with a hint that a newer
 * client could read it.
 */
import { concatBytes } from '../../../proto/basics/bytes.js'

export type InnerMessage =
  /** An MLS message: a Welcome or a PrivateMessage. */
  | { readonly kind: 'mls'; readonly message: Uint8Array }
  /** An encoded `RejoinRequest`. */
  | { readonly kind: 'rejoin'; readonly message: Uint8Array }
  /** An encoded `RemovalNotice`. */
  | { readonly kind: 'removal'; readonly message: Uint8Array }
  /** An encoded join request. `Knock` is its wire name. */
  | { readonly kind: 'knock'; readonly message: Uint8Array }
  /** An encoded refusal of a join request. `KnockRefusal` is its wire name. */
  | { readonly kind: 'knock-refusal'; readonly message: Uint8Array }
  /** A version or kind that only a newer client knows. */
  | { readonly kind: 'unknown'; readonly version: number; readonly number: number }

export type InnerKind = Exclude<InnerMessage['kind'], 'unknown'>

const innerVersion = 1
const kindNumbers: Readonly<Record<InnerKind, number>> = {
  mls: 1,
  rejoin: 2,
  removal: 3,
  knock: 4,
  'knock-refusal': 5,
}
const kinds = ['mls', 'rejoin', 'removal', 'knock', 'knock-refusal'] as const

/**
 * Prefixes a payload with the version and kind bytes.
 * @param message The payload, at least one byte.
 */
export function encodeInner(message: Uint8Array, kind: InnerKind = 'mls'): Uint8Array {
  return concatBytes(Uint8Array.of(innerVersion, kindNumbers[kind]), message)
}

/** Splits an inner message into its kind and payload. Returns undefined if the bytes are too short. */
export function decodeInner(bytes: Uint8Array): InnerMessage | undefined {
  const [version, number] = bytes
  if (version === undefined || number === undefined || bytes.length < 3) return undefined
  const kind = kinds.find((one) => kindNumbers[one] === number)
  if (version !== innerVersion || kind === undefined) return { kind: 'unknown', version, number }
  return { kind, message: bytes.subarray(2) }
}
