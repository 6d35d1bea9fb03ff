/** Computes rates per second from samples of counters. */
import type { Figures } from './node-data.js'

export type CounterName = 'certificates' | 'stored' | 'requests' | 'cpuMs'

/**
 * Returns the rate per second between each sample and the previous one. It is null for the first sample and after a
 * restart of the node.
 */
export function perSecondRateSeries(
  samples: readonly Figures[],
  counter: CounterName,
): (number | null)[] {
  return samples.map((one, i) => {
    const before = samples[i - 1]
    return before === undefined ? null : perSecondRateBetween(before, one, counter)
  })
}

/**
 * Returns the rate per second over at least the last `spanMs`, or over all samples if they cover less. Undefined if no
 * rate is known yet.
 */
export function perSecondRateOverLastSpan(
  samples: readonly Figures[],
  counter: CounterName,
  spanMs: number,
): number | undefined {
  const last = samples.at(-1)
  if (last === undefined) return undefined
  const first = samples.findLast(({ atMs }) => atMs <= last.atMs - spanMs) ?? samples[0]
  return first === undefined ? undefined : (perSecondRateBetween(first, last, counter) ?? undefined)
}

function perSecondRateBetween(
  before: Figures,
  after: Figures,
  counter: CounterName,
): number | null {
  const seconds = (after.atMs - before.atMs) / 1_000
  const increase = after[counter] - before[counter]
  return seconds <= 0 || increase < 0 ? null : increase / seconds
}
