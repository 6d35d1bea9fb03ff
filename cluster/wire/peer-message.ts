/**
 * Encodes and decodes single messages between nodes. Signed content keeps its exact bytes. Shapes are checked here, and
 * signatures later (slots/signature-checks.ts). See docs/protocol/peer-wire.md, "Messages".
 */

import { decodeCheckpoint, encodeCheckpoint } from '../../proto/checkpoints/checkpoint.js'
import {
  decodeCanonical,
  encode,
  expectLength,
  expectPresent,
  expectSafeInteger,
  expectStrictlyAscending,
  expectTimestampMs,
} from '../../proto/codec.js'
import {
  type CloseContentPart,
  decodeCloseContentPart,
  decodeEpochClose,
  encodeCloseContentPart,
  encodeEpochClose,
} from '../../proto/decisions/epoch-close.js'
import { decodeEvidence, encodeEvidence } from '../../proto/decisions/evidence.js'
import { decodeProposalOffer, encodeProposalOffer } from '../../proto/decisions/proposal.js'
import {
  decodeBatch,
  encodeBatch,
  proofToWire,
  provenVoteToWire,
  readProof,
  readProvenVote,
} from '../../proto/decisions/votes.js'
import { RefusedError } from '../../proto/errors.js'
import {
  certificateBytesMax,
  closeContentPartsMax,
  hashBytes,
  knownOrdersMax,
  membersMax,
  messageCertificatesMax,
  peerMessageBytesMax,
  votesMax,
  wantedSlotsMax,
} from '../../proto/limits.js'
import { decodeApprovalNotice, encodeApprovalNotice } from '../../proto/members/approval-notice.js'
import { decodeCertifiedManifest, encodeCertifiedManifest } from '../../proto/members/manifest.js'
import { decodeNymNodeList, encodeNymNodeList } from '../../proto/members/nym-node-list.js'
import { decodePresence, encodePresence } from '../../proto/members/presence.js'
import { decodeQualityReport, encodeQualityReport } from '../../proto/members/quality-report.js'
import { decodeVoucher, encodeVoucher } from '../../proto/members/voucher.js'
import { decodeCertificate, encodeCertificate } from '../../proto/names/certificate.js'
import { decodeClaim, encodeClaim } from '../../proto/names/claim.js'
import { decodeOrder, encodeOrder } from '../../proto/orders/order.js'
import * as wire from '../../proto/wire.js'
import type { EncodedCertificate, MessageOf, PeerMessage, PolkaMessage } from '../messages.js'
import { checkpointRangesToWire, rangesToWire, readCheckpointRanges, readRanges } from './ranges.js'

/**
 * A message as it travels: a complete peer message, or one of the parts that together make a large `closing` message.
 */
export type WireMessage = PeerMessage | CloseContentPartMessage

/** One part of the content of an epoch close. The parts follow each other on one stream. */
export interface CloseContentPartMessage extends Pick<MessageOf<'closing'>, 'closing'> {
  readonly kind: 'cover-part'
  /** The index of this part, from 0. */
  readonly part: number
  /** The total number of parts, at least 2. Content that fits one part travels in the `closing` message itself. */
  readonly parts: number
  readonly content: CloseContentPart
}

/**
 * Encodes a message.
 * @throws RangeError if it exceeds the message size limit.
 */
export function encodePeerMessage(message: WireMessage): Uint8Array {
  const bytes = encode(wire.PeerMessage, toWire(message))
  if (bytes.length <= peerMessageBytesMax) return bytes
  const [size, limit] = [bytes.length, peerMessageBytesMax].map((one) => Math.ceil(one / 1_024))
  throw new RangeError(`${size} KB, the limit is ${limit} KB`)
}

/** The voting states, indexed by their numbers on the wire. */
const votingStates = [undefined, 'yes', 'no-key', 'old-copy', 'waiting'] as const

function toWire(message: WireMessage): wire.PeerMessage.$Properties {
  switch (message.kind) {
    case 'claim':
      return { claim: encodeClaim(message.claim) }
    case 'batch':
      return { batch: encodeBatch(message.batch) }
    case 'votes':
      return { votes: { votes: message.votes.map(provenVoteToWire) } }
    case 'polka':
      return { polka: polkaToWire(message) }
    case 'proposal':
      return { proposal: encodeProposalOffer(message.offer) }
    case 'certificate':
      return { certificate: certificateToWire(message) }
    case 'manifest':
      return { manifest: encodeCertifiedManifest(message.manifest) }
    case 'closing':
      return { closing: closingToWire(message) }
    case 'cover-part': {
      const { part, parts, content } = message
      const cover = { part, parts, content: encodeCloseContentPart(content) }
      return { closing: { closing: encodeEpochClose(message.closing), cover } }
    }
    case 'evidence':
      return { evidence: encodeEvidence(message.evidence) }
    case 'presence':
      return { presence: encodePresence(message.presence) }
    case 'quality':
      return { quality: encodeQualityReport(message.report) }
    case 'nym-nodes':
      return { nymNodes: encodeNymNodeList(message.list) }
    case 'voucher':
      return { voucher: encodeVoucher(message.voucher) }
    case 'approval-notice':
      return { approvalNotice: encodeApprovalNotice(message.notice) }
    case 'order':
      return { order: encodeOrder(message.order) }
    case 'orders-digest':
      return { ordersDigest: { count: message.count, digest: message.digest } }
    case 'want-orders': {
      const { after = null, before = null, known } = message
      return { wantOrders: { after, before, known: [...known] } }
    }
    case 'checkpoint':
      return { checkpoint: encodeCheckpoint(message.checkpoint) }
    case 'checkpoint-proposal':
      return { checkpointProposal: encodeCheckpoint(message.checkpoint) }
    case 'checkpoint-vote':
      return { checkpointVote: encodeCheckpoint(message.checkpoint) }
    case 'want-checkpoint-ranges':
      return { wantCheckpointRanges: checkpointRangesToWire(message) }
    case 'checkpoint-ranges':
      return { checkpointRanges: checkpointRangesToWire(message) }
    case 'standing':
      return { standing: { epoch: message.epoch, settled: message.settled } }
    case 'status-report': {
      const { epoch, voting, names } = message
      return { statusReport: { epoch, voting: votingStates.indexOf(voting), names } }
    }
    case 'want-claim':
      return { wantClaim: { slot: message.slot, value: message.value } }
    case 'want-certificate':
      return { wantCertificate: message.slot }
    case 'want-cover':
      return { wantCover: { epoch: message.epoch, member: message.member } }
    case 'want-batch-number':
      return { wantBatchNumber: { epoch: message.epoch, member: message.member } }
    case 'batch-number': {
      const { epoch, member, vote } = message
      return { batchNumber: { epoch, member, ...(vote && { vote: provenVoteToWire(vote) }) } }
    }
    case 'ranges':
      return { ranges: rangesToWire(message.ranges) }
    case 'want-ranges':
      return { wantRanges: rangesToWire(message.ranges) }
    case 'want-certificates':
      return { wantCertificates: { slots: [...message.slots] } }
    case 'certificates':
      return { certificates: { certificates: message.certificates.map(encodedToWire) } }
  }
}

function polkaToWire({ epoch, round, slot, value, prevotes }: PolkaMessage) {
  return { epoch, round, slot, value, prevotes: prevotes.map(proofToWire) }
}

function certificateToWire({ certificate, storedAtMs }: MessageOf<'certificate'>) {
  return {
    certificate: encodeCertificate(certificate),
    ...(storedAtMs !== undefined && { storedAtMs }),
  }
}

function encodedToWire({ bytes, storedAtMs }: EncodedCertificate) {
  return { certificate: bytes, storedAtMs }
}

function closingToWire({ closing, cover }: MessageOf<'closing'>) {
  if (cover === undefined) return { closing: encodeEpochClose(closing) }
  const content = encodeCloseContentPart({ certified: [...cover.certified], locks: cover.locks })
  return { closing: encodeEpochClose(closing), cover: { part: 0, parts: 1, content } }
}

/**
 * Decodes a message and checks its shape.
 * @throws RefusedError `malformed`, `oversized`, or any error from the decoders of its content.
 */
export function decodePeerMessage(bytes: Uint8Array): WireMessage {
  const one = decodeCanonical(wire.PeerMessage, bytes, peerMessageBytesMax, 'Peer message')
  const [kind, ...more] = bodies.filter((body) => Object.hasOwn(one, body) && one[body] != null)
  if (kind === undefined || more.length > 0) {
    throw new RefusedError('malformed', 'Peer message: not of exactly one known kind.')
  }
  return readers[kind](one)
}

type Body = Exclude<keyof wire.PeerMessage.$Properties, 'body' | '$unknowns'>

const readers: Record<Body, (one: wire.PeerMessage) => WireMessage> = {
  claim: ({ claim }) => ({ kind: 'claim', claim: decodeClaim(expectBodyPresent(claim)) }),
  batch: ({ batch }) => ({ kind: 'batch', batch: decodeBatch(expectBodyPresent(batch)) }),
  votes: ({ votes }) => ({ kind: 'votes', votes: readVotes(votes) }),
  polka: ({ polka }) => readPolka(polka),
  proposal: ({ proposal }) => ({
    kind: 'proposal',
    offer: decodeProposalOffer(expectBodyPresent(proposal)),
  }),
  certificate: ({ certificate }) => readServedCertificate(certificate),
  manifest: ({ manifest }) => ({
    kind: 'manifest',
    manifest: decodeCertifiedManifest(expectBodyPresent(manifest)),
  }),
  closing: ({ closing }) => readServedClosing(closing),
  evidence: ({ evidence }) => ({
    kind: 'evidence',
    evidence: decodeEvidence(expectBodyPresent(evidence)),
  }),
  presence: ({ presence }) => ({
    kind: 'presence',
    presence: decodePresence(expectBodyPresent(presence)),
  }),
  quality: ({ quality }) => ({
    kind: 'quality',
    report: decodeQualityReport(expectBodyPresent(quality)),
  }),
  nymNodes: ({ nymNodes }) => ({
    kind: 'nym-nodes',
    list: decodeNymNodeList(expectBodyPresent(nymNodes)),
  }),
  voucher: ({ voucher }) => ({
    kind: 'voucher',
    voucher: decodeVoucher(expectBodyPresent(voucher)),
  }),
  approvalNotice: ({ approvalNotice }) => ({
    kind: 'approval-notice',
    notice: decodeApprovalNotice(expectBodyPresent(approvalNotice)),
  }),
  order: ({ order }) => ({ kind: 'order', order: decodeOrder(expectBodyPresent(order)) }),
  checkpoint: ({ checkpoint }) => ({
    kind: 'checkpoint',
    checkpoint: decodeCheckpoint(expectBodyPresent(checkpoint)),
  }),
  checkpointProposal: ({ checkpointProposal }) => ({
    kind: 'checkpoint-proposal',
    checkpoint: decodeCheckpoint(expectBodyPresent(checkpointProposal)),
  }),
  checkpointVote: ({ checkpointVote }) => ({
    kind: 'checkpoint-vote',
    checkpoint: decodeCheckpoint(expectBodyPresent(checkpointVote)),
  }),
  wantCheckpointRanges: ({ wantCheckpointRanges }) => ({
    kind: 'want-checkpoint-ranges',
    ...readCheckpointRanges(wantCheckpointRanges),
  }),
  checkpointRanges: ({ checkpointRanges }) => ({
    kind: 'checkpoint-ranges',
    ...readCheckpointRanges(checkpointRanges),
  }),
  ordersDigest: ({ ordersDigest }) => ({
    kind: 'orders-digest',
    count: ordersDigest?.count ?? 0,
    digest: expectHashLength(ordersDigest?.digest, 'Digest'),
  }),
  wantOrders({ wantOrders }) {
    const { after, before, known } = expectPresent(wantOrders, 'Wanted orders')
    const readId = (id: Uint8Array) => expectHashLength(id, 'Order id')
    return {
      kind: 'want-orders',
      after: after?.length ? readId(after) : undefined,
      before: before?.length ? readId(before) : undefined,
      known: expectStrictlyAscending(
        (known ?? []).map(readId),
        (id) => id,
        knownOrdersMax,
        'Orders',
      ),
    }
  },
  standing({ standing }) {
    const { epoch, settled } = expectPresent(standing, 'Standing')
    return { kind: 'standing', epoch: epoch ?? 0, settled: settled ?? false }
  },
  statusReport({ statusReport }) {
    const { epoch, voting: number, names } = expectPresent(statusReport, 'Status report')
    const voting = votingStates[number ?? 0]
    if (voting === undefined) throw new RefusedError('malformed', 'Status report: unknown state.')
    return {
      kind: 'status-report',
      epoch: epoch ?? 0,
      voting,
      names: expectSafeInteger(names ?? 0, 'Names count'),
    }
  },
  wantClaim({ wantClaim }) {
    const { slot, value } = expectPresent(wantClaim, 'Wanted claim')
    return {
      kind: 'want-claim',
      slot: expectHashLength(slot, 'Slot'),
      value: expectHashLength(value, 'Value'),
    }
  },
  wantCertificate: ({ wantCertificate }) => ({
    kind: 'want-certificate',
    slot: expectHashLength(wantCertificate, 'Slot'),
  }),
  wantCover: ({ wantCover }) => ({ kind: 'want-cover', ...readMemberOfEpoch(wantCover) }),
  wantBatchNumber: ({ wantBatchNumber }) => ({
    kind: 'want-batch-number',
    ...readMemberOfEpoch(wantBatchNumber),
  }),
  batchNumber({ batchNumber }) {
    const { vote } = expectPresent(batchNumber, 'Batch number')
    return {
      kind: 'batch-number',
      ...readMemberOfEpoch(batchNumber),
      vote: vote ? readProvenVote(vote) : undefined,
    }
  },
  ranges: ({ ranges }) => ({ kind: 'ranges', ranges: readRanges(ranges) }),
  wantRanges: ({ wantRanges }) => ({ kind: 'want-ranges', ranges: readRanges(wantRanges) }),
  wantCertificates: ({ wantCertificates }) => ({
    kind: 'want-certificates',
    slots: expectNonEmptyBoundedList(wantCertificates?.slots, wantedSlotsMax, 'Wanted slots').map(
      (slot) => expectHashLength(slot, 'Slot'),
    ),
  }),
  certificates: ({ certificates }) => ({
    kind: 'certificates',
    certificates: expectNonEmptyBoundedList(
      certificates?.certificates,
      messageCertificatesMax,
      'Certificates',
    ).map(readEncodedCertificate),
  }),
}

const bodies = Object.keys(readers) as Body[]

function expectBodyPresent(bytes: Uint8Array | null | undefined): Uint8Array {
  return expectPresent(bytes, 'Peer message')
}

function expectHashLength(bytes: Uint8Array | null | undefined, label: string): Uint8Array {
  return expectLength(bytes ?? new Uint8Array(), hashBytes, label)
}

/**
 * Checks that a list has between 1 and `countMax` items.
 * @throws RefusedError `malformed`
 */
function expectNonEmptyBoundedList<Item>(
  items: readonly Item[] | null | undefined,
  countMax: number,
  label: string,
): readonly Item[] {
  const count = items?.length ?? 0
  if (items && count >= 1 && count <= countMax) return items
  throw new RefusedError('malformed', `${label}: ${count}, not 1 to ${countMax}.`)
}

function readVotes(votes: wire.ProvenVotes.$Properties | null | undefined) {
  return expectNonEmptyBoundedList(votes?.votes, votesMax, 'Votes').map(readProvenVote)
}

function readPolka(one: wire.Polka.$Properties | null | undefined): PolkaMessage {
  const { epoch, round, slot, value, prevotes } = expectPresent(one, 'Polka')
  return {
    kind: 'polka',
    epoch: epoch ?? 0,
    round: round ?? 0,
    slot: expectHashLength(slot, 'Slot'),
    value: expectHashLength(value, 'Value'),
    prevotes: expectNonEmptyBoundedList(prevotes, membersMax, 'Prevotes').map(readProof),
  }
}

function readServedCertificate(
  one: wire.ServedCertificate.$Properties | null | undefined,
): MessageOf<'certificate'> {
  const { certificate: bytes, storedAtMs } = expectPresent(one, 'Served certificate')
  const certificate = decodeCertificate(bytes ?? new Uint8Array())
  if (storedAtMs === undefined || storedAtMs === null) return { kind: 'certificate', certificate }
  return {
    kind: 'certificate',
    certificate,
    storedAtMs: expectTimestampMs(storedAtMs, 'Stored time'),
  }
}

/** Checks only the size of a served certificate. The requester decodes it later, possibly off the main thread. */
function readEncodedCertificate(one: wire.ServedCertificate.$Properties): EncodedCertificate {
  const bytes = one.certificate ?? new Uint8Array()
  if (bytes.length === 0 || bytes.length > certificateBytesMax) {
    throw new RefusedError('oversized', `Served certificate: ${bytes.length} bytes.`)
  }
  return { bytes, storedAtMs: expectTimestampMs(one.storedAtMs ?? 0, 'Stored time') }
}

function readServedClosing(one: wire.ServedClosing.$Properties | null | undefined): WireMessage {
  const { closing: bytes, cover } = expectPresent(one, 'Served closing')
  const closing = decodeEpochClose(bytes ?? new Uint8Array())
  if (cover === undefined || cover === null) return { kind: 'closing', closing }
  const content = decodeCloseContentPart(cover.content ?? new Uint8Array())
  const part = cover.part ?? 0
  const parts = cover.parts ?? 0
  if (parts < 1 || parts > closeContentPartsMax || part >= parts) {
    throw new RefusedError('malformed', `Cover: part ${part} of ${parts}.`)
  }
  if (parts === 1) return { kind: 'closing', closing, cover: content }
  return { kind: 'cover-part', closing, part, parts, content }
}

function readMemberOfEpoch(one: wire.MemberOfEpoch.$Properties | null | undefined) {
  const { epoch, member } = expectPresent(one, 'Member of an epoch')
  return { epoch: epoch ?? 0, member: member ?? 0 }
}
