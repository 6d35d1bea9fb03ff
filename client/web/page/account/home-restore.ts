/**
 * Replaces the current home database with one restored from a backup. If the page closes midway, exactly one of the two
 * remains.
 */
import { currentHomeKey, loadCurrentHomeName, newHomeName } from './current-home.js'
import { removalMarkKey, removeMarkedHomes, withHomesLock } from './home-cleanup.js'
import type { HomeCredentials } from './home-lock.js'
import { loadOrCreateSecret } from './home-secret.js'
import { savePageValue, updatePageValues } from './page-store.js'

export interface ReplaceHomeSteps {
  /** Creates the complete new home, or throws. */
  readonly make: (opened: HomeCredentials) => Promise<void>
  /** Closes the old home, if it is open. */
  readonly leave: () => Promise<void>
}

/**
 * Creates a new home, makes it the federation's current one, and removes the old one.
 * @throws Any error of `make`. Nothing has changed in that case.
 */
export function replaceCurrentHome(
  federation: string,
  { make, leave }: ReplaceHomeSteps,
): Promise<HomeCredentials> {
  return withHomesLock(async () => {
    const former = await loadCurrentHomeName(federation)
    const home = newHomeName(federation)
    await savePageValue(removalMarkKey(home), [])
    try {
      const opened: HomeCredentials = { home, secret: await loadOrCreateSecret(home) }
      await make(opened)
      await leave()
      await updatePageValues({ [currentHomeKey(federation)]: home, [removalMarkKey(former)]: [] }, [
        removalMarkKey(home),
      ])
      return opened
    } finally {
      // Removes whichever home is obsolete: the old one, or an incomplete new one.
      await removeMarkedHomes().catch(() => {})
    }
  })
}
