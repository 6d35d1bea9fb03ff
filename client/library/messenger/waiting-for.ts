/** Waiting for something that a messenger tells of. */

import type { MessengerEvent } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'

export interface Until {
  readonly timeoutMs: number
  /** Each of them ends it. */
  readonly signals: readonly (AbortSignal | undefined)[]
}

/**
 * Looks now and at every event, until there is something to be found.
 * @returns undefined when the time is up, or a signal fires, first
 */
export function waitingFor<Found>(
  messenger: Pick<Messenger, 'onEvent'>,
  { timeoutMs, signals }: Until,
  look: (event: MessengerEvent | undefined) => Found | undefined,
): Promise<Found | undefined> {
  return new Promise((resolve, reject) => {
    const end = () => {
      clearTimeout(timer)
      stop()
      for (const signal of signals) signal?.removeEventListener('abort', over)
    }
    const over = () => {
      end()
      resolve(undefined)
    }
    const lookNow = (event: MessengerEvent | undefined) => {
      try {
        const found = look(event)
        if (found === undefined) return
        end()
        resolve(found)
      } catch (error) {
        end()
        reject(error)
      }
    }
    const timer = setTimeout(over, timeoutMs)
    const stop = messenger.onEvent(lookNow)
    for (const signal of signals) signal?.addEventListener('abort', over)
    if (signals.some((signal) => signal?.aborted)) over()
    else lookNow(undefined)
  })
}
