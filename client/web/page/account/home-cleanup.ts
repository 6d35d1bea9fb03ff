/**
 * Removes home databases that are obsolete or incomplete. A home is recorded for removal before it is created or
 * replaced, so that the next page can clean up after one that closed midway.
 */
import { homeLockName, removeHome } from '../../../library/browser.js'
import { currentHomeKey, firstHomeName } from './current-home.js'
import { homeSecretKey } from './home-secret.js'
import {
  pageValuesWithPrefix,
  removeOldPageStores,
  savePageValue,
  updatePageValues,
} from './page-store.js'

const removalPrefix = 'superfluous '
/**
 * Returns the page store key that marks a home for removal. Its value lists the local storage keys to remove with the
 * home.
 */
export const removalMarkKey = (home: string) => removalPrefix + home

/** The name of the Web Lock that keeps a tab from removing a home that another tab is still creating. */
const homesLockName = 'rookery homes'

/** Runs `work` under the lock that lets only one tab at a time create or remove homes. */
export async function withHomesLock<Result>(work: () => Promise<Result>): Promise<Result> {
  return await navigator.locks.request(homesLockName, {}, work)
}

/** Removes the homes left over from a finished or interrupted replacement, unless another tab is changing homes. */
export async function cleanUpHomes(): Promise<void> {
  await navigator.locks.request(homesLockName, { ifAvailable: true }, async (lock) => {
    if (lock !== null) await removeMarkedHomes()
  })
}

/** Removes all homes that are marked for removal. The caller must hold the lock of `withHomesLock`. */
export async function removeMarkedHomes(): Promise<void> {
  for (const { name, content } of await pageValuesWithPrefix(removalPrefix)) {
    const home = name.slice(removalPrefix.length)
    // Rewriting the mark flushes earlier writes: once it is on disk, so is the home that replaces this one.
    await savePageValue(name, content)
    await navigator.locks.request(homeLockName(home), { ifAvailable: true }, async (lock) => {
      // A tab that has not noticed the replacement still has this home open. It is removed after that tab has closed.
      if (lock === null) return
      await removeHome(home)
      for (const key of content as readonly string[]) localStorage.removeItem(key)
      await updatePageValues({}, [name, homeSecretKey(home)])
    })
  }
  await removeOldPageStores()
}

/**
 * Notes those that no federation refers to, and forgets what opens them. Earlier versions left them when a page ended while it
 * opened a backup.
 * @param stored as `listHomes` has them
 */
export function markStrayHomes(values: Map<string, unknown>, stored: readonly string[]): void {
  const secret = homeSecretKey('')
  const secretKeys = [...values.keys()].filter((name) => name.startsWith(secret))
  for (const home of [...stored, ...secretKeys.map((name) => name.slice(secret.length))]) {
    const federation = /^chat-([0-9a-f]{16})(-|$)/.exec(home)?.[1]
    if (federation === undefined) continue
    if (home === (values.get(currentHomeKey(federation)) ?? firstHomeName(federation))) continue
    values.delete(homeSecretKey(home))
    if (!values.has(removalMarkKey(home))) values.set(removalMarkKey(home), [])
  }
}
