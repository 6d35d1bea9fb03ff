type Timer = ReturnType<typeof setTimeout>

interface PendingTimeout {
  readonly call: () => void
  readonly dueMs: number
  timer?: Timer
}

/**
 * The clock and timers of one SDK client. `RetransmissionControl` pauses the clock and slows it down.
 *
 * A client cannot be stopped, but once its timers are cancelled it can be garbage-collected.
 */
export class PausableClock {
  readonly #timeouts = new Set<PendingTimeout>()
  /** The timeouts whose real timer fired during a pause. */
  readonly #postponed = new Set<PendingTimeout>()
  readonly #intervals = new Set<Timer>()
  #pausedMs = 0
  #pausedAtMs: number | undefined
  #isStopped = false
  #slowdown = 1
  /** The running time and the client's time at the last change of the slowdown. */
  #origin = { runningMs: 0, nowMs: 0 }

  /** Replacements for the globals of these names. */
  readonly globals = {
    performance: { now: (): number => this.#nowMs() },
    setTimeout: (call: () => void, ms = 0): PendingTimeout => {
      const timeout = {
        call,
        dueMs: ms > 0 ? this.#nowMs() + ms : Number.NEGATIVE_INFINITY,
      }
      if (!this.#isStopped) this.#startRealTimer(timeout)
      return timeout
    },
    clearTimeout: (timeout: PendingTimeout): void => {
      clearTimeout(timeout.timer)
      this.#timeouts.delete(timeout)
      this.#postponed.delete(timeout)
    },
    setInterval: (call: () => void, ms: number): Timer => {
      const timer = setInterval(call, ms)
      if (this.#isStopped) clearInterval(timer)
      else this.#intervals.add(timer)
      return timer
    },
    clearInterval: (timer: Timer): void => {
      clearInterval(timer)
      this.#intervals.delete(timer)
    },
  }

  /** The real time without the pauses. */
  get runningMs(): number {
    return (this.#pausedAtMs ?? performance.now()) - this.#pausedMs
  }

  /** Stretches the remaining time of all timeouts, and all later ones, to this multiple of what the client asked for. */
  setSlowdown(factor: number): void {
    if (factor === this.#slowdown) return
    const { runningMs } = this
    this.#origin = { runningMs, nowMs: this.#nowMs(runningMs) }
    this.#slowdown = factor
    this.#postponed.clear()
    for (const timeout of this.#timeouts) this.#startRealTimer(timeout)
  }

  pause(): void {
    this.#pausedAtMs ??= performance.now()
  }

  resume(): void {
    if (this.#pausedAtMs === undefined) return
    this.#pausedMs += performance.now() - this.#pausedAtMs
    this.#pausedAtMs = undefined
    for (const timeout of this.#postponed) this.#startRealTimer(timeout)
    this.#postponed.clear()
  }

  stopAndCancelTimers(): void {
    this.#isStopped = true
    for (const timeout of this.#timeouts) this.globals.clearTimeout(timeout)
    for (const timer of this.#intervals) this.globals.clearInterval(timer)
  }

  #nowMs(runningMs: number = this.runningMs): number {
    return this.#origin.nowMs + (runningMs - this.#origin.runningMs) / this.#slowdown
  }

  #startRealTimer(timeout: PendingTimeout): void {
    this.#timeouts.add(timeout)
    clearTimeout(timeout.timer)
    timeout.timer = setTimeout(
      () => this.#fireIfDue(timeout),
      Math.max(0, timeout.dueMs - this.#nowMs()) * this.#slowdown,
    )
  }

  #fireIfDue(timeout: PendingTimeout): void {
    // Real timers may fire up to a millisecond early.
    if (timeout.dueMs - this.#nowMs() <= 1) {
      this.#timeouts.delete(timeout)
      timeout.call()
    } else if (this.#pausedAtMs === undefined) this.#startRealTimer(timeout)
    else this.#postponed.add(timeout)
  }
}
