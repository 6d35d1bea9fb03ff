/** Tests that the vectors of checkpoints match the current output, and get their results for the intended reasons. */
import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { bytesToHex, equalBytes, hexToBytes } from '../../proto/basics/bytes.js'
import { readProofFile, verifyProofFile } from '../../proto/checkpoints/proof-file.js'
import { openSlotProof, readSlotProof } from '../../proto/checkpoints/slot-proof.js'
import { decodeCanonical } from '../../proto/codec.js'
import { nameProofBytesMax } from '../../proto/limits.js'
import { domainSeparatedBytes } from '../../proto/signatures/domains.js'
import * as wire from '../../proto/wire.js'
import { loadVectors } from '../support/vectors.js'
import { makeCheckpointVectors } from './checkpoint-vectors.js'
import { proofVectorCases } from './proof-parts/cases.js'
import { slotProofCases } from './slot-proof-cases.js'

const kept = loadVectors('checkpoints') as ReturnType<typeof makeCheckpointVectors>

t.test('the current output matches the test vectors byte for byte', async (t) => {
  t.strictSame(makeCheckpointVectors(), kept)
})

t.test('slot proofs have the results in the test vectors', async (t) => {
  for (const [i, { why, root, slot, proof, result }] of kept.slotProofs.entries()) {
    const open = () => {
      const message = decodeCanonical(wire.SlotProof, hexToBytes(proof), nameProofBytesMax, 'Proof')
      const id = openSlotProof(readSlotProof(message), hexToBytes(root), hexToBytes(slot))
      return id === undefined ? 'absent' : bytesToHex(id)
    }
    const message = slotProofCases[i]?.result
    if (message instanceof RegExp) t.throws(open, { name: 'RefusedError', message }, why)
    else t.equal(open(), result, why)
  }
})

t.test('proof files have the results in the test vectors', async (t) => {
  for (const [i, { why, file, federationId, recoveryId, result }] of kept.files.entries()) {
    const verify = () => {
      const { certificate, order } = verifyProofFile(readProofFile(file), nodeSignatures, {
        federationId: hexToBytes(federationId),
        recoveryId: recoveryId === undefined ? undefined : hexToBytes(recoveryId),
      })
      if (certificate === undefined) return { status: 'absent' }
      const { action, sequence } = certificate.registration
      const status = action === 'retire' ? 'retired' : 'held'
      return { status, sequence, ...(order?.kind === 'suspend' && { suspended: true }) }
    }
    const message = proofVectorCases[i]?.result
    if (message instanceof RegExp) t.throws(verify, { name: 'RefusedError', message }, why)
    else t.strictSame(verify(), result, why)
  }
})

t.test('a verifier that skips one kind of signature accepts an invalid file', async (t) => {
  const revealing = [
    ['registration', 'a wrong signature by the owner'],
    ['vote-batch', 'a certificate with a wrong signature on a vote'],
    ['vote-batch', 'a manifest with a wrong signature on a vote'],
    ['manifest', 'a genesis with a wrong signature'],
    ['manifest', 'a manifest with a wrong signature on an approval'],
    ['recovery', 'a recovery with a wrong signature by a node key'],
    ['recovery', 'a recovery with a wrong signature by a voting key'],
    ['order', 'an order with a wrong signature'],
    ['checkpoint', 'a checkpoint with a wrong signature'],
  ] as const
  for (const [domain, why] of revealing) {
    const prefix = domainSeparatedBytes(domain)
    const careless =
      (method: 'verifyEd25519' | 'verifyP256') =>
      (key: Uint8Array, message: Uint8Array, signature: Uint8Array) =>
        equalBytes(message.subarray(0, prefix.length), prefix) ||
        nodeSignatures[method](key, message, signature)
    const verifier = {
      verifyEd25519: careless('verifyEd25519'),
      verifyP256: careless('verifyP256'),
    }
    const vector = kept.files.find((one) => one.why === why && one.result === 'invalid')
    t.doesNotThrow(() => verifyProofFile(readProofFile(vector?.file ?? {}), verifier), why)
  }
})
