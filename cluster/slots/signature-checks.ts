/**
 * Verifies the signatures in consensus messages from peers. The decoders have already checked their shapes. Each
 * signature is checked once, here, and later code relies on that. The checks throw RefusedError. See
 * docs/protocol/deciding.md.
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { type ProposalOffer, verifyProposalSignature } from '../../proto/decisions/proposal.js'
import {
  isValidVoteProof,
  verifyBatchAndExtractVotes as openVotes,
  type ProvenVote,
  type VoteBatch,
} from '../../proto/decisions/votes.js'
import { catchRefusal, RefusedError } from '../../proto/errors.js'
import {
  expectQuorumOfVoteProofs,
  expectSameFederation,
  type ManifestChain,
  manifestAtEpoch,
  verifyApprovedManifest,
  votingKeyOf,
  votingManifestAt,
} from '../../proto/members/manifest.js'
import type { Claim } from '../../proto/names/claim.js'
import type { Registration } from '../../proto/names/registration.js'
import { markAsVerified, type SignatureVerifier } from '../../proto/signatures/signatures.js'
import type { PolkaMessage } from '../messages.js'
import { proposerIndexOf } from '../rules/proposer.js'
import type { KnownProposal, KnownVote, Polka, ValidClaim } from '../rules/slot.js'
import { expectValidRegistration } from '../rules/validity.js'

export interface CheckDeps {
  readonly chain: ManifestChain
  readonly signatures: SignatureVerifier
}

/**
 * Verifies a signed batch and returns its votes with their proofs.
 * @throws RefusedError `wrong-federation`, `unknown-epoch` or `bad-signature`
 */
export function verifyPeerBatch(batch: VoteBatch, { chain, signatures }: CheckDeps): ProvenVote[] {
  expectSameFederation(batch.federationId, chain, 'vote batch')
  const key = votingKeyOf(votingManifestAt(chain, batch.epoch), batch.member)
  if (key === undefined) throw noVotingKeyError(batch.member, batch.epoch)
  return openVotes(batch, key, signatures)
}

/**
 * Verifies a single vote by its proof.
 * @throws RefusedError `wrong-federation`, `unknown-epoch` or `bad-signature`
 */
export function verifyPeerVote(
  { vote, proof }: ProvenVote,
  { chain, signatures }: CheckDeps,
): void {
  expectSameFederation(vote.federationId, chain, 'vote')
  const key = votingKeyOf(votingManifestAt(chain, vote.epoch), proof.member)
  if (key === undefined) throw noVotingKeyError(proof.member, vote.epoch)
  if (isValidVoteProof(vote, proof, key, signatures)) return
  throw new RefusedError('bad-signature', `The vote of member ${proof.member} is not valid.`)
}

function noVotingKeyError(member: number, epoch: number): RefusedError {
  return new RefusedError('bad-signature', `Member ${member} has no voting key in epoch ${epoch}.`)
}

export function toKnownVote({ vote, proof }: ProvenVote): KnownVote {
  const value = vote.value && bytesToHex(vote.value)
  return { member: proof.member, round: vote.round, phase: vote.phase, value, proof }
}

/**
 * Verifies that a polka has a quorum of valid prevotes.
 * @throws RefusedError `unknown-epoch`, `bad-signature` or `malformed`
 */
export function verifyPeerPolka(message: PolkaMessage, { chain, signatures }: CheckDeps): Polka {
  const { slot, value, epoch, round, prevotes } = message
  const manifest = votingManifestAt(chain, epoch)
  const { federationId } = manifest
  const vote = { federationId, epoch, slot, round, phase: 'prevote', value } as const
  expectQuorumOfVoteProofs(vote, prevotes, manifest, signatures)
  return { value: bytesToHex(value), epoch, round, prevotes }
}

/** A verified proposal by its round's proposer, with the polka that proves its valid round if it names one. */
export interface VerifiedProposal {
  readonly known: KnownProposal
  readonly polka: Polka | undefined
}

/**
 * Verifies a proposal's proposer, signature and polka.
 * @throws RefusedError `wrong-federation`, `unknown-epoch`, `bad-signature` or `malformed`
 */
export function verifyPeerProposal(offer: ProposalOffer, deps: CheckDeps): VerifiedProposal {
  const { proposal, prevotes } = offer
  const { slot, round, value, validRound, epoch, member } = proposal
  const { members } = manifestAtEpoch(deps.chain, epoch)
  if (proposerIndexOf(slot, round, members.length) !== member) {
    throw new RefusedError('malformed', `Member ${member} does not propose in round ${round}.`)
  }
  const checked = verifyProposalSignature(proposal, deps.chain, deps.signatures)
  const polka =
    validRound && verifyPeerPolka({ kind: 'polka', slot, value, ...validRound, prevotes }, deps)
  return { known: { round, value: bytesToHex(value), validRound, proposal: checked }, polka }
}

/**
 * Checks valid(v) for a registration or a manifest.
 * @param superseded The preceding certified registration, if this node has it.
 * @throws RefusedError as `expectValidRegistration` and `verifyApprovedManifest` do; `not-ready` while the predecessor
 *   is missing; `unknown-epoch`.
 */
export function validateClaim(
  claim: Claim,
  superseded: Registration | undefined,
  { chain, signatures }: CheckDeps,
): ValidClaim {
  if (claim.kind === 'manifest') verifyApprovedManifest(claim, chain, signatures)
  else {
    const { registration } = claim
    expectSameFederation(registration.federationId, chain, 'registration')
    expectValidRegistration(
      registration,
      manifestAtEpoch(chain, registration.epoch),
      superseded,
      signatures,
    )
  }
  return markAsVerified(claim)
}

/**
 * Like `validateClaim`, but returns false instead of throwing, so that one bad claim among many does not affect the
 * others.
 */
export function isValidClaim(
  claim: Claim,
  superseded: Registration | undefined,
  deps: CheckDeps,
): boolean {
  return catchRefusal(() => validateClaim(claim, superseded, deps)) === undefined
}
