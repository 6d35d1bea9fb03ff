/** Deterministic samples of every peer message. The test vectors and property tests are built from them. */
import type { PeerMessage } from '../../cluster/messages.js'
import { emptySummary } from '../../cluster/rules/range-set.js'
import type { WireMessage } from '../../cluster/wire/peer-message.js'
import { bytesToHex, compareBytes } from '../../proto/basics/bytes.js'
import { signEpochClose, summariseCloseContent } from '../../proto/decisions/epoch-close.js'
import { signProposal } from '../../proto/decisions/proposal.js'
import type { ProvenVote } from '../../proto/decisions/votes.js'
import {
  encodeProposedManifest,
  manifestProposalKind,
  signApprovalNotice,
} from '../../proto/members/approval-notice.js'
import { signNymNodeList } from '../../proto/members/nym-node-list.js'
import { signQualityReport } from '../../proto/members/quality-report.js'
import { type Certificate, encodeCertificate } from '../../proto/names/certificate.js'
import type { Claim } from '../../proto/names/claim.js'
import {
  checkpoint,
  codecs,
  cover,
  evidences,
  federation,
  laterFederation,
  presence,
  sampleVotes,
  voucher,
} from '../proto/samples.js'
import { labelBytes, testProofs, testTimeMs } from '../support/federation.js'
import { testOrder } from '../support/orders.js'

export { federation } from '../proto/samples.js'

const { federationId, members } = federation
const { batch, proofs, vote } = sampleVotes
const certificate = codecs.certificate?.values.certificate as Certificate
const claims = codecs.claim?.values as { registration: Claim; manifest: Claim }
const [genesis, next] = laterFederation.chain
const [first] = members
if (next === undefined || first === undefined) throw new Error('samples are missing')

const slot = vote.slot
const value = labelBytes('value')
const votes: ProvenVote[] = [{ vote, proof: proofs[0] as ProvenVote['proof'] }]
const prevotes = testProofs({ ...vote, phase: 'prevote' }, members, [0, 1, 2])
const closing = signEpochClose(
  { federationId, epoch: 0, member: 0, ...summariseCloseContent(cover) },
  first.voting(0),
)
const proposal = signProposal(
  { federationId, epoch: 0, slot, round: 1, value, validRound: undefined },
  0,
  first.voting(0),
)
const report = signQualityReport(
  {
    federationId,
    nodeKey: first.node.publicKey,
    issuedAtMs: testTimeMs,
    nodes: members
      .map(({ node }, i) => ({
        nodeKey: node.publicKey,
        asked: 60,
        answered: 60 - i,
        roundTripMs: 90,
      }))
      .sort((a, b) => compareBytes(a.nodeKey, b.nodeKey)),
    nymNodes: [{ nodeKey: labelBytes('mix'), asked: 6, answered: 5, roundTripMs: 12 }],
  },
  first.node,
)
const nymNodeList = signNymNodeList(
  {
    federationId,
    nodeKey: first.node.publicKey,
    number: testTimeMs,
    nodes: [
      { identity: labelBytes('mix'), host: 'mix.example.org', httpPort: 8_080, isGateway: true },
    ],
  },
  first.node,
)
const notice = signApprovalNotice(
  {
    federationId,
    epoch: 0,
    nodeKey: first.node.publicKey,
    approvedAtMs: testTimeMs,
    kind: manifestProposalKind,
    content: encodeProposedManifest(next),
  },
  first.node,
)
const order = testOrder(federation, [{ kind: 'suspend', name: 'alice', reason: 'spam' }])
const signedByOne = { ...checkpoint, signatures: checkpoint.signatures.slice(1, 2) }
const { namesRoot } = checkpoint
const prefix = bytesToHex(slot).slice(0, 3)

export const messages: Record<string, WireMessage> = {
  'claim of a name': { kind: 'claim', claim: claims.registration },
  'claim of a manifest': { kind: 'claim', claim: claims.manifest },
  batch: { kind: 'batch', batch },
  votes: { kind: 'votes', votes },
  polka: { kind: 'polka', slot, value: vote.value ?? value, epoch: 0, round: 0, prevotes },
  proposal: { kind: 'proposal', offer: { proposal, prevotes: [], claim: undefined } },
  certificate: { kind: 'certificate', certificate },
  'certificate with a time': { kind: 'certificate', certificate, storedAtMs: testTimeMs },
  'certificate with time 0': { kind: 'certificate', certificate, storedAtMs: 0 },
  'manifest of the genesis': { kind: 'manifest', manifest: genesis },
  manifest: { kind: 'manifest', manifest: next },
  closing: { kind: 'closing', closing },
  'closing with its cover': { kind: 'closing', closing, cover },
  'part of a cover': { kind: 'cover-part', closing, part: 1, parts: 2, content: cover },
  ...Object.fromEntries(
    Object.entries(evidences).map(([name, evidence]): [string, PeerMessage] => [
      `evidence: ${name}`,
      { kind: 'evidence', evidence },
    ]),
  ),
  presence: { kind: 'presence', presence },
  quality: { kind: 'quality', report },
  voucher: { kind: 'voucher', voucher },
  'nym-nodes': { kind: 'nym-nodes', list: nymNodeList },
  'approval-notice': { kind: 'approval-notice', notice },
  order: { kind: 'order', order },
  'orders-digest': { kind: 'orders-digest', count: 1, digest: labelBytes('digest') },
  'want-orders': { kind: 'want-orders', after: undefined, before: value, known: [order.id] },
  checkpoint: { kind: 'checkpoint', checkpoint },
  'checkpoint-proposal': { kind: 'checkpoint-proposal', checkpoint: signedByOne },
  'checkpoint-vote': { kind: 'checkpoint-vote', checkpoint: signedByOne },
  'want-checkpoint-ranges': {
    kind: 'want-checkpoint-ranges',
    namesRoot,
    ranges: { ranges: [{ kind: 'summary', prefix: '', count: 6, digest: value }] },
  },
  'checkpoint-ranges': {
    kind: 'checkpoint-ranges',
    namesRoot,
    ranges: { ranges: [{ kind: 'pairs', prefix: '', pairs: [{ slot, id: value }] }] },
  },
  standing: { kind: 'standing', epoch: 0, settled: false },
  'standing of a later epoch': { kind: 'standing', epoch: 7, settled: true },
  'status-report': { kind: 'status-report', epoch: 2, voting: 'no-key', names: 7 },
  'want-claim': { kind: 'want-claim', slot, value },
  'want-certificate': { kind: 'want-certificate', slot },
  'want-cover': { kind: 'want-cover', epoch: 3, member: 2 },
  'want-batch-number': { kind: 'want-batch-number', epoch: 0, member: 0 },
  'batch-number': { kind: 'batch-number', epoch: 0, member: 0, vote: votes[0] },
  'batch-number of nobody': { kind: 'batch-number', epoch: 2, member: 63, vote: undefined },
  'ranges: all in short': {
    kind: 'ranges',
    ranges: { ranges: [{ kind: 'summary', prefix: '', count: 70_000, digest: value }] },
  },
  'ranges: short and listed': {
    kind: 'ranges',
    ranges: {
      ranges: [
        { kind: 'summary', prefix: '00', ...emptySummary },
        { kind: 'pairs', prefix, pairs: [{ slot, id: value }] },
        { kind: 'pairs', prefix: 'ffffff', pairs: [] },
      ],
    },
  },
  'want-ranges': {
    kind: 'want-ranges',
    ranges: { ranges: [{ kind: 'summary', prefix: '', count: 70_000, digest: value }] },
  },
  'want-certificates': { kind: 'want-certificates', slots: [slot, value] },
  certificates: {
    kind: 'certificates',
    certificates: [
      { bytes: encodeCertificate(certificate), storedAtMs: testTimeMs },
      { bytes: encodeCertificate(certificate), storedAtMs: 0 },
    ],
  },
}
