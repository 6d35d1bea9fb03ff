/**
 * Locks a home database with a passphrase: the home is copied under a new secret that only the passphrase decrypts, and
 * the copy replaces it. The old secret was stored in plain text, and can be recovered from disk as long as its database
 * exists. So that database is deleted, and so is the old home. If the page closes midway, exactly one home is current,
 * and a record tells the next page what to remove.
 */

import { type CopiedHome, copyHomeUnderNewKey, listHomes } from '../../../library/browser.js'
import { currentHomeKey, newHomeName } from './current-home.js'
import { draftEntryNames, migrateDraftsToLocalStorage } from './drafts.js'
import { EncryptedLocalStorage, indexEntryName } from './encrypted-local-storage.js'
import { markStrayHomes, removalMarkKey, removeMarkedHomes, withHomesLock } from './home-cleanup.js'
import {
  generateHomeSecret,
  homeSecretKey,
  type SealedSecret,
  secretScryptCost,
} from './home-secret.js'
import { moveToNewPageStore, savePageValue } from './page-store.js'
import { unsentEntryName } from './unsent-messages.js'

export interface HomeCredentials {
  readonly home: string
  readonly secret: string
}

/**
 * @param former is closed
 * @param seal seals the new secret under the passphrase
 * @returns what takes its place
 * @throws what `copyHomeUnderNewKey` does; then nothing has changed
 */
export async function lockWithPassphrase(
  federation: string,
  former: HomeCredentials,
  seal: (secret: string) => Promise<SealedSecret>,
  onProgress?: (share: number) => void,
): Promise<HomeCredentials> {
  return withHomesLock(() => replaceWithLockedCopy(federation, former, seal, onProgress))
}

async function replaceWithLockedCopy(
  federation: string,
  { home, secret }: HomeCredentials,
  seal: (secret: string) => Promise<SealedSecret>,
  onProgress: ((share: number) => void) | undefined,
): Promise<HomeCredentials> {
  const locked: HomeCredentials = { home: newHomeName(federation), secret: generateHomeSecret() }
  await migrateDraftsToLocalStorage()
  const sealed = await seal(locked.secret)
  await savePageValue(removalMarkKey(locked.home), [])
  try {
    await copyHomeUnderNewKey({
      from: { home, passphrase: secret },
      to: { home: locked.home, passphrase: locked.secret, scryptCost: secretScryptCost },
      onProgress,
      async onCopied(copied) {
        const notes = await copyLocalEntries(locked.home, copied)
        const stored = await listHomes()
        await moveToNewPageStore((values) => {
          for (const [name, content] of [...values]) {
            // Values that belong to the home, such as the time of its last backup, move to the new home's name.
            if (!name.endsWith(` ${home}`)) continue
            values.delete(name)
            values.set(name.slice(0, -home.length) + locked.home, content)
          }
          values.set(currentHomeKey(federation), locked.home)
          values.set(homeSecretKey(locked.home), sealed)
          values.delete(removalMarkKey(locked.home))
          values.set(removalMarkKey(home), notes)
          markStrayHomes(values, stored)
        })
      },
    })
  } finally {
    // Removes whichever home is obsolete: the old one, or an incomplete copy.
    await removeMarkedHomes().catch(() => {})
  }
  return locked
}

/**
 * Re-encrypts drafts and unsent messages for the copied home.
 * @returns The local storage keys of the old home's entries.
 */
async function copyLocalEntries(
  home: string,
  { fromVault, toVault, conversations }: CopiedHome,
): Promise<readonly string[]> {
  const from = new EncryptedLocalStorage(fromVault)
  const to = new EncryptedLocalStorage(toVault)
  const all = from.listStoredEntries([unsentEntryName, ...conversations.flatMap(draftEntryNames)])
  await savePageValue(
    removalMarkKey(home),
    all.map(({ name, number }) => to.blindedStorageKeyOf(name, number)),
  )
  for (const { name, number } of all) {
    if (name === indexEntryName) continue
    const text = from.read(name, number)
    if (text !== undefined && !to.tryWrite(name, text, number)) {
      throw new DOMException('There is no room for what is not sent yet.', 'QuotaExceededError')
    }
  }
  return all.map(({ key }) => key)
}
