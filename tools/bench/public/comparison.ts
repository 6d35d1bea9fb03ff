import { type Row, row } from '../measure.js'
import type { Network, Version } from './network.js'

export interface BenchSetup {
  readonly network: Network
  readonly current: Version
  readonly release: Version
}

/** The same figures for the current build and for the release. */
export interface Comparison<Figures> {
  readonly current: Figures
  readonly release: Figures
}

/** Measures one version after the other, so that they do not compete for the processor. */
export async function compare<Figures>(
  { network, current, release }: BenchSetup,
  measure: (network: Network, version: Version) => Promise<Figures>,
): Promise<Comparison<Figures>> {
  return { current: await measure(network, current), release: await measure(network, release) }
}

/** Returns a function that creates the row for one figure, with the release's figure as its reference. */
export function rowsOf<Key extends string>({ current, release }: Comparison<Record<Key, number>>) {
  return (what: string, key: Key, unit: string, atMost?: number): Row =>
    row(what, current[key], unit, {
      beside: { what: 'with f24a687', value: release[key] },
      ...(atMost !== undefined && { target: { of: 'value', atMost } }),
    })
}
