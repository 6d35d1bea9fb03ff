type Timer = ReturnType<typeof setTimeout>

interface PendingTimeout {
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
  readonly #timeouts = new Set<PendingTimeout>()
  /** The timeouts whose real timer fired during a pause. */
  readonly #postponed = new Set<PendingTimeout>()
  readonly #intervals = new Set<Timer>()
  #pausedMs = 0
  #pausedAtMs: number | undefined
  #isStopped = false

  /** Replacements for the globals of these names. */
  readonly globals = {
    performance: { now: (): number => this.#nowMsExcludingPauses() },
    setTimeout: (call: () => void, ms = 0): PendingTimeout => {
      const timeout = {
        call,
        dueMs: ms > 0 ? this.#nowMsExcludingPauses() + ms : Number.NEGATIVE_INFINITY,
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

  #nowMsExcludingPauses(): number {
    return (this.#pausedAtMs ?? performance.now()) - this.#pausedMs
  }

  #startRealTimer(timeout: PendingTimeout): void {
    this.#timeouts.add(timeout)
    timeout.timer = setTimeout(
      () => this.#fireIfDue(timeout),
      Math.max(0, timeout.dueMs - this.#nowMsExcludingPauses()),
    )
  }

  #fireIfDue(timeout: PendingTimeout): void {
    // Real timers may fire up to a millisecond early.
    if (timeout.dueMs - this.#nowMsExcludingPauses() <= 1) {
      this.#timeouts.delete(timeout)
      timeout.call()
    } else if (this.#pausedAtMs === undefined) this.#startRealTimer(timeout)
    else this.#postponed.add(timeout)
  }
}
