/** Selects the messages of an undecided slot that are sent again because they may have been lost. */
import type {
  ClaimRequest,
  Hex,
  KnownProposal,
  KnownVote,
  Polka,
  Slot,
  StepContext,
  ValidClaim,
} from './slot.js'
import { isManifestApprovedHere } from './slot-opening.js'

/**
 * Returns requests for the claims that votes and proposals reference but the slot lacks. The answers to earlier
 * requests may have been lost.
 */
export function missingClaimRequests(slot: Slot): ClaimRequest[] {
  const wants = new Map<Hex, number>()
  for (const { value, member } of slot.votes) {
    if (value !== undefined && !slot.claims.has(value)) wants.set(value, member)
  }
  for (const { value, proposal } of slot.proposals) {
    if (!slot.claims.has(value)) wants.set(value, proposal.member)
  }
  return [...wants].map(([value, member]) => ({ value, member }))
}

export interface Retransmission {
  readonly votes: readonly KnownVote[]
  /** The claims that the votes or the valid value reference, and the manifests that the operator approved. */
  readonly claims: readonly ValidClaim[]
  /** The prevotes that prove the valid value. */
  readonly polka: Polka | undefined
  readonly proposal: KnownProposal | undefined
}

/**
 * Rule 7, Send again: returns all votes of the current and the previous round that this member knows, including those
 * of other members. If each member resent only its own latest vote, a slot could hang: B misses A's prevote, A moves on
 * to its precommit, and the prevote is never sent again.
 */
export function messagesToResend(slot: Slot, { isTimely }: StepContext): Retransmission {
  const votes = slot.votes.filter(({ round }) => round === slot.round || round === slot.round - 1)
  return {
    votes,
    claims: claimsToResendWithVotes(slot, votes, isTimely),
    polka: slot.valid,
    proposal: slot.proposals.find(({ round }) => round === slot.round),
  }
}

function claimsToResendWithVotes(
  slot: Slot,
  votes: readonly KnownVote[],
  isTimely: StepContext['isTimely'],
): ValidClaim[] {
  const referenced = new Set(votes.map(({ value }) => value))
  if (slot.valid !== undefined) referenced.add(slot.valid.value)
  const claims = [...slot.claims].filter(
    ([value, claim]) => referenced.has(value) || isManifestApprovedHere(claim, isTimely),
  )
  // If all recent votes are nil, still send one claim, so that a peer that is new to the slot can open it.
  if (claims.length === 0) claims.push(...[...slot.claims].slice(0, 1))
  return claims.map(([, claim]) => claim)
}
