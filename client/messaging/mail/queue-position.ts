/**
 * Follows this device's position in its queue at one home node. Positions rise by one, so a position that a Fetch skips
 * belongs to an envelope that has expired, was evicted, or was fetched before this device was restored from a copy.
 */
import { secretPositionMin } from '../../../proto/requests/queue-position.js'
import type { ReadPositions } from './mail.js'

/** A larger jump means that the node has created a new queue, which begins at a random position. */
const gapMax = 100_000

export class QueuePosition {
  readonly #node: Uint8Array
  readonly #store: ReadPositions
  readonly #onGap: () => void
  /** It is 0 while the node is known to have no queue for this device. */
  #last: number | undefined
  /** Whether the node itself has stated the position in this run. Anybody could have sent a push. */
  #isConfirmed = false
  #hasGap = false

  constructor(node: Uint8Array, store: ReadPositions, onGap: () => void = () => {}) {
    this.#onGap = onGap
    this.#node = node
    this.#store = store
    this.#last = store.lastAt(node)
  }

  recordFetched(position: number): void {
    const distance = position - (this.#last || Number.NEGATIVE_INFINITY)
    if (distance > 1 && distance <= gapMax) this.#recordGap()
    if (distance > 0 || distance < -gapMax) this.#last = position
    this.#isConfirmed ||= this.#last === position
  }

  /** Records where an empty queue ends. That reveals the loss of its last envelopes, which no later one may follow. */
  recordEmptyAt(position: number): void {
    this.#isConfirmed ||= position >= (this.#last ?? 0)
    if (position <= (this.#last ?? -1)) return
    if (this.#last !== undefined) this.#recordGap()
    this.#last = position
  }

  #recordGap(): void {
    this.#hasGap = true
    this.#onGap()
  }

  /** Whether a push with this position must be from this node: it is the next one, which no other party can know. */
  provesOrigin(position: number): boolean {
    return this.#isConfirmed && position >= secretPositionMin && position - 1 === this.#last
  }

  /** Returns false if the push skips a position. Pushes get lost and overtake each other, so only a Fetch shows why. */
  recordPushed(position: number): boolean {
    if (this.#last && position > this.#last + 1) return false
    const isConfirmed = this.#isConfirmed && Math.abs(position - (this.#last ?? 0)) <= gapMax
    this.recordFetched(position)
    this.#isConfirmed = isConfirmed
    return true
  }

  /** Saves the position. Call it before acknowledging, or the next run would take those envelopes for a gap. */
  async save(): Promise<void> {
    if (this.#last === undefined || this.#last === this.#store.lastAt(this.#node)) return
    await this.#store.save(this.#node, this.#last, { hasGap: this.#hasGap })
    this.#hasGap = false
  }
}
