/**
 * A clock with an adjustable offset, to simulate an operator or time server that sets the wrong time. For tests only,
 * with --fault-injection.
 */
import { OperatorError } from '../operator/protocol.js'

export interface SteppedClock {
  /** Returns the shifted time, in milliseconds since 1970. */
  readonly now: () => number
  /** Sets how far this clock is ahead of the underlying one. A negative value puts it behind. */
  set(aheadMs: number): void
}

const aheadMsMax = 400 * 86_400_000

export function createSteppedClock(clock: () => number): SteppedClock {
  let aheadMs = 0
  return {
    now: () => clock() + aheadMs,
    set(ms) {
      aheadMs = ms
    },
  }
}

/**
 * Handles the operator's request to shift the clock.
 * @throws OperatorError if the offset is invalid
 */
export function handleShiftClockRequest(
  clock: SteppedClock,
  { aheadMs }: Readonly<Record<string, unknown>>,
) {
  if (typeof aheadMs !== 'number' || !(Math.abs(aheadMs) <= aheadMsMax)) {
    throw new OperatorError('aheadMs must be a number of milliseconds, at most 400 days.')
  }
  clock.set(aheadMs)
  return { aheadMs }
}
