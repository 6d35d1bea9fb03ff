/**
 * Locks a home database with a passphrase: the home is copied under a new secret that only the passphrase decrypts, and
 * the copy replaces it. The old secret was stored in plain text, and can be recovered from disk as long as its database
 * exists. So that database is deleted, and so is the old home. If the page closes midway, exactly one home is current,
 * and a record tells the next page what to remove.
 */

import { type CopiedHome, copyHome, listHomes } from '../../../library/browser.js'
import { homeFact, newHomeName } from './current-home.js'
import { draftNames, takeFormerDrafts } from './drafts.js'
import { newSecret, type SealedSecret, secretFact, secretScryptCost } from './home-secret.js'
import { moveFacts, saveFact } from './page-facts.js'
import { namesNote, SealedNotes } from './sealed-notes.js'
import { changingHomes, noteStrayHomes, removeHomes, superfluousFact } from './superfluous-homes.js'
import { unsentNote } from './unsent-texts.js'

export interface OpenedHome {
  readonly home: string
  readonly secret: string
}

/**
 * @param former is closed
 * @param seal seals the new secret under the passphrase
 * @returns what takes its place
 * @throws what `copyHome` does; then nothing has changed
 */
export async function lockHome(
  federation: string,
  former: OpenedHome,
  seal: (secret: string) => Promise<SealedSecret>,
  onProgress?: (share: number) => void,
): Promise<OpenedHome> {
  return changingHomes(() => replaceHome(federation, former, seal, onProgress))
}

async function replaceHome(
  federation: string,
  { home, secret }: OpenedHome,
  seal: (secret: string) => Promise<SealedSecret>,
  onProgress: ((share: number) => void) | undefined,
): Promise<OpenedHome> {
  const locked: OpenedHome = { home: newHomeName(federation), secret: newSecret() }
  await takeFormerDrafts()
  const sealed = await seal(locked.secret)
  await saveFact(superfluousFact(locked.home), [])
  try {
    await copyHome({
      from: { home, passphrase: secret },
      to: { home: locked.home, passphrase: locked.secret, scryptCost: secretScryptCost },
      onProgress,
      async onCopied(copied) {
        const notes = await copyNotes(locked.home, copied)
        const stored = await listHomes()
        await moveFacts((facts) => {
          for (const [name, content] of [...facts]) {
            // Values that belong to the home, such as the time of its last backup, move to the new home's name.
            if (!name.endsWith(` ${home}`)) continue
            facts.delete(name)
            facts.set(name.slice(0, -home.length) + locked.home, content)
          }
          facts.set(homeFact(federation), locked.home)
          facts.set(secretFact(locked.home), sealed)
          facts.delete(superfluousFact(locked.home))
          facts.set(superfluousFact(home), notes)
          noteStrayHomes(facts, stored)
        })
      },
    })
  } finally {
    // Removes whichever home is obsolete: the old one, or an incomplete copy.
    await removeHomes().catch(() => {})
  }
  return locked
}

/**
 * Re-encrypts drafts and unsent messages for the copied home.
 * @returns The local storage keys of the old home's entries.
 */
async function copyNotes(
  home: string,
  { fromVault, toVault, conversations }: CopiedHome,
): Promise<readonly string[]> {
  const from = new SealedNotes(fromVault)
  const to = new SealedNotes(toVault)
  const all = from.all([unsentNote, ...conversations.flatMap(draftNames)])
  await saveFact(
    superfluousFact(home),
    all.map(({ name, number }) => to.keyOf(name, number)),
  )
  for (const { name, number } of all) {
    if (name === namesNote) continue
    const text = from.read(name, number)
    if (text !== undefined && !to.write(name, text, number)) {
      throw new DOMException('There is no room for what is not sent yet.', 'QuotaExceededError')
    }
  }
  return all.map(({ key }) => key)
}
