/**
 * This node's own disk or database has failed, or holds impossible data. Such a fault stops the node, which might
 * otherwise contradict itself. It is never sent to a client.
 */
export class StoreFault extends Error {
  override readonly name = 'StoreFault'
}

/**
 * Runs a database operation, and wraps any error that it throws in a `StoreFault` whose message begins with `context`.
 */
export function withStoreFault<Result>(context: string, run: () => Result): Result {
  try {
    return run()
  } catch (cause) {
    if (cause instanceof StoreFault) throw cause
    const reason = cause instanceof Error ? cause.message : String(cause)
    throw new StoreFault(`${context}: ${reason}`, { cause })
  }
}
