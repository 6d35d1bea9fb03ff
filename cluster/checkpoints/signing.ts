/** The parts of signing a checkpoint that proposers and voters share. */
import { bytesToHex } from '../../proto/basics/bytes.js'
import {
  type Checkpoint,
  type CheckpointHeader,
  checkpointSigningBytes,
} from '../../proto/checkpoints/checkpoint.js'
import type { ManifestChain } from '../../proto/members/manifest.js'
import type { Driver, SigningState } from '../ports.js'
import type { FrozenSet } from './frozen-set.js'

/**
 * Whether a set lacks one of these slots although this member had stored or precommitted it by `timeMs`. Precommits
 * count because a faulty member may have completed the certificate in private.
 */
export function omitsOldSlot(
  driver: Pick<Driver, 'dateOfSlot'>,
  set: FrozenSet,
  slots: readonly Uint8Array[],
  timeMs: number,
): boolean {
  return slots.some((slot) => driver.dateOfSlot(bytesToHex(slot)) <= timeMs && !set.has(slot))
}

/** Returns the checkpoint with this member's signature alone. */
export function signCheckpoint(
  chain: ManifestChain,
  header: CheckpointHeader,
  { member, signer }: SigningState,
): Checkpoint {
  const signature = signer.sign(checkpointSigningBytes(chain[0].manifest.federationId, header))
  return { ...header, signatures: [{ member, signature }] }
}
