/**
 * Derives decisions, round changes, votes and timeouts from the state of a slot. The rules have the numbers and names
 * of docs/protocol/deciding.md.
 */
import { assert } from '../../proto/basics/assert.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import type { Phase } from '../../proto/decisions/votes.js'
import { type Draft, keptProposals } from './draft.js'
import { assertCast } from './invariants.js'
import { proposerOf } from './proposer.js'
import type { Cast, Hex, KnownVote, Polka } from './slot.js'
import { countFor, precommitQuorum, prevoteQuorum, votersOf } from './tally.js'

/**
 * Applies the rules until none fires. The loop ends because each iteration advances the round, the step or the valid
 * value.
 */
export function advance(draft: Draft): void {
  decide(draft)
  if (draft.decided !== undefined || !draft.context.epoch.votes) return
  let moved = true
  while (moved) {
    adoptTallied(draft)
    moved = skip(draft) || prevote(draft) || precommit(draft) || giveUp(draft)
  }
  startTimers(draft)
}

/**
 * Rule 4, Decide: q precommits of one round decide their value, whatever round this member is in. If only its own round
 * counted, a member that has moved on would never learn from late votes that the name is taken.
 */
function decide(draft: Draft): void {
  const quorum = precommitQuorum(draft.votes, draft.context.epoch.quorum)
  if (quorum === undefined) return
  const claim = draft.known.get(quorum.value)
  if (claim === undefined) return
  const { round, precommits } = quorum
  draft.decided = { claim, round, precommits }
}

/**
 * Rule 2, Lock, first half: q prevotes of any round make a valid value. If those of earlier rounds did not count, a
 * member that missed them could not propose the value on which others are locked, and they would prevote nil for ever.
 */
function adoptTallied(draft: Draft): void {
  const { quorum } = draft.context.epoch
  const polka = prevoteQuorum(draft.votes, quorum, draft.before.epoch)
  if (polka !== undefined) adopt(draft, polka)
}

export function adopt(draft: Draft, polka: Polka): void {
  if (!draft.known.has(polka.value)) return
  if (draft.valid === undefined || compareRounds(polka, draft.valid) > 0) {
    draft.valid = polka
    draft.durable = true
  }
  plantLatePrecommit(draft, polka)
}

/**
 * A planted fault that never runs in production: it precommits on a late polka, which rule 2 forbids, for the simulator
 * to detect.
 */
function plantLatePrecommit(draft: Draft, polka: Polka): void {
  if (draft.context.planted !== 'late-quorum-precommits' || !draft.context.epoch.votes) return
  if (polka.epoch !== draft.before.epoch || polka.round >= draft.round) return
  const { self } = draft.context.epoch
  const isSuch = (one: Cast | KnownVote) =>
    one.round === polka.round && one.phase === 'precommit' && one.value === polka.value
  if (draft.casts.some(isSuch)) return
  if (draft.votes.some((vote) => vote.member === self && isSuch(vote))) return
  draft.locked = polka
  draft.casts.push({ round: polka.round, phase: 'precommit', value: polka.value })
}

/**
 * Rule 6, Skip rounds: enter the round that f+1 members have reached. Otherwise a member that was disconnected would
 * vote in rounds that the others have left, and no round would get q votes. With fewer than f+1, faulty members alone
 * could drive all others ahead.
 */
function skip(draft: Draft): boolean {
  const { faults, members } = draft.context.epoch
  const newest = new Array<number>(members).fill(0)
  let ahead = false
  for (const { member, round } of draft.votes) {
    if (round <= draft.round) continue
    ahead = true
    if (round > (newest[member] ?? 0)) newest[member] = round
  }
  if (!ahead) return false
  newest.sort((a, b) => b - a)
  const reached = newest[faults] ?? 0
  if (reached <= draft.round) return false
  enter(draft, reached)
  return true
}

/** Enters a later round. The lock and the valid value carry over. */
export function enter(draft: Draft, round: number): void {
  assert(round > draft.round, 'a member never enters a round again')
  draft.round = round
  draft.step = 'propose'
  draft.timers = { prevote: false, precommit: false }
  draft.proposals = keptProposals(draft.proposals, round)
  propose(draft)
  draft.start('propose')
}

/**
 * Rule 5, Propose and answer: the proposer proposes its valid value, or else the claim with the most prevotes in round
 * 0, with ties going to the lowest id. If it proposed only claims that have a prevote, a slot whose claims all arrived
 * too late for one would never get a proposal, and would hang.
 */
function propose(draft: Draft): void {
  const { epoch } = draft.context
  if (proposerOf(draft.before.slot, draft.round, epoch.members) !== epoch.self) return
  if (draft.proposals.some(({ round }) => round === draft.round)) return
  // A quorum of prevotes in this round shows that the round already had a proposal.
  if (draft.valid !== undefined && compareRounds(draft.valid, draft.now) >= 0) return
  const value = draft.valid?.value ?? favourite(draft)
  const claim = value === undefined ? undefined : draft.known.get(value)
  if (value === undefined || claim === undefined) return
  draft.proposes.push({ round: draft.round, value, claim, polka: draft.valid })
  draft.durable = true
}

function favourite(draft: Draft): Hex | undefined {
  let best: { value: Hex; prevotes: number } | undefined
  for (const [value, claim] of draft.known) {
    if (!draft.context.isTimely(claim)) continue
    const prevotes = countFor(draft.votes, 0, 'prevote', value)
    const better =
      best === undefined ||
      prevotes > best.prevotes ||
      (prevotes === best.prevotes && value < best.value)
    if (better) best = { value, prevotes }
  }
  return best?.value
}

/**
 * Casts a prevote by rule 1 or 5, at most once per round.
 * @returns Whether a prevote was cast.
 */
function prevote(draft: Draft): boolean {
  if (draft.step !== 'propose') return false
  const prevote = draft.round === 0 ? openingPrevote(draft) : answerToProposal(draft)
  if (prevote === undefined) return false
  cast(draft, 'prevote', prevote === 'nil' ? undefined : prevote)
  return true
}

/**
 * Rule 1, First vote: prevote the lock, or else the valid value, or else the first valid claim that passes the time and
 * policy checks. After an epoch change all slots begin again in round 0. Without the lock, members that had decided `a`
 * would prevote a rival `b`, and `b` would get a second certificate.
 */
function openingPrevote(draft: Draft): Hex | undefined {
  const ignoresLock = draft.context.planted === 'round-zero-ignores-lock' && draft.before.epoch > 0
  const bound = draft.locked ?? draft.valid
  if (bound !== undefined && !ignoresLock) return bound.value
  for (const [value, claim] of draft.known) {
    if (draft.context.isTimely(claim)) return value
  }
  return bound?.value
}

/**
 * Rule 5, Propose and answer: a locked member prevotes another value only if the proposal proves later prevotes for it.
 * Otherwise `a` is decided in round 0, some members miss it, a proposal of `b` wins round 1, and the name has two
 * owners.
 * @returns Undefined while the proposal or its claim is missing.
 */
function answerToProposal(draft: Draft): Hex | 'nil' | undefined {
  const proposed = draft.proposals.find(({ round }) => round === draft.round)
  if (proposed === undefined) return undefined
  const { value, validRound } = proposed
  const claim = draft.known.get(value)
  if (claim === undefined) return undefined
  const hasQuorum =
    validRound !== undefined || draft.valid?.value === value || draft.locked?.value === value
  if (!hasQuorum && !draft.context.isTimely(claim)) return 'nil'
  if (draft.locked === undefined || draft.locked.value === value) return value
  if (validRound !== undefined && compareRounds(validRound, draft.locked) >= 0) return value
  return draft.context.planted === 'no-lock-rule' ? value : 'nil'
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
function precommit(draft: Draft): boolean {
  if (draft.step !== 'prevote') return false
  if (draft.valid !== undefined && compareRounds(draft.valid, draft.now) === 0) {
    draft.locked = draft.valid
    cast(draft, 'precommit', draft.valid.value)
    return true
  }
  const { quorum, members } = draft.context.epoch
  const isHopeless = () =>
    votersOf(draft.votes, draft.round, 'prevote', members) === members &&
    !hasQuorum(draft, 'prevote')
  if (countFor(draft.votes, draft.round, 'prevote', undefined) >= quorum || isHopeless()) {
    cast(draft, 'precommit', undefined)
    return true
  }
  return false
}

/**
 * Rule 4, Decide: if all n precommits are in and no value has q of them, the next round begins at once. The lock stays,
 * because others may have decided `a` by precommits that this member has not received. If a round of nil unlocked this
 * member, it would help to decide `b`.
 */
function giveUp(draft: Draft): boolean {
  const { members } = draft.context.epoch
  if (votersOf(draft.votes, draft.round, 'precommit', members) < members) return false
  if (hasQuorum(draft, 'precommit', (value) => value !== undefined)) return false
  enter(draft, draft.round + 1)
  return true
}

function hasQuorum(
  draft: Draft,
  phase: Phase,
  of: (value: Hex | undefined) => boolean = () => true,
): boolean {
  const { quorum } = draft.context.epoch
  return draft.votes.some(
    (vote) =>
      vote.round === draft.round &&
      vote.phase === phase &&
      of(vote.value) &&
      countFor(draft.votes, vote.round, phase, vote.value) >= quorum,
  )
}

export function cast(draft: Draft, phase: Phase, value: Hex | undefined): void {
  if (draft.context.planted === undefined) assertCast(draft, phase, value)
  if (value !== undefined && phase === 'prevote') putFirst(draft, value)
  draft.casts.push({ round: draft.round, phase, value })
  draft.step = phase
  draft.durable = true
}

/**
 * Moves a claim to the front, where it is never pruned. More inputs may follow before the vote is signed and references
 * it.
 */
function putFirst(draft: Draft, value: Hex): void {
  const [first] = draft.known.keys()
  const claim = draft.known.get(value)
  if (first === value || claim === undefined) return
  draft.claims = new Map([[value, claim], ...draft.known])
}

/** Rules 3 and 4: q votes for any values start the timeout for the remaining votes, which might still form a quorum. */
function startTimers(draft: Draft): void {
  const { quorum, members } = draft.context.epoch
  if (!draft.timers.prevote && draft.step === 'prevote') {
    if (votersOf(draft.votes, draft.round, 'prevote', members) >= quorum) {
      draft.timers = { ...draft.timers, prevote: true }
      draft.start('prevote')
    }
  }
  if (!draft.timers.precommit) {
    if (votersOf(draft.votes, draft.round, 'precommit', members) >= quorum) {
      draft.timers = { ...draft.timers, precommit: true }
      draft.start('precommit')
    }
  }
}
