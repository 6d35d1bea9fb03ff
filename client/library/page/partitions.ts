/**
 * Reads the encrypted rows of a partition in the order of their positions. In stored rows, `shelf` is the partition and
 * `place` is the position.
 */
import type { MessageRow, PageDatabase } from './database.js'

/** A partition of a table, identified by the blinded names of the table (`space`) and of the partition (`shelf`). */
export interface BlindedPartitionId {
  readonly space: string
  readonly shelf: string
}

/** The largest count that `IDBCursor.advance` accepts. */
const advanceMax = 2 ** 32 - 1

/**
 * Returns the key range of the positions from `lowest` up to, but not including, `before`.
 * @param before Must be above `lowest`, because IndexedDB throws for an empty range.
 */
export function keyRangeOfPositions(
  { space, shelf: partition }: BlindedPartitionId,
  lowest: number,
  before: number,
): IDBKeyRange {
  return IDBKeyRange.bound([space, partition, lowest], [space, partition, before], false, true)
}

/**
 * Returns the last `limit` rows of a range, highest position first. To avoid a callback for each row, it finds the
 * first of them with a cursor, and then reads them all at once.
 * @returns More than `limit` rows if several share the lowest returned position.
 */
export function readLastRows(
  database: PageDatabase,
  partition: BlindedPartitionId,
  lowest: number,
  before: number,
  limit: number,
): Promise<MessageRow[]> {
  const range = keyRangeOfPositions(partition, lowest, before)
  return database.withConnectionRetry((connection) => {
    const index = connection.transaction('messages').objectStore('messages').index('places')
    return new Promise((resolve, reject) => {
      const readFrom = (first: IDBValidKey) => {
        const request = index.getAll(IDBKeyRange.bound(first, range.upper, false, range.upperOpen))
        request.onerror = () => reject(request.error)
        request.onsuccess = () => resolve(request.result.reverse())
      }
      const request = index.openKeyCursor(range, 'prev')
      let isAtLast = limit === 1
      request.onerror = () => reject(request.error)
      request.onsuccess = () => {
        const { result: cursor } = request
        if (cursor === null) readFrom(range.lower)
        else if (isAtLast) readFrom(cursor.key)
        else {
          isAtLast = true
          cursor.advance(Math.min(limit - 1, advanceMax))
        }
      }
    })
  })
}
