/**
 * What people write on one device can wait until they look at another one. A page that comes into sight asks the other devices
 * for it, and one that is out of sight sends what it has: its browser may soon stop it.
 *
 * It asks once each time, however long it stays in sight. By a timer, copies would leave soon after each letter, which tells
 * nodes who has written it, and questions would fill the mailbox of a device that is off.
 */
import type { Account } from './account.js'

/** What it needs of an account. */
export type AttendingAccount = Pick<Account, 'turn' | 'rookery'>

/** @returns how to stop */
export function followAttention(account: AttendingAccount): () => void {
  /** Since it came into sight nobody could be asked. */
  let isToAsk = document.visibilityState === 'visible'
  const tell = async () => {
    const rookery = await account.rookery()
    if (rookery.client === undefined || rookery.name === undefined) return
    await rookery.start()
    if (document.visibilityState !== 'visible') return rookery.flush()
    if (!isToAsk) return
    await rookery.requestCopies()
    isToAsk = false
  }
  const heed = () => {
    // What cannot be done now is done with the next connection, or when the page is seen, or left, the next time.
    tell().catch(() => {})
  }
  const look = () => {
    isToAsk = document.visibilityState === 'visible'
    heed()
  }
  const stop = account.turn.subscribe(heed)
  document.addEventListener('visibilitychange', look)
  return () => {
    stop()
    document.removeEventListener('visibilitychange', look)
  }
}
