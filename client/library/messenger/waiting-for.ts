/** Waits for a condition that depends on a messenger's events. */

import type { MessengerEvent } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'

export interface Until {
  readonly timeoutMs: number
  /** The wait ends when any of these signals is aborted. */
  readonly signals: readonly (AbortSignal | undefined)[]
}

/**
 * Calls `check` at once and after every event of the messenger, until it returns a value.
 * @returns That value, or undefined if the timeout passes or a signal is aborted first.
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
