/**
 * Synchronises with the user's other devices when the page's visibility changes. Copies of messages sent on one device
 * can wait until the user looks at another. So a page that becomes visible asks the other devices for their copies, and
 * a page that is hidden flushes its own, because the browser may soon suspend it.
 *
 * The other devices then send their copies directly for a quarter of an hour, which shows the gateway when the user
 * writes. So the page asks again only while the user touches it, and never on a timer.
 */
import type { Account } from './account.js'

/** The time after which the user's next input repeats the request. */
const requestAgainMs = 5 * 60_000
const inputEvents = ['pointerdown', 'keydown'] as const

/** The part of `Account` that `syncOnVisibilityChange` uses. */
export type VisibilitySyncAccount = Pick<Account, 'turn' | 'rookery'>

/**
 * Asks for message copies when the page is shown, and flushes them when it is hidden.
 * @returns A function that stops this.
 */
export function syncOnVisibilityChange(account: VisibilitySyncAccount): () => void {
  /** True if the page has become visible and has not yet been able to ask the other devices. */
  let isRequestDue = document.visibilityState === 'visible'
  const sync = async () => {
    const rookery = await account.rookery()
    if (rookery.client === undefined || rookery.name === undefined) return
    await rookery.start()
    if (document.visibilityState !== 'visible') return rookery.flush()
    if (!isRequestDue) return
    await rookery.requestCopies()
    isRequestDue = false
  }
  const trySync = () => {
    // After a failure, the next connection or visibility change tries again.
    sync().catch(() => {})
  }
  const handleVisibilityChange = () => {
    requestedAtMs = performance.now()
    isRequestDue = document.visibilityState === 'visible'
    trySync()
  }
  let requestedAtMs = performance.now()
  const handleInput = () => {
    if (performance.now() - requestedAtMs >= requestAgainMs) handleVisibilityChange()
  }
  for (const type of inputEvents) document.addEventListener(type, handleInput)
  const stop = account.turn.subscribe(trySync)
  document.addEventListener('visibilitychange', handleVisibilityChange)
  return () => {
    stop()
    for (const type of inputEvents) document.removeEventListener(type, handleInput)
    document.removeEventListener('visibilitychange', handleVisibilityChange)
  }
}
