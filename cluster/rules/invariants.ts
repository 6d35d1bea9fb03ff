/**
 * The invariants that hold for a slot after every step. Only a bug in this program can break them; no message from a
 * peer can, however false it is. So a failing assertion stops the node before it writes or sends anything.
 */
import { assert } from '../../proto/basics/assert.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import type { Phase } from '../../proto/decisions/votes.js'
import type { MutableSlot, StepOutput } from './mutable-slot.js'
import type { EpochInfo, Hex, Slot, SlotDecision, Step } from './slot.js'

const stepOrder: Record<Step, number> = { propose: 0, prevote: 1, precommit: 2 }

/**
 * The maximum number of votes kept per member: two phases of three rounds and the prevotes of round 0, each for two
 * values (rule 8).
 */
const votesPerMemberMax = 14

/** Asserts the invariants of a slot that is written to disk, reported in an epoch close, or stepped again. */
export function assertSlotInvariants({ locked, valid, claims }: Slot): void {
  assert(claims.size > 0, 'a slot has a claim')
  assert(valid === undefined || claims.has(valid.value), 'the claim of the valid value is known')
  if (locked === undefined) return
  assert(claims.has(locked.value), 'the claim of the locked value is known')
  assert(valid !== undefined, 'a lock is a valid value too')
  const above = compareRounds(valid, locked)
  assert(above >= 0, 'the valid value is never below the lock')
  assert(above > 0 || valid.value === locked.value, 'no round has two locks')
}

export function assertStepInvariants(before: Slot, output: StepOutput, epoch: EpochInfo): void {
  const { slot, casts, proposes, decided } = output
  assertSlotInvariants(slot)
  assertSlotOnlyMovesForward(before, slot)
  assert(slot.votes.length <= votesPerMemberMax * epoch.members, 'votes of a slot are bounded')
  assert(slot.proposals.length <= epoch.members + 1, 'proposals of a slot are bounded')
  if (casts.length > 0 || proposes.length > 0) {
    assert(epoch.votes, 'a member that does not vote says nothing')
    assert(output.durable, 'no vote or proposal is sent that is not on disk')
  }
  if (decided !== undefined) assertDecisionHasQuorum(decided, epoch.quorum)
}

/** Asserts that the round, step and lock only move forward. A member that went back would vote twice in one step. */
function assertSlotOnlyMovesForward(before: Slot, after: Slot): void {
  const rounds = after.round - before.round
  assert(
    rounds > 0 || (rounds === 0 && stepOrder[after.step] >= stepOrder[before.step]),
    'a member never goes back to an earlier step',
  )
  if (after.locked === before.locked || before.locked === undefined) return
  assert(
    after.locked !== undefined && compareRounds(after.locked, before.locked) > 0,
    'a lock gives way only to one of a later round',
  )
}

function assertDecisionHasQuorum({ precommits }: SlotDecision, quorum: number): void {
  assert(precommits.length === quorum, 'q precommits decide')
  let last = -1
  for (const { member } of precommits) {
    assert(member > last, 'no member counts twice for a decision')
    last = member
  }
}

/** Asserts that a vote may be cast. Call it before `state` advances to the step of that vote. */
export function assertMayCastVote(state: MutableSlot, phase: Phase, value: Hex | undefined): void {
  const { locked, step } = state
  const isFirst = step === (phase === 'prevote' ? 'propose' : 'prevote')
  assert(isFirst, 'a member casts each vote of a round once, and the prevote first')
  if (value === undefined) return
  if (phase === 'precommit') {
    const isLocked = locked?.value === value && compareRounds(locked, state.now) === 0
    assert(isLocked, 'a member precommits only what it has locked in this round')
  } else if (locked !== undefined && locked.value !== value) {
    const proof = state.proposals.find(({ round }) => round === state.round)?.validRound
    const isFreed = proof !== undefined && compareRounds(proof, locked) >= 0
    assert(isFreed, 'no prevote is cast against a lock without a later quorum')
  }
}
