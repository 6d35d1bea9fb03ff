/**
 * A scheduler that runs several queues concurrently, and the tasks of each queue one at a time when they are due. It
 * reads the due times from the stored rows each time, so work resumes after a restart.
 */
import type { Clock } from '../../core/ports.js'

export interface WorkQueue {
  readonly queue: string
  /** When the queue's next task is due, by `clock.nowMs`. */
  readonly dueAtMs: number
}

/** Merges the entries of each queue into one, with the earliest due time. */
export function earliestPerQueue(all: Iterable<WorkQueue>): WorkQueue[] {
  const queues = new Map<string, number>()
  for (const { queue, dueAtMs } of all) {
    queues.set(queue, Math.min(dueAtMs, queues.get(queue) ?? dueAtMs))
  }
  return [...queues].map(([queue, dueAtMs]) => ({ queue, dueAtMs }))
}

export interface WorkQueuesDeps {
  readonly clock: Clock
  readonly runningMax: number
  /** Returns how long a queue is paused after its task has thrown this error. */
  pauseMs(fault: unknown): number
  due(): readonly WorkQueue[]
  /** Runs one task of a queue. The task must change what `due` returns. */
  run(queue: string): Promise<void>
  onFault(fault: unknown): void
}

/**
 * The number of tasks that may start before the scheduler yields to timers and the network. A task that is always due
 * again, such as one whose row is never postponed, then slows the rest of the program down but does not stop it.
 */
const startsMax = 256
const yieldMs = 1

export class WorkQueues {
  readonly #deps: WorkQueuesDeps
  readonly #running = new Map<string, Promise<void>>()
  /** When each paused queue may run again, by the monotonic clock. */
  readonly #pausedUntilMs = new Map<string, number>()
  #cancelTimer: (() => void) | undefined
  /** The number of tasks started since timers last ran. */
  #starts = 0
  /** Set while the scheduler yields to the event loop. */
  #yielding: Promise<void> | undefined
  #isClosed = false

  constructor(deps: WorkQueuesDeps) {
    this.#deps = deps
  }

  /** Starts the queues that are due, and sets a timer for the next one. */
  startDueQueues(): void {
    if (this.#isClosed) return
    this.#cancelTimer?.()
    this.#cancelTimer = undefined
    const { clock, due, runningMax } = this.#deps
    if (this.#starts >= startsMax) {
      this.#yieldToEventLoop()
      return
    }
    const nowMs = clock.nowMs()
    let nextMs = Number.POSITIVE_INFINITY
    for (const { queue, dueAtMs } of due()) {
      if (this.#running.has(queue)) continue
      const pausedMs = (this.#pausedUntilMs.get(queue) ?? 0) - clock.elapsedMs()
      const atMs = Math.max(dueAtMs, nowMs + pausedMs)
      if (atMs > nowMs) nextMs = Math.min(nextMs, atMs)
      else if (this.#running.size < runningMax) this.#runNextTaskOf(queue)
    }
    if (nextMs === Number.POSITIVE_INFINITY) return
    // Timers in browsers and Node.js overflow beyond 24 days. Checking again once an hour is often enough.
    const delayMs = Math.min(nextMs - nowMs, 3_600_000)
    this.#cancelTimer = clock.startTimer(delayMs, () => {
      this.#starts = 0
      this.startDueQueues()
    })
  }

  /** Whether no task is running or due now. */
  get isIdle(): boolean {
    return this.#running.size === 0 && this.#yielding === undefined
  }

  /** Resolves when the scheduler is idle. */
  async idle(): Promise<void> {
    while (!this.isIdle) {
      const yielding = this.#yielding === undefined ? [] : [this.#yielding]
      await Promise.race([...this.#running.values(), ...yielding])
    }
  }

  /** Starts no further task, and waits for the running ones. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#cancelTimer?.()
    await Promise.all(this.#running.values())
  }

  #yieldToEventLoop(): void {
    this.#yielding ??= new Promise((resolve) => {
      this.#deps.clock.startTimer(yieldMs, () => {
        this.#starts = 0
        this.#yielding = undefined
        this.startDueQueues()
        resolve()
      })
    })
  }

  #runNextTaskOf(queue: string): void {
    this.#starts += 1
    this.#pausedUntilMs.delete(queue)
    const running = this.#deps
      .run(queue)
      .catch((fault: unknown) => {
        const { clock, pauseMs } = this.#deps
        this.#pausedUntilMs.set(queue, clock.elapsedMs() + pauseMs(fault))
        if (!this.#isClosed) this.#deps.onFault(fault)
      })
      .finally(() => {
        this.#running.delete(queue)
        this.startDueQueues()
      })
    this.#running.set(queue, running)
  }
}
