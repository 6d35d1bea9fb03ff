/** The signed part of an order, and the rules for its approvals and precedence. See docs/protocol/orders.md. */
import { compareBytes } from '../basics/bytes.js'
import { encode, expectLength } from '../codec.js'
import { RefusedError } from '../errors.js'
import { membersMax, signatureBytes } from '../limits.js'
import {
  type Manifest,
  type ManifestChain,
  votingKeyOf,
  votingManifestAt,
} from '../members/manifest.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import type { SignatureVerifier } from '../signatures/signatures.js'
import * as wire from '../wire.js'

export interface OrderHeader {
  readonly federationId: Uint8Array
  /** The epoch whose voting keys approve the order. */
  readonly epoch: number
  readonly issuedAtMs: number
  readonly entryCount: number
  /** The Merkle root of the entries. */
  readonly root: Uint8Array
}

export interface OrderApproval {
  /** The member's index in the manifest of the order's epoch. */
  readonly member: number
  readonly signature: Uint8Array
}

/** The fields of an order that decide its precedence. */
export interface OrderRank {
  readonly epoch: number
  readonly issuedAtMs: number
  readonly id: Uint8Array
}

/** Returns the bytes that a voting key signs to approve an order. Their SHA-256 is the order's id. */
export function orderSigningBytes(header: OrderHeader): Uint8Array {
  return domainSeparatedBytes('order', encode(wire.OrderHeader, header))
}

/**
 * Whether `order` replaces `other` for a subject that both have. The later epoch wins, so that the current quorum can
 * overrule any holder of old voting keys. Within an epoch the later time wins, and then the higher id.
 */
export function supersedes(order: OrderRank, other: OrderRank | undefined): boolean {
  if (other === undefined) return true
  if (order.epoch !== other.epoch) return order.epoch > other.epoch
  return (order.issuedAtMs - other.issuedAtMs || compareBytes(order.id, other.id)) > 0
}

/**
 * Converts approvals from their wire form, without verifying them.
 * @throws RefusedError `malformed` unless they are sorted by member, without duplicates
 */
export function readOrderApprovals(list: readonly wire.Approval.$Properties[]): OrderApproval[] {
  let previous = -1
  return list.map((one) => {
    const member = one.member ?? 0
    if (member <= previous || member >= membersMax) {
      throw new RefusedError('malformed', 'Approvals are not by rising member.')
    }
    previous = member
    return {
      member,
      signature: expectLength(one.signature ?? new Uint8Array(), signatureBytes, 'Approval'),
    }
  })
}

/**
 * Verifies approvals against the voting keys of the order's epoch. Every verification of an order or of a proof goes
 * through this function. It does not check the federation id.
 * @param count The required number of approvals. The default is the epoch's quorum.
 * @throws RefusedError `unknown-epoch`, `old-epoch` (the order is from before a recovery), `bad-signature`
 */
export function verifyOrderApprovals(
  header: OrderHeader,
  approvals: readonly OrderApproval[],
  chain: ManifestChain,
  signatures: SignatureVerifier,
  count?: number,
): void {
  const manifest = votingManifestAt(chain, header.epoch)
  if (!isSignedByMembers(manifest, orderSigningBytes(header), approvals, signatures, count)) {
    throw new RefusedError('bad-signature', 'The order lacks valid approvals.')
  }
}

/** Whether exactly `count` members have signed a message with their voting keys, and no signature is invalid. */
export function isSignedByMembers(
  manifest: Manifest,
  message: Uint8Array,
  approvals: readonly OrderApproval[],
  signatures: SignatureVerifier,
  count = manifest.quorum,
): boolean {
  const isValid = ({ member, signature }: OrderApproval) => {
    const key = votingKeyOf(manifest, member)
    return key !== undefined && signatures.verifyEd25519(key, message, signature)
  }
  const members = new Set(approvals.map(({ member }) => member))
  return members.size === count && approvals.every(isValid)
}
