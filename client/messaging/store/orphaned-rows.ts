/** Removes the rows that versions up to 0.2.0 left behind when a message was deleted, dismissed or had expired. */

import { amendmentsShelf, targetKeyOf } from './amendment-shelf.js'
import { type Change, type MessageMemory, NothingSavedError } from './message-store.js'
import { rowsOf } from './row-pages.js'

/**
 * The key of a row in `endings` that marks the clean-up as done. The row is in no partition, so no version reads it as
 * an expiry.
 */
const doneKey = 'orphans removed'

/**
 * Removes the orphaned rows. It must be called before a messenger opens the store, and does nothing once it has
 * succeeded.
 */
export async function removeOrphanedRows(memory: MessageMemory): Promise<void> {
  if (await memory.get('endings', doneKey)) return
  const hasContent = async (key: string) => {
    const row = await memory.get('history', key)
    return row !== undefined && !row.isDeleted
  }
  const changes: Change[] = []
  for (const { key: conversation } of await memory.all('conversations')) {
    for await (const row of rowsOf(memory, 'history', amendmentsShelf(conversation))) {
      const target = targetKeyOf(row)
      if (target === undefined || (await hasContent(target))) continue
      changes.push({ table: 'history', remove: row.key }, { table: 'endings', remove: row.key })
    }
  }
  for (const { key } of await memory.all('endings')) {
    if (!(await memory.get('history', key))) changes.push({ table: 'endings', remove: key })
  }
  for (const { key } of await memory.all('files')) {
    if (await hasContent(key)) continue
    changes.push({ table: 'files', remove: key })
    changes.push({ table: 'pieces', shelf: key, removeBelow: Number.MAX_SAFE_INTEGER })
  }
  try {
    await memory.commit([...changes, { table: 'endings', put: { key: doneKey } }])
  } catch (error) {
    // A full disk must not keep the user from reading. The next start tries again.
    if (!(error instanceof NothingSavedError)) throw error
  }
}
