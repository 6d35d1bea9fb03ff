import { type MessageRow, type PageDatabase, waitForTransactionCommit } from './database.js'
import type { BlindedPartitionId } from './partitions.js'

type BlockKey = [space: string, shelf: string, first: number, last: number]

/** Returns the key range of the blocks that begin below the position `before`. */
export function keyRangeOfBlocksBelow(
  { space, shelf }: BlindedPartitionId,
  before: number,
): IDBKeyRange {
  return IDBKeyRange.bound([space, shelf], [space, shelf, before])
}

/**
 * Deletes the whole index, to free space on a full disk.
 * @returns Whether there was anything to delete.
 */
export function clearIndex(database: PageDatabase): Promise<boolean> {
  const clearing = database.withConnectionRetry(async (connection) => {
    const transaction = connection.transaction('texts', 'readwrite')
    const count = transaction.objectStore('texts').count()
    transaction.objectStore('texts').clear()
    await waitForTransactionCommit(transaction)
    return count.result > 0
  })
  return clearing.catch(() => false)
}

/** Deletes the blocks that overlap the positions from `first` to `last`. */
export function deleteOverlappingBlocks(
  blocks: IDBObjectStore,
  shelf: BlindedPartitionId,
  first: number,
  last: number,
  then: () => void = () => {},
): void {
  const request = blocks.openKeyCursor(keyRangeOfBlocksBelow(shelf, last + 1), 'prev')
  request.onsuccess = () => {
    const { result: cursor } = request
    if (cursor === null || (cursor.key as BlockKey)[3] < first) return then()
    blocks.delete(cursor.key)
    cursor.continue()
  }
}

/** The rows of the history that a transaction is about to change. */
export type ChangedRows =
  /** The row with this key, at whatever position it currently has. */
  | { readonly key: IDBValidKey }
  | { readonly shelf: BlindedPartitionId; readonly first: number; readonly last: number }

/**
 * Deletes the blocks that contain changed rows. Call it before the transaction changes the rows: IndexedDB runs
 * requests in order, so this still reads their old positions.
 */
export function invalidateTextBlocks(
  transaction: IDBTransaction,
  changed: readonly ChangedRows[],
): void {
  if (changed.length === 0) return
  const blocks = transaction.objectStore('texts')
  // If there are no blocks, as while a backup is restored, most requests can be skipped.
  const firstBlock = blocks.getAllKeys(null, 1)
  firstBlock.onsuccess = () => {
    if (firstBlock.result.length === 0) return
    for (const change of changed)
      if ('shelf' in change)
        deleteOverlappingBlocks(blocks, change.shelf, change.first, change.last)
  }
  for (const change of changed) {
    if (!('key' in change)) continue
    const request = transaction.objectStore('messages').get(change.key)
    request.onsuccess = () => {
      const row: MessageRow | undefined = request.result
      if (firstBlock.result.length === 0 || row?.shelf === undefined || row.place === undefined)
        return
      deleteOverlappingBlocks(blocks, { space: row.space, shelf: row.shelf }, row.place, row.place)
    }
  }
}
