/**
 * Derives decisions, round changes, votes and timeouts from the state of a slot. The rules have the numbers and names
 * of docs/protocol/deciding.md.
 */
import { assert } from '../../proto/basics/assert.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import type { Phase } from '../../proto/decisions/votes.js'
import { assertMayCastVote } from './invariants.js'
import { type MutableSlot, selectProposalsToKeep } from './mutable-slot.js'
import { proposerIndexOf } from './proposer.js'
import type { Hex, Polka } from './slot.js'
import {
  countDistinctVoters,
  countVotesFor,
  highestPrecommitQuorum,
  highestRoundPolka,
} from './tally.js'

/**
 * Applies the rules until none fires. The loop ends because each iteration advances the round, the step or the valid
 * value.
 */
export function applyRulesUntilStable(state: MutableSlot): void {
  decideIfPrecommitQuorum(state)
  if (state.decided !== undefined || !state.context.epoch.votes) return
  let moved = true
  while (moved) {
    adoptTalliedPolka(state)
    moved =
      trySkipToLaterRound(state) ||
      tryPrevote(state) ||
      tryPrecommit(state) ||
      leaveFailedRound(state)
  }
  startTimeoutsOnAnyQuorum(state)
}

/**
 * Rule 4, Decide: q precommits of one round decide their value, whatever round this member is in. If only its own round
 * counted, a member that has moved on would never learn from late votes that the name is taken.
 */
function decideIfPrecommitQuorum(state: MutableSlot): void {
  const quorum = highestPrecommitQuorum(state.votes, state.context.epoch.quorum)
  if (quorum === undefined) return
  const claim = state.known.get(quorum.value)
  if (claim === undefined) return
  const { round, precommits } = quorum
  state.decided = { claim, round, precommits }
}

/**
 * Rule 2, Lock, first half: q prevotes of any round make a valid value. If those of earlier rounds did not count, a
 * member that missed them could not propose the value on which others are locked, and they would prevote nil for ever.
 */
function adoptTalliedPolka(state: MutableSlot): void {
  const { quorum } = state.context.epoch
  const polka = highestRoundPolka(state.votes, quorum, state.before.epoch)
  if (polka !== undefined) adoptPolkaAsValidIfNewer(state, polka)
}

export function adoptPolkaAsValidIfNewer(state: MutableSlot, polka: Polka): void {
  if (!state.known.has(polka.value)) return
  if (state.valid === undefined || compareRounds(polka, state.valid) > 0) {
    state.valid = polka
    state.durable = true
  }
}

/**
 * Rule 6, Skip rounds: enter the round that f+1 members have reached. Otherwise a member that was disconnected would
 * vote in rounds that the others have left, and no round would get q votes. With fewer than f+1, faulty members alone
 * could drive all others ahead.
 */
function trySkipToLaterRound(state: MutableSlot): boolean {
  const { faults, members } = state.context.epoch
  const newest = new Array<number>(members).fill(0)
  let ahead = false
  for (const { member, round } of state.votes) {
    if (round <= state.round) continue
    ahead = true
    if (round > (newest[member] ?? 0)) newest[member] = round
  }
  if (!ahead) return false
  newest.sort((a, b) => b - a)
  const reached = newest[faults] ?? 0
  if (reached <= state.round) return false
  enterRound(state, reached)
  return true
}

/** Enters a later round. The lock and the valid value carry over. */
export function enterRound(state: MutableSlot, round: number): void {
  assert(round > state.round, 'a member never enters a round again')
  state.round = round
  state.step = 'propose'
  state.timers = { prevote: false, precommit: false }
  state.proposals = selectProposalsToKeep(state.proposals, round)
  proposeIfProposer(state)
  state.startStepTimeout('propose')
}

/**
 * Rule 5, Propose and answer: the proposer proposes its valid value, or else the claim with the most prevotes in round
 * 0, with ties going to the lowest id. If it proposed only claims that have a prevote, a slot whose claims all arrived
 * too late for one would never get a proposal, and would hang.
 */
function proposeIfProposer(state: MutableSlot): void {
  const { epoch } = state.context
  if (proposerIndexOf(state.before.slot, state.round, epoch.members) !== epoch.self) return
  if (state.proposals.some(({ round }) => round === state.round)) return
  // A quorum of prevotes in this round shows that the round already had a proposal.
  if (state.valid !== undefined && compareRounds(state.valid, state.now) >= 0) return
  const value = state.valid?.value ?? selectClaimToPropose(state)
  const claim = value === undefined ? undefined : state.known.get(value)
  if (value === undefined || claim === undefined) return
  state.proposes.push({ round: state.round, value, claim, polka: state.valid })
  state.durable = true
}

/**
 * Selects the first claim by prevotes and id. Among manifests, the proposer takes the next one in that order each time
 * it proposes. Otherwise every proposer could insist on a manifest that too few operators have approved, and block one
 * that has enough approvals.
 */
function selectClaimToPropose(state: MutableSlot): Hex | undefined {
  const { epoch, isTimely } = state.context
  const ranked = [...state.known]
    .filter(([, claim]) => isTimely(claim))
    .map(([value]) => ({ value, prevotes: countVotesFor(state.votes, 0, 'prevote', value) }))
    .sort((a, b) => b.prevotes - a.prevotes || (a.value < b.value ? -1 : 1))
  if (ranked.length === 0) return undefined
  const earlierTurns = Math.floor((state.round - 1) / epoch.members)
  return ranked[state.isManifestSlot ? earlierTurns % ranked.length : 0]?.value
}

/**
 * Casts a prevote by rule 1 or 5, at most once per round.
 * @returns Whether a prevote was cast.
 */
function tryPrevote(state: MutableSlot): boolean {
  if (state.step !== 'propose') return false
  const prevote = state.round === 0 ? firstPrevoteValue(state) : answerToProposal(state)
  if (prevote === undefined) return false
  castVote(state, 'prevote', prevote === 'nil' ? undefined : prevote)
  return true
}

/**
 * Rule 1, First vote: prevote the lock, or else the valid value, or else the first valid claim that passes the time and
 * policy checks. After an epoch change all slots begin again in round 0. Without the lock, members that had decided `a`
 * would prevote a rival `b`, and `b` would get a second certificate.
 */
function firstPrevoteValue(state: MutableSlot): Hex | undefined {
  const bound = state.locked ?? state.valid
  if (bound !== undefined) return bound.value
  for (const [value, claim] of state.known) {
    if (state.context.isTimely(claim)) return value
  }
  return undefined
}

/**
 * Rule 5, Propose and answer: a locked member prevotes another value only if the proposal proves later prevotes for it.
 * Otherwise `a` is decided in round 0, some members miss it, a proposal of `b` wins round 1, and the name has two
 * owners.
 * @returns Undefined while the proposal or its claim is missing.
 */
function answerToProposal(state: MutableSlot): Hex | 'nil' | undefined {
  const proposed = state.proposals.find(({ round }) => round === state.round)
  if (proposed === undefined) return undefined
  const { value, validRound } = proposed
  const claim = state.known.get(value)
  if (claim === undefined) return undefined
  const hasQuorum =
    validRound !== undefined || state.valid?.value === value || state.locked?.value === value
  if (!hasQuorum && !state.context.isTimely(claim)) return 'nil'
  if (state.locked === undefined || state.locked.value === value) return value
  if (validRound !== undefined && compareRounds(validRound, state.locked) >= 0) return value
  return 'nil'
}

/**
 * Rule 2, Lock, second half: a value with q prevotes in the current round is locked and precommitted, provided that
 * this member has cast only its prevote. If late prevotes counted too, it would precommit the value after it has
 * precommitted nil, and two votes in one round would be evidence against an honest member.
 *
 * Rule 3, Precommit nil: precommit nil if no value can get q prevotes. Otherwise members whose prevotes are split
 * between rivals would wait for ever for a quorum that cannot come.
 * @returns Whether a precommit was cast.
 */
function tryPrecommit(state: MutableSlot): boolean {
  if (state.step !== 'prevote') return false
  if (state.valid !== undefined && compareRounds(state.valid, state.now) === 0) {
    state.locked = state.valid
    castVote(state, 'precommit', state.valid.value)
    return true
  }
  const { quorum, members } = state.context.epoch
  const isSplit = () =>
    countDistinctVoters(state.votes, state.round, 'prevote', members) === members &&
    !hasQuorumInCurrentRound(state, 'prevote')
  if (countVotesFor(state.votes, state.round, 'prevote', undefined) >= quorum || isSplit()) {
    castVote(state, 'precommit', undefined)
    return true
  }
  return false
}

/**
 * Rule 4, Decide: if all n precommits are in and no value has q of them, the next round begins at once. The lock stays,
 * because others may have decided `a` by precommits that this member has not received. If a round of nil unlocked this
 * member, it would help to decide `b`.
 */
function leaveFailedRound(state: MutableSlot): boolean {
  const { members } = state.context.epoch
  if (countDistinctVoters(state.votes, state.round, 'precommit', members) < members) return false
  if (hasQuorumInCurrentRound(state, 'precommit', (value) => value !== undefined)) return false
  enterRound(state, state.round + 1)
  return true
}

function hasQuorumInCurrentRound(
  state: MutableSlot,
  phase: Phase,
  matches: (value: Hex | undefined) => boolean = () => true,
): boolean {
  const { quorum } = state.context.epoch
  return state.votes.some(
    (vote) =>
      vote.round === state.round &&
      vote.phase === phase &&
      matches(vote.value) &&
      countVotesFor(state.votes, vote.round, phase, vote.value) >= quorum,
  )
}

export function castVote(state: MutableSlot, phase: Phase, value: Hex | undefined): void {
  assertMayCastVote(state, phase, value)
  if (value !== undefined && phase === 'prevote') moveClaimToFront(state, value)
  state.casts.push({ round: state.round, phase, value })
  state.step = phase
  state.durable = true
}

/**
 * Moves a claim to the front, where it is never pruned. More inputs may follow before the vote is signed and references
 * it.
 */
function moveClaimToFront(state: MutableSlot, value: Hex): void {
  const [first] = state.known.keys()
  const claim = state.known.get(value)
  if (first === value || claim === undefined) return
  state.claims = new Map([[value, claim], ...state.known])
}

/** Rules 3 and 4: q votes for any values start the timeout for the remaining votes, which might still form a quorum. */
function startTimeoutsOnAnyQuorum(state: MutableSlot): void {
  const { quorum, members } = state.context.epoch
  if (!state.timers.prevote && state.step === 'prevote') {
    if (countDistinctVoters(state.votes, state.round, 'prevote', members) >= quorum) {
      state.timers = { ...state.timers, prevote: true }
      state.startStepTimeout('prevote')
    }
  }
  if (!state.timers.precommit) {
    if (countDistinctVoters(state.votes, state.round, 'precommit', members) >= quorum) {
      state.timers = { ...state.timers, precommit: true }
      state.startStepTimeout('precommit')
    }
  }
}
