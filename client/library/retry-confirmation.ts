/**
 * Looks up the active name again while keys cannot be confirmed, so that the notice about it ends by itself. Nodes
 * already know that this client is logged in as that name, so the lookup tells them nothing about its contacts.
 */
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { contextOf } from '../core/client-context.js'
import { randomBetween } from '../core/random-between.js'
import { needsFreshnessNotice } from './freshness-notice.js'
import { confirmationRetryDelays } from './limits.js'
import type { ActiveName, ActiveNameDeps, BackgroundTask } from './messenger/active-name.js'

export function createConfirmationRetry(
  activeName: ActiveName,
  { client, listeners }: ActiveNameDeps,
): BackgroundTask {
  const { signal, timeoutMs } = activeName
  let cancelTimer: (() => void) | undefined
  let unsubscribe = () => {}
  let running: Promise<unknown> | undefined

  function schedule(attempt: number): void {
    if (
      client === undefined ||
      cancelTimer !== undefined ||
      !needsFreshnessNotice(client.freshness)
    )
      return
    const { clock, random, closed } = contextOf(client)
    if (signal.aborted || closed.aborted) return
    // The random factor keeps nodes from linking the retry to the lookup of a contact that has just failed.
    const factor = randomBetween(0.5, 1.5, random)
    const delayMs = factor * retryDelayMs(attempt, confirmationRetryDelays)
    cancelTimer = clock.startTimer(delayMs, async () => {
      if (needsFreshnessNotice(client.freshness)) {
        // A failed lookup leaves the state as it is, and the next attempt follows.
        running = client.lookup(activeName.requireName(), { timeoutMs, signal }).catch(() => {})
        await running
      }
      cancelTimer = undefined
      schedule(attempt + 1)
    })
  }

  return {
    resume() {
      if (client === undefined || !activeName.isStaying) return
      contextOf(client).closed.addEventListener('abort', () => cancelTimer?.(), { signal })
      unsubscribe = listeners.add(({ kind }) => kind === 'freshness-changed' && schedule(0))
      schedule(0)
    },
    async close() {
      unsubscribe()
      cancelTimer?.()
      await running
    },
  }
}
