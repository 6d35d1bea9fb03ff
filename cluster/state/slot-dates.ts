/**
 * Remembers when this member first precommitted or stored each recent slot, which decides whether a checkpoint may omit
 * it. A slot without a date counts as older than any checkpoint, so forgetting a date is always safe. See
 * docs/protocol/checkpoints.md, "Signing".
 */
import type { Hex } from '../rules/slot.js'

/** A date is kept for at least this long, which is twice the greatest age of a proposal from a correct clock. */
const generationMs = 90_000
/** A generation also ends at this size, which is 90 seconds at 1,400 names a second. */
const generationSlotsMax = 131_072

export class SlotDates {
  #current = new Map<Hex, number>()
  #previous = new Map<Hex, number>()
  #currentSinceMs = 0

  /** Dates a slot that this member has never stored or precommitted before. */
  record(key: Hex, nowMs: number): void {
    if (
      Math.abs(nowMs - this.#currentSinceMs) > generationMs ||
      this.#current.size >= generationSlotsMax
    ) {
      this.#previous = this.#current
      this.#current = new Map()
      this.#currentSinceMs = nowMs
    }
    this.#current.set(key, nowMs)
  }

  dateOf(key: Hex): number {
    return this.#current.get(key) ?? this.#previous.get(key) ?? Number.NEGATIVE_INFINITY
  }

  clear(): void {
    this.#current.clear()
    this.#previous.clear()
  }
}
