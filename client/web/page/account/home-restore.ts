/**
 * Replaces the current home database with one restored from a backup. If the page closes midway, exactly one of the two
 * remains.
 */
import { currentHome, homeFact, newHomeName } from './current-home.js'
import type { OpenedHome } from './home-lock.js'
import { plainSecret } from './home-secret.js'
import { changeFacts, saveFact } from './page-facts.js'
import { changingHomes, removeHomes, superfluousFact } from './superfluous-homes.js'

export interface Replacing {
  /** Creates the complete new home, or throws. */
  readonly make: (opened: OpenedHome) => Promise<void>
  /** Closes the old home, if it is open. */
  readonly leave: () => Promise<void>
}

/**
 * Creates a new home, makes it the federation's current one, and removes the old one.
 * @throws Any error of `make`. Nothing has changed in that case.
 */
export function replaceHomeBy(federation: string, { make, leave }: Replacing): Promise<OpenedHome> {
  return changingHomes(async () => {
    const former = await currentHome(federation)
    const home = newHomeName(federation)
    await saveFact(superfluousFact(home), [])
    try {
      const opened: OpenedHome = { home, secret: await plainSecret(home) }
      await make(opened)
      await leave()
      await changeFacts({ [homeFact(federation)]: home, [superfluousFact(former)]: [] }, [
        superfluousFact(home),
      ])
      return opened
    } finally {
      // Removes whichever home is obsolete: the old one, or an incomplete new one.
      await removeHomes().catch(() => {})
    }
  })
}
