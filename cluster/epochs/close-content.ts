/**
 * Builds, stores and compares the content of epoch closes: the certified slots and the locks that a CLOSE commits to.
 * There may be millions of names, so each function handles only a slice of them per turn (incremental-tasks.ts). Each
 * generator is given the turn in which it starts, and returns the turn in which it finishes.
 */
import { bytesToHex, compareBytes, equalBytes } from '../../proto/basics/bytes.js'
import {
  type CertifiedList,
  type CertifiedSlot,
  CertifiedSlotHasher,
  type CloseContent,
  type SlotLock,
} from '../../proto/decisions/epoch-close.js'
import { partCertifiedMax } from '../../proto/limits.js'
import type { DriverSettings, MemberStore } from '../ports.js'
import type { Turn } from '../state/turn.js'

/** The default number of names handled in one turn, which then takes about 10 ms. */
const namesPerTurnDefault = 2_048

/** How many names are handled in one turn, and how many are stored on one page of an epoch close's content. */
export interface SliceSizes {
  readonly perTurn: number
  readonly perPage: number
}

export function sliceSizesOf({ namesOfTurn, namesOfPage }: DriverSettings): SliceSizes {
  return { perTurn: namesOfTurn ?? namesPerTurnDefault, perPage: namesOfPage ?? partCertifiedMax }
}

/** A computation that spans several turns. It returns its result together with the turn in which it finished. */
export type MultiTurn<Result> = Generator<undefined, Result & { readonly turn: Turn }, Turn>

export interface OwnCoverDeps {
  readonly store: Pick<MemberStore, 'certifiedAfter' | 'coverPages'>
  readonly epoch: number
  readonly member: number
  /**
   * The member's locks, taken before the first name is read. A slot that is certified during the scan must appear in
   * the content either by its lock or by its certificate. With neither, the epoch close would hide this member's
   * precommit; with both, other members would reject it.
   */
  readonly locked: readonly SlotLock[]
  readonly onNames: (count: number) => void
}

/**
 * Builds the content of this member's epoch close: all certified slots, and the locks of the remaining ones. A slot
 * that is certified during the scan is listed as certified if the scan has not passed it yet.
 */
export function* buildOwnCloseContent(
  { store, epoch, member, locked, onNames }: OwnCoverDeps,
  { perTurn, perPage }: SliceSizes,
  firstTurn: Turn,
): MultiTurn<{ readonly cover: CloseContent; readonly names: CertifiedSlotHasher }> {
  let turn = firstTurn
  const names = new CertifiedSlotHasher()
  const locks = new Map(locked.map((lock) => [bytesToHex(lock.registration.slot), lock]))
  let page: CertifiedSlot[] = []
  const endPage = () => {
    turn.coverPages.push({ epoch, member, from: names.count - page.length, certified: page })
    page = []
  }
  for (let after: Uint8Array | undefined; ; turn = yield) {
    const pairs = store.certifiedAfter(after, perTurn)
    for (const pair of pairs) {
      if (page.length === perPage) endPage()
      names.add(pair)
      page.push(pair)
      if (locks.size > 0) locks.delete(bytesToHex(pair.slot))
    }
    onNames(names.count)
    if (pairs.length < perTurn) break
    after = pairs.at(-1)?.slot
  }
  const remainingLocks = [...locks.values()]
  if (names.count === page.length)
    return { cover: { certified: page, locks: remainingLocks }, names, turn }
  endPage()
  // The last page can be read from the store only in the next turn.
  turn = yield
  const certified = store.coverPages(epoch, member, names.count)
  return { cover: { certified, locks: remainingLocks }, names, turn }
}

/** Stores the certified slots of another member's epoch close, one page per turn, if they fill more than one page. */
export function* storeCertifiedPages(
  store: Pick<MemberStore, 'coverPages'>,
  { epoch, member }: Pick<OwnCoverDeps, 'epoch' | 'member'>,
  certified: CertifiedList,
  { perPage }: SliceSizes,
  firstTurn: Turn,
): MultiTurn<{ readonly certified: CertifiedList }> {
  const { length } = certified
  let turn = firstTurn
  if (length <= perPage) return { certified, turn }
  for (let from = 0; from < length; from += perPage) {
    const page = certified.slice(from, from + perPage)
    turn.coverPages.push({ epoch, member, from, certified: page })
    turn = yield
  }
  return { certified: store.coverPages(epoch, member, length), turn }
}

/** The number of names that a sequential lookup reads from the store at once. */
const readAheadNames = 64

/**
 * Returns a function that looks up the certified id of a slot. Callers must ask in ascending slot order: the function
 * reads ahead, which is faster than one query per slot.
 */
export function createReadAheadLookup(
  store: Pick<MemberStore, 'certifiedAfter'>,
): (slot: Uint8Array) => Uint8Array | undefined {
  let page: readonly CertifiedSlot[] = []
  let next = 0
  return (slot) => {
    const last = page.at(-1)
    if (last === undefined || compareBytes(last.slot, slot) < 0) {
      page = store.certifiedAfter(decrementSlotId(slot), readAheadNames)
      next = 0
    }
    for (; next < page.length; next++) {
      const pair = page[next]
      const order = pair === undefined ? 1 : compareBytes(pair.slot, slot)
      if (order >= 0) return order === 0 ? pair?.id : undefined
    }
    return undefined
  }
}

/** Returns the slot immediately below the given one, or undefined if that is all zeros. */
function decrementSlotId(slot: Uint8Array): Uint8Array | undefined {
  const at = slot.findLastIndex((byte) => byte > 0)
  if (at === -1) return undefined
  return slot.map((byte, i) => (i < at ? byte : i === at ? byte - 1 : 0xff))
}

/**
 * Finds slots that are certified on this node but missing from `certified`, in ascending order. The search stops after
 * `countMax` of them, and may return a few more.
 */
export function* findUncoveredSlots(
  store: Pick<MemberStore, 'certifiedAfter'>,
  certified: CertifiedList,
  countMax: number,
  { perTurn }: SliceSizes,
  firstTurn: Turn,
): MultiTurn<{ readonly slots: readonly Uint8Array[] }> {
  const slots: Uint8Array[] = []
  const covered = certified[Symbol.iterator]()
  let next = covered.next()
  let passed = 0
  let turn = firstTurn
  for (let after: Uint8Array | undefined; ; turn = yield) {
    const pairs = store.certifiedAfter(after, perTurn)
    for (const { slot } of pairs) {
      for (; next.done !== true && compareBytes(next.value.slot, slot) < 0; next = covered.next()) {
        passed += 1
        if (passed % perTurn === 0) turn = yield
      }
      if (next.done === true || !equalBytes(next.value.slot, slot)) slots.push(slot)
    }
    after = pairs.at(-1)?.slot
    if (pairs.length < perTurn || slots.length >= countMax) return { slots, turn }
  }
}
