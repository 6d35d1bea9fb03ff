/**
 * Proposals for rounds 1 and later, and the offers in which they are gossiped. See docs/protocol/deciding.md, "Votes
 * and batches".
 */
import { equalBytes } from '../basics/bytes.js'
import { decodeCanonical, encode, expectLength, expectPresent } from '../codec.js'
import { RefusedError } from '../errors.js'
import { hashBytes, membersMax, proposalBytesMax, signatureBytes, voteBytesMax } from '../limits.js'
import {
  expectQuorumOfVoteProofs,
  type ManifestChain,
  verifyMemberStatement,
  votingManifestAt,
} from '../members/manifest.js'
import { type Claim, claimId, claimToWire, readClaim, slotIdOfClaim } from '../names/claim.js'
import { domainSeparatedBytes } from '../signatures/domains.js'
import {
  markAsVerified,
  type SignatureVerifier,
  type Signer,
  type Verified,
} from '../signatures/signatures.js'
import * as wire from '../wire.js'
import { compareRounds, type RoundId } from './rounds.js'
import { proofToWire, readProof, type VoteProof } from './votes.js'

export interface ProposalContent {
  readonly federationId: Uint8Array
  readonly epoch: number
  readonly slot: Uint8Array
  /** The round, at least 1. Round 0 has no leader, and so no proposal. */
  readonly round: number
  readonly value: Uint8Array
  /** An earlier round in which a quorum prevoted the value, if there is one. */
  readonly validRound?: RoundId | undefined
}

export interface Proposal extends ProposalContent {
  /** The exact signed bytes. */
  readonly bytes: Uint8Array
  /** The proposer's index in the epoch's manifest. Its voting key has signed the proposal. */
  readonly member: number
  readonly signature: Uint8Array
}

export interface ProposalOffer {
  readonly proposal: Proposal
  /** The prevotes that prove `validRound`. Empty if the proposal has no valid round. */
  readonly prevotes: readonly VoteProof[]
  /** The proposed claim. If it is undefined, the receiver requests it separately. */
  readonly claim?: Claim | undefined
}

export function signProposal(content: ProposalContent, member: number, signer: Signer): Proposal {
  const { federationId, epoch, slot, round, value, validRound } = content
  const bytes = encode(wire.Proposal, {
    federationId,
    epoch,
    slot,
    round,
    value,
    ...(validRound && { validRound: { epoch: validRound.epoch, round: validRound.round } }),
  })
  const signature = signer.sign(domainSeparatedBytes('proposal', bytes))
  return readProposal({ proposal: bytes, member, signature })
}

export function proposalToWire(one: Proposal): wire.SignedProposal.$Properties {
  return { proposal: one.bytes, member: one.member, signature: one.signature }
}

/**
 * Converts a signed proposal from its wire form, without verifying it.
 * @throws RefusedError `malformed`, `oversized`
 */
export function readProposal(signed: wire.SignedProposal.$Properties | null | undefined): Proposal {
  const { proposal, member, signature } = expectPresent(signed, 'Signed proposal')
  const bytes = proposal ?? new Uint8Array()
  const one = decodeCanonical(wire.Proposal, bytes, voteBytesMax, 'Proposal')
  const { epoch, round } = one
  const validRound = one.validRound
    ? { epoch: one.validRound.epoch ?? 0, round: one.validRound.round ?? 0 }
    : undefined
  if (round < 1) throw new RefusedError('malformed', 'Proposal: round 0 has no leader.')
  if (validRound !== undefined && compareRounds(validRound, { epoch, round }) >= 0) {
    throw new RefusedError('malformed', 'Proposal: its valid round is not an earlier one.')
  }
  return {
    bytes,
    member: member ?? 0,
    signature: expectLength(signature ?? new Uint8Array(), signatureBytes, 'Proposal signature'),
    federationId: expectLength(one.federationId, hashBytes, 'Federation id'),
    epoch,
    slot: expectLength(one.slot, hashBytes, 'Slot'),
    round,
    value: expectLength(one.value, hashBytes, 'Value'),
    validRound,
  }
}

/**
 * Verifies the signature of a proposal. Whether the signer is the round's proposer is checked in cluster/rules.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `bad-signature`
 */
export function verifyProposalSignature(
  one: Proposal,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<Proposal> {
  return verifyMemberStatement(one, 'proposal', chain, signatures)
}

export function encodeProposalOffer({ proposal, prevotes, claim }: ProposalOffer): Uint8Array {
  return encode(wire.ProposalOffer, {
    proposal: proposalToWire(proposal),
    prevotes: prevotes.map(proofToWire),
    ...(claim && { claim: claimToWire(claim) }),
  })
}

/**
 * Decodes a proposal offer, without verifying it.
 * @throws RefusedError `malformed`, `oversized`, and the errors of `readClaim`
 */
export function decodeProposalOffer(bytes: Uint8Array): ProposalOffer {
  const one = decodeCanonical(wire.ProposalOffer, bytes, proposalBytesMax, 'Proposal offer')
  const proposal = readProposal(one.proposal)
  if (one.prevotes.length > membersMax) {
    throw new RefusedError('malformed', 'Proposal offer: too many prevotes.')
  }
  if (one.prevotes.length > 0 !== (proposal.validRound !== undefined)) {
    throw new RefusedError('malformed', 'Proposal offer: prevotes belong to a valid round.')
  }
  const claim = one.claim ? readClaim(one.claim) : undefined
  if (
    claim !== undefined &&
    !(equalBytes(slotIdOfClaim(claim), proposal.slot) && equalBytes(claimId(claim), proposal.value))
  ) {
    throw new RefusedError('malformed', 'Proposal offer: it carries another claim.')
  }
  return { proposal, prevotes: one.prevotes.map(readProof), claim }
}

/**
 * Verifies the proposal's signature and the quorum of prevotes for its valid round. It does not check the claim (see
 * `verifyClaim`), nor that the signer is the round's proposer.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `bad-signature`, `malformed`
 */
export function verifyProposalOffer(
  offer: ProposalOffer,
  chain: ManifestChain,
  signatures: SignatureVerifier,
): Verified<ProposalOffer> {
  const { federationId, slot, value, validRound } = verifyProposalSignature(
    offer.proposal,
    chain,
    signatures,
  )
  if (validRound !== undefined) {
    expectQuorumOfVoteProofs(
      { federationId, slot, value, ...validRound, phase: 'prevote' },
      offer.prevotes,
      votingManifestAt(chain, validRound.epoch),
      signatures,
    )
  }
  return markAsVerified(offer)
}
