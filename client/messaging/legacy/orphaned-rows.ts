/** Removes the rows that versions up to 0.2.0 left behind when a message was deleted, dismissed or had expired. */

import { type MessageStore, NothingSavedError } from '../store/message-store.js'

/**
 * The key of a row in `endings` that marks the clean-up as done. The row is in no partition, so no version reads it as
 * an expiry.
 */
const doneKey = 'orphans removed'

/**
 * Removes the orphaned rows. It must be called before a messenger opens the store, and does nothing once it has
 * succeeded.
 */
export async function removeOrphanedRows(store: MessageStore): Promise<void> {
  if (await store.get('endings', doneKey)) return
  // A new store is empty, and need not load the search.
  const tables = await Promise.all([
    store.all('conversations'),
    store.all('endings'),
    store.all('files'),
  ])
  const changes =
    tables.flat().length > 0
      ? await (await import('./find-orphaned-rows.js')).findOrphanRemovals(store)
      : []
  try {
    await store.commit([...changes, { table: 'endings', put: { key: doneKey } }])
  } catch (error) {
    // A full disk must not keep the user from reading. The next start tries again.
    if (!(error instanceof NothingSavedError)) throw error
  }
}
