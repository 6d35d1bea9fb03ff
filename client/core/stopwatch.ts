import type { Clock } from './ports.js'

/**
 * Measures how long we have waited for nodes. It is paused while one of the requests that it times is in our own send
 * queue.
 */
export class NodeWaitStopwatch {
  readonly #clock: Pick<Clock, 'elapsedMs'>
  readonly #startedAtMs: number
  readonly #followers: NodeWaitStopwatch[] = []
  #pauses = 0
  #pausedAtMs = 0
  #pausedMs = 0

  constructor(clock: Pick<Clock, 'elapsedMs'>) {
    this.#clock = clock
    this.#startedAtMs = clock.elapsedMs()
  }

  get isPaused(): boolean {
    return this.#pauses > 0
  }

  /** The total time for which the stopwatch has been paused. */
  get pausedMs(): number {
    return this.#pausedMs + (this.isPaused ? this.#clock.elapsedMs() - this.#pausedAtMs : 0)
  }

  /** The total time for which the stopwatch has been running. */
  get elapsedMs(): number {
    const untilMs = this.isPaused ? this.#pausedAtMs : this.#clock.elapsedMs()
    return untilMs - this.#startedAtMs - this.#pausedMs
  }

  /** Pauses the stopwatch; pauses may overlap. Returns a function that ends this pause, and is safe to call twice. */
  pause(): () => void {
    let pauses = 1
    this.#adjustPauseCount(pauses)
    return () => {
      this.#adjustPauseCount(-pauses)
      pauses = 0
    }
  }

  /** Makes another stopwatch pause whenever this one is paused. */
  propagatePausesTo(follower: NodeWaitStopwatch): void {
    this.#followers.push(follower)
    follower.#adjustPauseCount(this.#pauses)
  }

  #adjustPauseCount(count: number): void {
    this.#pausedMs = this.pausedMs
    this.#pausedAtMs = this.#clock.elapsedMs()
    this.#pauses += count
    for (const follower of this.#followers) follower.#adjustPauseCount(count)
  }
}
