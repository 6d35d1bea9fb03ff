/** Calendar months in UTC, for monthly limits per name. */

/** Returns the UTC month of a time as a number: year * 12 + month. */
export function utcMonthIndexOf(timeMs: number): number {
  const date = new Date(timeMs)
  return date.getUTCFullYear() * 12 + date.getUTCMonth()
}

/** Returns when the month of this time began, in UTC. */
export function monthStartMs(timeMs: number): number {
  const date = new Date(timeMs)
  return Date.UTC(date.getUTCFullYear(), date.getUTCMonth())
}
