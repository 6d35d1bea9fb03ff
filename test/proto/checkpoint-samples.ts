/** Builds checkpoints and proofs against them from keys alone. */

import { FrozenSet } from '../../cluster/checkpoints/frozen-set.js'
import {
  type Checkpoint,
  type CheckpointHeader,
  checkpointSigningBytes,
} from '../../proto/checkpoints/checkpoint.js'
import { encodeInclusion } from '../../proto/checkpoints/inclusion.js'
import { encodeNameProof, nextSlotOf, orderLeafOf } from '../../proto/checkpoints/name-proof.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import type { Certificate } from '../../proto/names/certificate.js'
import { nameSlotId, type Registration } from '../../proto/names/registration.js'
import type { OrderRank } from '../../proto/orders/header.js'
import { labelBytes, type TestFederation, testTimeMs, testVoters } from '../support/federation.js'

/** Returns the checkpoint with the signatures of these members, by default of the first quorum. */
export function signCheckpointHeader(
  { federationId, chain, members }: TestFederation,
  header: CheckpointHeader,
  signers = testVoters(chain),
): Checkpoint {
  const message = checkpointSigningBytes(federationId, header)
  const signatures = signers.map((member) => ({
    member,
    signature: members[member]?.voting(header.epoch).sign(message) ?? labelBytes('nobody', 64),
  }))
  return { ...header, signatures }
}

/**
 * Returns a checkpoint of the newest epoch, and a function that encodes the name proof for an answer, true or not.
 * @param orders The order that applies to each name.
 */
export function sampleCheckpoint(
  federation: TestFederation,
  registrations: readonly Registration[],
  orders: Readonly<Record<string, OrderRank>> = {},
) {
  const { federationId, chain } = federation
  const names = FrozenSet.of(registrations.map(({ slot, id }) => ({ slot, id })))
  const applied = FrozenSet.of(
    Object.entries(orders).map(([name, order]) => orderLeafOf(federationId, name, order)),
  )
  const checkpoint = signCheckpointHeader(federation, {
    epoch: newestManifestOf(chain).manifest.epoch,
    timeMs: testTimeMs + 60_000,
    namesRoot: names.root,
    ordersRoot: applied.root,
  })
  const prove = (name: string, sequence: number | undefined) =>
    encodeNameProof({
      nextSlot: names.prove(nextSlotOf({ federationId, name, sequence })),
      order: sequence === undefined ? undefined : applied.prove(nameSlotId(federationId, name, 0)),
    })
  const include = ({ registration }: Certificate) => encodeInclusion(names.prove(registration.slot))
  return { checkpoint, prove, include }
}
