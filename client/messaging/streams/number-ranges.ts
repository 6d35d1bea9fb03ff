/** Pure functions on ascending lists of ranges. */

import type { NumberRange } from '../content/content-extensions.js'

/** Whether two tags may belong to the same content. */
export function doTagsAgree(a: number, b: number): boolean {
  return a === b || a === 0 || b === 0
}

/**
 * Returns the list with a further range. If `previousTag` contradicts the range that ends just before, the two stay apart, so
 * that our next report shows the author that it has used a number twice.
 */
export function withRange(
  ranges: readonly NumberRange[],
  added: NumberRange,
  previousTag = 0,
): NumberRange[] {
  if (containsRange(ranges, added)) return [...ranges]
  const before = ranges.filter(
    ({ last, tag }) => last < added.first - (doTagsAgree(tag, previousTag) ? 1 : 0),
  )
  const after = ranges.filter(({ first }) => first > added.last + 1)
  const joined = [...ranges.slice(before.length, ranges.length - after.length), added]
  const { last, tag } = joined.reduce((a, b) => (b.last > a.last ? b : a))
  return [...before, { first: Math.min(...joined.map(({ first }) => first)), last, tag }, ...after]
}

export function containsRange(
  ranges: readonly NumberRange[],
  inner: Omit<NumberRange, 'tag'>,
): boolean {
  return ranges.some(({ first, last }) => first <= inner.first && inner.last <= last)
}

/** Returns the numbers from `first` to `last` that the list lacks. */
export function missingRanges(
  ranges: readonly NumberRange[],
  first: number,
  last: number,
): NumberRange[] {
  const missing: NumberRange[] = []
  let next = first
  for (const range of [...ranges, { first: last + 1, last }]) {
    const end = Math.min(range.first - 1, last)
    if (next <= end) missing.push({ first: next, last: end, tag: 0 })
    next = Math.max(next, range.last + 1)
  }
  return missing
}

/** Shortens a list by leaving out ranges. The last one stays, because answers extend it downwards. */
export function understated(
  ranges: readonly NumberRange[],
  countMax: number,
): readonly NumberRange[] {
  return ranges.length <= countMax
    ? ranges
    : [...ranges.slice(0, countMax - 1), ...ranges.slice(-1)]
}

/** Shortens a list by joining its lowest ranges, including the numbers between them. */
export function overstated(
  ranges: readonly NumberRange[],
  countMax: number,
): readonly NumberRange[] {
  return ranges
    .slice(-countMax)
    .map((range, i) => (i === 0 ? { ...range, first: ranges[0]?.first ?? 1 } : range))
}

/** Returns the list without some numbers. A range that gets a new end has no tag. */
export function withoutRanges(
  ranges: readonly NumberRange[],
  removed: readonly NumberRange[],
): NumberRange[] {
  return ranges.flatMap(({ first, last, tag }) =>
    missingRanges(removed, first, last).map((rest) =>
      rest.last === last ? { ...rest, tag } : rest,
    ),
  )
}
