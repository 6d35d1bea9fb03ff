/** Benchmarks checkpoints and proofs, beside the same work without them. */
import { copyFileSync } from 'node:fs'
import { dataPaths } from '../../../node/keys/data-directory.js'
import { createProcessCluster } from '../cluster-processes.js'
import type { Row } from '../measure.js'
import { fillWithSyntheticNames } from '../names.js'
import { type LookupTargets, measureLookups } from './lookups.js'
import { measureMembers } from './members.js'
import { measureSets } from './sets.js'

const parts = {
  members: measureMembers,
  'small-store': () => measureStore({ names: 10_000, ratioMin: 0.8 }),
  'closed-epoch': () => measureStore({ names: 10_000, ratioMin: 0.5, isClosed: true }),
  'large-store': () => measureStore({ names: 1_000_000, ratioMin: 0.5 }, measureSets),
} as const

export const checkpointParts = Object.keys(parts)

export async function benchCheckpoints({
  part = checkpointParts,
}: {
  readonly part?: readonly string[] | undefined
}): Promise<Row[]> {
  const rows: Row[] = []
  for (const [name, measure] of Object.entries(parts)) {
    if (part.includes(name)) rows.push(...(await measure()))
  }
  return rows
}

/** @param measureAfterwards Gets a member's store once the members have stopped. */
async function measureStore(
  targets: LookupTargets,
  measureAfterwards?: typeof measureSets,
): Promise<Row[]> {
  const cluster = await createProcessCluster(4)
  try {
    const { federationId, members } = cluster.genesis.manifest
    const [first = '', ...others] = cluster.directories.map((one) => dataPaths(one).store)
    const homeNode = members[0]?.nodeKey ?? new Uint8Array()
    await fillWithSyntheticNames(first, federationId, homeNode, targets.names)
    for (const other of others.slice(0, 2)) copyFileSync(first, other)
    const lookups = await measureLookups(cluster, targets)
    return [...lookups, ...((await measureAfterwards?.(first, targets.names)) ?? [])]
  } finally {
    await cluster.close()
  }
}
