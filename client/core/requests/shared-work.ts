import {
  type Deadline,
  deadlineWithStopwatch,
  pauseAllowancesWithRequest,
  resultWithinDeadline,
} from '../deadlines.js'
import { NodeWaitStopwatch } from '../stopwatch.js'

interface RunningWork<Result> {
  /** Resolves when the work has ended, without a result if it has failed. */
  readonly outcome: Promise<{ readonly result?: Result }>
  readonly stopwatch: NodeWaitStopwatch
}

/** Lets callers that need the same answer at the same time share the requests of the first. */
export class SharedWork<Result extends object> {
  readonly #running = new Map<string, RunningWork<Result>>()

  /**
   * Returns the result of the running work for this key, or else starts `work`. A failure is not shared, since it may
   * be due to the first caller's lane or deadline: the next caller then does the work itself.
   */
  async joinOrStart(
    key: string,
    deadline: Deadline,
    work: (deadline: Deadline) => Promise<Result>,
  ): Promise<Result> {
    for (let other = this.#running.get(key); other; other = this.#running.get(key)) {
      pauseAllowancesWithRequest(deadline, other.stopwatch)
      const outcome = await resultWithinDeadline(other.outcome, deadline)
      // The deadline has passed, so `work` sends nothing and throws its usual timeout error.
      if (outcome === undefined) return work(deadline)
      if (outcome.result !== undefined) return outcome.result
    }
    const stopwatch = new NodeWaitStopwatch(deadline.clock)
    const done = work(deadlineWithStopwatch(deadline, stopwatch)).finally(() =>
      this.#running.delete(key),
    )
    const outcome = done.then((result) => ({ result })).catch(() => ({}))
    this.#running.set(key, { outcome, stopwatch })
    return done
  }
}
