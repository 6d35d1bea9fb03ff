/** Formats times and durations for people to read. */
import { countWithNoun } from './count-with-noun.js'

/**
 * Formats a time as ISO 8601. A time from another party may be out of range for a Date, and is then shown as a number.
 */
export function showTime(timeMs: number): string {
  // biome-ignore lint/style/noRestrictedGlobals: This formats a given time, and reads no clock.
  const date = new Date(timeMs)
  return Number.isNaN(date.getTime()) ? `${timeMs} ms after 1970` : date.toISOString()
}

const units: readonly (readonly [name: string, ms: number])[] = [
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
]

/**
 * Formats a duration, rounded up, in the largest unit that fits into it at least twice: `45 seconds`, `36 hours`,
 * `30 days`.
 */
export function showDuration(durationMs: number): string {
  const unit = units.find(([, ms]) => durationMs >= 2 * ms)
  const [name, ms] = unit ?? ['second', 1_000]
  return countWithNoun(Math.ceil(durationMs / ms), name)
}

const wholeUnits = [
  ['week', 604_800_000],
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1_000],
] as const

/** Expresses a duration in the largest unit that divides it evenly. */
export function toLargestWholeUnit(ms: number): {
  readonly count: number
  readonly unit: (typeof wholeUnits)[number][0]
} {
  const [unit, unitMs] = wholeUnits.find(([, length]) => ms >= length && ms % length === 0) ?? [
    'second',
    1_000,
  ]
  return { count: Math.round(ms / unitMs), unit }
}
