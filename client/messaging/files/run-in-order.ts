/** Runs numbered tasks concurrently, and yields their results in order. */

export interface ConcurrencyWindow {
  readonly atOnce: number
  /**
   * The maximum number of tasks that may be started from the one whose result is awaited. This bounds the buffered
   * results.
   */
  readonly ahead: number
}

/**
 * Yields the results of `work(0)` to `work(count - 1)` in order. It starts no further task once the consumer stops or
 * reaches a failed one.
 */
export async function* runInOrder<Result>(
  count: number,
  { atOnce, ahead }: ConcurrencyWindow,
  work: (number: number) => Promise<Result>,
): AsyncGenerator<Result, void, undefined> {
  const results = new Map<number, Promise<Result>>()
  let nextToYield = 0
  let next = 0
  let running = 0
  let isStopped = false
  const startTasks = () => {
    while (!isStopped && running < atOnce && next < Math.min(count, nextToYield + ahead)) {
      running += 1
      const result = work(next).finally(() => {
        running -= 1
        startTasks()
      })
      // The rejection is thrown when the consumer reaches this result.
      result.catch(() => {})
      results.set(next, result)
      next += 1
    }
  }
  try {
    for (; nextToYield < count; nextToYield++) {
      startTasks()
      const result = results.get(nextToYield)
      results.delete(nextToYield)
      if (result !== undefined) yield await result
    }
  } finally {
    isStopped = true
  }
}
