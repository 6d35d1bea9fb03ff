/** Requests to a cluster node's operator socket. Most of them need a node that runs with `--fault-injection`. */
import { dataPaths } from '../../node/keys/data-directory.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { ClusterError } from './cluster-error.js'
import { isRecord } from './control-protocol.js'

/**
 * Makes a node close and refuse connections with exactly these peers.
 * @param directory the node's data directory
 * @param nodeKeys the peers' node keys, in hex
 * @throws OperatorError if the node refuses, ClusterError if it is not running
 */
export async function setBlockedPeers(
  directory: string,
  nodeKeys: readonly string[],
): Promise<void> {
  const { operatorSocket } = dataPaths(directory)
  const answer = await askOperatorJson(operatorSocket, 'block', { nodes: nodeKeys })
  if (answer === undefined) throw notRunningError(directory)
}

/**
 * Adds the mixnet's nym-nodes at a member.
 * @returns false if the member does not answer yet, or cannot reach one of the nym-nodes
 */
export async function addNymNodes(
  directory: string,
  nymNodes: readonly string[],
): Promise<boolean> {
  const { operatorSocket } = dataPaths(directory)
  try {
    const parameters = { change: 'add', what: nymNodes }
    return (await askOperatorJson(operatorSocket, 'mixnet', parameters)) !== undefined
  } catch {
    return false
  }
}

/**
 * Offsets a node's clock by `aheadMs`.
 * @throws OperatorError if the node refuses, ClusterError if it is not running
 */
export async function setClockOffset(directory: string, aheadMs: number): Promise<void> {
  const { operatorSocket } = dataPaths(directory)
  const answer = await askOperatorJson(operatorSocket, 'clock', { aheadMs })
  if (answer === undefined) throw notRunningError(directory)
}

/** The final or intermediate counts of a load test at one node. */
export interface LoadCounts {
  readonly submitted: number
  readonly certified: number
  /** The registrations that were refused, or whose name went to another owner. */
  readonly refused: number
  /** The median time from submission to answer. Undefined until all registrations are answered. */
  readonly p50Ms: number | undefined
  readonly p99Ms: number | undefined
}

export const emptyLoadCounts: LoadCounts = {
  submitted: 0,
  certified: 0,
  refused: 0,
  p50Ms: undefined,
  p99Ms: undefined,
}

/**
 * Makes a node register synthetic names at a steady rate, and waits until they are decided.
 * @param count the total number of names
 * @throws OperatorError if the node refuses or stops, ClusterError if it is not running
 */
export async function registerSyntheticNames(
  directory: string,
  { count, seconds }: { readonly count: number; readonly seconds: number },
  progress: (loaded: LoadCounts) => void,
  signal: AbortSignal,
): Promise<LoadCounts> {
  const { operatorSocket } = dataPaths(directory)
  // The node rounds rate times seconds down, so a tiny margin keeps a floating-point error from losing one name.
  const parameters = { rate: (count + 1e-6) / seconds, seconds }
  const answer = await askOperatorJson(operatorSocket, 'load', parameters, (report) => {
    // Throwing here closes the connection, which ends the load.
    signal.throwIfAborted()
    progress(parseLoadCounts(report))
  })
  if (answer === undefined) throw notRunningError(directory)
  return parseLoadCounts(answer)
}

function parseLoadCounts(report: unknown): LoadCounts {
  const { submitted, certified, taken, refused, latencyMs } = isRecord(report) ? report : {}
  const latency = isRecord(latencyMs) ? latencyMs : {}
  return {
    submitted: numberOrUndefined(submitted) ?? 0,
    certified: numberOrUndefined(certified) ?? 0,
    refused: (numberOrUndefined(refused) ?? 0) + (numberOrUndefined(taken) ?? 0),
    p50Ms: numberOrUndefined(latency.p50),
    p99Ms: numberOrUndefined(latency.p99),
  }
}

function numberOrUndefined(value: unknown): number | undefined {
  return typeof value === 'number' ? value : undefined
}

function notRunningError(directory: string): ClusterError {
  return new ClusterError(`No node answers in ${directory}.`)
}
