/** Estimates the current time from the clocks of nodes, in case this computer's clock is wrong. */

import { clockSkewMaxMs, clockSkewMs, nodeClocksMax, nodeClockToleranceMs } from '../limits.js'
import type { Clock } from '../ports.js'

/** One observation of a node's clock. */
export interface ClockSample {
  /**
   * How far the local clock was ahead of the node's. It is 0 if the difference was smaller than the round-trip time.
   */
  readonly aheadMs: number
  /** The time of the observation by the monotonic clock. `wallAtMs` is the same moment by the wall clock. */
  readonly atMs: number
  readonly wallAtMs: number
}

type LocalClock = Pick<Clock, 'nowMs' | 'elapsedMs'>

/** Keeps the latest clock sample of each node. A sample is still valid when its node has stopped responding. */
export class NodeClocks {
  readonly #clock: LocalClock
  readonly #samples = new Map<string, ClockSample>()

  constructor(clock: LocalClock) {
    this.#clock = clock
  }

  recordClockOffset(address: string, aheadMs: number): void {
    const clock = this.#clock
    this.#samples.delete(address)
    this.#samples.set(address, { aheadMs, atMs: clock.elapsedMs(), wallAtMs: clock.nowMs() })
    const [oldest = ''] = this.#samples.keys()
    if (this.#samples.size > nodeClocksMax) this.#samples.delete(oldest)
  }

  /** Whether a node's clock must be sampled again, because the local wall clock has jumped since the last sample. */
  needsNewSample(address: string): boolean {
    const sample = this.#samples.get(address)
    if (sample === undefined) return false
    const jumpMs = Math.abs(wallClockJumpMs(this.#clock, sample))
    // If the clocks agreed, a jump of up to a day is tolerated: a computer that slept overnight still has the right
    // time.
    return jumpMs > (sample.aheadMs === 0 ? clockSkewMaxMs : clockSkewMs)
  }

  /** The current time according to the sampled nodes. */
  get timeMs(): number {
    return timeByNodesMs(this.#clock, [...this.#samples.values()])
  }

  /**
   * The earliest time that it can be now, while it is unclear whether the local clock was set or the computer slept.
   */
  get earliestTimeMs(): number {
    return earliestTimeMs(this.#clock, [...this.#samples.values()])
  }
}

/**
 * Returns the current time according to the median of the nodes' clocks, in milliseconds since 1970. Half of the nodes
 * would have to lie to change it.
 */
export function timeByNodesMs(clock: LocalClock, samples: readonly ClockSample[]): number {
  // A jump of the wall clock means that it was set or that the computer slept. Samples taken after the jump show which.
  const since = samples.filter(
    (sample) => Math.abs(wallClockJumpMs(clock, sample)) <= nodeClockToleranceMs,
  )
  const expectedMs = medianTowardsZero(since.map(({ aheadMs }) => aheadMs))
  const likelyAheadMs = (sample: ClockSample) => {
    const byMs = wallClockJumpMs(clock, sample)
    const ifSetMs = sample.aheadMs + byMs
    // A backward jump means that the clock was set, since sleep only moves it forward.
    const isPutBack = byMs < -nodeClockToleranceMs
    const isSet = Math.abs(ifSetMs - expectedMs) < Math.abs(sample.aheadMs - expectedMs)
    return isPutBack || isSet ? ifSetMs : sample.aheadMs
  }
  return nowCorrectedByMedianMs(clock, samples.map(likelyAheadMs))
}

/**
 * Returns the earliest time that it can be now. After a jump of the wall clock, only a node's next response shows
 * whether the computer slept or the clock was set. Expiry checks use this time, so that nothing expires wrongly until
 * then.
 */
export function earliestTimeMs(clock: LocalClock, samples: readonly ClockSample[]): number {
  const [last] = [...samples].sort((a, b) => b.atMs - a.atMs)
  const nowMs = timeByNodesMs(clock, samples)
  if (last === undefined) return nowMs
  const then = { nowMs: () => last.wallAtMs, elapsedMs: () => last.atMs }
  const awakeMs = clock.elapsedMs() - last.atMs
  return Math.min(nowMs, Math.round(timeByNodesMs(then, samples) + awakeMs))
}

function nowCorrectedByMedianMs(clock: LocalClock, aheadMs: readonly number[]): number {
  const medianMs = medianTowardsZero(aheadMs)
  return Math.round(clock.nowMs() - (Math.abs(medianMs) <= nodeClockToleranceMs ? 0 : medianMs))
}

/** Returns the median. Of two middle values it takes the one closer to zero, that is, closer to the local clock. */
function medianTowardsZero(numbers: readonly number[]): number {
  const all = [...numbers].sort((a, b) => a - b)
  const last = all.length - 1
  const [low = 0, high = 0] = [all[Math.floor(last / 2)], all[Math.ceil(last / 2)]]
  return Math.abs(low) <= Math.abs(high) ? low : high
}

/**
 * Returns how far the wall clock has jumped forward since a sample, relative to the monotonic clock. Sleep also looks
 * like a jump.
 */
function wallClockJumpMs(clock: LocalClock, { atMs, wallAtMs }: ClockSample): number {
  return clock.nowMs() - wallAtMs - (clock.elapsedMs() - atMs)
}
