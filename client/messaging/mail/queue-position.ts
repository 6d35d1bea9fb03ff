/**
 * Follows this device's position in its queue at one home node. Positions rise by one, so a position that a Fetch skips
 * belongs to an envelope that has expired or was evicted.
 */
import type { ReadPositions } from './mail.js'

/** A larger jump means that the node has created a new queue, which begins at a random position. */
const gapMax = 100_000

export class QueuePosition {
  readonly #node: Uint8Array
  readonly #store: ReadPositions
  #last: number | undefined
  #hasGap = false

  constructor(node: Uint8Array, store: ReadPositions) {
    this.#node = node
    this.#store = store
    this.#last = store.lastAt(node)
  }

  recordFetched(position: number): void {
    const distance = position - (this.#last ?? Number.NEGATIVE_INFINITY)
    if (distance > 1 && distance <= gapMax) this.#hasGap = true
    if (distance > 0 || distance < -gapMax) this.#last = position
  }

  /** Returns false if the push skips a position. Pushes get lost and overtake each other, so only a Fetch shows why. */
  recordPushed(position: number): boolean {
    if (this.#last !== undefined && position > this.#last + 1) return false
    this.recordFetched(position)
    return true
  }

  /** Saves the position. Call it before acknowledging, or the next run would take those envelopes for a gap. */
  async save(): Promise<void> {
    if (this.#last === undefined || this.#last === this.#store.lastAt(this.#node)) return
    await this.#store.save(this.#node, this.#last, { hasGap: this.#hasGap })
    this.#hasGap = false
  }
}
