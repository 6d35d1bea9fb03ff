/** Parses calendar days in the parameters of requests and commands. */

import { formatDayAsIsoDate, utcDayNumberOf } from '../../../proto/basics/days.js'
import { truncateMiddle } from '../../../proto/basics/truncate.js'
import { UsageError } from '../failures.js'

/**
 * Parses a date.
 * @param typed A date such as `2027-01-31`.
 * @returns The start of that day in UTC.
 * @throws UsageError
 */
export function parseDayMs(typed: string): number {
  const beginsAtMs = tryParseDayMs(typed)
  if (beginsAtMs !== undefined) return beginsAtMs
  throw new UsageError(`'${truncateMiddle(typed)}' is not a valid date. Use the format 2027-01-31.`)
}

/** Returns the start of the day in UTC, or undefined if the text is not a valid date. */
export function tryParseDayMs(text: string): number | undefined {
  const timeMs = /^\d{4}-\d\d-\d\d$/.test(text) ? Date.parse(`${text}T00:00:00Z`) : Number.NaN
  // `Date.parse` may roll a date such as 31 February over into the next month, so check the round trip.
  return !Number.isNaN(timeMs) && formatDayAsIsoDate(utcDayNumberOf(timeMs)) === text
    ? timeMs
    : undefined
}
