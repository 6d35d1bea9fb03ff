/**
 * Drives virtual time for asynchronous code. It fires one timer at a time, and only when all other work is idle, so days
 * of waiting take no real time and no result depends on timing.
 */
import type { Clock } from '../../client/core/ports.js'
import { createVirtualTime } from './virtual-time.js'

export interface SimulatedClockOptions {
  /** The first value of `nowMs`. */
  readonly startMs: number
  /** The first value of `elapsedMs`. The default is 0. */
  readonly elapsedMs?: number
  /** The default of `withinMs`, in simulated time. It is ten minutes unless it is given. */
  readonly waitMsMax?: number
  /** Resolves when only a timer can cause further activity. */
  readonly settle: () => Promise<void>
}

export interface SimulatedClock extends Clock {
  /** Returns the number of timers that have fired. */
  steps(): number
  /** Waits until only timers are pending. */
  settle(): Promise<void>
  /** Advances the clock by `ms`, firing each timer at its due time. */
  pass(ms: number): Promise<void>
  /** Advances the clock by `ms` in one jump, as for a machine that was asleep. Each timer that is due fires once, late. */
  leap(ms: number): Promise<void>
  /**
   * Fires timers one by one until the condition holds.
   * @throws Error if `withinMs` pass first
   */
  until(isSo: () => boolean | Promise<boolean>, what: string, withinMs?: number): Promise<void>
  /**
   * Advances the clock until the promise settles, and returns its result.
   * @throws Error if `withinMs` pass first
   */
  outcome<Value>(promise: Promise<Value>, withinMs?: number): Promise<Value>
  /** Resolves when other calls have advanced the clock by `ms`. */
  sleep(ms: number): Promise<void>
  /** Shifts the wall-clock time forward or back, as a user can. Elapsed time is not affected. */
  shift(byMs: number): void
  /** Sets the listener that is called before the clock moves. It gets the length of a leap, and otherwise 0. */
  beforeAdvance(listener: (leapMs: number) => void): void
}

export function createSimulatedClock(options: SimulatedClockOptions): SimulatedClock {
  const { startMs, elapsedMs = 0, waitMsMax = 600_000, settle } = options
  const time = createVirtualTime(Number.POSITIVE_INFINITY, elapsedMs)
  let offsetMs = startMs - elapsedMs
  let onAdvance: (leapMs: number) => void = () => {}

  async function fireNextDueBy(endMs: number): Promise<boolean> {
    await settle()
    return time.runNext(endMs, () => onAdvance(0))
  }

  async function pass(ms: number): Promise<void> {
    const endMs = time.nowMs + ms
    while (await fireNextDueBy(endMs)) {}
    onAdvance(0)
    time.skipTo(endMs)
    await settle()
  }

  async function comesTrue(
    isSo: () => boolean | Promise<boolean>,
    withinMs: number,
  ): Promise<boolean> {
    const endMs = time.nowMs + withinMs
    do {
      await settle()
      if (await isSo()) return true
    } while (await fireNextDueBy(endMs))
    return false
  }

  return {
    nowMs: () => Math.floor(offsetMs) + Math.floor(time.nowMs),
    elapsedMs: () => time.nowMs,
    startTimer: time.after,
    steps: () => time.events,
    settle,
    pass,
    async leap(ms) {
      onAdvance(ms)
      time.skipTo(time.nowMs + ms)
      await pass(0)
    },
    async until(isSo, what, withinMs = waitMsMax) {
      if (!(await comesTrue(isSo, withinMs))) throw new Error(`It never came: ${what}.`)
    },
    async outcome(promise, withinMs = waitMsMax) {
      let isSettled = false
      const end = (): void => {
        isSettled = true
      }
      promise.then(end, end)
      if (await comesTrue(() => isSettled, withinMs)) return promise
      throw new Error(`It did not end within ${withinMs / 60_000} minutes.`)
    },
    sleep: (ms) => new Promise((resolve) => time.after(ms, resolve)),
    shift(byMs) {
      offsetMs += byMs
    },
    beforeAdvance(listener) {
      onAdvance = listener
    },
  }
}
