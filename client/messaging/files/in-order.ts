/** Runs numbered tasks concurrently, and yields their results in order. */

export interface Width {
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
export async function* inOrder<Result>(
  count: number,
  { atOnce, ahead }: Width,
  work: (number: number) => Promise<Result>,
): AsyncGenerator<Result, void, undefined> {
  const results = new Map<number, Promise<Result>>()
  let wanted = 0
  let next = 0
  let running = 0
  let isOver = false
  const begin = () => {
    while (!isOver && running < atOnce && next < Math.min(count, wanted + ahead)) {
      running += 1
      const result = work(next).finally(() => {
        running -= 1
        begin()
      })
      // The rejection is thrown when the consumer reaches this result.
      result.catch(() => {})
      results.set(next, result)
      next += 1
    }
  }
  try {
    for (; wanted < count; wanted++) {
      begin()
      const result = results.get(wanted)
      results.delete(wanted)
      if (result !== undefined) yield await result
    }
  } finally {
    isOver = true
  }
}
