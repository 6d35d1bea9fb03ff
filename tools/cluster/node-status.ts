/** Fetches a node's status, and interprets the fields that the cluster's table and summaries need. */
import { dataPaths } from '../../node/keys/data-directory.js'
import { askOperatorJson } from '../../node/operator/client.js'
import { isRecord } from './control-protocol.js'
import type { Row } from './table.js'
import { formatAge } from './table.js'

type JsonObject = Readonly<Record<string, unknown>>

/** One node in the cluster's response to `status`. */
export interface NodeOverview {
  readonly name: string
  readonly role: 'member' | 'mirror'
  readonly state: string
  readonly pid: number | undefined
  readonly event: string
  readonly eventAtMs: number
  readonly data: string
  readonly log: string
  /** The status that the node itself reports. Undefined if it is not running or does not answer. */
  readonly status: JsonObject | undefined
}

/**
 * The timeout of a status request, so that an overloaded node, or one paused in a debugger, does not block the caller.
 */
const answerMsMax = 5_000

/** Returns a node's status, or undefined if no node runs in the directory or it does not answer in time. */
export async function fetchNodeStatus(directory: string): Promise<JsonObject | undefined> {
  const { operatorSocket } = dataPaths(directory)
  let timer: NodeJS.Timeout | undefined
  const timeout = new Promise<undefined>((resolve) => {
    timer = setTimeout(resolve, answerMsMax, undefined)
  })
  const asked = askOperatorJson(operatorSocket, 'status').catch(() => undefined)
  try {
    return await Promise.race([asked, timeout])
  } finally {
    clearTimeout(timer)
  }
}

/** Returns whether a node is running and serving, reaches a quorum, and has the same names as the other members. */
export function isNodeHealthy({ state, status }: Pick<NodeOverview, 'state' | 'status'>): boolean {
  const serves = state === 'running' && status?.state === 'serving'
  return serves && isSynced(status) !== false && isConnectedToQuorum(status)
}

/** Returns whether the node and the members that it is connected to form a quorum. */
export function isConnectedToQuorum({ role, quorum, peers }: JsonObject): boolean {
  if (typeof quorum !== 'number' || !Array.isArray(peers)) return true
  const members = peers.filter(
    (peer) => isRecord(peer) && typeof peer.member === 'number' && peer.connected === true,
  )
  return members.length + (role === 'mirror' ? 0 : 1) >= quorum
}

/**
 * Returns whether a node is synced, or undefined if it does not say. A single-node federation has no peer to compare
 * with.
 */
export function isSynced(status: JsonObject | undefined): boolean | undefined {
  return typeof status?.synced === 'boolean' ? status.synced : undefined
}

/**
 * Converts a node's overview to a table row.
 * @param others the number of other nodes in the cluster
 */
export function nodeTableRowOf(node: NodeOverview, others: number, nowMs: number): Row {
  const { name, pid, state, status, event, eventAtMs } = node
  const count = (key: string): number | undefined => {
    const value = status?.[key]
    return typeof value === 'number' ? value : undefined
  }
  const synced = isSynced(status)
  return {
    name,
    pid,
    state,
    role: formatRoleAndVoting(node),
    epoch: count('epoch'),
    peers: formatConnectedPeerCount(status, others),
    synced: synced === undefined ? undefined : synced ? 'yes' : 'no',
    names: count('names'),
    undecided: count('undecided'),
    mixnet: typeof status?.mixnet === 'string' ? status.mixnet : undefined,
    event: `${event}, ${formatAge(nowMs - eventAtMs)}`,
  }
}

function formatRoleAndVoting({ role, status }: NodeOverview): string {
  return role === 'member' && typeof status?.voting === 'string' ? 'member, not voting' : role
}

function formatConnectedPeerCount(
  status: JsonObject | undefined,
  others: number,
): string | undefined {
  const { peers } = status ?? {}
  if (!Array.isArray(peers)) return undefined
  const connected = peers.filter((peer) => isRecord(peer) && peer.connected === true)
  return `${connected.length}/${others}`
}
