/**
 * Requests for Web Push notifications, which wake a page that the browser has suspended. The page stores its push
 * address at one node, the push relay, and gives its home nodes only a push token. On the wire a notification is called
 * a `ring`, and the push token a `number`. See docs/protocol/messages.md, "Push notifications".
 */
import { decodeExact, encode, expectLength, expectLine, expectTime } from '../codec.js'
import {
  nodeKeyBytes,
  pushAddressLengthMax,
  ringFrameBytes,
  ringKeyBytes,
  ringNumberBytes,
} from '../limits.js'
import * as wire from '../wire.js'

/**
 * The target of a device's push notifications: the push relay that has its push address, and the push token under which
 * it is stored.
 */
export interface RingPlace {
  /** The node key of the push relay. */
  readonly node: Uint8Array
  readonly number: Uint8Array
}

export type RingRequestBody =
  /** Asks whether a node is a push relay, and for the VAPID key by which push services know it. */
  | { readonly kind: 'ring-key' }
  | {
      readonly kind: 'leave-push-address'
      /** 32 random bytes that the page keeps secret from its home nodes. Their SHA-256 is the push token. */
      readonly secret: Uint8Array
      /** The push address to store. Undefined to remove the stored one. */
      readonly address?: string | undefined
    }
  | {
      readonly kind: 'leave-ring-number'
      /** The push relay and push token for this device. Undefined to turn its push notifications off. */
      readonly place?: RingPlace | undefined
    }

export type RingResponseBody =
  /** `key` is the node's VAPID public key. It is undefined if the node is not a push relay. */
  | { readonly kind: 'ring-key'; readonly key?: Uint8Array | undefined }
  /** `untilMs` is the time until which the node keeps the address. It is undefined if the address was removed. */
  | { readonly kind: 'leave-push-address'; readonly untilMs?: number | undefined }
  | { readonly kind: 'leave-ring-number' }

// ---------------------------------------------------------------- requests, to and from the wire

export function ringRequestToWire(body: RingRequestBody): Omit<wire.Request.$Properties, 'id'> {
  switch (body.kind) {
    case 'ring-key':
      return { ringKey: {} }
    case 'leave-push-address':
      return { leavePushAddress: { secret: body.secret, address: body.address ?? '' } }
    case 'leave-ring-number': {
      const { node, number } = body.place ?? { node: new Uint8Array(), number: new Uint8Array() }
      return { leaveRingNumber: { node, number } }
    }
  }
}

/**
 * Converts a push request from its wire form. Returns undefined for any other kind of request.
 * @throws RefusedError `malformed`
 */
export function readRingRequest(one: wire.Request): RingRequestBody | undefined {
  if (one.ringKey) return { kind: 'ring-key' }
  if (one.leavePushAddress) {
    const { secret, address } = one.leavePushAddress
    return {
      kind: 'leave-push-address',
      secret: expectLength(secret ?? new Uint8Array(), ringNumberBytes, 'Secret of a push address'),
      address: address ? expectLine(address, pushAddressLengthMax, 'Push address') : undefined,
    }
  }
  if (one.leaveRingNumber)
    return { kind: 'leave-ring-number', place: readPlace(one.leaveRingNumber) }
  return undefined
}

function readPlace(one: wire.LeaveRingNumberRequest.$Properties): RingPlace | undefined {
  if (!one.node?.length && !one.number?.length) return undefined
  return {
    node: expectLength(one.node ?? new Uint8Array(), nodeKeyBytes, 'Node key'),
    number: readNumber(one.number),
  }
}

function readNumber(number: Uint8Array | null | undefined): Uint8Array {
  return expectLength(number ?? new Uint8Array(), ringNumberBytes, 'Number of a ring')
}

// ---------------------------------------------------------------- answers, to and from the wire

export function ringResponseToWire(
  body: RingResponseBody,
): Omit<wire.Response.$Properties, 'requestId'> {
  switch (body.kind) {
    case 'ring-key':
      return { ringKey: { key: body.key ?? new Uint8Array() } }
    case 'leave-push-address':
      return { leavePushAddress: { untilMs: body.untilMs ?? 0 } }
    case 'leave-ring-number':
      return { leaveRingNumber: {} }
  }
}

/**
 * Converts the response to a push request from its wire form. Returns undefined for any other kind of response.
 * @throws RefusedError `malformed`
 */
export function readRingResponse(one: wire.Response): RingResponseBody | undefined {
  if (one.ringKey) {
    const { key } = one.ringKey
    return {
      kind: 'ring-key',
      key: key?.length ? expectLength(key, ringKeyBytes, 'Key') : undefined,
    }
  }
  if (one.leavePushAddress) {
    const untilMs = expectTime(one.leavePushAddress.untilMs, 'Time until which an address is kept')
    return { kind: 'leave-push-address', untilMs: untilMs || undefined }
  }
  if (one.leaveRingNumber) return { kind: 'leave-ring-number' }
  return undefined
}

// ---------------------------------------------------------------- between nodes

export function encodeRing(number: Uint8Array): Uint8Array {
  return encode(wire.Ring, { number })
}

/**
 * Decodes the frame with which a home node asks a push relay for a notification, and returns its push token.
 * @throws RefusedError `oversized`, `malformed`
 */
export function decodeRing(bytes: Uint8Array): Uint8Array {
  return readNumber(decodeExact(wire.Ring, bytes, ringFrameBytes, 'Ring').number)
}
