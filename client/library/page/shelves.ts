/** Reads the sealed rows of a shelf by their places. */
import type { MessageRow, PageDatabase } from './database.js'

/** By its blinded names. */
export interface Shelf {
  readonly space: string
  readonly shelf: string
}

/** That IndexedDB takes. */
const advanceMax = 2 ** 32 - 1

/** @param before above `lowest`: IndexedDB throws for a range that could hold nothing */
export function placesOf({ space, shelf }: Shelf, lowest: number, before: number): IDBKeyRange {
  return IDBKeyRange.bound([space, shelf, lowest], [space, shelf, before], false, true)
}

/**
 * By falling place. Instead of calling for each row, the browser says where the last ones begin, and then gives all at once.
 * @returns more than `limit` where several share the place of the last one
 */
export function lastRows(
  database: PageDatabase,
  shelf: Shelf,
  lowest: number,
  before: number,
  limit: number,
): Promise<MessageRow[]> {
  const range = placesOf(shelf, lowest, before)
  return database.use((connection) => {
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
