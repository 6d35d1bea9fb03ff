/** Builds the content of test/vectors/checkpoints.json. See docs/protocol/checkpoints.md, "Test vectors". */
import { FrozenSet } from '../../cluster/checkpoints/frozen-set.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { checkpointSigningBytes } from '../../proto/checkpoints/checkpoint.js'
import { orderLeafOf } from '../../proto/checkpoints/name-proof.js'
import { writeProofFile } from '../../proto/checkpoints/proof-file.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { firstCheckpoint } from './proof-file-cases.js'
import { proofVectorCases } from './proof-parts/cases.js'
import { slotProofCases, slotSets } from './slot-proof-cases.js'

const pairInHex = ({ slot, id }: CertifiedSlot) => ({ slot: bytesToHex(slot), id: bytesToHex(id) })

function checkpointVector() {
  const { federationId, checkpoint, registrations, orders } = firstCheckpoint
  return {
    federationId: bytesToHex(federationId),
    epoch: checkpoint.epoch,
    timeMs: checkpoint.timeMs,
    names: registrations.map((one) => ({
      name: one.name,
      sequence: one.sequence,
      ...pairInHex(one),
    })),
    orders: Object.entries(orders).map(([name, order]) => ({
      name,
      epoch: order.epoch,
      issuedAtMs: order.issuedAtMs,
      orderId: bytesToHex(order.id),
      ...pairInHex(orderLeafOf(federationId, name, order)),
    })),
    namesRoot: bytesToHex(checkpoint.namesRoot),
    ordersRoot: bytesToHex(checkpoint.ordersRoot),
    signingBytes: bytesToHex(checkpointSigningBytes(federationId, checkpoint)),
  }
}

export function makeCheckpointVectors() {
  return {
    about:
      'Made by test/proto/make-vectors.ts; bytes outside "file" are hex. docs/protocol/checkpoints.md.',
    checkpoint: checkpointVector(),
    sets: Object.values(slotSets).map((pairs) => ({
      pairs: pairs.map(pairInHex),
      root: bytesToHex(FrozenSet.of(pairs).root),
    })),
    slotProofs: slotProofCases.map(({ why, root, slot, proof, result }) => ({
      why,
      root: bytesToHex(root),
      slot: bytesToHex(slot),
      proof: bytesToHex(proof),
      result:
        result instanceof RegExp ? 'invalid' : result === 'absent' ? result : bytesToHex(result),
    })),
    files: proofVectorCases.map(
      ({ why, file, json, expected: { federationId, recoveryId }, result }) => ({
        why,
        federationId: bytesToHex(federationId),
        ...(recoveryId && { recoveryId: bytesToHex(recoveryId) }),
        file: { ...JSON.parse(writeProofFile(file)), ...json } as Record<string, unknown>,
        result: result instanceof RegExp ? 'invalid' : result,
      }),
    ),
  }
}
