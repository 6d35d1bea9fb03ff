/**
 * Limits how far back a node can date an envelope. The time of arrival decides whether a removed device still had its rights, and
 * a new envelope cannot have arrived before this device last emptied the mailbox.
 */
import type { Context } from '../../core/context.js'

/** Covers the usual differences between clocks. */
const toleranceMs = 600_000

/** Returns a time that has passed by both this device's clock and those of the nodes. */
export function certainTimeMs({ clock, federation }: Context): number {
  return Math.min(clock.nowMs(), federation.earliestTimeMs)
}

/**
 * Returns the earliest credible time of arrival for a new envelope.
 * @param emptiedAtMs The `certainTimeMs` from before the last complete fetch, or 0 if there was none.
 */
export function arrivalFloorMs({ federation }: Context, emptiedAtMs: number): number {
  const floorMs = emptiedAtMs - toleranceMs
  // A time in the future was recorded while the clocks were wrong.
  return floorMs > federation.timeMs ? 0 : floorMs
}
