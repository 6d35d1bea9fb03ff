/** Provides deadlines, sleeps and retries, all of which an abort signal can end. */
import { type RetryDelays, retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { ClientError, type ClientErrorCode } from './errors.js'
import { requestQueuedMsMax } from './limits.js'
import type { Clock } from './ports.js'
import { NodeWaitStopwatch } from './stopwatch.js'

/** The time limit of an operation, and the signal that aborts it earlier. */
export interface Deadline {
  readonly clock: Clock
  /**
   * The absolute limit that the caller has set, by `clock.elapsedMs`. Time in our own send queue does not extend it.
   */
  readonly atMs: number
  readonly signal: AbortSignal | undefined
  /** Limits on the time that nodes may take. Time in our own send queue does not count towards them. */
  readonly allowances?: readonly NodeTimeAllowance[]
}

interface NodeTimeAllowance {
  readonly stopwatch: NodeWaitStopwatch
  /** The stopwatch reading at which the allowance is used up. */
  readonly endMs: number
}

/** The minimum interval between checks of a deadline that has almost passed while its requests are queued. */
const recheckMs = 100

export function deadlineIn(clock: Clock, timeoutMs: number, signal?: AbortSignal): Deadline {
  return { clock, atMs: clock.elapsedMs() + timeoutMs, signal }
}

/** Returns a deadline for background work. Time in our own send queue does not count towards `timeoutMs`. */
export function backgroundDeadline(
  clock: Clock,
  timeoutMs: number,
  signal?: AbortSignal,
): Deadline {
  return narrowDeadline(deadlineIn(clock, timeoutMs + requestQueuedMsMax, signal), timeoutMs)
}

/** Returns the remaining time, assuming that no further request has to wait in our own send queue. */
export function remainingMs({ clock, atMs, allowances = [] }: Deadline): number {
  const left = allowances.map(({ stopwatch, endMs }) => endMs - stopwatch.elapsedMs)
  const leftMs = Math.min(atMs - clock.elapsedMs(), ...left)
  // Rounding errors must not leave a remainder that is too short for a timer.
  return leftMs < 0.001 ? 0 : leftMs
}

/** Returns a deadline that also ends once nodes have taken `timeoutMs`. The requests made under it pause the stopwatch. */
export function narrowDeadline(
  deadline: Deadline,
  timeoutMs: number,
  stopwatch = new NodeWaitStopwatch(deadline.clock),
): Deadline {
  const allowance = { stopwatch, endMs: stopwatch.elapsedMs + timeoutMs }
  return { ...deadline, allowances: [...(deadline.allowances ?? []), allowance] }
}

/** Returns the same deadline, except that the requests made under it also pause the stopwatch. */
export function deadlineWithStopwatch(deadline: Deadline, stopwatch: NodeWaitStopwatch): Deadline {
  return narrowDeadline(deadline, Number.POSITIVE_INFINITY, stopwatch)
}

/** Pauses the deadline's allowances whenever the stopwatch of a request is paused. */
export function pauseAllowancesWithRequest(
  { allowances = [] }: Deadline,
  request: NodeWaitStopwatch,
): void {
  for (const { stopwatch } of allowances) request.propagatePausesTo(stopwatch)
}

/** Extends a deadline by the time since `sinceMs` (by `clock.elapsedMs`), which we spent on our own work. */
export function extendByOwnTime(deadline: Deadline, sinceMs: number): Deadline {
  const ownMs = deadline.clock.elapsedMs() - sinceMs
  const allowances = (deadline.allowances ?? []).map((one) => ({
    ...one,
    endMs: one.endMs + ownMs,
  }))
  return { ...deadline, atMs: deadline.atMs + ownMs, allowances }
}

/**
 * Returns the result of `work`, or undefined if the deadline passes first.
 * @throws ClientError `aborted` as soon as the signal fires, and any error of `work`
 */
export async function resultWithinDeadline<T extends NonNullable<unknown>>(
  work: Promise<T>,
  deadline: Deadline,
): Promise<T | undefined> {
  const { clock, atMs, allowances = [] } = deadline
  for (;;) {
    const waitsMs = allowances.map(({ stopwatch, endMs }) => {
      const leftMs = endMs - stopwatch.elapsedMs
      return stopwatch.isPaused && leftMs > 0 ? Math.max(leftMs, recheckMs) : leftMs
    })
    const waitMs = Math.max(0, Math.min(atMs - clock.elapsedMs(), ...waitsMs))
    const result = await resultWithinTimeout(work, waitMs, deadline)
    if (result !== undefined || remainingMs(deadline) === 0) return result
  }
}

/** Throws the ClientError `aborted` if the signal has fired. */
export function throwIfAborted(signal: AbortSignal | undefined): void {
  if (signal?.aborted) throw new ClientError('aborted', 'Stopped.')
}

/**
 * Returns the result of `work`, or undefined if `delayMs` passes first.
 * @throws ClientError `aborted` as soon as the signal fires, and any error of `work`
 */
export function resultWithinTimeout<T>(
  work: Promise<T>,
  delayMs: number,
  { clock, signal }: Pick<Deadline, 'clock' | 'signal'>,
): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    const onAbort = () => {
      cancel()
      reject(new ClientError('aborted', 'Stopped.'))
    }
    let stopListening = () => {}
    const cancel = clock.startTimer(delayMs, () => {
      stopListening()
      resolve(undefined)
    })
    if (signal?.aborted) {
      onAbort()
      return
    }
    stopListening = addAbortCallback(signal, onAbort)
    const finish = () => {
      cancel()
      stopListening()
    }
    work.then(
      (value) => {
        finish()
        resolve(value)
      },
      (error: unknown) => {
        finish()
        reject(error)
      },
    )
  })
}

const listeners = new WeakMap<AbortSignal, Set<() => void>>()

/**
 * Calls back when the signal fires. All callbacks of a signal share one event listener: a messenger has dozens of them,
 * and Node.js warns of a leak above ten.
 * @returns A function that removes the callback.
 */
function addAbortCallback(signal: AbortSignal | undefined, callback: () => void): () => void {
  if (signal === undefined) return () => {}
  const all = listeners.get(signal) ?? new Set()
  if (!listeners.has(signal)) {
    listeners.set(signal, all)
    const callAll = () => {
      for (const one of [...all]) one()
    }
    signal.addEventListener('abort', callAll, { once: true })
  }
  all.add(callback)
  return () => {
    all.delete(callback)
  }
}

/**
 * Waits for `delayMs`.
 * @throws ClientError `aborted` as soon as the signal fires
 */
export async function sleep(
  delayMs: number,
  deadline: Pick<Deadline, 'clock' | 'signal'>,
): Promise<void> {
  await resultWithinTimeout(new Promise<never>(() => {}), delayMs, deadline)
}

/**
 * Retries `work` with growing delays while it fails with one of the codes and the deadline leaves time for another
 * attempt.
 * @throws The last error of `work`, or ClientError `aborted`.
 */
export async function withRetries<T>(
  work: () => Promise<T>,
  { codes, delays }: { readonly codes: readonly ClientErrorCode[]; readonly delays: RetryDelays },
  deadline: Deadline,
): Promise<T> {
  for (let attempt = 0; ; attempt++) {
    const pauseMs = retryDelayMs(attempt, delays)
    try {
      return await work()
    } catch (error) {
      const isRetryable = error instanceof ClientError && codes.includes(error.code)
      if (!isRetryable || pauseMs >= remainingMs(deadline)) throw error
    }
    await sleep(pauseMs, deadline)
  }
}

/**
 * Returns the result of `work`, unless the signal fires first. The work itself is not cancelled.
 * @throws ClientError `aborted` as soon as the signal fires
 */
export function unlessAborted<T>(work: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  return new Promise((resolve, reject) => {
    const onAbort = () => reject(new ClientError('aborted', 'Stopped.'))
    if (signal?.aborted) onAbort()
    const stopListening = addAbortCallback(signal, onAbort)
    work.then(resolve, reject).finally(stopListening)
  })
}
