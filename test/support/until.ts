import { setTimeout } from 'node:timers/promises'

/** This limit only turns a hang into a failure that names its condition. It is far above what a busy machine needs. */
const limitMs = 120_000

/**
 * Polls until the condition holds.
 * @throws Error If it does not hold within two minutes.
 */
export async function until(
  condition: () => boolean | Promise<boolean>,
  what = String(condition),
): Promise<void> {
  const startedMs = performance.now()
  while (!(await condition())) {
    const waitedMs = performance.now() - startedMs
    if (waitedMs > limitMs) throw new Error(`This did not come true in two minutes: ${what}`)
    // A long wait polls less often, and leaves the processor to the work that it waits for.
    await setTimeout(Math.min(100, 2 + waitedMs / 20))
  }
}
