/** The rules for closing an epoch and settling in the next. See docs/protocol/epochs.md. */
import { assert } from '../../proto/basics/assert.js'
import { bytesToHex, compareBytes } from '../../proto/basics/bytes.js'
import type {
  CertifiedSlot,
  CloseContentPart,
  SlotLock,
} from '../../proto/decisions/epoch-close.js'
import { faultsTolerated } from '../../proto/decisions/quorum.js'
import { compareRounds } from '../../proto/decisions/rounds.js'
import { isSortedBySlot } from '../../proto/decisions/sorted-tree.js'
import type { Manifest } from '../../proto/members/manifest.js'
import { markAsVerified } from '../../proto/signatures/signatures.js'
import { assertSlotInvariants } from './invariants.js'
import {
  type EpochInfo,
  type Hex,
  type Polka,
  type Slot,
  type ValidClaim,
  valueOfClaim,
} from './slot.js'
import { openSlot, restartSlotInNewEpoch } from './slot-opening.js'

/**
 * Summarises a manifest for the consensus rules.
 * @param self This node's index among the members, or undefined for a mirror.
 */
export function epochInfoOf(
  manifest: Manifest,
  self: number | undefined,
  votes: boolean,
): EpochInfo {
  const members = manifest.members.length
  return {
    number: manifest.epoch,
    members,
    quorum: manifest.quorum,
    faults: faultsTolerated(members),
    self,
    votes,
  }
}

/**
 * Returns the content of an epoch close: the current certified set, and the lock of each name slot without a
 * certificate. No lock on the next manifest remains, because it is decided before any member closes.
 * @param certified The certified slots in ascending order.
 */
export function closeContentOf(
  certified: readonly CertifiedSlot[],
  undecided: Iterable<Slot>,
): CloseContentPart {
  const locks = [...undecided].flatMap(nameLockAsList)
  locks.sort((a, b) => compareBytes(a.registration.slot, b.registration.slot))
  const isSorted = isSortedBySlot(locks.map(({ registration }) => registration))
  assert(isSorted, 'a CLOSE never shows two locks of one slot, which would expose its member')
  return { certified, locks }
}

function nameLockAsList({ locked, claims }: Slot): SlotLock[] {
  if (locked === undefined) return []
  const claim = claims.get(locked.value)
  assert(claim !== undefined, 'the claim of the locked value is known')
  if (claim.kind !== 'registration') return []
  const { epoch, round, prevotes } = locked
  return [{ registration: claim.registration, epoch, round, prevotes }]
}

export interface LockWithClaim {
  readonly polka: Polka
  readonly claim: ValidClaim
}

/**
 * Returns, for each slot, the lock of the highest round in these epoch closes. Their contents must be verified. The
 * claims count as valid, because their q prevotes show that an honest member found them valid.
 */
export function highestRoundLockBySlot(
  covers: Iterable<Pick<CloseContentPart, 'locks'>>,
): Map<Hex, LockWithClaim> {
  const highest = new Map<Hex, LockWithClaim>()
  for (const { locks } of covers) {
    for (const lock of locks) {
      const key = bytesToHex(lock.registration.slot)
      const before = highest.get(key)
      if (before === undefined || compareRounds(lock, before.polka) > 0) {
        highest.set(key, toLockWithClaim(lock))
      }
    }
  }
  return highest
}

function toLockWithClaim({ registration, epoch, round, prevotes }: SlotLock): LockWithClaim {
  const claim = markAsVerified({ kind: 'registration', registration } as const)
  return { polka: { value: valueOfClaim(claim), epoch, round, prevotes }, claim }
}

/**
 * Restarts the undecided slots of a settling member in round 0 of the new epoch. Each gets the highest lock among
 * `locks` and the member's own. Slots with nothing left to decide are dropped.
 * @param isDecided Whether this node has a certificate for the slot, in which case no lock is needed.
 */
export function restartUndecidedSlots(
  slots: ReadonlyMap<Hex, Slot>,
  locks: ReadonlyMap<Hex, LockWithClaim>,
  epoch: number,
  isDecided: (slot: Uint8Array) => boolean,
  isTimely: (claim: ValidClaim) => boolean,
): { readonly restarted: readonly Slot[]; readonly dropped: readonly Slot[] } {
  const restarted: Slot[] = []
  const dropped: Slot[] = []
  for (const slot of slots.values()) {
    const next = restartSlotInNewEpoch(
      slot,
      lockIfHigher(slot, locks.get(slot.key)),
      epoch,
      isTimely,
    )
    if (next === undefined) dropped.push(slot)
    else restarted.push(next)
  }
  for (const [key, lock] of locks) {
    if (slots.has(key) || lock.claim.kind !== 'registration') continue
    const { slot } = lock.claim.registration
    if (isDecided(slot)) continue
    const next = restartSlotInNewEpoch(openSlot(lock.claim, epoch), lock, epoch, isTimely)
    if (next !== undefined) restarted.push(next)
  }
  for (const slot of restarted) assertSlotInvariants(slot)
  return { restarted, dropped }
}

function lockIfHigher(
  { locked }: Slot,
  shown: LockWithClaim | undefined,
): LockWithClaim | undefined {
  if (locked === undefined || shown === undefined) return shown
  return compareRounds(shown.polka, locked) > 0 ? shown : undefined
}

/**
 * Returns a slot without the lock and the valid value that it has from closed epochs. A checkpoint of the current epoch
 * lacks the slot, so they have decided nothing, and they may be forged.
 */
export function withoutPolkasBefore(slot: Slot, epoch: number): Slot {
  const ifCurrent = (polka: Polka | undefined) => (polka?.epoch === epoch ? polka : undefined)
  const [locked, valid] = [ifCurrent(slot.locked), ifCurrent(slot.valid)]
  return locked === slot.locked && valid === slot.valid ? slot : { ...slot, locked, valid }
}
