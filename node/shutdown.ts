/** Closes a node's services in the reverse of the order in which they were built. */
export class ShutdownSequence {
  readonly #steps: (() => Promise<void> | void)[] = []

  /** Registers the step that closes the service that was just built. */
  add(step: () => Promise<void> | void): void {
    this.#steps.push(step)
  }

  /**
   * Runs all steps in reverse order, even if some fail.
   * @throws The first failure
   */
  async run(): Promise<void> {
    const failures: unknown[] = []
    for (const step of this.#steps.splice(0).reverse()) {
      try {
        await step()
      } catch (failure) {
        failures.push(failure)
      }
    }
    if (failures.length > 0) throw failures[0]
  }
}

/** Waits for a promise for at most `ms`, and returns whether it settled in time. */
export async function settlesWithin(ms: number, promise: Promise<unknown>): Promise<boolean> {
  let timer: NodeJS.Timeout | undefined
  const timeout = new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, ms, false)
  })
  const settled = promise.then(
    () => true,
    () => true,
  )
  const inTime = await Promise.race([settled, timeout])
  clearTimeout(timer)
  return inTime
}
