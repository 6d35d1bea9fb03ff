/**
 * The rules for opening a slot, restarting it in the next epoch, and admitting claims to it. See
 * docs/protocol/deciding.md, "Bounds".
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import { type Claim, slotIdOfClaim } from '../../proto/names/claim.js'
import { type Hex, type Polka, type Slot, type ValidClaim, valueOfClaim } from './slot.js'

/** The maximum number of claims that a member keeps for a slot in which it has not voted yet. */
const unvotedClaimsMax = 4

/** Creates a slot in round 0 of an epoch, with `claim` as its first claim. */
export function openSlot(claim: ValidClaim, epoch: number): Slot {
  const slot = slotIdOfClaim(claim)
  const value = valueOfClaim(claim)
  return {
    slot,
    key: bytesToHex(slot),
    epoch,
    round: 0,
    step: 'propose',
    locked: undefined,
    valid: undefined,
    claims: new Map([[value, claim]]),
    votes: [],
    proposals: [],
    timers: { prevote: false, precommit: false },
  }
}

/**
 * Whether an unknown claim is worth verifying: a vote, proposal, lock or valid value references it, or this member has
 * not voted yet and has space for it (docs/protocol/deciding.md, "Bounds").
 */
export function isClaimWorthVerifying(slot: Slot, value: Hex): boolean {
  if (slot.claims.has(value)) return false
  if (isClaimReferencedBySlot(slot, value)) return true
  return isBeforeOwnFirstVote(slot) && slot.claims.size < unvotedClaimsMax
}

export function isBeforeOwnFirstVote(slot: Slot): boolean {
  return slot.round === 0 && slot.step === 'propose'
}

/**
 * Whether none of the slot's claims can be voted for any more. This happens if names are by invitation and a voucher
 * turns out to be invalid. The slot must then accept another claim, or the name could not be registered in this epoch.
 */
export function hasNoViableClaim(
  { locked, valid, claims }: Pick<Slot, 'locked' | 'valid' | 'claims'>,
  isTimely: (claim: ValidClaim) => boolean,
): boolean {
  return locked === undefined && valid === undefined && ![...claims.values()].some(isTimely)
}

/**
 * Whether a claim is a manifest that this member's operator has approved. A slot accepts, keeps and resends all such
 * claims, because the member cannot know which of them enough other operators have approved.
 */
export function isManifestApprovedHere<Given extends Claim>(
  claim: Given,
  isTimely: (claim: Given) => boolean,
): boolean {
  return claim.kind === 'manifest' && isTimely(claim)
}

/** Whether the slot needs a claim because its lock, its valid value, a vote or a proposal references it. */
export function isClaimReferencedBySlot(slot: Slot, value: Hex): boolean {
  return (
    slot.locked?.value === value ||
    slot.valid?.value === value ||
    slot.votes.some((vote) => vote.value === value) ||
    slot.proposals.some((one) => one.value === value)
  )
}

/**
 * Restarts an undecided slot in round 0 of the epoch in which this member has settled. The lock of the highest round
 * becomes its locked and valid value (docs/protocol/epochs.md, "Settling").
 * @param lock The highest lock from the epoch closes, or undefined to keep the slot's own.
 * @returns Undefined if the slot has no lock, no valid value, and no claim that passes the time and policy checks.
 */
export function restartSlotInNewEpoch(
  slot: Slot,
  lock: { readonly polka: Polka; readonly claim: ValidClaim } | undefined,
  epoch: number,
  isTimely: (claim: ValidClaim) => boolean,
): Slot | undefined {
  const locked = lock?.polka ?? slot.locked
  const valid =
    slot.valid !== undefined && (locked === undefined || compareRounds(slot.valid, locked) > 0)
      ? slot.valid
      : locked
  const claims = new Map(slot.claims)
  if (lock !== undefined && !claims.has(lock.polka.value)) claims.set(lock.polka.value, lock.claim)
  for (const [value, claim] of claims) {
    if (value === locked?.value || value === valid?.value) continue
    if (!isTimely(claim)) claims.delete(value)
  }
  if (claims.size === 0) return undefined
  return {
    slot: slot.slot,
    key: slot.key,
    epoch,
    round: 0,
    step: 'propose',
    locked,
    valid,
    claims,
    // Keep the votes of the new epoch: members that settled earlier have voted already.
    votes: slot.epoch === epoch ? slot.votes : [],
    proposals: slot.epoch === epoch ? slot.proposals : [],
    timers: { prevote: false, precommit: false },
  }
}
