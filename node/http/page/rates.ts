/** Computes rates per second from samples of counters. */
import type { Figures } from './node-data.js'

export type Growing = 'certificates' | 'stored' | 'requests' | 'cpuMs'

/**
 * Returns the rate per second between each sample and the previous one. It is null for the first sample and after a
 * restart of the node.
 */
export function ratesOf(all: readonly Figures[], what: Growing): (number | null)[] {
  return all.map((one, i) => {
    const before = all[i - 1]
    return before === undefined ? null : rateBetween(before, one, what)
  })
}

/**
 * Returns the rate per second over at least the last `spanMs`, or over all samples if they cover less. Undefined if no
 * rate is known yet.
 */
export function rateOver(
  all: readonly Figures[],
  what: Growing,
  spanMs: number,
): number | undefined {
  const last = all.at(-1)
  if (last === undefined) return undefined
  const first = all.findLast(({ atMs }) => atMs <= last.atMs - spanMs) ?? all[0]
  return first === undefined ? undefined : (rateBetween(first, last, what) ?? undefined)
}

function rateBetween(before: Figures, after: Figures, what: Growing): number | null {
  const seconds = (after.atMs - before.atMs) / 1_000
  const grown = after[what] - before[what]
  return seconds <= 0 || grown < 0 ? null : grown / seconds
}
