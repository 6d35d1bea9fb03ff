/**
 * Collects the closes of the previous epoch until a quorum of them is complete. A close is complete once this node has
 * every certificate that it lists. See docs/protocol/epochs.md, "Settling".
 */
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { CertifiedSlot } from '../../proto/decisions/epoch-close.js'
import { settlingMissingMax } from '../limits.js'
import type { CloseWithContent } from '../ports.js'
import type { Hex } from '../rules/slot.js'
import { CertifiedListIndex } from './certified-list-index.js'

interface CollectedClose {
  readonly covered: CloseWithContent
  readonly index: CertifiedListIndex
  /**
   * The number of listed names that have been looked up. Each of them is either certified on this node or in `missing`.
   */
  compared: number
  /** The looked-up names that are not yet certified on this node, by slot. There are at most `settlingMissingMax`. */
  readonly missing: Map<Hex, CertifiedSlot>
}

export interface Listing {
  readonly member: number
  readonly isCertified: boolean
}

/** Returns the id that is certified for a slot on this node, or undefined if there is none. */
export type CertifiedIdLookup = (slot: Uint8Array) => Uint8Array | undefined

export class EpochCloseCollector {
  readonly #closes = new Map<number, CollectedClose>()

  /** All collected epoch closes, complete or not. */
  get closings(): CloseWithContent[] {
    return [...this.#closes.values()].map(({ covered }) => covered)
  }

  of(member: number): CloseWithContent | undefined {
    return this.#closes.get(member)?.covered
  }

  /**
   * Adds a member's epoch close. A second close by the same member is evidence, and is ignored here.
   * @param isOurs Whether it lists the same names as our own close, so that all of them are certified on this node.
   */
  add(covered: CloseWithContent, isOurs: boolean): void {
    const { member } = covered.closing
    if (this.#closes.has(member)) return
    const compared = isOurs ? covered.cover.certified.length : 0
    const index = new CertifiedListIndex(covered.cover.certified)
    this.#closes.set(member, { covered, index, compared, missing: new Map() })
  }

  /** Yields the members whose closes list a registration, as certified or as locked. */
  *listingsOf({ slot, id }: CertifiedSlot): Generator<Listing> {
    for (const [member, { covered, index, missing }] of this.#closes) {
      const listed = missing.get(bytesToHex(slot))?.id ?? index.idOf(slot)
      const isCertified = listed !== undefined && equalBytes(listed, id)
      if (
        isCertified ||
        covered.cover.locks.some(({ registration }) => equalBytes(registration.id, id))
      )
        yield { member, isCertified }
    }
  }

  get #nextToCompare(): CollectedClose | undefined {
    return [...this.#closes.values()].find(({ covered, compared, missing }) => {
      return compared < covered.cover.certified.length && missing.size < settlingMissingMax
    })
  }

  /** Whether some epoch close has names that can be looked up now. */
  get isComparable(): boolean {
    return this.#nextToCompare !== undefined
  }

  /** The progress in the epoch close that is being compared: how many names were looked up, and how many it lists. */
  get progress(): { readonly names: number; readonly of: number } | undefined {
    const collected = this.#nextToCompare
    return collected && { names: collected.compared, of: collected.covered.cover.certified.length }
  }

  /** Looks up at most `namesMax` further names, and records those that are not certified on this node. */
  compare(idOf: CertifiedIdLookup, namesMax: number): void {
    const collected = this.#nextToCompare
    if (collected === undefined) return
    const names = collected.covered.cover.certified.slice(
      collected.compared,
      collected.compared + namesMax,
    )
    // An epoch close whose names cannot be read never becomes complete.
    if (names.length === 0) collected.compared = Number.POSITIVE_INFINITY
    for (const { slot, id } of names) {
      if (collected.missing.size >= settlingMissingMax) return
      collected.compared += 1
      const ours = idOf(slot)
      // If we have certified a different id, the listed one can never arrive, so this epoch close never becomes
      // complete.
      if (ours === undefined || !equalBytes(ours, id)) {
        collected.missing.set(bytesToHex(slot), { slot, id })
      }
    }
  }

  removeFromMissing(key: Hex, id: Uint8Array): void {
    for (const { missing } of this.#closes.values()) {
      const named = missing.get(key)
      if (named !== undefined && equalBytes(named.id, id)) missing.delete(key)
    }
  }

  get complete(): CloseWithContent[] {
    return [...this.#closes.values()]
      .filter(({ covered, compared, missing }) => {
        return missing.size === 0 && compared === covered.cover.certified.length
      })
      .map((one) => one.covered)
  }

  /**
   * Returns the slots whose certificates must be requested, grouped by the member of the closed epoch that listed them.
   */
  missing(): { readonly slots: readonly Uint8Array[]; readonly member: number }[] {
    return [...this.#closes].map(([member, { missing }]) => ({
      slots: [...missing.values()].map(({ slot }) => slot),
      member,
    }))
  }

  clear(): void {
    this.#closes.clear()
  }
}
