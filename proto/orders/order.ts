/** Complete orders, as operators approve them and nodes keep them. See docs/protocol/orders.md. */
import { decodeCanonical, encode, expectLength, expectTimestampMs } from '../codec.js'
import { leafHash, merklePath, merkleRoot } from '../decisions/merkle.js'
import { RefusedError } from '../errors.js'
import { hashBytes, orderBytesMax, orderEntriesMax } from '../limits.js'
import { expectSameFederation, type ManifestChain } from '../members/manifest.js'
import { sha256 } from '../signatures/sha256.js'
import {
  markAsVerified,
  type SignatureVerifier,
  type Signer,
  type Verified,
} from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { decodeOrderEntry, type OrderEntry, subjectOf } from './entry.js'
import {
  type OrderApproval,
  type OrderHeader,
  orderSigningBytes,
  readOrderApprovals,
  verifyOrderApprovals,
} from './header.js'

export interface OrderContent extends Pick<OrderHeader, 'federationId' | 'epoch' | 'issuedAtMs'> {
  /** The exact bytes of each entry, from `encodeOrderEntry`. */
  readonly encodedEntries: readonly Uint8Array[]
}

export interface Order extends OrderContent, OrderHeader {
  /** The id, which does not depend on the approvals. */
  readonly id: Uint8Array
  readonly entries: readonly OrderEntry[]
  /** Sorted by member index. An order takes effect with a quorum of them. */
  readonly approvals: readonly OrderApproval[]
}

/**
 * Validates the content of an order, and returns the order without approvals.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function createOrder(content: OrderContent): Order {
  const { federationId, epoch, issuedAtMs, encodedEntries } = content
  const entryCount = encodedEntries.length
  if (entryCount < 1 || entryCount > orderEntriesMax) {
    throw new RefusedError('malformed', `An order has 1 to ${orderEntriesMax} entries.`)
  }
  const entries = encodedEntries.map(decodeOrderEntry)
  if (new Set(entries.map(subjectOf)).size < entryCount) {
    throw new RefusedError('malformed', 'An order has one entry for each name or member.')
  }
  const root = merkleRoot(leavesOf(content))
  const header = { federationId, epoch, issuedAtMs, entryCount, root }
  const id = sha256(orderSigningBytes(header))
  return { ...header, id, encodedEntries, entries, approvals: [] }
}

function leavesOf({ encodedEntries }: OrderContent): Uint8Array[] {
  return encodedEntries.map((entry) => leafHash('order-leaf', entry))
}

/** Signs an approval with the member's voting key for the order's epoch. */
export function signOrderApproval(order: Order, member: number, votingKey: Signer): OrderApproval {
  return { member, signature: votingKey.sign(orderSigningBytes(order)) }
}

export function encodeOrder(order: Order): Uint8Array {
  const { federationId, epoch, issuedAtMs, encodedEntries, approvals } = order
  return encode(wire.Order, {
    federationId,
    epoch,
    issuedAtMs,
    entries: [...encodedEntries],
    approvals: [...approvals],
  })
}

/**
 * Decodes an order, without verifying its approvals.
 * @throws RefusedError `malformed`, `oversized`, `invalid-name`
 */
export function decodeOrder(bytes: Uint8Array): Order {
  const one = decodeCanonical(wire.Order, bytes, orderBytesMax, 'Order')
  const order = createOrder({
    federationId: expectLength(one.federationId, hashBytes, 'Federation id'),
    epoch: one.epoch,
    issuedAtMs: expectTimestampMs(one.issuedAtMs, 'Time of an order'),
    encodedEntries: one.entries,
  })
  return { ...order, approvals: readOrderApprovals(one.approvals) }
}

/**
 * Verifies that exactly a quorum of its epoch has approved an order. It does not check the order's time.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `old-epoch`, `bad-signature`
 */
export function verifyOrder(
  order: Order,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<Order> {
  expectSameFederation(order.federationId, chain, 'order')
  verifyOrderApprovals(order, order.approvals, chain, signatures)
  return markAsVerified(order)
}

/** Returns the proof of the entry at `index`, which reveals none of the other entries. `openOrderProof` verifies it. */
export function encodeOrderProof(order: Order, index: number): Uint8Array {
  const { epoch, issuedAtMs, entryCount, encodedEntries, approvals } = order
  const path = merklePath(leavesOf(order), index)
  return encode(wire.OrderProof, {
    epoch,
    issuedAtMs,
    entryCount,
    index,
    entry: encodedEntries[index] ?? null,
    path,
    approvals: [...approvals],
  })
}
