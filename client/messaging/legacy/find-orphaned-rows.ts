/** Searches a store for the rows that `orphaned-rows.ts` removes. */
import type { MessageStore, RowChange } from '../store/message-store.js'
import { iteratePartitionDescending } from '../store/row-pages.js'
import { updatedMessageKeyOf, updatesPartitionOf } from '../store/update-rows.js'

export async function findOrphanRemovals(store: MessageStore): Promise<RowChange[]> {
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
  return changes
}
