/**
 * Replaces the clocks and timers of this process with the simulated clock of `tools/clock`, so that complete
 * nodes and clients run on it. Install it before importing any of Rookery's modules, because some of them keep
 * references to the clocks and timers that they find.
 */

import { createSimulatedClock, type SimulatedClock } from '../clock/simulated-clock.js'
import { installDeterministicScheduler } from './deterministic-scheduler.js'

export interface SimulatedTime
  extends Pick<SimulatedClock, 'pass' | 'leap' | 'outcome' | 'beforeAdvance'> {
  /** The simulated time since the start, in milliseconds. */
  readonly elapsedMs: number
  /** The number of timers that have fired. */
  readonly steps: number
  /** Returns the real time in milliseconds, for measuring how long a run takes. */
  wallMs(): number
  /** Runs work that waits for another thread or a disk. The simulated clock stands still until it has finished. */
  awaiting<Value>(work: () => Promise<Value>): Promise<Value>
}

export const minuteMs = 60_000
export const hourMs = 60 * minuteMs
export const dayMs = 24 * hourMs

const startMs = Date.UTC(2026, 10, 21)

export function installSimulatedTime(): SimulatedTime {
  const { settle, during } = installDeterministicScheduler()
  const wallMs = Date.now.bind(Date)
  const clearRealTimeout = globalThis.clearTimeout
  const clock = createSimulatedClock({ startMs, settle })
  let timersCreated = 0

  class FakeTimer {
    readonly delayMs: number
    readonly number = timersCreated++
    #cancel: () => void = () => {}
    constructor(
      delayMs: unknown,
      readonly run: () => void,
      readonly isRepeated: boolean,
    ) {
      this.delayMs = Math.max(1, Number(delayMs) || 1)
      this.refresh()
    }
    refresh(): this {
      this.#cancel()
      this.#cancel = clock.startTimer(this.delayMs, () => {
        if (this.isRepeated) this.refresh()
        this.run()
      })
      return this
    }
    ref(): this {
      return this
    }
    unref(): this {
      return this
    }
    hasRef(): boolean {
      return true
    }
    close(): this {
      this.#cancel()
      return this
    }
    [Symbol.toPrimitive](): number {
      return this.number
    }
    [Symbol.dispose](): void {
      this.close()
    }
  }

  type TimerCallback = (...values: unknown[]) => void
  const clear = (timer: unknown): void => {
    if (timer instanceof FakeTimer) timer.close()
    else if (timer !== undefined && timer !== null) clearRealTimeout(timer as number)
  }
  Object.assign(globalThis, {
    setTimeout: (run: TimerCallback, ms?: number, ...values: unknown[]) =>
      new FakeTimer(ms, () => run(...values), false),
    setInterval: (run: TimerCallback, ms?: number, ...values: unknown[]) =>
      new FakeTimer(ms, () => run(...values), true),
    clearTimeout: clear,
    clearInterval: clear,
  })
  Date.now = clock.nowMs
  performance.now = clock.elapsedMs

  const { pass, leap, outcome, beforeAdvance } = clock
  return {
    get elapsedMs() {
      return clock.elapsedMs()
    },
    get steps() {
      return clock.steps()
    },
    wallMs,
    pass,
    leap,
    outcome,
    beforeAdvance,
    awaiting: during,
  }
}
