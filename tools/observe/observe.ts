/** Runs a soak test over four recording nodes, and reports what each node can conclude on its own. */
import { mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Cluster } from '../cluster/cluster.js'
import type { NodeOverview } from '../cluster/node-status.js'
import { generateUserNames, type SoakPlan } from '../soak/plan.js'
import { runSoakTest, type SoakOptions, type SoakResult } from '../soak/soak.js'
import { type DiskFindings, scanDatabasesForLinkableData } from './disk.js'
import { inferContactPairs, type LinkedNames, type NamePair, sortedNamePair } from './link-names.js'
import { collectObservations, type NodeObservations } from './observations.js'
import { readRecording } from './recording.js'

export type ObserveOptions = Omit<SoakOptions, 'recordsIn' | 'beforeEnd' | 'isLively'>

export interface NodeFindings extends LinkedNames {
  readonly node: string
  /** The columns on the node's disk that reveal an activity count or an exact time for a named user. */
  readonly exact: readonly string[]
  /** The number of file downloads from this node, counting repeated downloads of a file. */
  readonly filesTaken: number
  /** The number of requests since the node last started. */
  readonly requests: {
    readonly recorded: number
    /** The node's own count, taken before and after the recording was read. */
    readonly counted: readonly [number, number]
  }
}

export interface ObservedSoakResult {
  /**
   * The true contacts according to the plan, which the nodes do not know: pairs who write to each other or share a
   * group.
   */
  readonly truth: ReadonlySet<NamePair>
  readonly nodes: readonly NodeFindings[]
  readonly run: SoakResult
}

export async function runSoakAndAnalyseNodes(options: ObserveOptions): Promise<ObservedSoakResult> {
  const recordsIn = join(options.directory, 'records')
  mkdirSync(recordsIn, { recursive: true, mode: 0o700 })
  let nodeData: readonly NodeData[] = []
  const beforeEnd = async (cluster: Cluster) => {
    nodeData = await collectNodeData(cluster, recordsIn, new Set(generateUserNames(options.users)))
  }
  const run = await runSoakTest({ ...options, recordsIn, beforeEnd, isLively: true })
  const truth = plannedContactPairsOf(run.plan)
  const nodes = nodeData.map(({ node, seen, disk, counted }) => ({
    ...inferContactPairs([...seen.facts, ...disk.facts]),
    node,
    exact: disk.exact,
    filesTaken: seen.takes.length,
    requests: { recorded: seen.requests, counted },
  }))
  return { truth, nodes, run }
}

interface NodeData {
  readonly node: string
  readonly seen: NodeObservations
  readonly disk: DiskFindings
  readonly counted: readonly [number, number]
}

function sqliteFilesIn(data: string): readonly string[] {
  const files = readdirSync(data).filter((name) => name.endsWith('.sqlite'))
  return files.map((name) => join(data, name))
}

async function collectNodeData(
  cluster: Cluster,
  recordsIn: string,
  names: ReadonlySet<string>,
): Promise<NodeData[]> {
  const before = await cluster.overview()
  const seen = before.nodes.map(({ name, data }) => ({
    seen: collectObservations(readRecording(join(recordsIn, `${name}.jsonl`))),
    disk: scanDatabasesForLinkableData(sqliteFilesIn(data), names),
  }))
  const after = await cluster.overview()
  return before.nodes.map((node, i) => ({
    ...(seen[i] as (typeof seen)[number]),
    node: node.name,
    counted: [requestCountOf(node), requestCountOf(after.nodes[i])],
  }))
}

function requestCountOf(node: NodeOverview | undefined): number {
  const { requests } = (node?.status ?? {}) as { readonly requests?: { readonly requests: number } }
  if (requests === undefined) throw new Error(`${node?.name} does not say how it is.`)
  return requests.requests
}

export function plannedContactPairsOf({ users, groups }: SoakPlan): Set<NamePair> {
  const written = users.flatMap(({ name, texts }) =>
    texts.flatMap(({ kind, to }) => (kind === 'pair' ? [sortedNamePair(name, to)] : [])),
  )
  const together = groups.flatMap(({ members }) =>
    members.flatMap((a, i) => members.slice(i + 1).map((b) => sortedNamePair(a, b))),
  )
  return new Set([...written, ...together])
}
