/** Valid and invalid proof files. Each case states its result, which is not computed by the verifier under test. */
import { type Checkpoint, encodeCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import { decodeNameProof, encodeNameProof } from '../../proto/checkpoints/name-proof.js'
import type { ExpectedFederation, ProofFile } from '../../proto/checkpoints/proof-file.js'
import { encodeCertifiedManifest } from '../../proto/members/manifest.js'
import { type Certificate, encodeCertificate } from '../../proto/names/certificate.js'
import { encodeOrderProof, type Order } from '../../proto/orders/order.js'
import {
  certify,
  claimName,
  extendFederation,
  labelBytes,
  type TestFederation,
  testFederation,
  testTimeMs,
} from '../support/federation.js'
import { testOrder } from '../support/orders.js'
import { recoverFederation } from '../support/recovered-federation.js'
import { sampleCheckpoint, signCheckpointHeader } from './checkpoint-samples.js'

export interface ProvenState {
  readonly status: 'held' | 'retired' | 'absent'
  readonly sequence?: number
  readonly suspended?: true
}

export interface ProofFileCase {
  readonly why: string
  readonly file: ProofFile
  readonly expected: ExpectedFederation
  /** What the file proves, or the message with which it is refused. */
  readonly result: ProvenState | RegExp
}

const four = testFederation(4, undefined, 'four')
const { federationId } = four
const claimed = (name: string) => certify(four, claimName(four, name))
const following = ({ registration: { name, sequence, id } }: Certificate, action: Action) =>
  certify(four, claimName(four, name, { sequence: sequence + 1, previous: id, action }))
type Action = 'update' | 'retire'

const [alice0, bob, carol, dave, erin0] = ['alice', 'bob', 'carol', 'dave', 'erin'].map(
  claimed,
) as [C, C, C, C, C]
type C = Certificate
const alice1 = following(alice0, 'update')
const erin1 = following(erin0, 'retire')
const registrations = [alice0, alice1, bob, carol, dave, erin0, erin1].map(
  ({ registration }) => registration,
)

const suspend = (name: string, afterMs: number, federation = four) =>
  testOrder(federation, [{ kind: 'suspend', name, reason: 'spam' }], testTimeMs + afterMs)
const lift = (name: string, afterMs: number) =>
  testOrder(four, [{ kind: 'lift', name }], testTimeMs + afterMs)
/** Bob was suspended, reinstated and suspended again. Carol was suspended and reinstated. */
const orders = { bob: suspend('bob', 2), carol: lift('carol', 1) }

function answersOf(federation: TestFederation, applied: Record<string, Order> = orders) {
  const { checkpoint, prove, include } = sampleCheckpoint(federation, registrations, applied)
  const fileOf = (name: string, certificate?: Certificate, order?: Order): ProofFile => ({
    name,
    manifests: federation.chain.map(encodeCertifiedManifest),
    certificate: certificate && encodeCertificate(certificate),
    order: order && encodeOrderProof(order, 0),
    checkpoint: encodeCheckpoint(checkpoint),
    ...(certificate && certificate.epoch < checkpoint.epoch && { inclusion: include(certificate) }),
    nameProof: prove(name, certificate?.registration.sequence),
  })
  return { checkpoint, fileOf }
}

const { checkpoint, fileOf } = answersOf(four)
const [alice, zoe] = [fileOf('alice', alice1), fileOf('zoe')]
const later = extendFederation(four)
const inLater = answersOf(later).fileOf
const laterSuspension = suspend('bob', -1, later)
const recovered = recoverFederation(four, { nodeKeys: [0, 1, 2], votingKeys: [0, 1] })
const successor = recoverFederation(four, { nodeKeys: [0], attempt: 2 })
const afterRecovery = (federation: TestFederation, certificate?: Certificate) =>
  answersOf(federation, {}).fileOf('alice', certificate ?? certify(federation, alice1.registration))

const held = (sequence: number): ProvenState => ({ status: 'held', sequence })
const suspended: ProvenState = { ...held(0), suspended: true }
const absent: ProvenState = { status: 'absent' }
const withCheckpoint = (other: Checkpoint) => ({ ...alice, checkpoint: encodeCheckpoint(other) })
const signedBy = (...members: number[]) =>
  withCheckpoint(signCheckpointHeader(four, checkpoint, members))
const nodeKeys = four.members.map((member) => ({ ...member, voting: () => member.node }))
const other = testFederation(4, undefined, 'other')
const { nextSlot, order } = decodeNameProof(alice.nameProof)

const [omitsRegistration, omitsOrder] = [/omits a registration/, /omits an order/]
const unsigned = /checkpoint lacks valid signatures/

type Row = [why: string, file: ProofFile, result: ProofFileCase['result'], recoveryId?: Uint8Array]

const validRows: Row[] = [
  ['a registered name', alice, held(1)],
  ['a name that is not registered', zoe, absent],
  ['a retired name', fileOf('erin', erin1), { status: 'retired', sequence: 1 }],
  ['a suspended name', fileOf('bob', bob, orders.bob), suspended],
  ['a lifted suspension', fileOf('carol', carol, orders.carol), held(0)],
  ['a registration after the checkpoint', fileOf('dave', following(dave, 'update')), held(1)],
  ['a suspension after the checkpoint', fileOf('dave', dave, suspend('dave', 90_000)), suspended],
  ['a lift after the checkpoint', fileOf('bob', bob, lift('bob', 90_000)), held(0)],
  ['another quorum', signedBy(1, 2, 3), held(1)],
  ['a certificate and an order of an earlier epoch', inLater('bob', bob, orders.bob), suspended],
  [
    'an order of a later epoch with an earlier time',
    inLater('bob', bob, laterSuspension),
    suspended,
  ],
  ['a recovery that a quorum has signed', afterRecovery(recovered), held(1)],
  [
    'a successor that the reader trusts',
    afterRecovery(successor),
    held(1),
    successor.entry.recovery.id,
  ],
]

const invalidAnswerRows: Row[] = [
  ['a hidden name', fileOf('alice'), omitsRegistration],
  ['a hidden registration', fileOf('alice', alice0), omitsRegistration],
  ['a hidden retirement', fileOf('erin', erin0), omitsRegistration],
  ['a hidden suspension', fileOf('bob', bob), omitsOrder],
  ['a hidden lift', fileOf('carol', carol), omitsOrder],
  ['a replayed lift', fileOf('bob', bob, lift('bob', 1)), omitsOrder],
  ['a replayed suspension', fileOf('carol', carol, suspend('carol', 0)), omitsOrder],
  [
    'an order of an earlier epoch with a later time',
    answersOf(later, { bob: laterSuspension }).fileOf('bob', bob, lift('bob', 3)),
    omitsOrder,
  ],
  ['the absence of another name', { ...zoe, name: 'alice' }, /not between its neighbours/],
  ['the absence of a name in upper case', fileOf('Alice'), /name in the proof file is invalid/],
  ['the absence of a name with an @', fileOf('@alice'), /name in the proof file is invalid/],
  ['the certificate of another name', fileOf('zoe', dave), /for 'dave', not 'zoe'/],
  ['the order of another name', fileOf('dave', dave, orders.bob), /another subject/],
  ['an absence with an order', fileOf('zoe', undefined, suspend('zoe', 0)), /Only a certificate/],
  [
    'a certificate with too few votes',
    fileOf('alice', { ...alice1, precommits: alice1.precommits.slice(1) }),
    /2 votes instead of 3/,
  ],
  [
    'an order with too few approvals',
    fileOf('bob', bob, { ...orders.bob, approvals: orders.bob.approvals.slice(1) }),
    /order lacks valid approvals/,
  ],
  [
    'a certificate without a proof about orders',
    { ...alice, nameProof: encodeNameProof({ nextSlot, order: undefined }) },
    /Proof about orders/,
  ],
  [
    'an absence with a proof about orders',
    { ...zoe, nameProof: encodeNameProof({ ...decodeNameProof(zoe.nameProof), order }) },
    /absence comes with a proof about orders/,
  ],
]

const invalidCheckpointRows: Row[] = [
  ['too few signatures', signedBy(0, 1), unsigned],
  ['too many signatures', signedBy(0, 1, 2, 3), unsigned],
  ['a duplicate signature', signedBy(0, 1, 1), /not by rising member/],
  ['unsorted signatures', signedBy(1, 0, 2), /not by rising member/],
  ['a signature of no member', signedBy(0, 1, 4), unsigned],
  [
    'signatures by node keys',
    withCheckpoint(signCheckpointHeader({ ...four, members: nodeKeys }, checkpoint)),
    unsigned,
  ],
  [
    'signatures for another federation',
    withCheckpoint(signCheckpointHeader({ ...four, federationId: labelBytes('id') }, checkpoint)),
    unsigned,
  ],
  ['a changed time', withCheckpoint({ ...checkpoint, timeMs: checkpoint.timeMs + 1 }), unsigned],
  [
    'a checkpoint of an old epoch',
    { ...alice, manifests: inLater('zoe').manifests },
    /of epoch 0, not 1/,
  ],
  [
    'a checkpoint of an unknown epoch',
    { ...inLater('zoe'), manifests: alice.manifests },
    /of epoch 1, not 0/,
  ],
  ['no manifests', { ...alice, manifests: [] }, /manifests are missing/],
  [
    'no genesis',
    { ...inLater('zoe'), manifests: inLater('zoe').manifests.slice(1) },
    /genesis does not hash/,
  ],
  ['another federation', answersOf(other, {}).fileOf('zoe'), /is from federation/],
  ['a successor that the reader does not know', afterRecovery(successor), /from a successor/],
  ['a certificate from before a recovery', afterRecovery(recovered, alice1), /before a recovery/],
  ['a file from before a known recovery', alice, /lacks the recovery/, recovered.entry.recovery.id],
]

export const proofFileCases: readonly ProofFileCase[] = [
  ...validRows,
  ...invalidAnswerRows,
  ...invalidCheckpointRows,
].map(([why, file, result, recoveryId]) => ({
  why,
  file,
  expected: { federationId, recoveryId },
  result,
}))

/** The inputs of the first case's checkpoint. */
export const firstCheckpoint = { federationId, checkpoint, registrations, orders }
