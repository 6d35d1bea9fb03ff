/** A counting semaphore: it limits the number of concurrent transfers, and the others wait in order. */

import { throwIfAborted } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'

/**
 * Waits for a permit, and returns the function that releases it.
 * @throws ClientError `aborted`
 */
export type AcquirePermit = (signal: AbortSignal) => Promise<() => void>

export function createSemaphore(count: number): AcquirePermit {
  const waiting: (() => void)[] = []
  let free = count

  function release(): void {
    const next = waiting.shift()
    if (next === undefined) free += 1
    else next()
  }

  return async (signal) => {
    throwIfAborted(signal)
    if (free > 0) free -= 1
    else {
      await new Promise<void>((resolve, reject) => {
        const onAbort = () => {
          waiting.splice(waiting.indexOf(grant), 1)
          reject(new ClientError('aborted', 'Stopped.'))
        }
        const grant = () => {
          signal.removeEventListener('abort', onAbort)
          resolve()
        }
        waiting.push(grant)
        signal.addEventListener('abort', onAbort, { once: true })
      })
    }
    let isHeld = true
    return () => {
      if (isHeld) release()
      isHeld = false
    }
  }
}
