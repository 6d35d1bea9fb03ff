/**
 * Synchronises with the user's other devices when the page's visibility changes. Copies of messages sent on one device
 * can wait until the user looks at another. So a page that becomes visible asks the other devices for their copies, and
 * a page that is hidden flushes its own, because the browser may soon suspend it.
 *
 * The page asks once each time it becomes visible, however long it stays so. If it asked on a timer, copies would leave
 * soon after each envelope, which would reveal the sender to nodes, and the requests would fill the mailbox of a device
 * that is off.
 */
import type { Account } from './account.js'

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
    isRequestDue = document.visibilityState === 'visible'
    trySync()
  }
  const stop = account.turn.subscribe(trySync)
  document.addEventListener('visibilitychange', handleVisibilityChange)
  return () => {
    stop()
    document.removeEventListener('visibilitychange', handleVisibilityChange)
  }
}
