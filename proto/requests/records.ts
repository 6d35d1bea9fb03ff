/** The extension by which a client reads a name's record set at a home node, or offers a later one. See docs/protocol/records.md. */
import { decodeCanonical, encode } from '../codec.js'
import { recordSetBytesMax } from '../limits.js'
import { expectNormalName } from '../names/names.js'
import * as wire from '../wire.js'

export const recordsExtension = 8

/** A set, and room for the name and the framing. */
export const recordsRequestBytesMax = recordSetBytesMax + 256

export interface RecordsRequest {
  readonly kind: 'records'
  readonly name: string
  /** An encoded set for the node to store, or empty. */
  readonly offered: Uint8Array
}

export interface RecordsAnswer {
  readonly kind: 'records'
  /** The unverified set that the node has after the request, or empty. */
  readonly stored: Uint8Array
}

export function encodeRecordsRequest({ name, offered }: RecordsRequest): Uint8Array {
  return encode(wire.RecordsRequest, { name, offered })
}

/** @throws RefusedError `malformed`, `oversized`, `invalid-name` */
export function decodeRecordsRequest(bytes: Uint8Array): RecordsRequest {
  const message = decodeCanonical(wire.RecordsRequest, bytes, recordsRequestBytesMax, 'Records')
  const offered = Uint8Array.from(message.offered)
  return { kind: 'records', name: expectNormalName(message.name), offered }
}
