/** Periodically removes expired rows from a database, in small steps. */
import type { Timers } from '../cluster/ports.js'

/** The pause between two steps, which lets the node answer requests meanwhile. */
const betweenStepsMs = 5

export interface SweepOptions {
  readonly timers: Pick<Timers, 'after'>
  /** The interval between sweeps. */
  readonly sweepMs: number
  /** The delay before the first sweep. The default is `sweepMs`. */
  readonly firstMs?: number
  /** Does one small step of the sweep, and returns whether there is more to do. */
  readonly sweep: () => Promise<boolean>
  readonly onFault: (fault: unknown) => void
}

/** Starts the periodic sweeps. Returns a function that stops them, and resolves when the current step has finished. */
export function startSweeping({
  timers,
  sweepMs,
  firstMs = sweepMs,
  sweep,
  onFault,
}: SweepOptions): () => Promise<void> {
  let isStopped = false
  let step = Promise.resolve()
  let cancel = timers.after(firstMs, startSweepStep)

  async function sweepOnceAndScheduleNext(): Promise<void> {
    const more = await sweep()
    if (!isStopped) cancel = timers.after(more ? betweenStepsMs : sweepMs, startSweepStep)
  }

  function startSweepStep(): void {
    step = sweepOnceAndScheduleNext().catch(onFault)
  }

  return async () => {
    isStopped = true
    cancel()
    await step
  }
}
