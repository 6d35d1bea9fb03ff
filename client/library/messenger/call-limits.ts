/** Applies the `timeoutMs` and `signal` of a call to work of the messenger, which other calls share and which cannot be cancelled. */
import { resultWithinTimeout, throwIfAborted, unlessAborted } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { systemClock } from '../../core/ports.js'
import type { Messenger } from '../../messaging/messenger.js'

/**
 * Opens the messenger and runs `work`. If the call ends first, work that has begun continues, and other work does not begin.
 * Without `timeoutMs`, only the timeouts of the single requests apply, whose errors are more specific.
 * @throws ClientError `aborted`, `timeout`, and the errors of `open` and `work`
 */
export async function withMessengerWithin<Result>(
  open: () => Promise<Messenger>,
  { timeoutMs, signal }: { readonly timeoutMs?: number; readonly signal?: AbortSignal | undefined },
  work: (messenger: Messenger) => Promise<Result>,
): Promise<Result> {
  const startedMs = systemClock.elapsedMs()
  async function waitFor<Value>(step: Promise<Value>): Promise<Value> {
    if (timeoutMs === undefined) return unlessAborted(step, signal)
    const leftMs = Math.max(0, startedMs + timeoutMs - systemClock.elapsedMs())
    const finished = await resultWithinTimeout(
      step.then((value) => ({ value })),
      leftMs,
      { clock: systemClock, signal },
    )
    if (finished === undefined) throw new ClientError('timeout', 'No node answered in time.')
    return finished.value
  }
  throwIfAborted(signal)
  const messenger = await waitFor(open())
  throwIfAborted(signal)
  return waitFor(work(messenger))
}
