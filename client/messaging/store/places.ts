/** Places on shelves and counts of rows, as every memory takes them: databases differ at the edges. */
import type { Row } from './message-store.js'

/** Shelves are read from below `Number.MAX_SAFE_INTEGER`, and numbers above it are not exact. */
export const placeMax = Number.MAX_SAFE_INTEGER - 1

/**
 * @returns 0 for a row that names a shelf and no place; undefined without a shelf
 * @throws RangeError for a place at which no page would find the row
 */
export function placeOnShelf({ shelf, place = 0 }: Row): number | undefined {
  if (shelf === undefined) return undefined
  if (Number.isSafeInteger(place) && place >= 0 && place <= placeMax) return place
  throw new RangeError(`A row has the place ${place}: it is a whole number from 0 to ${placeMax}.`)
}

/** @returns a whole number, 0 for whatever is below 1 */
export function rowCount(limit: number): number {
  return limit >= 1 ? Math.min(Math.floor(limit), placeMax) : 0
}
