/**
 * Runs several queues of work at once, and one piece after the other in each, when it is due. What is due is read
 * from the rows each time, so that a restart goes on where they say.
 */
import type { Clock } from '../../core/ports.js'

export interface WorkQueue {
  readonly queue: string
  /** By `clock.nowMs`. */
  readonly dueAtMs: number
}

/** One for each queue, due when its first piece is. */
export function soonest(all: Iterable<WorkQueue>): WorkQueue[] {
  const queues = new Map<string, number>()
  for (const { queue, dueAtMs } of all) {
    queues.set(queue, Math.min(dueAtMs, queues.get(queue) ?? dueAtMs))
  }
  return [...queues].map(([queue, dueAtMs]) => ({ queue, dueAtMs }))
}

export interface WorkQueuesParts {
  readonly clock: Clock
  readonly runningMax: number
  /** A queue whose work throws is left alone for so long. */
  pauseMs(fault: unknown): number
  due(): readonly WorkQueue[]
  /** Does one piece of a queue's work, and changes what `due` says. */
  run(queue: string): Promise<void>
  onFault(fault: unknown): void
}

/**
 * So many pieces start before timers and the network may run. Work that is due again each time, as by a row that is
 * not put off, then slows the rest of the program down but does not stop it.
 */
const startsMax = 256
const breathMs = 1

export class WorkQueues {
  readonly #parts: WorkQueuesParts
  readonly #running = new Map<string, Promise<void>>()
  /** By the clock that never jumps. */
  readonly #pausedUntilMs = new Map<string, number>()
  #cancel: (() => void) | undefined
  /** Pieces started since timers last ran. */
  #starts = 0
  /** While it lets timers run. */
  #breath: Promise<void> | undefined
  #isClosed = false

  constructor(parts: WorkQueuesParts) {
    this.#parts = parts
  }

  /** Starts what is due, and sets the alarm for what is due next. */
  poke(): void {
    if (this.#isClosed) return
    this.#cancel?.()
    this.#cancel = undefined
    const { clock, due, runningMax } = this.#parts
    if (this.#starts >= startsMax) {
      this.#breathe()
      return
    }
    const nowMs = clock.nowMs()
    let nextMs = Number.POSITIVE_INFINITY
    for (const { queue, dueAtMs } of due()) {
      if (this.#running.has(queue)) continue
      const pausedMs = (this.#pausedUntilMs.get(queue) ?? 0) - clock.elapsedMs()
      const atMs = Math.max(dueAtMs, nowMs + pausedMs)
      if (atMs > nowMs) nextMs = Math.min(nextMs, atMs)
      else if (this.#running.size < runningMax) this.#start(queue)
    }
    if (nextMs === Number.POSITIVE_INFINITY) return
    // Timers of browsers and Node overflow beyond 24 days; once an hour is often enough to look again.
    const delayMs = Math.min(nextMs - nowMs, 3_600_000)
    this.#cancel = clock.startTimer(delayMs, () => {
      this.#starts = 0
      this.poke()
    })
  }

  /** Nothing is left that is due now. */
  get isIdle(): boolean {
    return this.#running.size === 0 && this.#breath === undefined
  }

  /** Resolves when it is. */
  async idle(): Promise<void> {
    while (!this.isIdle) {
      const breath = this.#breath === undefined ? [] : [this.#breath]
      await Promise.race([...this.#running.values(), ...breath])
    }
  }

  /** Starts nothing more, and waits for what runs. */
  async close(): Promise<void> {
    this.#isClosed = true
    this.#cancel?.()
    await Promise.all(this.#running.values())
  }

  #breathe(): void {
    this.#breath ??= new Promise((resolve) => {
      this.#parts.clock.startTimer(breathMs, () => {
        this.#starts = 0
        this.#breath = undefined
        this.poke()
        resolve()
      })
    })
  }

  #start(queue: string): void {
    this.#starts += 1
    this.#pausedUntilMs.delete(queue)
    const running = this.#parts
      .run(queue)
      .catch((fault: unknown) => {
        const { clock, pauseMs } = this.#parts
        this.#pausedUntilMs.set(queue, clock.elapsedMs() + pauseMs(fault))
        if (!this.#isClosed) this.#parts.onFault(fault)
      })
      .finally(() => {
        this.#running.delete(queue)
        this.poke()
      })
    this.#running.set(queue, running)
  }
}
