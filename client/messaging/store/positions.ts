/**
 * Normalizes row positions and page sizes for all store implementations, because databases differ in the edge cases.
 */
import type { Row } from './rows/row.js'

/**
 * The highest valid position. Partitions are read from below `Number.MAX_SAFE_INTEGER`, above which numbers are not
 * exact.
 */
export const positionMax = Number.MAX_SAFE_INTEGER - 1

/**
 * Returns a row's position in its partition: 0 if it states none, and undefined if it is in no partition.
 * @throws RangeError for a position at which no page would find the row
 */
export function positionInPartition({ shelf, place = 0 }: Row): number | undefined {
  if (shelf === undefined) return undefined
  // SQLite refuses minus zero in a column of integers.
  if (Number.isSafeInteger(place) && place >= 0 && place <= positionMax) return Math.abs(place)
  throw new RangeError(
    `A row has the place ${place}: it is a whole number from 0 to ${positionMax}.`,
  )
}

/** Converts a page limit to an integer. Any limit below 1 becomes 0. */
export function normalizePageLimit(limit: number): number {
  return limit >= 1 ? Math.min(Math.floor(limit), positionMax) : 0
}
