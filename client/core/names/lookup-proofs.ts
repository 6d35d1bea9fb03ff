/** Verifies the checkpoint and the proof in the response to a lookup. See docs/protocol/checkpoints.md, "Clients". */

import { equalBytes } from '../../../proto/basics/bytes.js'
import {
  type Checkpoint,
  decodeCheckpoint,
  isFreshCheckpoint,
  verifyCheckpoint,
} from '../../../proto/checkpoints/checkpoint.js'
import { isCertificateIncluded, isOrderIncluded } from '../../../proto/checkpoints/inclusion.js'
import { verifyNameProof } from '../../../proto/checkpoints/name-proof.js'
import type { Manifest } from '../../../proto/members/manifest.js'
import type { Certificate } from '../../../proto/names/certificate.js'
import type { OrderRank } from '../../../proto/orders/header.js'
import type { Verified } from '../../../proto/signatures/signatures.js'
import type { Context } from '../context.js'
import type { Deadline } from '../deadlines.js'
import { verifiedCheckpointsMax } from '../limits.js'
import type { Freshness, LookupProof } from './freshness.js'
import { blameNodeOnFailure } from './verify-responses.js'

export interface OpenedCheckpoint {
  readonly bytes: Uint8Array
  readonly checkpoint: Verified<Checkpoint>
}

/** The fields of a lookup result that say whether it is up to date. */
export interface Evidence {
  /** Whether the result is known to be up to date. */
  readonly freshness: Freshness
  /** Set if a checkpoint has confirmed the result. */
  readonly proof?: LookupProof
}

/** The checkpoints whose signatures were verified last, by the manifest that has their keys. */
const verifiedCheckpoints = new WeakMap<Manifest, readonly OpenedCheckpoint[]>()

/**
 * Verifies the signatures of a node's checkpoint, but not its age. Fetches the manifests if its epoch is unknown.
 * @returns Undefined if the checkpoint is of an earlier epoch, which a lagging node may serve in good faith.
 * @throws ClientError `misbehaviour`, `federation-recovery`, and the errors of `hello`
 */
export async function openCheckpoint(
  { federation, freshness }: Context,
  bytes: Uint8Array,
  node: string,
  deadline: Deadline,
): Promise<OpenedCheckpoint | undefined> {
  const { answers } = federation
  const decoded = blameNodeOnFailure(node, 'checkpoint', () => decodeCheckpoint(bytes))
  await answers.fetchManifestsUpToEpoch(decoded.epoch, node, deadline)
  const { newest, chain, signatures } = federation
  if (decoded.epoch < newest.epoch) return undefined
  const known = verifiedCheckpoints.get(newest) ?? []
  let opened = known.find((one) => equalBytes(one.bytes, bytes))
  try {
    opened ??= blameNodeOnFailure(node, 'checkpoint', () => {
      const verified = { bytes, checkpoint: verifyCheckpoint(decoded, chain, signatures) }
      verifiedCheckpoints.set(newest, [verified, ...known].slice(0, verifiedCheckpointsMax))
      return verified
    })
  } catch (error) {
    await answers.assertNoNewRecovery(decoded.epoch, node, deadline)
    throw error
  }
  await freshness.recordCheckpoint()
  return opened
}

/** A node's verified answer about a name. */
interface Answer {
  readonly name: string
  readonly certificate?: Certificate
  readonly order?: OrderRank | undefined
}

/** An answer's verified proof against a checkpoint of the newest epoch, which may be of any age. */
export interface CheckedProof {
  readonly checkpoint: Verified<Checkpoint>
  readonly proof: LookupProof
}

/**
 * Verifies a node's proof that its answer is complete, and that the checkpoint includes what closed epochs have signed.
 * @param bytes The proofs in the response. A node that cannot prove its answer sends none, which is not a lie.
 * @returns Undefined if a proof is missing.
 * @throws ClientError `misbehaviour` if a proof fails
 */
export function checkProof(
  { federation }: Context,
  opened: OpenedCheckpoint | undefined,
  bytes: { readonly [Part in 'proof' | 'order' | 'inclusion']?: Uint8Array | undefined },
  { name, certificate, order }: Answer,
  node: string,
): CheckedProof | undefined {
  const { proof: nameProof, inclusion } = bytes
  // The rest of the response may have revealed a later epoch.
  if (!nameProof || opened?.checkpoint.epoch !== federation.newest.epoch) return undefined
  const { checkpoint } = opened
  const isIncluded = blameNodeOnFailure(node, 'proof', () => {
    const sequence = certificate?.registration.sequence
    const rank = verifyNameProof(nameProof, checkpoint, {
      federationId: federation.id,
      name,
      sequence,
      order,
    })
    if (certificate && !isCertificateIncluded(certificate, checkpoint, inclusion)) return false
    return order === undefined || isOrderIncluded(order, checkpoint, rank)
  })
  if (!isIncluded) return undefined
  const optional = { ...(bytes.order && { order: bytes.order }), ...(inclusion && { inclusion }) }
  return { checkpoint, proof: { checkpoint: opened.bytes, nameProof, ...optional } }
}

/** Labels an answer. Only this device's clock decides whether the checkpoint is fresh. */
export function evidenceOf({ freshness, clock }: Context, checked?: CheckedProof): Evidence {
  const unconfirmed = freshness.unconfirmed()
  if (checked === undefined) return { freshness: unconfirmed }
  const { checkpoint, proof } = checked
  const { timeMs } = checkpoint
  const nowMs = clock.nowMs()
  if (isFreshCheckpoint(checkpoint, nowMs)) {
    return {
      freshness: { state: 'confirmed', by: 'checkpoint', atMs: timeMs },
      proof,
    }
  }
  if (timeMs < nowMs) return { freshness: { ...unconfirmed, sinceMs: timeMs } }
  // A quorum has signed that this time has passed, so this device's clock is behind.
  return { freshness: { ...unconfirmed, cause: 'clock', clockOffsetMs: timeMs - nowMs } }
}
