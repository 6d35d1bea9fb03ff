/**
 * Homes that nobody needs any more, and those that are not whole yet. Both are noted before anything else happens to them, so
 * that the next page removes what one that ended has left.
 */
import { homeLockName, removeHome } from '../../../library/browser.js'
import { firstHomeName, homeFact } from './current-home.js'
import { secretFact } from './home-secret.js'
import { changeFacts, factsNamed, removeFormerFacts, saveFact } from './page-facts.js'

const superfluous = 'superfluous '
/** Holds which notes of the local storage go with a home. */
export const superfluousFact = (home: string) => superfluous + home

/** Nobody removes a home that another tab is making. */
const changing = 'rookery homes'

/** One tab at a time makes homes, or removes them. */
export async function changingHomes<Result>(work: () => Promise<Result>): Promise<Result> {
  return await navigator.locks.request(changing, {}, work)
}

/** What a change has left, and what it had begun when a page ended. */
export async function removeSuperfluous(): Promise<void> {
  await navigator.locks.request(changing, { ifAvailable: true }, async (lock) => {
    if (lock !== null) await removeHomes()
  })
}

/** Within `changingHomes`. */
export async function removeHomes(): Promise<void> {
  for (const { name, content } of await factsNamed(superfluous)) {
    const home = name.slice(superfluous.length)
    // When this is on the disk, so is what has taken its place.
    await saveFact(name, content)
    await navigator.locks.request(homeLockName(home), { ifAvailable: true }, async (lock) => {
      // A tab that has not noticed has it open. It goes when that one does.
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
