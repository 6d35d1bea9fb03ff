/** Tracks the calls that wait for a mailbox to be fetched. A failure rejects only the calls that it concerns. */

interface Waiter {
  /** When the call began to wait. */
  readonly atMs: number
  readonly resolve: (taken: number) => void
  readonly reject: (reason: unknown) => void
}

/** The queue of waiting calls. All times are by the monotonic clock. */
export class FetchWaiters {
  #waiters: Waiter[] = []
  /**
   * The number of waiters, from the front, for which the current attempt was started. Its failure rejects only these.
   */
  #served = 0
  /** When the current login began. Undefined if none is running, or if it has a long timeout. */
  #loginAtMs: number | undefined

  get isEmpty(): boolean {
    return this.#waiters.length === 0
  }

  /** Adds a waiter. The promise resolves with the number of envelopes that the fetch accepted. */
  waitForFetchedCount(nowMs: number): Promise<number> {
    return new Promise((resolve, reject) => {
      this.#waiters.push({ atMs: nowMs, resolve, reject })
    })
  }

  /**
   * Records the start of a login.
   * @param isPatient Whether the attempt has a long timeout. A call that arrives meanwhile then gets a short attempt of
   *   its own afterwards.
   */
  onLoginStarted(nowMs: number, isPatient: boolean): void {
    this.#served = this.#waiters.length
    this.#loginAtMs = isPatient ? undefined : nowMs
  }

  onLoginSucceeded(): void {
    this.#served = 0
    this.#loginAtMs = undefined
  }

  /**
   * Runs one fetch for all current waiters. If it throws, they keep waiting, and the caller either logs in again or
   * rejects them.
   */
  async runFetchForWaiters(fetch: () => Promise<number>): Promise<void> {
    const waiters = this.#waiters.splice(0)
    try {
      const taken = await fetch()
      for (const { resolve } of waiters) resolve(taken)
    } catch (error) {
      this.#waiters.unshift(...waiters)
      this.#served = waiters.length
      throw error
    }
  }

  /**
   * Rejects the waiters for which the failed attempt was started, and those that arrived in the first half of a failed
   * login.
   */
  rejectAffectedWaiters(reason: unknown, nowMs: number): void {
    const sinceMs = this.#loginAtMs
    this.#loginAtMs = undefined
    const halfMs = sinceMs === undefined ? Number.NEGATIVE_INFINITY : (sinceMs + nowMs) / 2
    const early = this.#waiters.filter(({ atMs }) => atMs <= halfMs).length
    this.#rejectOldestWaiters(reason, Math.max(this.#served, early))
  }

  failAll(reason: unknown): void {
    this.#rejectOldestWaiters(reason, this.#waiters.length)
  }

  #rejectOldestWaiters(reason: unknown, count: number): void {
    for (const { reject } of this.#waiters.splice(0, count)) reject(reason)
  }
}
