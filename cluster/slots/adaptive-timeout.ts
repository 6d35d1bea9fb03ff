/**
 * An adaptive timeout, and a record of the members that failed to answer. Both work with counts instead of times, since
 * members have no common clock.
 */
import type { NodeId } from '../ports.js'

/**
 * A timeout that doubles each time it was too short, and shrinks by one each time less than a quarter of it was needed.
 */
export class AdaptiveTimeout {
  readonly #min: number
  readonly #max: number
  #length: number

  constructor(min: number, max: number) {
    this.#min = min
    this.#max = max
    this.#length = min
  }

  get length(): number {
    return this.#length
  }

  wasTooShort(): void {
    this.#length = Math.min(this.#max, 2 * this.#length)
  }

  shortenIfFarTooLong(elapsed: number): void {
    if (4 * elapsed < this.#length) this.#length = Math.max(this.#min, this.#length - 1)
  }
}

/** The number of slots for which a silent member is not asked, provided that enough other members are available. */
const skippedSlots = 32

/** The members that are reachable but recently did not answer when asked for their votes. */
export class SilentMembers {
  #slots = 0
  readonly #untilSlot = new Map<NodeId, number>()

  /** Counts a new slot, and forgets the members that have been skipped for long enough. */
  countSlotAndExpireMembers(): void {
    this.#slots += 1
    for (const [node, until] of this.#untilSlot) {
      if (until <= this.#slots) this.#untilSlot.delete(node)
    }
  }

  has(node: NodeId): boolean {
    return this.#untilSlot.has(node)
  }

  add(node: NodeId): void {
    this.#untilSlot.set(node, this.#slots + skippedSlots + 1)
  }

  clear(): void {
    this.#untilSlot.clear()
  }
}
