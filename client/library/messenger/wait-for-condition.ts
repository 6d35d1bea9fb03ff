/** Waits for a condition that depends on a messenger's events. */

import type { MessengerEvent } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'

export interface WaitLimits {
  readonly timeoutMs: number
  /** The wait ends when any of these signals is aborted. */
  readonly signals: readonly (AbortSignal | undefined)[]
}

/**
 * Calls `check` at once and after every event of the messenger, until it returns a value.
 * @returns That value, or undefined if the timeout passes or a signal is aborted first.
 */
export function waitForCondition<Found>(
  messenger: Pick<Messenger, 'onEvent'>,
  { timeoutMs, signals }: WaitLimits,
  check: (event: MessengerEvent | undefined) => Found | undefined,
): Promise<Found | undefined> {
  return new Promise((resolve, reject) => {
    const cleanUp = () => {
      clearTimeout(timer)
      unsubscribe()
      for (const signal of signals) signal?.removeEventListener('abort', giveUp)
    }
    const giveUp = () => {
      cleanUp()
      resolve(undefined)
    }
    const runCheck = (event: MessengerEvent | undefined) => {
      try {
        const found = check(event)
        if (found === undefined) return
        cleanUp()
        resolve(found)
      } catch (error) {
        cleanUp()
        reject(error)
      }
    }
    const timer = setTimeout(giveUp, timeoutMs)
    const unsubscribe = messenger.onEvent(runCheck)
    for (const signal of signals) signal?.addEventListener('abort', giveUp)
    if (signals.some((signal) => signal?.aborted)) giveUp()
    else runCheck(undefined)
  })
}
