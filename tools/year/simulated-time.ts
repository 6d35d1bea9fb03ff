/**
 * A simulated clock that advances only on request. It replaces the clocks and timers of this process, so that complete
 * nodes and clients run on it. Install it before importing any of Rookery's modules, because some of them keep
 * references to the clocks and timers that they find.
 */
import { installDeterministicScheduler } from './deterministic-scheduler.js'

export interface SimulatedTime {
  /** The simulated time since the start, in milliseconds. */
  readonly elapsedMs: number
  /** The number of timers that have fired. `timers` is the number that are still queued. */
  readonly steps: number
  readonly timers: number
  /** Returns the real time in milliseconds, for measuring how long a run takes. */
  wallMs(): number
  /** Advances the clock by `ms`, firing each timer at its due time. */
  pass(ms: number): Promise<void>
  /**
   * Advances the clock by `ms` in one jump, as for a machine that was asleep. Each timer that is due fires once, late.
   */
  leap(ms: number): Promise<void>
  /**
   * Advances the clock until the promise settles, and returns its result.
   * @throws Error if that takes longer than `withinMs` of simulated time, by default ten minutes.
   */
  outcome<Value>(promise: Promise<Value>, withinMs?: number): Promise<Value>
  /** Sets the listener that is called before the clock moves. It gets the length of a leap, and otherwise 0. */
  beforeAdvance(listener: (leapMs: number) => void): void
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
  let elapsedMs = 0
  let steps = 0
  let timersCreated = 0
  let onAdvance: (leapMs: number) => void = () => {}
  /** The pending timers, sorted so that the next one to fire is last. */
  const queue: FakeTimer[] = []

  class FakeTimer {
    readonly delayMs: number
    atMs = 0
    number = 0
    constructor(
      delayMs: unknown,
      readonly run: () => void,
      readonly isRepeated: boolean,
    ) {
      this.delayMs = Math.max(1, Number(delayMs) || 1)
      this.#insertIntoTimerQueue()
    }
    #insertIntoTimerQueue(): void {
      this.atMs = elapsedMs + this.delayMs
      this.number = timersCreated++
      queue.splice(this.#positionInQueue(), 0, this)
    }
    /** Returns the position at which this timer is queued, or would be. */
    #positionInQueue(): number {
      let low = 0
      let high = queue.length
      while (low < high) {
        const middle = (low + high) >> 1
        const other = queue[middle] as FakeTimer
        if (other.atMs > this.atMs || (other.atMs === this.atMs && other.number > this.number)) {
          low = middle + 1
        } else high = middle
      }
      return low
    }
    fire(): void {
      if (this.isRepeated) this.#insertIntoTimerQueue()
      this.run()
    }
    refresh(): this {
      this.close()
      this.#insertIntoTimerQueue()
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
      const position = this.#positionInQueue()
      if (queue[position] === this) queue.splice(position, 1)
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
  Date.now = () => startMs + Math.floor(elapsedMs)
  performance.now = () => elapsedMs

  /**
   * Fires the next timer that is due by `endMs`.
   * @returns False if there is none.
   */
  async function fireNextDueTimer(endMs: number): Promise<boolean> {
    await settle()
    const timer = queue.at(-1)
    if (timer === undefined || timer.atMs > endMs) return false
    queue.pop()
    if (timer.atMs > elapsedMs) onAdvance(0)
    elapsedMs = Math.max(elapsedMs, timer.atMs)
    steps++
    timer.fire()
    return true
  }

  async function advanceTime(ms: number): Promise<void> {
    const endMs = elapsedMs + ms
    while (await fireNextDueTimer(endMs)) {}
    onAdvance(0)
    elapsedMs = Math.max(elapsedMs, endMs)
    await settle()
  }

  return {
    get elapsedMs() {
      return elapsedMs
    },
    get steps() {
      return steps
    },
    get timers() {
      return queue.length
    },
    wallMs,
    pass: advanceTime,
    awaiting: during,
    beforeAdvance(listener) {
      onAdvance = listener
    },
    async leap(ms) {
      onAdvance(ms)
      elapsedMs += ms
      await advanceTime(0)
    },
    async outcome(promise, withinMs = 10 * minuteMs) {
      let isSettled = false
      const end = () => {
        isSettled = true
      }
      promise.then(end, end)
      const endMs = elapsedMs + withinMs
      for (;;) {
        await settle()
        if (isSettled) return promise
        if (await fireNextDueTimer(endMs)) continue
        throw new Error(`It did not end within ${withinMs / minuteMs} minutes.`)
      }
    },
  }
}
