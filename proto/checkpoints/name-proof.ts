/**
 * Proves that the answer to a lookup omits nothing that a checkpoint contains. See docs/protocol/checkpoints.md, "Name
 * proofs".
 */
import { compareBytes } from '../basics/bytes.js'
import { decodeCanonical, encode, expectPresent } from '../codec.js'
import type { CertifiedSlot } from '../decisions/epoch-close.js'
import { RefusedError } from '../errors.js'
import { hashBytes, nameProofBytesMax } from '../limits.js'
import { nameSlotId } from '../names/registration.js'
import type { OrderRank } from '../orders/header.js'
import * as wire from '../wire.js'
import type { CheckpointHeader } from './checkpoint.js'
import { openSlotProof, readSlotProof, type SlotProof, slotProofToWire } from './slot-proof.js'

export interface NameProof {
  readonly nextSlot: SlotProof
  /** Undefined if the name has no certificate. */
  readonly order: SlotProof | undefined
}

/** What a node has answered about a name. The caller has verified the certificate and the order. */
export interface NameAnswer {
  readonly federationId: Uint8Array
  readonly name: string
  /** The sequence number of the certificate, or undefined if the node says that the name is not registered. */
  readonly sequence: number | undefined
  /** The order about the name, if the node has returned one. */
  readonly order: OrderRank | undefined
}

/** Returns the slot that must be absent for an answer to be the newest. */
export function nextSlotOf({
  federationId,
  name,
  sequence,
}: Omit<NameAnswer, 'order'>): Uint8Array {
  return nameSlotId(federationId, name, (sequence ?? -1) + 1)
}

/** Returns the leaf of `ordersRoot` for a name. */
export function orderLeafOf(
  federationId: Uint8Array,
  name: string,
  order: OrderRank,
): CertifiedSlot {
  return { slot: nameSlotId(federationId, name, 0), id: rankBytesOf(order) }
}

/** Returns an order's epoch, its time and the beginning of its id. These bytes compare as the precedence of orders does. */
export function rankBytesOf(order: OrderRank): Uint8Array {
  const id = new Uint8Array(hashBytes)
  const view = new DataView(id.buffer)
  view.setUint32(0, order.epoch)
  view.setBigUint64(4, BigInt(order.issuedAtMs))
  id.set(order.id.subarray(0, hashBytes - 12), 12)
  return id
}

export function encodeNameProof({ nextSlot, order }: NameProof): Uint8Array {
  return encode(wire.NameProof, {
    nextSlot: slotProofToWire(nextSlot),
    order: order ? slotProofToWire(order) : null,
  })
}

/** @throws RefusedError `malformed`, `oversized` */
export function decodeNameProof(bytes: Uint8Array): NameProof {
  const { nextSlot, order } = decodeCanonical(
    wire.NameProof,
    bytes,
    nameProofBytesMax,
    'Name proof',
  )
  return {
    nextSlot: readSlotProof(expectPresent(nextSlot, 'Proof of the next slot')),
    order: order ? readSlotProof(order) : undefined,
  }
}

/**
 * Verifies that the checkpoint contains no later registration or order than the answer does. The answer may be newer
 * than the checkpoint. This checks neither the signatures nor the age of the checkpoint, nor the inclusion (inclusion.ts).
 * @returns The rank of the order that the checkpoint has for the name, if any.
 * @throws RefusedError `malformed`, `oversized`
 */
export function verifyNameProof(
  bytes: Uint8Array,
  checkpoint: CheckpointHeader,
  answer: NameAnswer,
): Uint8Array | undefined {
  const proof = decodeNameProof(bytes)
  const { federationId, name, sequence, order } = answer
  if (openSlotProof(proof.nextSlot, checkpoint.namesRoot, nextSlotOf(answer)) !== undefined) {
    throw new RefusedError('malformed', `The answer omits a registration of '${name}'.`)
  }
  if (sequence === undefined) {
    if (proof.order)
      throw new RefusedError('malformed', 'An absence comes with a proof about orders.')
    return undefined
  }
  const orderProof = expectPresent(proof.order, 'Proof about orders')
  const applied = openSlotProof(
    orderProof,
    checkpoint.ordersRoot,
    nameSlotId(federationId, name, 0),
  )
  if (applied === undefined) return undefined
  if (order === undefined || compareBytes(rankBytesOf(order), applied) < 0) {
    throw new RefusedError('malformed', `The answer omits an order about '${name}'.`)
  }
  return applied
}
