/** Handles the operator's `mixnet` command, which lists, adds and removes nodes of the federation's own mixnet. */
import { base58 } from '@scure/base'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import { isHostNameOrIpAddress } from '../../proto/members/nym-node-list.js'
import { OperatorError } from '../operator/protocol.js'
import type { OperatorArguments } from '../operator/server.js'
import type { MixnetService } from './mixnet-service.js'
import {
  assertPublicAddress,
  endpointFromSignedHostInfo,
  fetchRoleAndPorts,
  formatEndpoint,
  NymNodeError,
  readHostInformation,
} from './nym-node-client.js'
import type { KnownNymNode, NymNodeEndpoint } from './nym-node-lists.js'
import { describeMissingNodes } from './topology.js'

/** One line of `rookery-node mixnet list`. */
export interface NymNodeLine {
  /** The identity key in base58, as Nym displays it. */
  readonly identity: string
  /** The node's role, or null until it has answered this node. */
  readonly role: 'mix' | 'gateway' | null
  /** The node's mix layer, or null if it currently has none. */
  readonly layer: number | null
  /** The node's HTTP endpoints, each as `HOST:PORT`. */
  readonly at: readonly string[]
  /** The node keys of the members that list this nym-node. */
  readonly namedBy: readonly string[]
  /** The performance that members report, from 0 to 1. */
  readonly performance: number | null
  /** The packets received and sent per second over the last few seconds. `dropped` is a total. */
  readonly received: number | null
  readonly sent: number | null
  readonly dropped: number | null
  /** A description of the node's problem, if it has one. */
  readonly fault: string | null
}

export interface MixnetAnswer {
  readonly epoch: number
  readonly keyRotation: number
  readonly nodes: readonly NymNodeLine[]
  readonly notes: readonly string[]
}

/**
 * Applies the change that the operator asked for, if any, and returns the list of nodes.
 * @throws OperatorError
 */
export async function handleMixnetCommand(
  service: MixnetService,
  args: OperatorArguments,
): Promise<MixnetAnswer> {
  const { change, what } = args
  const items = Array.isArray(what) ? what.map(String) : []
  try {
    if (change === 'add') {
      const results = await Promise.allSettled(
        items.map((item) => addNymNodeToOwnList(service, item)),
      )
      assertAllAdded(results)
    }
    if (change === 'remove') for (const item of items) removeNymNodesFromOwnList(service, item)
  } finally {
    // Publish even after an error, because other items may have been applied.
    if (change !== 'list') service.broadcastOwnList()
  }
  if (change === 'add') await service.waitForRunningChecks()
  return buildMixnetListAnswer(service)
}

/**
 * Checks that all nodes were added.
 * @throws OperatorError with the messages of all that failed
 */
function assertAllAdded(results: readonly PromiseSettledResult<void>[]): void {
  const faults = results.flatMap((one) => (one.status === 'rejected' ? [one.reason as Error] : []))
  const bug = faults.find((fault) => !(fault instanceof OperatorError))
  if (bug !== undefined) throw bug
  if (faults.length === 0) return
  const rest = results.length > faults.length ? ['The others were added.'] : []
  throw new OperatorError([...faults.map(({ message }) => message), ...rest].join(' '))
}

/**
 * Adds a nym-node to this member's list. The node is queried first, so that an unusable one is never announced to
 * others.
 */
async function addNymNodeToOwnList(service: MixnetService, text: string): Promise<void> {
  const endpoint = parseEndpoint(text)
  if (isLoopback(endpoint.host) && !service.isLocal) {
    throw new OperatorError(
      `Other members cannot reach a node at ${formatEndpoint(endpoint)}. Use an address that they can reach.`,
    )
  }
  try {
    const host = await readHostInformation(endpoint)
    if (!service.isLocal) assertPublicAddress(host)
    const { isGateway } = await fetchRoleAndPorts(endpointFromSignedHostInfo(host, endpoint))
    service.lists.addOrUpdateInOwnList({ identity: host.identity, isGateway, ...endpoint })
  } catch (error) {
    throw error instanceof NymNodeError ? new OperatorError(error.message) : error
  }
}

/**
 * Removes the nym-nodes that match `text` from this member's list.
 * @throws OperatorError if none matches, or only other members list them
 */
function removeNymNodesFromOwnList(service: MixnetService, text: string): void {
  const matching = service.lists.nodes.filter((one) => matchesEndpointOrKeyPrefix(one, text))
  if (matching.length === 0) throw new OperatorError(`The mixnet has no node ${text}.`)
  const removed = matching.filter(({ identity }) => service.lists.removeFromOwnList(identity))
  if (removed.length > 0) return
  const members = matching.flatMap(({ namedBy }) => namedBy.map((key) => key.slice(0, 8)))
  throw new OperatorError(
    `${text} was added by ${members.join(', ')}. Only that member can remove it.`,
  )
}

/** The number of characters of a key that `mixnet list` shows. */
const shownKeyLength = 8

/** Returns whether `text` is one of the node's endpoints, its key, or a prefix of its key. */
function matchesEndpointOrKeyPrefix({ identity, places }: KnownNymNode, text: string): boolean {
  const key = base58.encode(identity)
  if (text.length >= shownKeyLength && key.startsWith(text)) return true
  const matching = formatEndpoint(parseEndpoint(text))
  return places.some((endpoint) => formatEndpoint(endpoint) === matching)
}

const defaultHttpPort = 8_080

/**
 * Parses a host with an optional port, as the operator typed it.
 * @throws OperatorError
 */
function parseEndpoint(text: string): NymNodeEndpoint {
  const [, bracketed, plain, port] =
    /^(?:http:\/\/)?(?:\[([\da-f:.]+)\]|([^:[\]\s/]+))(?::(\d{1,5}))?\/?$/i.exec(text.trim()) ?? []
  const host = (bracketed ?? plain ?? '').toLowerCase()
  const httpPort = Number(port ?? defaultHttpPort)
  if (host !== '' && isHostNameOrIpAddress(host) && httpPort > 0 && httpPort < 65_536)
    return { host, httpPort }
  throw new OperatorError(
    `Give the host and port of the nym-node's HTTP interface, such as 192.0.2.7:${defaultHttpPort} or [2001:db8::7]:${defaultHttpPort}, not ${JSON.stringify(text)}.`,
  )
}

export function buildMixnetListAnswer(service: MixnetService): MixnetAnswer {
  const view = service.currentNetworkView()
  const missing = describeMissingNodes(view)
  const listedNodes = new Map(view.nodes.map((one) => [bytesToHex(one.identity), one]))
  const notes = service.isWatching
    ? [missing].flatMap((one) => one ?? [])
    : ['This node does not manage a mixnet. Start it with --serve-nym-api PORT.']
  return {
    epoch: view.epoch.id,
    keyRotation: view.epoch.rotationId,
    notes,
    nodes: service.lists.nodes.map((node): NymNodeLine => {
      const seen = service.healthOfNymNode(node.key)
      const listed = listedNodes.get(node.key)
      const { received = null, sent = null, dropped = null } = seen.packets ?? {}
      const isGateway = seen.details?.isGateway
      return {
        identity: base58.encode(node.identity),
        role: isGateway === undefined ? null : isGateway ? 'gateway' : 'mix',
        layer: typeof listed?.role === 'object' ? listed.role.mixLayer : null,
        at: node.places.map(formatEndpoint),
        namedBy: node.namedBy,
        performance: listed?.performance ?? null,
        received,
        sent,
        dropped,
        fault: seen.fault ?? null,
      }
    }),
  }
}
