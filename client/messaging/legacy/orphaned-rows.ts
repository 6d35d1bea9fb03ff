/** Removes the rows that versions up to 0.2.0 left behind when a message was deleted, dismissed or had expired. */

import { type MessageStore, NothingSavedError, type RowChange } from '../store/message-store.js'
import { iteratePartitionDescending } from '../store/row-pages.js'
import { updatedMessageKeyOf, updatesPartitionOf } from '../store/update-rows.js'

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
  const hasContent = async (key: string) => {
    const row = await store.get('history', key)
    return row !== undefined && !row.isDeleted
  }
  const changes: RowChange[] = []
  for (const { key: conversation } of await store.all('conversations')) {
    for await (const row of iteratePartitionDescending(
      store,
      'history',
      updatesPartitionOf(conversation),
    )) {
      const target = updatedMessageKeyOf(row)
      if (target === undefined || (await hasContent(target))) continue
      changes.push({ table: 'history', remove: row.key }, { table: 'endings', remove: row.key })
    }
  }
  for (const { key } of await store.all('endings')) {
    if (!(await store.get('history', key))) changes.push({ table: 'endings', remove: key })
  }
  for (const { key } of await store.all('files')) {
    if (await hasContent(key)) continue
    changes.push({ table: 'files', remove: key })
    changes.push({ table: 'pieces', shelf: key, removeBelow: Number.MAX_SAFE_INTEGER })
  }
  try {
    await store.commit([...changes, { table: 'endings', put: { key: doneKey } }])
  } catch (error) {
    // A full disk must not keep the user from reading. The next start tries again.
    if (!(error instanceof NothingSavedError)) throw error
  }
}
