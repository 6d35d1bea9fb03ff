/**
 * Evidence of misbehaviour: two signed statements that an honest member never makes together. It can be verified
 * offline, and exposes one member of one epoch. See docs/protocol/deciding.md, "Evidence".
 *
 * Evidence cannot frame an honest member. Every statement names its federation and is signed by a voting key, which
 * belongs to one member in one epoch. An honest member votes once per (slot, epoch, round, phase), proposes once per
 * (slot, epoch, round) and closes the epoch once, and stores each statement before sending it. It stores a non-nil
 * precommit together with a lock of that round, and never lowers or drops a lock while the slot is undecided. Its epoch
 * close contains all of its locks and certificates, sorted.
 *
 * The order of a vote and an epoch close proves nothing. Neither does a precommit from another epoch, because a member
 * may have rejoined without its disk between epochs.
 */
import { equalBytes } from '../basics/bytes.js'
import {
  decodeCanonical,
  encode,
  expectMerklePath,
  expectPresent,
  expectSafeInteger,
} from '../codec.js'
import { RefusedError } from '../errors.js'
import { evidenceBytesMax, pathLengthMax } from '../limits.js'
import {
  expectSameFederation,
  type ManifestChain,
  manifestAtEpoch,
  manifestSlotId,
  votingKeyOf,
  votingManifestAt,
} from '../members/manifest.js'
import { markAsVerified, type SignatureVerifier, type Verified } from '../signatures/signatures.js'
import * as wire from '../wire.js'
import {
  type CertifiedSlot,
  type CloseContent,
  certifiedSlotLeafHash,
  type EpochClose,
  epochCloseToWire,
  type LockEntry,
  lockLeafHash,
  readCertifiedSlot,
  readEpochClose,
  readLockEntry,
  toHashedLockEntry,
  verifyEpochClose,
} from './epoch-close.js'
import { type Proposal, proposalToWire, readProposal, verifyProposalSignature } from './proposal.js'
import { compareRounds } from './rounds.js'
import {
  buildSlotProofs,
  type InclusionProof,
  isValidAbsenceProof,
  isValidInclusionProof,
} from './sorted-tree.js'
import { isValidVoteProof, type ProvenVote, provenVoteToWire, readProvenVote } from './votes.js'

export interface HiddenLock {
  readonly closing: EpochClose
  readonly precommit: ProvenVote
  readonly certified: readonly InclusionProof<CertifiedSlot>[]
  readonly locks: readonly InclusionProof<LockEntry>[]
}

export type Evidence =
  | { readonly kind: 'votes'; readonly first: ProvenVote; readonly second: ProvenVote }
  | { readonly kind: 'proposals'; readonly first: Proposal; readonly second: Proposal }
  | { readonly kind: 'closings'; readonly first: EpochClose; readonly second: EpochClose }
  | ({ readonly kind: 'hidden-lock' } & HiddenLock)

/** The member that a piece of evidence exposes. It is enough to keep one per epoch and member. */
export interface ExposedMember {
  readonly epoch: number
  /** The member's index in that epoch's manifest. */
  readonly member: number
  readonly nodeKey: Uint8Array
  readonly kind: Evidence['kind']
}

/**
 * Builds evidence that an epoch close omits a value that its member precommitted.
 * @param content The complete content of the epoch close, as for `verifyCloseContent`.
 */
export function buildHiddenLockEvidence(
  closing: EpochClose,
  content: CloseContent,
  precommit: ProvenVote,
): Evidence {
  const { slot } = precommit.vote
  const certified = buildSlotProofs(slot, [...content.certified], certifiedSlotLeafHash)
  const locks = buildSlotProofs(slot, content.locks.map(toHashedLockEntry), lockLeafHash)
  return { kind: 'hidden-lock', closing, precommit, certified, locks }
}

/**
 * Verifies evidence and returns the member that it exposes.
 * @throws RefusedError `malformed` if the statements do not contradict each other, `bad-signature`, `wrong-federation`,
 *   `unknown-epoch`
 */
export function verifyEvidence(
  evidence: Evidence,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<ExposedMember> {
  const { epoch, member } = findExposedMember(evidence, chain, signatures)
  const nodeKey = manifestAtEpoch(chain, epoch).members[member]?.nodeKey
  return markAsVerified({
    epoch,
    member,
    nodeKey: expectPresent(nodeKey, 'Member'),
    kind: evidence.kind,
  })
}

function findExposedMember(
  evidence: Evidence,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): { epoch: number; member: number } {
  switch (evidence.kind) {
    case 'votes':
      return verifyDoubleVote(evidence.first, evidence.second, chain, signatures)
    case 'proposals':
      return verifyDoubleProposal(evidence.first, evidence.second, chain, signatures)
    case 'closings':
      return verifyDoubleClose(evidence.first, evidence.second, chain, signatures)
    case 'hidden-lock':
      return verifyHiddenLock(evidence, chain, signatures)
  }
}

function verifyDoubleVote(
  first: ProvenVote,
  second: ProvenVote,
  chain: ManifestChain,
  signatures: SignatureVerifier,
) {
  const [one, other] = [first.vote, second.vote]
  const isSameStep =
    equalBytes(one.slot, other.slot) &&
    one.epoch === other.epoch &&
    one.round === other.round &&
    one.phase === other.phase &&
    first.proof.member === second.proof.member
  const sameValue =
    one.value === undefined || other.value === undefined
      ? one.value === other.value
      : equalBytes(one.value, other.value)
  if (!isSameStep || sameValue) throw noContradictionError('votes')
  expectValidVoteProof(first, chain, signatures)
  expectValidVoteProof(second, chain, signatures)
  return { epoch: one.epoch, member: first.proof.member }
}

function verifyDoubleProposal(
  first: Proposal,
  second: Proposal,
  chain: ManifestChain,
  signatures: SignatureVerifier,
) {
  const isSameStep =
    equalBytes(first.slot, second.slot) &&
    first.epoch === second.epoch &&
    first.round === second.round &&
    first.member === second.member
  if (!isSameStep || equalBytes(first.bytes, second.bytes)) throw noContradictionError('proposals')
  verifyProposalSignature(first, chain, signatures)
  verifyProposalSignature(second, chain, signatures)
  return first
}

function verifyDoubleClose(
  first: EpochClose,
  second: EpochClose,
  chain: ManifestChain,
  signatures: SignatureVerifier,
) {
  const isSameStep = first.epoch === second.epoch && first.member === second.member
  if (!isSameStep || equalBytes(first.bytes, second.bytes)) throw noContradictionError('closings')
  verifyEpochClose(first, chain, signatures)
  verifyEpochClose(second, chain, signatures)
  return first
}

function verifyHiddenLock(
  { closing, precommit, certified, locks }: HiddenLock,
  chain: ManifestChain,
  signatures: SignatureVerifier,
) {
  const { vote, proof } = precommit
  if (
    vote.phase !== 'precommit' ||
    vote.value === undefined ||
    vote.epoch !== closing.epoch ||
    proof.member !== closing.member
  ) {
    throw noContradictionError('precommit and closing')
  }
  // A member that closes epoch e knows the manifest of e+1. The manifest chain certifies that slot, so it is rightly
  // missing from the certified set.
  if (equalBytes(vote.slot, manifestSlotId(closing.federationId, closing.epoch + 1))) {
    throw noContradictionError('precommit of the next manifest and closing')
  }
  const certifiedTree = { root: closing.certifiedRoot, count: closing.certifiedCount }
  const lockTree = { root: closing.locksRoot, count: closing.locksCount }
  if (!isValidAbsenceProof(certifiedTree, certified, vote.slot, certifiedSlotLeafHash)) {
    throw noContradictionError('precommit and certified set')
  }
  const [only, ...more] = locks
  const isEarlier =
    only !== undefined &&
    more.length === 0 &&
    equalBytes(only.entry.slot, vote.slot) &&
    compareRounds(only.entry, vote) < 0 &&
    isValidInclusionProof(lockTree, only, lockLeafHash)
  if (!isEarlier && !isValidAbsenceProof(lockTree, locks, vote.slot, lockLeafHash)) {
    throw noContradictionError('precommit and locks')
  }
  verifyEpochClose(closing, chain, signatures)
  expectValidVoteProof(precommit, chain, signatures)
  return closing
}

function expectValidVoteProof(
  { vote, proof }: ProvenVote,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): void {
  expectSameFederation(vote.federationId, chain, 'vote')
  const key = votingKeyOf(votingManifestAt(chain, vote.epoch), proof.member)
  if (key === undefined || !isValidVoteProof(vote, proof, key, signatures)) {
    throw new RefusedError('bad-signature', `The vote of member ${proof.member} is not valid.`)
  }
}

function noContradictionError(what: string): RefusedError {
  return new RefusedError('malformed', `Evidence: these ${what} do not contradict each other.`)
}

export function encodeEvidence(evidence: Evidence): Uint8Array {
  return encode(wire.Evidence, evidenceToWire(evidence))
}

function evidenceToWire(one: Evidence): wire.Evidence.$Properties {
  switch (one.kind) {
    case 'votes':
      return {
        votes: { first: provenVoteToWire(one.first), second: provenVoteToWire(one.second) },
      }
    case 'proposals':
      return {
        proposals: { first: proposalToWire(one.first), second: proposalToWire(one.second) },
      }
    case 'closings':
      return {
        closings: { first: epochCloseToWire(one.first), second: epochCloseToWire(one.second) },
      }
    case 'hidden-lock':
      return {
        hiddenLock: {
          closing: epochCloseToWire(one.closing),
          precommit: provenVoteToWire(one.precommit),
          certified: one.certified.map(inclusionProofToWire),
          locks: one.locks.map(inclusionProofToWire),
        },
      }
  }
}

function inclusionProofToWire<Entry extends object>({ entry, index, path }: InclusionProof<Entry>) {
  return { entry: { ...entry }, index, path: [...path] }
}

/**
 * Decodes evidence, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function decodeEvidence(bytes: Uint8Array): Evidence {
  const one = decodeCanonical(wire.Evidence, bytes, evidenceBytesMax, 'Evidence')
  if (one.votes) {
    const { first, second } = one.votes
    return { kind: 'votes', first: readProvenVote(first), second: readProvenVote(second) }
  }
  if (one.proposals) {
    const { first, second } = one.proposals
    return { kind: 'proposals', first: readProposal(first), second: readProposal(second) }
  }
  if (one.closings) {
    const { first, second } = one.closings
    return { kind: 'closings', first: readEpochClose(first), second: readEpochClose(second) }
  }
  const { closing, precommit, certified, locks } = expectPresent(one.hiddenLock, 'Evidence')
  return {
    kind: 'hidden-lock',
    closing: readEpochClose(closing),
    precommit: readProvenVote(precommit),
    certified: (certified ?? []).map((proof) => readInclusionProof(proof, readCertifiedSlot)),
    locks: (locks ?? []).map((proof) => readInclusionProof(proof, readLockEntry)),
  }
}

function readInclusionProof<Wire, Entry>(
  proof: {
    readonly entry?: Wire | null
    readonly index?: number | null
    readonly path?: readonly Uint8Array[] | null
  },
  readEntry: (entry: Wire | null | undefined) => Entry,
): InclusionProof<Entry> {
  return {
    entry: readEntry(proof.entry),
    index: expectSafeInteger(proof.index, 'Index'),
    path: expectMerklePath(proof.path, pathLengthMax, 'Path'),
  }
}
