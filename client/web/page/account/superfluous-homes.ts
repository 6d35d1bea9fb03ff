/**
 * Removes home databases that are obsolete or incomplete. A home is recorded for removal before it is created or
 * replaced, so that the next page can clean up after one that closed midway.
 */
import { homeLockName, removeHome } from '../../../library/browser.js'
import { firstHomeName, homeFact } from './current-home.js'
import { secretFact } from './home-secret.js'
import { changeFacts, factsNamed, removeFormerFacts, saveFact } from './page-facts.js'

const superfluous = 'superfluous '
/**
 * Returns the page store key that marks a home for removal. Its value lists the local storage keys to remove with the
 * home.
 */
export const superfluousFact = (home: string) => superfluous + home

/** The name of the Web Lock that keeps a tab from removing a home that another tab is still creating. */
const changing = 'rookery homes'

/** Runs `work` under the lock that lets only one tab at a time create or remove homes. */
export async function changingHomes<Result>(work: () => Promise<Result>): Promise<Result> {
  return await navigator.locks.request(changing, {}, work)
}

/** Removes the homes left over from a finished or interrupted replacement, unless another tab is changing homes. */
export async function removeSuperfluous(): Promise<void> {
  await navigator.locks.request(changing, { ifAvailable: true }, async (lock) => {
    if (lock !== null) await removeHomes()
  })
}

/** Removes all homes that are marked for removal. The caller must hold the lock of `withHomesLock`. */
export async function removeHomes(): Promise<void> {
  for (const { name, content } of await factsNamed(superfluous)) {
    const home = name.slice(superfluous.length)
    // Rewriting the mark flushes earlier writes: once it is on disk, so is the home that replaces this one.
    await saveFact(name, content)
    await navigator.locks.request(homeLockName(home), { ifAvailable: true }, async (lock) => {
      // A tab that has not noticed the replacement still has this home open. It is removed after that tab has closed.
      if (lock === null) return
      await removeHome(home)
      for (const key of content as readonly string[]) localStorage.removeItem(key)
      await changeFacts({}, [name, secretFact(home)])
    })
  }
  await removeFormerFacts()
}

/**
 * Notes those that no federation refers to, and forgets what opens them. Earlier versions left them when a page ended while it
 * opened a backup.
 * @param stored as `listHomes` has them
 */
export function noteStrayHomes(facts: Map<string, unknown>, stored: readonly string[]): void {
  const secret = secretFact('')
  const opened = [...facts.keys()].filter((name) => name.startsWith(secret))
  for (const home of [...stored, ...opened.map((name) => name.slice(secret.length))]) {
    const federation = /^chat-([0-9a-f]{16})(-|$)/.exec(home)?.[1]
    if (federation === undefined) continue
    if (home === (facts.get(homeFact(federation)) ?? firstHomeName(federation))) continue
    facts.delete(secretFact(home))
    if (!facts.has(superfluousFact(home))) facts.set(superfluousFact(home), [])
  }
}
