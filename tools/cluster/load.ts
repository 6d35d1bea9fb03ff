/** Submits registrations to a running cluster at a fixed rate, and reports their outcomes. */
import { setTimeout as pause } from 'node:timers/promises'
import { readUnverifiedManifests } from '../../node/membership/genesis-file.js'
import { ClusterError, exitCodes, usageError } from './cluster-error.js'
import type { ClusterPaths } from './cluster-plan.js'
import type { LoadOptions } from './control-protocol.js'
import { cutOffFrom, type PartitionGroups } from './node-names.js'
import { fetchNodeStatus } from './node-status.js'
import { emptyLoadCounts, type LoadCounts, registerSyntheticNames } from './operator-requests.js'
import type { SupervisedNode } from './supervised-node.js'

type JsonObject = Readonly<Record<string, unknown>>

const progressIntervalMs = 1_000
/** The most proof-of-work hashes per second for all nodes together, which is about what one core can do. */
const hashesPerSecondMax = 500_000
/** The longest wait for all nodes to have the same names. */
const sameNamesMsMax = 30_000
const pollIntervalMs = 200

/** The part of `Cluster` that a load test needs. */
export interface LoadedCluster {
  readonly paths: ClusterPaths
  readonly running: readonly SupervisedNode[]
  /** The groups of nodes that can reach each other during a partition. */
  readonly groups: PartitionGroups | undefined
  node(name: string): SupervisedNode
}

/**
 * Submits at a steady rate without waiting for answers, so that a cluster that cannot keep up shows it. Then waits
 * until all running nodes have the same names.
 * @throws ClusterError if no target node is running, OperatorError if a node refuses
 */
export async function runRegistrationLoad(
  cluster: LoadedCluster,
  { rate, seconds, node }: LoadOptions,
  progress: (report: JsonObject) => void,
  signal: AbortSignal,
): Promise<JsonObject> {
  if (!(rate >= 1 && seconds >= 1)) throw usageError('--rate and --for must be at least 1.')
  assertAffordableRate(cluster.paths, rate)
  const targets = selectNodesToLoad(cluster, node)
  const startedMs = performance.now()
  const soFar = new Map<SupervisedNode, LoadCounts>()
  const progressTimer = setInterval(() => {
    if (soFar.size === 0) return
    const second = Math.round((performance.now() - startedMs) / 1_000)
    progress({ second, ...sumLoadCounts([...soFar.values()]) })
  }, progressIntervalMs)
  const total = Math.round(rate * seconds)
  let loaded: LoadCounts[]
  try {
    loaded = await Promise.all(
      targets.map(async (target, i) => {
        const count = evenShareAtIndex(total, targets.length, i)
        if (count === 0) return emptyLoadCounts
        const loadOptions = { count, seconds }
        const onProgress = (counts: LoadCounts) => soFar.set(target, counts)
        return registerSyntheticNames(
          cluster.paths.node(target.name),
          loadOptions,
          onProgress,
          signal,
        ).catch((error: unknown) => {
          signal.throwIfAborted()
          const last = soFar.get(target)
          if (target.state === 'running' && last === undefined) throw error
          // If a node is killed or stops responding under load, its unanswered registrations count as undecided.
          return { ...(last ?? emptyLoadCounts), submitted: count }
        })
      }),
    )
  } finally {
    clearInterval(progressTimer)
  }
  const tookMs = performance.now() - startedMs
  const sum = sumLoadCounts(loaded)
  const compared = nodesReachableFromTargets(cluster, targets)
  const same = await waitForSameNames(compared, cluster.paths, signal)
  return {
    ...sum,
    undecided: sum.submitted - sum.certified - sum.refused,
    perSecond: Math.round((sum.certified / tookMs) * 10_000) / 10,
    p50Ms: largest(loaded.flatMap(({ p50Ms }) => p50Ms ?? [])),
    p99Ms: largest(loaded.flatMap(({ p99Ms }) => p99Ms ?? [])),
    ...same,
    compared: compared.map(({ name }) => name),
    isWell: same.sameNames && sum.certified === sum.submitted,
  }
}

/**
 * Checks that the nodes can compute the proofs of work at this rate. Normally the owners of names do that, but in a
 * load test the nodes play the owners in addition to their own work.
 */
function assertAffordableRate({ genesis: path }: ClusterPaths, rate: number): void {
  const [genesis] = readUnverifiedManifests(path)
  const bits = genesis?.manifest.policy.admissionBits ?? 0
  if (rate * 2 ** bits <= hashesPerSecondMax) return
  throw usageError(
    `A registration needs ${bits} bits of proof of work in this cluster, too much for --rate ${rate}. ` +
      'Use a lower --rate, or a new cluster: rookery-cluster up --admission-bits 8 --data NEW',
  )
}

function selectNodesToLoad(
  cluster: LoadedCluster,
  node: string | undefined,
): readonly SupervisedNode[] {
  if (node !== undefined) {
    const target = cluster.node(node)
    if (target.state === 'running') return [target]
    throw new ClusterError(`${target.name} is not running.`, exitCodes.usage)
  }
  const targets = cluster.running.filter(({ role }) => role === 'member')
  if (targets.length > 0) return targets
  throw new ClusterError('No member is running.', exitCodes.usage)
}

/** Returns one target's share of `total`. The shares are even, and the first targets take the remainder. */
function evenShareAtIndex(total: number, count: number, index: number): number {
  return Math.floor(total / count) + (index < total % count ? 1 : 0)
}

function sumLoadCounts(all: readonly LoadCounts[]) {
  const sum = (key: 'submitted' | 'certified' | 'refused') =>
    all.reduce((total, one) => total + one[key], 0)
  return { submitted: sum('submitted'), certified: sum('certified'), refused: sum('refused') }
}

function largest(values: readonly number[]): number | undefined {
  return values.length === 0 ? undefined : Math.max(...values)
}

/**
 * Returns the running nodes that can have received the submitted names. During a partition, these are the nodes in the
 * same group as a target.
 */
function nodesReachableFromTargets(
  { running, groups }: LoadedCluster,
  targets: readonly SupervisedNode[],
) {
  return running.filter(({ name }) => {
    const unreachable = cutOffFrom(name, groups)
    return targets.some((target) => !unreachable.includes(target.name))
  })
}

/** Waits until all the nodes report the same names root and number of certificates. */
async function waitForSameNames(
  nodes: readonly SupervisedNode[],
  paths: ClusterPaths,
  signal: AbortSignal,
) {
  const startedMs = performance.now()
  for (;;) {
    const statuses = await Promise.all(nodes.map(({ name }) => fetchNodeStatus(paths.node(name))))
    const sameNamesMs = Math.round(performance.now() - startedMs)
    const roots = new Set(statuses.map((status) => status?.namesRoot))
    const counts = new Set(statuses.map((status) => status?.certificates))
    if (roots.size === 1 && counts.size === 1 && !roots.has(undefined)) {
      return { sameNames: true, sameNamesMs }
    }
    if (sameNamesMs > sameNamesMsMax) return { sameNames: false, sameNamesMs }
    await pause(pollIntervalMs, undefined, { signal })
  }
}
