/** The inputs to a slot, and how each is recorded. rounds.ts derives their consequences. */
import { equalBytes } from '../../proto/basics/bytes.js'
import { type MutableSlot, selectProposalsToKeep } from './mutable-slot.js'
import { adoptPolkaAsValidIfNewer, castVote, enterRound } from './rounds.js'
import {
  type KnownProposal,
  type KnownVote,
  type Polka,
  type RoundTimer,
  type ValidClaim,
  valueOfClaim,
} from './slot.js'

export type SlotInput =
  /** A claim for which `isClaimWorthVerifying` returned true. */
  | { readonly kind: 'claim'; readonly claim: ValidClaim }
  /** Verified votes of the slot's epoch. */
  | { readonly kind: 'votes'; readonly votes: readonly KnownVote[] }
  /** A quorum of prevotes, verified as one proof, from the slot's epoch or an earlier one. */
  | { readonly kind: 'polka'; readonly polka: Polka }
  /**
   * A verified proposal by the proposer of its round. Its valid round is proved by a polka that was an earlier input.
   */
  | { readonly kind: 'proposal'; readonly proposal: KnownProposal }
  | { readonly kind: 'timeout'; readonly timer: RoundTimer }
  /** A change outside the slot: this member has begun to vote, or was restarted. */
  | { readonly kind: 'wake' }

/** Records one input in the slot's state. */
export function recordInputInSlot(state: MutableSlot, input: SlotInput): void {
  switch (input.kind) {
    case 'claim':
      addClaim(state, input.claim)
      break
    case 'votes':
      for (const vote of input.votes) addVote(state, vote)
      break
    case 'polka':
      addPolka(state, input.polka)
      break
    case 'proposal':
      addProposal(state, input.proposal)
      break
    case 'timeout':
      onTimeout(state, input.timer)
      break
    case 'wake':
      restartProposeTimer(state)
      break
  }
}

function addClaim(state: MutableSlot, claim: ValidClaim): void {
  state.claims ??= new Map(state.before.claims)
  state.claims.set(valueOfClaim(claim), claim)
  state.durable = true
}

/**
 * Rule 8, Count double votes: a member's second vote in one round and phase also counts for its value, and is evidence
 * against the member. If only the first counted, the order of arrival would decide whether a quorum exists, and one
 * member could show q prevotes that another refuses. A third vote adds nothing, and is ignored.
 */
function addVote(state: MutableSlot, vote: KnownVote): void {
  let earlier: KnownVote | undefined
  let same = 0
  for (const one of state.votes) {
    if (one.member !== vote.member || one.round !== vote.round || one.phase !== vote.phase) continue
    if (one.value === vote.value) return
    earlier = one
    same += 1
  }
  if (same > 1) return
  if (earlier !== undefined) state.conflicts.push({ kind: 'votes', first: earlier, second: vote })
  // Copy on first write, so that the input slot's array is not modified.
  if (!state.votesChanged) state.votes = [...state.votes]
  state.votesChanged = true
  ;(state.votes as KnownVote[]).push(vote)
  // Store our own vote, so that its proof is available after a restart. Votes of old rounds are not kept.
  const isOwn = vote.member === state.context.epoch.self
  if (isOwn && vote.round >= state.round - 1) state.durable = true
  state.requestClaimIfUnknown(vote.value, vote.member)
}

function addPolka(state: MutableSlot, polka: Polka): void {
  if (polka.epoch === state.before.epoch) {
    for (const proof of polka.prevotes) {
      const { round, value } = polka
      addVote(state, { member: proof.member, round, phase: 'prevote', value, proof })
    }
  }
  const [first] = polka.prevotes
  if (first !== undefined) state.requestClaimIfUnknown(polka.value, first.member)
  adoptPolkaAsValidIfNewer(state, polka)
}

function addProposal(state: MutableSlot, one: KnownProposal): void {
  const earlier = state.proposals.find(({ round }) => round === one.round)
  if (earlier !== undefined) {
    const contradicts = !equalBytes(earlier.proposal.bytes, one.proposal.bytes)
    if (contradicts) state.conflicts.push({ kind: 'proposals', first: earlier, second: one })
    return
  }
  if (one.round < state.round) return
  const all = [...state.proposals, one]
  state.proposals = selectProposalsToKeep(all, state.round)
  state.proposalsDropped ||= state.proposals.length < all.length
  if (one.proposal.member === state.context.epoch.self) state.durable = true
  state.requestClaimIfUnknown(one.value, one.proposal.member)
}

function onTimeout(state: MutableSlot, { epoch, round, step: timedOutStep }: RoundTimer): void {
  const { votes } = state.context.epoch
  if (!votes || epoch !== state.before.epoch || round !== state.round) return
  if (timedOutStep === 'propose' && state.step === 'propose') castVote(state, 'prevote', undefined)
  if (timedOutStep === 'prevote' && state.step === 'prevote')
    castVote(state, 'precommit', undefined)
  if (timedOutStep === 'precommit') enterRound(state, round + 1)
}

/**
 * Restarts the propose timeout, since timers do not survive a restart. The prevote and precommit timers follow from the
 * votes.
 */
function restartProposeTimer(state: MutableSlot): void {
  if (state.round > 0 && state.step === 'propose') state.startStepTimeout('propose')
}
