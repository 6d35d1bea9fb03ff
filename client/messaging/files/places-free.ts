/** A counting semaphore: it limits the number of concurrent transfers, and the others wait in order. */
import { ClientError } from '../../core/errors.js'
import { expectGoingOn } from '../../core/waiting.js'

/**
 * Waits for a permit, and returns the function that releases it.
 * @throws ClientError `aborted`
 */
export type TakePlace = (signal: AbortSignal) => Promise<() => void>

export function placesFree(count: number): TakePlace {
  const waiting: (() => void)[] = []
  let free = count

  function giveBack(): void {
    const next = waiting.shift()
    if (next === undefined) free += 1
    else next()
  }

  return async (signal) => {
    expectGoingOn(signal)
    if (free > 0) free -= 1
    else {
      await new Promise<void>((resolve, reject) => {
        const leave = () => {
          waiting.splice(waiting.indexOf(turn), 1)
          reject(new ClientError('aborted', 'Stopped.'))
        }
        const turn = () => {
          signal.removeEventListener('abort', leave)
          resolve()
        }
        waiting.push(turn)
        signal.addEventListener('abort', leave, { once: true })
      })
    }
    let isTaken = true
    return () => {
      if (isTaken) giveBack()
      isTaken = false
    }
  }
}
