/** Waiting that ends when the user stops the command. */
import { unlessAborted } from '../library/helpers.js'

export function untilAborted(signal: AbortSignal): Promise<void> {
  return new Promise((done) => {
    if (signal.aborted) done()
    else signal.addEventListener('abort', () => done(), { once: true })
  })
}

/** Waits until `work` is done, but no longer than `timeoutMs`. @throws ClientError `aborted`, and what `work` throws */
export async function waitAtMost(
  work: Promise<unknown>,
  timeoutMs: number,
  signal: AbortSignal,
): Promise<void> {
  let timer: NodeJS.Timeout | undefined
  const timeout = new Promise((resolve) => {
    timer = setTimeout(resolve, timeoutMs)
  })
  try {
    await unlessAborted(Promise.race([work, timeout]), signal)
  } finally {
    clearTimeout(timer)
  }
}

/** Throws the ClientError `aborted` if the signal has fired. */
export function sleepUnlessAborted(delayMs: number, signal: AbortSignal): Promise<void> {
  return waitAtMost(new Promise(() => {}), delayMs, signal)
}
