/**
 * A checkpoint is a quorum's statement that a set contains everything that was certified by some time. See
 * docs/protocol/checkpoints.md.
 */
import { decodeCanonical, encode, expectLength, expectTimestampMs } from '../codec.js'
import { RefusedError } from '../errors.js'
import { checkpointBytesMax, checkpointFreshMs, hashBytes } from '../limits.js'
import { type ManifestChain, newestManifestOf } from '../members/manifest.js'
import { isSignedByMembers, type OrderApproval, readOrderApprovals } from '../orders/header.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import { markAsVerified, type SignatureVerifier, type Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'

export interface CheckpointHeader {
  /** The epoch whose voting keys sign the checkpoint. */
  readonly epoch: number
  readonly timeMs: number
  /** The digest of the certified slots. */
  readonly namesRoot: Uint8Array
  /** The digest of the orders that apply to names. `orderLeafOf` returns its leaves. */
  readonly ordersRoot: Uint8Array
}

export interface Checkpoint extends CheckpointHeader {
  /** Sorted by member. */
  readonly signatures: readonly OrderApproval[]
}

export function checkpointSigningBytes(
  federationId: Uint8Array,
  header: CheckpointHeader,
): Uint8Array {
  const { epoch, timeMs, namesRoot, ordersRoot } = header
  const fields = { federationId, epoch, timeMs, namesRoot, ordersRoot }
  return domainSeparatedBytes('checkpoint', encode(wire.CheckpointHeader, fields))
}

export function encodeCheckpoint(checkpoint: Checkpoint): Uint8Array {
  const { epoch, timeMs, namesRoot, ordersRoot, signatures } = checkpoint
  return encode(wire.Checkpoint, {
    epoch,
    timeMs,
    namesRoot,
    ordersRoot,
    signatures: [...signatures],
  })
}

/**
 * Decodes a checkpoint without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeCheckpoint(bytes: Uint8Array): Checkpoint {
  const message = decodeCanonical(wire.Checkpoint, bytes, checkpointBytesMax, 'Checkpoint')
  return {
    epoch: message.epoch,
    timeMs: expectTimestampMs(message.timeMs, 'Checkpoint time'),
    namesRoot: expectLength(message.namesRoot, hashBytes, 'Names root'),
    ordersRoot: expectLength(message.ordersRoot, hashBytes, 'Orders root'),
    signatures: readOrderApprovals(message.signatures),
  }
}

/**
 * Verifies the signatures of a checkpoint, but not its age. Only the newest epoch of the chain counts, because the voting
 * key of an earlier one may survive in a sole founder's backup.
 * @param count The required number of signatures. The default is the epoch's quorum.
 * @throws RefusedError `unknown-epoch`, `old-epoch`, `bad-signature`
 */
export function verifyCheckpoint(
  checkpoint: Checkpoint,
  chain: ManifestChain,
  verifier: SignatureVerifier,
  count?: number,
): Verified<Checkpoint> {
  const { manifest } = newestManifestOf(chain)
  const { epoch, signatures } = checkpoint
  if (epoch !== manifest.epoch) {
    const code = epoch > manifest.epoch ? 'unknown-epoch' : 'old-epoch'
    throw new RefusedError(code, `The checkpoint is of epoch ${epoch}, not ${manifest.epoch}.`)
  }
  const message = checkpointSigningBytes(chain[0].manifest.federationId, checkpoint)
  if (!isSignedByMembers(manifest, message, signatures, verifier, count)) {
    throw new RefusedError('bad-signature', 'The checkpoint lacks valid signatures.')
  }
  return markAsVerified(checkpoint)
}

/** @param nowMs The reader's own clock. A node's time must not be used, since it could be chosen to match an old checkpoint. */
export function isFreshCheckpoint(
  { timeMs }: Pick<CheckpointHeader, 'timeMs'>,
  nowMs: number,
): boolean {
  return Math.abs(nowMs - timeMs) <= checkpointFreshMs
}
