/**
 * Checks that a checkpoint vouches for the parts of an answer that a closed epoch has signed. That epoch's voting keys may
 * be stolen, but every checkpoint contains all its decisions. See docs/protocol/checkpoints.md, "Inclusion".
 */
import { equalBytes } from '../basics/bytes.js'
import { decodeCanonical, encode } from '../codec.js'
import { RefusedError } from '../errors.js'
import { nameProofBytesMax } from '../limits.js'
import type { Certificate } from '../names/certificate.js'
import type { OrderRank } from '../orders/header.js'
import * as wire from '../wire.js'
import type { CheckpointHeader } from './checkpoint.js'
import { rankBytesOf } from './name-proof.js'
import { openSlotProof, readSlotProof, type SlotProof, slotProofToWire } from './slot-proof.js'

export function encodeInclusion(proof: SlotProof): Uint8Array {
  return encode(wire.SlotProof, slotProofToWire(proof))
}

/**
 * Whether a verified certificate is of the checkpoint's epoch, or is proven to be in its set.
 * @throws RefusedError `malformed`, `oversized` if there is a proof, and it does not show that
 */
export function isCertificateIncluded(
  { epoch, registration }: Certificate,
  checkpoint: CheckpointHeader,
  inclusion: Uint8Array | undefined,
): boolean {
  if (inclusion === undefined) return epoch === checkpoint.epoch
  const proof = readSlotProof(
    decodeCanonical(wire.SlotProof, inclusion, nameProofBytesMax, 'Inclusion'),
  )
  const id = openSlotProof(proof, checkpoint.namesRoot, registration.slot)
  if (id !== undefined && equalBytes(id, registration.id)) return true
  throw new RefusedError(
    'malformed',
    `The checkpoint lacks this registration of '${registration.name}'.`,
  )
}

/**
 * Whether a verified order is of the checkpoint's epoch, or is the one that the checkpoint has for the name.
 * @param rank The result of `verifyNameProof`.
 */
export function isOrderIncluded(
  order: OrderRank,
  checkpoint: CheckpointHeader,
  rank: Uint8Array | undefined,
): boolean {
  return (
    order.epoch === checkpoint.epoch || (rank !== undefined && equalBytes(rankBytesOf(order), rank))
  )
}
