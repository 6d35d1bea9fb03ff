type Timer = ReturnType<typeof setTimeout>

interface Timeout {
  readonly call: () => void
  readonly dueMs: number
  timer?: Timer
}

/**
 * The clock and timers of one SDK client. The clock is paused while the client's packets wait for a slot. Otherwise the
 * client would miss their acks, and retransmit packets that have not even left.
 *
 * A client cannot be stopped, but once its timers are cancelled it can be garbage-collected.
 */
export class PausableClock {
  readonly #timeouts = new Set<Timeout>()
  /** The timeouts whose real timer fired during a pause. */
  readonly #postponed = new Set<Timeout>()
  readonly #intervals = new Set<Timer>()
  #pausedMs = 0
  #pausedAtMs: number | undefined
  #isStopped = false

  /** Replacements for the globals of these names. */
  readonly globals = {
    performance: { now: (): number => this.#nowMs() },
    setTimeout: (call: () => void, ms = 0): Timeout => {
      const timeout = { call, dueMs: ms > 0 ? this.#nowMs() + ms : Number.NEGATIVE_INFINITY }
      if (!this.#isStopped) this.#arm(timeout)
      return timeout
    },
    clearTimeout: (timeout: Timeout): void => {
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

  pause(): void {
    this.#pausedAtMs ??= performance.now()
  }

  resume(): void {
    if (this.#pausedAtMs === undefined) return
    this.#pausedMs += performance.now() - this.#pausedAtMs
    this.#pausedAtMs = undefined
    for (const timeout of this.#postponed) this.#arm(timeout)
    this.#postponed.clear()
  }

  stop(): void {
    this.#isStopped = true
    for (const timeout of this.#timeouts) this.globals.clearTimeout(timeout)
    for (const timer of this.#intervals) this.globals.clearInterval(timer)
  }

  #nowMs(): number {
    return (this.#pausedAtMs ?? performance.now()) - this.#pausedMs
  }

  #arm(timeout: Timeout): void {
    this.#timeouts.add(timeout)
    timeout.timer = setTimeout(
      () => this.#fire(timeout),
      Math.max(0, timeout.dueMs - this.#nowMs()),
    )
  }

  #fire(timeout: Timeout): void {
    // Real timers may fire up to a millisecond early.
    if (timeout.dueMs - this.#nowMs() <= 1) {
      this.#timeouts.delete(timeout)
      timeout.call()
    } else if (this.#pausedAtMs === undefined) this.#arm(timeout)
    else this.#postponed.add(timeout)
  }
}
