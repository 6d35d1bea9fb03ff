/** Implements the consensus driver's `Timers` with real time. Its timeouts do not keep the process alive. */
import type { Timers } from '../cluster/ports.js'

/**
 * Creates the timers.
 * @param now The clock, in milliseconds since 1970.
 */
export function realTimers(now: () => number): Timers {
  return {
    now,
    after(ms, run) {
      const timer = setTimeout(run, ms)
      timer.unref()
      return () => clearTimeout(timer)
    },
    defer: (run) => {
      setImmediate(run)
    },
  }
}
