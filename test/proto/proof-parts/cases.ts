/** Collects the proof files that each exercise one check, and adds those about the checkpoint's roots and the JSON. */
import {
  type Checkpoint,
  decodeCheckpoint,
  encodeCheckpoint,
} from '../../../proto/checkpoints/checkpoint.js'
import { signCheckpointHeader } from '../checkpoint-samples.js'
import { type ProofFileCase, proofFileCases } from '../proof-file-cases.js'
import {
  certified,
  fileOf,
  four,
  otherId,
  type Row,
  withUnknownField,
  withWrongSignature,
} from './builders.js'
import { certificateRows } from './certificates.js'
import { inclusionRows } from './inclusions.js'
import { manifestRows } from './manifests.js'
import { orderRows } from './orders.js'
import { recoveryRows } from './recoveries.js'

export interface ProofVectorCase extends ProofFileCase {
  /** Fields that replace those of the written file. */
  readonly json?: Readonly<Record<string, unknown>>
}

const [valid, absence] = [fileOf(four, certified), fileOf(four)]
const checkpoint = decodeCheckpoint(valid.checkpoint)
const withCheckpoint = (other: Checkpoint) => ({ ...valid, checkpoint: encodeCheckpoint(other) })
const signed = (change: Partial<Checkpoint>) =>
  withCheckpoint(signCheckpointHeader(four, { ...checkpoint, ...change }))
const wrongNameProof = /name proof in the proof file is invalid/

const checkpointRows: Row[] = [
  [
    'a checkpoint with a wrong signature',
    withCheckpoint({ ...checkpoint, signatures: withWrongSignature(checkpoint.signatures) }),
    /checkpoint lacks valid signatures/,
  ],
  ['a checkpoint of other names', signed({ namesRoot: otherId }), wrongNameProof],
  ['a checkpoint of other orders', signed({ ordersRoot: otherId }), wrongNameProof],
  [
    'a checkpoint from after the last date',
    signed({ timeMs: 8_640_000_000_000_001 }),
    /later than any date/,
  ],
  [
    'a checkpoint with an unknown field',
    { ...valid, checkpoint: withUnknownField(valid.checkpoint) },
    /Checkpoint: not in its one exact/,
  ],
  [
    'a name proof with an unknown field',
    { ...valid, nameProof: withUnknownField(valid.nameProof) },
    /Name proof: not in its one exact/,
  ],
  ['an empty name proof', { ...absence, nameProof: new Uint8Array() }, /Proof of the next slot/],
]

const wrongName = /name in the proof file is invalid/

/** These rows change the absence from an empty set, whose proof fits every name. */
const jsonRows: [why: string, json: Record<string, unknown>, result: ProofFileCase['result']][] = [
  [
    'null in place of a certificate and an order',
    { certificate: null, order: null },
    { status: 'absent' },
  ],
  ['an unknown field in the JSON', { comment: 'ignored' }, { status: 'absent' }],
  ['a name of 64 characters', { name: 'a'.repeat(64) }, { status: 'absent' }],
  ['a name of 65 characters', { name: 'a'.repeat(65) }, wrongName],
  ['an empty name', { name: '' }, wrongName],
  ['a name with two separators in a row', { name: 'a--b' }, wrongName],
  ['a name that ends in a line feed', { name: 'alice\n' }, wrongName],
  ['another format', { format: 'rookery-poll' }, /not a file from rookery lookup/],
  ['a later version', { version: 1_000 }, /newer version/],
  ['a version as text', { version: '1' }, /"version" is missing or damaged/],
  ['a certificate that is not base64', { certificate: '?' }, /"certificate" is missing or damaged/],
  ['no checkpoint', { checkpoint: null }, /"checkpoint" is missing or damaged/],
]

function caseOf([why, file, result, expected]: Row): ProofFileCase {
  return { why, file, result, expected: { federationId: four.federationId, ...expected } }
}

/** All proof files of test/vectors/checkpoints.json. */
export const proofVectorCases: readonly ProofVectorCase[] = [
  ...proofFileCases,
  ...[certificateRows, manifestRows, recoveryRows, orderRows, checkpointRows, inclusionRows]
    .flat()
    .map(caseOf),
  ...jsonRows.map(([why, json, result]) => ({ ...caseOf([why, absence, result]), json })),
]
