/** Months as numbers, for what names may do only so often. */

/** In UTC: years * 12 + months. */
export function monthOf(timeMs: number): number {
  const date = new Date(timeMs)
  return date.getUTCFullYear() * 12 + date.getUTCMonth()
}

/** Returns when the month of this time began, in UTC. */
export function monthStartMs(timeMs: number): number {
  const date = new Date(timeMs)
  return Date.UTC(date.getUTCFullYear(), date.getUTCMonth())
}
