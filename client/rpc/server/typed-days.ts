/** Parses calendar days in the parameters of requests and commands. */
import { brief } from '../../../proto/basics/brief.js'
import { dayOf, dayText } from '../../../proto/basics/days.js'
import { UsageError } from '../failures.js'

/** @param typed `2027-01-31` @returns when it begins, in UTC @throws UsageError */
export function typedDayMs(typed: string): number {
  const beginsAtMs = dayMsIn(typed)
  if (beginsAtMs !== undefined) return beginsAtMs
  throw new UsageError(`'${brief(typed)}' is not a valid date. Use the format 2027-01-31.`)
}

/** @returns undefined: it is no day of the calendar */
export function dayMsIn(text: string): number | undefined {
  const timeMs = /^\d{4}-\d\d-\d\d$/.test(text) ? Date.parse(`${text}T00:00:00Z`) : Number.NaN
  // Some calendars go on after the 31st.
  return !Number.isNaN(timeMs) && dayText(dayOf(timeMs)) === text ? timeMs : undefined
}
