/** Day numbers: days since 1970 in UTC, which all members count alike. */

export const dayMs = 86_400_000

/**
 * Returns the number of the UTC day that contains a time.
 * @param timeMs Milliseconds since 1970.
 */
export function utcDayNumberOf(timeMs: number): number {
  return Math.floor(timeMs / dayMs)
}

/** Formats a day number as an ISO date such as `2026-12-24`, which is unambiguous in every language. */
export function formatDayAsIsoDate(day: number): string {
  // biome-ignore lint/style/noRestrictedGlobals: it writes a day that it is given, and reads no clock.
  const date = new Date(day * dayMs)
  return Number.isNaN(date.getTime()) ? `day ${day}` : date.toISOString().slice(0, 10)
}
