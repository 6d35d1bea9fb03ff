/** Limits and times of rings, with the reason for each. */
import type { Rate } from '../limits/token-buckets.js'

const minuteMs = 60_000

export interface RingSettings {
  /** Push addresses that a node keeps for others, each up to 2 KB. */
  readonly addressesMax: number
  /** How long push addresses and numbers are kept after a page has left them last. */
  readonly keepMs: number
  /** A device is rung so long after something came, at a random moment between the two. */
  readonly delayMsMin: number
  readonly delayMsMax: number
  /** From one ring to the next, when the device has taken everything since the last one. */
  readonly pauseMs: number
  /** The same while it has not. */
  readonly unheardPauseMs: number
  /** What the node that rings takes of one number, and of one node. */
  readonly ofNumber: Rate
  readonly ofNode: Rate
  /** How often it is looked whether something has expired, which does so by whole days. */
  readonly sweepMs: number
}

export const defaultRingSettings: RingSettings = {
  addressesMax: 100_000,
  // As key packages: whoever is away for longer comes back by himself.
  keepMs: 90 * 24 * 60 * minuteMs,
  // A page that is awake takes what comes within seconds, and is not rung.
  delayMsMin: 15_000,
  delayMsMax: minuteMs,
  pauseMs: minuteMs,
  // The notification of the last ring still stands there.
  unheardPauseMs: 15 * minuteMs,
  // Somewhat more than home nodes ask for: up to three of them may do so at once.
  ofNumber: { perSecond: 1 / 30, burst: 3 },
  // A thousand people who are each written to every minute or two.
  ofNode: { perSecond: 10, burst: 600 },
  sweepMs: 10 * minuteMs,
}
