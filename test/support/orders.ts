/** Signs orders for tests. */
import { newestManifestOf } from '../../proto/members/manifest.js'
import { encodeOrderEntry, type OrderEntry, subjectOf } from '../../proto/orders/entry.js'
import {
  createOrder,
  encodeOrderProof,
  type Order,
  type OrderContent,
  signOrderApproval,
} from '../../proto/orders/order.js'
import type { Signer } from '../../proto/signatures/signatures.js'
import { labelBytes, type TestFederation, testTimeMs } from './federation.js'

/**
 * Returns an order that these keys have approved.
 * @param votingKeys The keys by member index. Members without one do not approve.
 */
export function signOrderWithKeys(
  header: Omit<OrderContent, 'encodedEntries'>,
  entries: readonly OrderEntry[],
  votingKeys: readonly (Signer | undefined)[],
): Order {
  const encodedEntries = entries.map((entry) =>
    encodeOrderEntry(entry, labelBytes(`salt of ${subjectOf(entry)}`, 16)),
  )
  const order = createOrder({ ...header, encodedEntries })
  const approvals = votingKeys.flatMap((key, i) => (key ? [signOrderApproval(order, i, key)] : []))
  return { ...order, approvals }
}

/** Returns an order that the first q members of the newest epoch have approved. */
export function testOrder(
  { federationId, chain, members }: TestFederation,
  entries: readonly OrderEntry[],
  issuedAtMs = testTimeMs,
): Order {
  const { epoch, quorum } = newestManifestOf(chain).manifest
  const keys = members.slice(0, quorum).map((member) => member.voting(epoch))
  return signOrderWithKeys({ federationId, epoch, issuedAtMs }, entries, keys)
}

/** Returns the proof of an order with one entry, as a node sends it to clients. */
export function testOrderProof(
  federation: TestFederation,
  entry: OrderEntry,
  issuedAtMs = testTimeMs,
): Uint8Array {
  return encodeOrderProof(testOrder(federation, [entry], issuedAtMs), 0)
}

/** Stands in for the order book of a node that has no orders. */
export const noOrders = {
  isSuspended: () => false,
  assertNotSuspended() {},
  appliedTo: () => undefined,
  labelOf: () => undefined,
}
