/** Tests that the vectors of checkpoints match the current output, and get their results for the intended reasons. */
import t from 'tap'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { bytesToHex, hexToBytes } from '../../proto/basics/bytes.js'
import { readProofFile, verifyProofFile } from '../../proto/checkpoints/proof-file.js'
import { openSlotProof, readSlotProof } from '../../proto/checkpoints/slot-proof.js'
import { decodeCanonical } from '../../proto/codec.js'
import { nameProofBytesMax } from '../../proto/limits.js'
import * as wire from '../../proto/wire.js'
import { loadVectors } from '../support/vectors.js'
import { makeCheckpointVectors } from './checkpoint-vectors.js'
import { proofFileCases } from './proof-file-cases.js'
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
    const message = proofFileCases[i]?.result
    if (message instanceof RegExp) t.throws(verify, { name: 'RefusedError', message }, why)
    else t.strictSame(verify(), result, why)
  }
})
