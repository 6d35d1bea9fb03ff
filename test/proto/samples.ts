/**
 * Deterministic samples of every signed statement and message. The test vectors and property tests are built from them.
 */

import { compareBytes } from '../../proto/basics/bytes.js'
import { decodeCheckpoint, encodeCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import { decodeNameProof, encodeNameProof } from '../../proto/checkpoints/name-proof.js'
import {
  type CloseContentPart,
  decodeCloseContentPart,
  decodeEpochClose,
  encodeCloseContentPart,
  encodeEpochClose,
  type SlotLock,
  signEpochClose,
  summariseCloseContent,
} from '../../proto/decisions/epoch-close.js'
import {
  buildHiddenLockEvidence,
  decodeEvidence,
  type Evidence,
  encodeEvidence,
} from '../../proto/decisions/evidence.js'
import {
  decodeProposalOffer,
  encodeProposalOffer,
  type ProposalContent,
  signProposal,
} from '../../proto/decisions/proposal.js'
import {
  decodeBatch,
  decodeVote,
  encodeBatch,
  encodeVote,
  type Phase,
  type ProvenVote,
  signBatch,
  type Vote,
} from '../../proto/decisions/votes.js'
import {
  decodeCertifiedManifest,
  decodeManifest,
  encodeCertifiedManifest,
  encodeManifest,
} from '../../proto/members/manifest.js'
import {
  decodePresence,
  encodePresence,
  type Presence,
  signPresence,
} from '../../proto/members/presence.js'
import {
  decodeVoucher,
  encodeVoucher,
  signVoucher,
  type Voucher,
} from '../../proto/members/voucher.js'
import { type SignedNameAbsence, signAbsence } from '../../proto/names/absence.js'
import {
  decodeCertificate,
  encodeCertificate,
  precommitVoteOf,
} from '../../proto/names/certificate.js'
import { type Claim, decodeClaim, encodeClaim } from '../../proto/names/claim.js'
import {
  decodeSignedRegistration,
  encodeSignedRegistration,
  type Registration,
  signRegistration,
} from '../../proto/names/registration.js'
import { decodeOrder, encodeOrder, encodeOrderProof } from '../../proto/orders/order.js'
import { ballotId } from '../../proto/polls/ballot.js'
import { decodePushFrame, encodePushFrame } from '../../proto/requests/push.js'
import { decodeRelayFrame, encodeRelayFrame, type RelayFrame } from '../../proto/requests/relay.js'
import {
  decodeRequest,
  decodeResponse,
  encodeRequest,
  encodeResponse,
  type RequestBody,
  type ResponseBody,
  registerSigningBytes,
  sessionSigningBytes,
} from '../../proto/requests/requests.js'
import {
  certify,
  claimContent,
  claimName,
  extendFederation,
  labelBytes,
  type TestMember,
  testFederation,
  testMember,
  testOwner,
  testProofs,
  testTimeMs,
} from '../support/federation.js'
import { testOrder } from '../support/orders.js'
import { testBallot, testPoll } from '../support/polls.js'
import { recoverFederation } from '../support/recovered-federation.js'
import { sampleCheckpoint } from './checkpoint-samples.js'

const four = testFederation(4, undefined, 'four')
const { federationId, members } = four
const fifth = testMember('fifth')
const later = extendFederation(four, [...members, fifth])
const [member] = members as [TestMember]
const nodeKey = member.node.publicKey

const alice = claimName(four, 'alice')
const owner = testOwner('owner of alice')
const device = testOwner('device')
const next = { sequence: 1, previous: alice.id }

export const registrations: Record<string, Registration> = {
  claim: alice,
  update: signRegistration(
    claimContent(four, 'alice', { ...next, action: 'update', devices: [device.publicKey] }),
    owner,
    70_000,
  ),
  rotate: signRegistration(
    claimContent(four, 'alice', {
      ...next,
      action: 'rotate',
      ownerKey: testOwner('new owner').publicKey,
    }),
    testOwner('new owner'),
    2 ** 33,
    owner,
  ),
  retire: signRegistration(claimContent(four, 'alice', { ...next, action: 'retire' }), owner, 1),
  nymchat: signRegistration(claimContent(four, 'alice', { scheme: 'nymchat' }), owner, 2),
}
const certificate = certify(four, alice, { siblings: 3 })

const vote: Vote = precommitVoteOf(certificate)
const nil: Vote = { ...vote, round: 2, value: undefined }
const votes: Vote[] = [vote, { ...vote, phase: 'prevote' }, nil]
const { batch, proofs } = signBatch(votes, 0, 7, member.voting(0))
const proven = (one: Vote): ProvenVote => ({
  vote: one,
  proof: testProofs(one, members, [0])[0] as ProvenVote['proof'],
})

const proposalContent: ProposalContent = {
  federationId,
  epoch: 0,
  slot: alice.slot,
  round: 2,
  value: alice.id,
  validRound: { epoch: 0, round: 1 },
}
const proposal = signProposal(proposalContent, 0, member.voting(0))
const rival = signProposal({ ...proposalContent, validRound: undefined }, 0, member.voting(0))
const prevotes = testProofs({ ...vote, phase: 'prevote', round: 1 }, members, [0, 1, 2])
const claim: Claim = { kind: 'registration', registration: alice }
const nextManifest = later.chain[1] as (typeof later.chain)[0]
const manifestClaim: Claim = {
  kind: 'manifest',
  manifest: nextManifest.manifest,
  approvals: nextManifest.approvals,
}

const lockOf = (registration: Registration): SlotLock => {
  const { slot, id } = registration
  const one = { federationId, epoch: 0, slot, round: 1, phase: 'prevote' as Phase, value: id }
  return { registration, epoch: 0, round: 1, prevotes: testProofs(one, members, [0, 1, 2]) }
}
const names = ['bob', 'carol', 'dora', 'emil', 'fred']
const known = names
  .map((name) => claimName(four, name))
  .sort((a, b) => compareBytes(a.slot, b.slot))
export const cover: CloseContentPart = {
  certified: known.slice(0, 3).map(({ slot, id }) => ({ slot, id })),
  locks: known.slice(3).map(lockOf),
}
const closing = signEpochClose(
  { federationId, epoch: 0, member: 0, ...summariseCloseContent(cover) },
  member.voting(0),
)
const emptySummary = summariseCloseContent({ certified: [], locks: [] })
const emptyClosing = signEpochClose(
  { federationId, epoch: 0, member: 0, ...emptySummary },
  member.voting(0),
)

export const presence: Presence = signPresence(
  {
    federationId,
    nodeKey,
    issuedAtMs: testTimeMs,
    mixnetAddress: 'DguTj1r8.9f2K@Gateway1',
    multiaddrs: ['/dns4/four-0.example/tcp/4001'],
    nextVotingKey: member.voting(1).publicKey,
    version: '0.0.1',
    role: 'member',
    state: 'serving',
    epoch: 0,
    namesRoot: closing.certifiedRoot,
    namesCount: 3,
    packetsSentLastSecond: 12,
    packetsReceivedLastSecond: 0,
    loopProbesSent: 6,
    loopProbesReturned: 5,
  },
  member.node,
)
const starting = signPresence(
  {
    ...presence,
    nextVotingKey: undefined,
    namesRoot: undefined,
    namesCount: 0,
    multiaddrs: [],
    role: 'mirror',
    state: 'starting',
  },
  member.node,
)
const requestId = labelBytes('request', 16)
export const absence: SignedNameAbsence = signAbsence(
  { federationId, epoch: 0, name: 'zoe', requestId, nodeKey },
  member.node,
)

export const evidences: Record<string, Evidence> = {
  votes: { kind: 'votes', first: proven(vote), second: proven({ ...vote, value: undefined }) },
  proposals: { kind: 'proposals', first: proposal, second: rival },
  closings: { kind: 'closings', first: closing, second: emptyClosing },
  'hidden-lock': buildHiddenLockEvidence(closing, cover, proven(vote)),
}

export const voucher: Voucher = signVoucher(
  { federationId, nodeKey, day: 20_778, number: 200, registrationId: alice.id },
  member.node,
)

const challenge = labelBytes('challenge', 48)
export const signed = {
  register: owner.sign(registerSigningBytes(federationId, nodeKey, challenge, alice.id)),
  login: device.sign(
    sessionSigningBytes('login', federationId, nodeKey, {
      name: 'alice',
      device: device.publicKey,
      challenge,
    }),
  ),
  logout: device.sign(
    sessionSigningBytes('logout', federationId, nodeKey, {
      name: 'alice',
      device: device.publicKey,
      challenge,
    }),
  ),
}
const poll = testPoll(four)
const ballot = testBallot(poll, 'alice', 1)
const messageId = labelBytes('message', 16)
const envelope = new Uint8Array(1_400).fill(7)
const waiting = { place: 8, messageId, envelope, storedAtMs: testTimeMs }
const fileId = labelBytes('file')
const secret = labelBytes('secret')
const pushAddress = 'https://push.example/send/abc'
const piece = new Uint8Array(1_000).fill(5)
const words = [2, 1].map((number) => ({ number, word: labelBytes(`word ${number}`, 16) }))
const proofOfDevice = { name: 'alice', device: device.publicKey, challenge }

const order = testOrder(four, [
  { kind: 'suspend', name: 'alice', reason: 'spam' },
  { kind: 'lift', name: 'bob' },
  { kind: 'label', nodeKey: labelBytes('node'), label: 'Library', contact: 'ops@example.org' },
])
const { checkpoint, prove } = sampleCheckpoint(
  four,
  [alice, ...['bob', 'carol', 'dave', 'erin'].map((name) => claimName(four, name))],
  { alice: order, bob: order },
)

export const requests: Record<string, RequestBody> = {
  hello: { kind: 'hello', versions: [1], knownEpoch: undefined },
  'hello with an epoch': { kind: 'hello', versions: [1, 2], knownEpoch: 0 },
  presence: { kind: 'presence', after: undefined },
  'presence after a node': { kind: 'presence', after: nodeKey },
  challenge: { kind: 'challenge', purpose: 'register' },
  register: { kind: 'register', registration: alice, challenge, signature: signed.register },
  'register with a voucher': {
    kind: 'register',
    registration: alice,
    challenge,
    signature: signed.register,
    voucher,
  },
  vouch: {
    kind: 'vouch',
    code: labelBytes('code', 16),
    registrationId: alice.id,
    replaced: undefined,
  },
  'vouch for another': {
    kind: 'vouch',
    code: labelBytes('code', 16),
    registrationId: alice.id,
    replaced: alice,
  },
  'leave invitations': { kind: 'leave-invitations', hashes: [labelBytes('hash of a code')] },
  'ask for invitations': { kind: 'leave-invitations', hashes: [] },
  'open a poll': {
    kind: 'open-poll',
    head: poll.file.head,
    signature: poll.file.signature,
    day: 0,
  },
  'keep a poll': { kind: 'keep-poll', file: poll.file },
  'read a poll': { kind: 'read-poll', fileHash: poll.file.hash },
  'draw a ballot': {
    kind: 'draw-ballot',
    pollId: poll.file.head.id,
    day: 3,
    name: 'alice',
    device: device.publicKey,
    blinded: ballot.ticket.signature,
    signature: signed.login,
  },
  'sign a ticket': {
    kind: 'sign-ticket',
    pollId: poll.file.head.id,
    day: 0,
    name: 'alice',
    blinded: ballot.ticket.signature,
    notes: [0, 1, 3].map((member) => ({ member, signature: signed.login })),
  },
  'sign a ticket for an absent member': {
    kind: 'sign-ticket',
    pollId: poll.file.head.id,
    day: 0,
    name: 'alice',
    blinded: ballot.ticket.signature,
    notes: [1, 2, 3].map((member) => ({ member, signature: signed.login })),
    absentMember: 0,
  },
  'cast a ballot': { kind: 'cast-ballot', fileHash: poll.file.hash, ballot },
  'read ballots': {
    kind: 'read-ballots',
    fileHash: poll.file.hash,
    after: undefined,
    count: 600,
    isIdsOnly: false,
  },
  'read ids of ballots': {
    kind: 'read-ballots',
    fileHash: poll.file.hash,
    after: ballotId(ballot),
    count: 6_000,
    isIdsOnly: true,
  },
  lookup: { kind: 'lookup', name: 'alice' },
  'lookup of several': { kind: 'lookup', name: 'alice', more: ['bob', 'carol', 'dave'] },
  'lookup with orders': { kind: 'lookup', name: 'alice', withOrders: true },
  'lookup with proofs': { kind: 'lookup', name: 'alice', withProofs: true },
  labels: { kind: 'labels', after: labelBytes('node') },
  login: { kind: 'login', ...proofOfDevice, signature: signed.login },
  logout: { kind: 'logout', ...proofOfDevice, signature: signed.logout },
  ping: { kind: 'ping' },
  send: { kind: 'send', recipient: 'alice', messageId, envelope, receiptHash: labelBytes('hash') },
  'send in an order': {
    kind: 'send',
    recipient: 'alice',
    messageId,
    envelope,
    receiptHash: labelBytes('hash'),
    order: { group: labelBytes('group'), epoch: 3 },
  },
  fetch: { kind: 'fetch', after: 0, bytesMax: 14_000 },
  'fetch the next': { kind: 'fetch', after: 7, bytesMax: 1 },
  acknowledge: { kind: 'acknowledge', messageIds: [messageId, labelBytes('other message', 16)] },
  status: { kind: 'status', recipient: 'alice', messageId, receiptKey: labelBytes('receipt') },
  'read a commit': {
    kind: 'read-commit',
    recipient: 'alice',
    order: { group: labelBytes('slot'), epoch: 0 },
  },
  publish: {
    kind: 'publish-key-packages',
    packages: [new Uint8Array(400).fill(8), labelBytes('p', 1)],
    lastResort: new Uint8Array(400).fill(9),
    lifetimeSeconds: 86_400,
    replace: true,
  },
  'publish a last resort': {
    kind: 'publish-key-packages',
    packages: [],
    lastResort: new Uint8Array(400).fill(9),
    lifetimeSeconds: 1,
    replace: false,
  },
  take: { kind: 'take-key-package', name: 'alice', device: undefined },
  'take of a device': { kind: 'take-key-package', name: 'alice', device: device.publicKey },
  shelve: { kind: 'shelve', name: 'alice', fileId, number: 0, pieces: 1, piece },
  'shelve the last': { kind: 'shelve', name: 'alice', fileId, number: 8, pieces: 9, piece },
  'take a piece': { kind: 'take-piece', fileId, number: 8, bytesMax: 24_000 },
  'state of a file': { kind: 'shelf-state', fileId },
  'key of a ringing node': { kind: 'ring-key' },
  'leave a push address': { kind: 'leave-push-address', secret, address: pushAddress },
  'leave a push address with keys': {
    kind: 'leave-push-address',
    secret,
    address: pushAddress,
    keys: { p256dh: new Uint8Array(65).fill(4), auth: labelBytes('auth', 16) },
  },
  'take a push address back': { kind: 'leave-push-address', secret, address: undefined },
  'leave a ring number': { kind: 'leave-ring-number', place: { node: fileId, number: secret } },
  'be rung no more': { kind: 'leave-ring-number', place: undefined },
  'words for contacts': { kind: 'contact-words', words },
  'which words for contacts count': { kind: 'contact-words', words: [] },
}

export const responses: Record<string, ResponseBody> = {
  hello: {
    kind: 'hello',
    version: 1,
    manifests: [later.chain[0], nextManifest],
    more: true,
    limits: { requestBytesMax: 4_096, requestsPerMinute: 60, sessionSeconds: 86_400 },
    timeMs: testTimeMs,
    self: presence,
  },
  'hello with a recipient of reports': {
    kind: 'hello',
    version: 8,
    manifests: [],
    more: false,
    limits: { requestBytesMax: 4_096, requestsPerMinute: 60, sessionSeconds: 86_400 },
    timeMs: testTimeMs,
    self: presence,
    reportsTo: 'moderators',
  },
  presence: { kind: 'presence', nodes: [presence, starting], more: false },
  'presence of some': { kind: 'presence', nodes: [presence], more: true },
  'presence of nobody': { kind: 'presence', nodes: [], more: false },
  challenge: { kind: 'challenge', challenge, validMs: 120_000, admissionBits: 18 },
  certified: { kind: 'register', outcome: 'certified', certificate },
  pending: { kind: 'register', outcome: 'pending', id: alice.id },
  taken: { kind: 'register', outcome: 'taken', certificate },
  found: { kind: 'lookup', outcome: 'found', certificate, epoch: 0, settled: false },
  'found by a settled node': {
    kind: 'lookup',
    outcome: 'found',
    certificate,
    epoch: 1,
    settled: true,
  },
  absent: { kind: 'lookup', outcome: 'absent', absence },
  undecided: { kind: 'lookup', outcome: 'pending', id: alice.id, epoch: 0 },
  'undecided in a later epoch': { kind: 'lookup', outcome: 'pending', id: alice.id, epoch: 1 },
  'outcomes of several': {
    kind: 'lookup',
    outcome: 'found',
    certificate,
    epoch: 1,
    settled: true,
    more: [
      { outcome: 'absent', absence },
      { outcome: 'found', certificate, epoch: 1, settled: false },
      { outcome: 'pending', id: alice.id, epoch: 1 },
    ],
  },
  suspended: {
    kind: 'lookup',
    outcome: 'found',
    certificate,
    epoch: 0,
    settled: true,
    order: encodeOrderProof(order, 0),
  },
  'outcomes with proofs': {
    kind: 'lookup',
    outcome: 'found',
    certificate,
    epoch: 0,
    settled: true,
    order: encodeOrderProof(order, 0),
    checkpoint: encodeCheckpoint(checkpoint),
    proof: prove('alice', 0),
    more: [
      { outcome: 'absent', absence, proof: prove('zoe', undefined) },
      { outcome: 'pending', id: alice.id, epoch: 0 },
    ],
  },
  'checkpoint without a proof': {
    kind: 'lookup',
    outcome: 'absent',
    absence,
    checkpoint: encodeCheckpoint(checkpoint),
  },
  labels: { kind: 'labels', labels: [encodeOrderProof(order, 2)], more: true },
  login: { kind: 'login', waiting: 3, sessionSeconds: 86_400 },
  logout: { kind: 'logout' },
  ping: { kind: 'ping', timeMs: testTimeMs, sessionSeconds: 0 },
  refusal: {
    kind: 'refusal',
    code: 'quarantined',
    sentence: 'The name was retired too recently.',
    retry: true,
    retryAfterMs: 60_000,
  },
  decided: { kind: 'decided', certificate },
  expiring: { kind: 'expiring', sessionSeconds: 600 },
  stored: { kind: 'send', outcome: 'stored', untilMs: testTimeMs },
  queued: { kind: 'send', outcome: 'queued', untilMs: testTimeMs },
  conflict: { kind: 'send', outcome: 'conflict', messageId, envelope },
  fetched: {
    kind: 'fetch',
    messages: [waiting, { ...waiting, place: 9 }],
    waiting: 12,
    more: true,
  },
  'nothing fetched': { kind: 'fetch', messages: [], waiting: 0, more: false },
  acknowledged: { kind: 'acknowledge', waiting: 3 },
  ...Object.fromEntries(
    (['unknown', 'queued', 'stored', 'fetched', 'expired'] as const).map((state) => [
      `status ${state}`,
      { kind: 'status', state },
    ]),
  ),
  'occupied slot': { kind: 'read-commit', commit: { envelope } },
  'occupied slot with its time': {
    kind: 'read-commit',
    commit: { envelope, takenAtMs: 1_800_000_000_000 },
  },
  'free slot': { kind: 'read-commit', commit: undefined },
  'refusal with a reason': {
    kind: 'refusal',
    code: 'unknown-name',
    sentence: 'Nobody has this name.',
    retry: false,
    retryAfterMs: 0,
    reason: { code: 'name-not-registered', name: 'alice' },
  },
  published: { kind: 'publish-key-packages', available: 32 },
  'key packages': {
    kind: 'take-key-package',
    packages: [
      { device: device.publicKey, package: new Uint8Array(400).fill(8), isLastResort: false },
      { device: owner.publicKey, package: new Uint8Array(400).fill(9), isLastResort: true },
    ],
  },
  'nothing to take': { kind: 'take-key-package', packages: [] },
  arrived: { kind: 'arrived', message: waiting, waiting: 1 },
  'arrived, to be fetched': { kind: 'arrived', message: undefined, waiting: 5 },
  shelved: { kind: 'shelve', untilMs: testTimeMs },
  piece: { kind: 'take-piece', piece },
  'piece that is not there yet': { kind: 'take-piece', piece: undefined },
  'file on the shelf': {
    kind: 'shelf-state',
    file: { isThere: Array.from({ length: 9 }, (_, i) => i % 3 !== 1), untilMs: testTimeMs },
  },
  'no such file': { kind: 'shelf-state', file: undefined },
  'key of a node that rings': { kind: 'ring-key', key: new Uint8Array(65).fill(4) },
  'a node that rings nobody': { kind: 'ring-key', key: undefined },
  'push address is kept': { kind: 'leave-push-address', untilMs: testTimeMs },
  'push address is taken back': { kind: 'leave-push-address', untilMs: undefined },
  'ring number is kept': { kind: 'leave-ring-number' },
  voucher: { kind: 'vouch', voucher },
  'invitations left': { kind: 'leave-invitations', left: 2 },
  'keys for a poll': { kind: 'open-poll', keys: poll.file.members[0]?.keys ?? [] },
  'poll is kept': { kind: 'keep-poll' },
  poll: { kind: 'read-poll', file: poll.file },
  'noted ticket': { kind: 'draw-ballot', note: signed.login },
  'signed ticket': { kind: 'sign-ticket', signed: ballot.ticket.signature },
  'receipt of a ballot': { kind: 'cast-ballot', receipt: signed.login },
  ballots: {
    kind: 'read-ballots',
    ids: [ballotId(ballot)],
    ballots: [ballot],
    total: 1,
    signature: signed.login,
  },
  'words that count': { kind: 'contact-words', words, isFlooded: false },
  'word that is used by a flood': {
    kind: 'contact-words',
    words: words.slice(0, 1),
    isFlooded: true,
  },
}

const relayFrames: Record<string, RelayFrame> = {
  message: {
    kind: 'message',
    message: {
      recipient: 'alice',
      messageId,
      envelope,
      receiptHash: labelBytes('hash'),
      sentAtMs: testTimeMs,
    },
  },
  'carried message': {
    kind: 'message',
    message: {
      recipient: 'alice',
      messageId,
      envelope,
      receiptHash: labelBytes('hash'),
      sentAtMs: testTimeMs,
      carried: true,
    },
  },
  stored: { kind: 'outcome', outcome: { recipient: 'alice', messageId, refusal: undefined } },
  refused: {
    kind: 'outcome',
    outcome: {
      recipient: 'alice',
      messageId,
      refusal: { code: 'mailbox-full', sentence: 'Full.', retry: true, retryAfterMs: 60_000 },
    },
  },
}

/** A codec with the sample values that it is tested on. */
export interface Codec<Value = unknown> {
  readonly decode: (bytes: Uint8Array) => Value
  readonly encode: (value: Value) => Uint8Array
  readonly values: Record<string, Value>
}

function codec<Value>(
  decode: (bytes: Uint8Array) => Value,
  encode: (value: Value) => Uint8Array,
  values: Record<string, Value>,
): Codec {
  return { decode, encode: (value) => encode(value as Value), values }
}

export const codecs: Record<string, Codec> = {
  registration: codec(decodeSignedRegistration, encodeSignedRegistration, registrations),
  vote: codec(decodeVote, encodeVote, { vote, nil }),
  batch: codec(decodeBatch, encodeBatch, { batch }),
  certificate: codec(decodeCertificate, encodeCertificate, { certificate }),
  claim: codec(decodeClaim, encodeClaim, { registration: claim, manifest: manifestClaim }),
  proposal: codec(decodeProposalOffer, encodeProposalOffer, {
    plain: { proposal: rival, prevotes: [], claim: undefined },
    proved: { proposal, prevotes, claim },
  }),
  manifest: codec(decodeManifest, encodeManifest, {
    genesis: four.chain[0].manifest,
    next: nextManifest.manifest,
  }),
  certifiedManifest: codec(decodeCertifiedManifest, encodeCertifiedManifest, {
    genesis: four.chain[0],
    next: nextManifest,
    recovery: recoverFederation(four, { nodeKeys: [0, 1, 2], votingKeys: [0, 1] }).entry,
  }),
  order: codec(decodeOrder, encodeOrder, { order }),
  checkpoint: codec(decodeCheckpoint, encodeCheckpoint, { checkpoint }),
  nameProof: codec(decodeNameProof, encodeNameProof, {
    registered: decodeNameProof(prove('alice', 0)),
    absent: decodeNameProof(prove('zoe', undefined)),
  }),
  voucher: codec(decodeVoucher, encodeVoucher, { voucher }),
  closing: codec(decodeEpochClose, encodeEpochClose, { closing, empty: emptyClosing }),
  closingPart: codec(decodeCloseContentPart, encodeCloseContentPart, { cover }),
  presence: codec(decodePresence, encodePresence, { serving: presence, starting }),
  evidence: codec(decodeEvidence, encodeEvidence, evidences),
  relayFrame: codec(
    (bytes) => decodeRelayFrame(bytes, federationId),
    (frame) => encodeRelayFrame(federationId, frame),
    relayFrames,
  ),
  ring: codec(decodePushFrame, encodePushFrame, { number: secret }),
  request: codec(
    decodeRequest,
    encodeRequest,
    Object.fromEntries(
      Object.entries(requests).map(([name, body]) => [name, { id: requestId, body }]),
    ),
  ),
  response: codec(
    decodeResponse,
    encodeResponse,
    Object.fromEntries(
      Object.entries(responses).map(([name, body]) => [
        name,
        { requestId: isPushed(body) ? undefined : requestId, body },
      ]),
    ),
  ),
}

function isPushed({ kind }: ResponseBody): boolean {
  return kind === 'decided' || kind === 'expiring' || kind === 'arrived'
}

export const federation = four
export const laterFederation = later
export { checkpoint }
export const sampleVotes = { batch, proofs, vote }
