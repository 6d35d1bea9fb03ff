import { createResultRow, type Row } from '../measure.js'
import type { InstalledBuild, Network } from './network.js'

export interface BenchSetup {
  readonly network: Network
  readonly current: InstalledBuild
  readonly release: InstalledBuild
}

/** The same figures for the current build and for the release. */
export interface CurrentAndRelease<Figures> {
  readonly current: Figures
  readonly release: Figures
}

/** Measures one version after the other, so that they do not compete for the processor. */
export async function measureCurrentAndRelease<Figures>(
  { network, current, release }: BenchSetup,
  measure: (network: Network, version: InstalledBuild) => Promise<Figures>,
): Promise<CurrentAndRelease<Figures>> {
  return { current: await measure(network, current), release: await measure(network, release) }
}

/** Returns a function that creates the row for one figure, with the release's figure as its reference. */
export function createComparisonRowFactory<Key extends string>({
  current,
  release,
}: CurrentAndRelease<Record<Key, number>>) {
  return (what: string, key: Key, unit: string, atMost?: number): Row =>
    createResultRow(what, current[key], unit, {
      beside: { what: 'with f24a687', value: release[key] },
      ...(atMost !== undefined && { target: { of: 'value', atMost } }),
    })
}
