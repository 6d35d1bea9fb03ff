/**
 * The JSON documents of Nym's API that Nym clients and nodes read. See docs/protocol/nym.md, "nym-api", and
 * `httpSamples` in test/vectors/nym-sdk.json.
 */
import { base58 } from '@scure/base'
import { type EpochOrigin, initialEpochId, type NymEpoch } from './epochs.js'

export interface ListedNode {
  readonly id: number
  readonly role: NodeRole
  readonly identity: Uint8Array
  /** The node's Sphinx key for the current key rotation. */
  readonly sphinxKey: Uint8Array
  /** The node's IP addresses. Packets are routed to the first one. */
  readonly ipAddresses: readonly string[]
  readonly mixPort: number
  /** The endpoint that clients connect to. Only gateways have one. */
  readonly entry?: GatewayEndpoint | undefined
  /** The node's performance score, from 0 to 1. */
  readonly performance: number
  /** The Noise key with which other nodes encrypt traffic to this node, in the form in which the node reports it. */
  readonly noiseKey?: unknown
}

/** A node's role in the topology. A mix node on standby belongs to no layer. */
export type NodeRole = 'gateway' | 'standby' | { readonly mixLayer: number }

/** A gateway's websocket endpoint. Clients use the TLS port (wss) whenever one is offered. */
export interface GatewayEndpoint {
  readonly hostname: string | null
  readonly port: number
  readonly tlsPort: number | null
}

/** A snapshot of all data from which the documents are built. Clients refuse a topology that is not consistent. */
export interface NetworkView {
  readonly nodes: readonly ListedNode[]
  readonly epoch: NymEpoch
  readonly origin: EpochOrigin
  readonly nowMs: number
}

/** The parameters of an API request. */
export interface NymApiQuery {
  /** The requested page, counted from 0. */
  readonly page: number
  /** The parsed request body, which has not been validated. */
  readonly body?: unknown
}

export interface NymApiDocument {
  readonly method: 'GET' | 'POST'
  /** The path relative to the API's base URL. */
  readonly path: string
  readonly answer: (view: NetworkView, asked: NymApiQuery) => unknown
}

/**
 * The CORS headers. Browsers send a preflight for every request, because Nym's SDK sets a content type on its GET
 * requests. All origins are allowed, since none of these documents is secret. See docs/protocol/nym.md, "nym-api".
 */
export const crossOriginHeaders = {
  'access-control-allow-origin': '*',
  'access-control-allow-headers': 'content-type',
  'access-control-allow-methods': 'GET, POST, OPTIONS',
}

/** Parses the page number from a query parameter. An invalid value means the first page. */
export function parsePageNumber(text: unknown): number {
  const page = Number(text ?? 0)
  return Number.isSafeInteger(page) && page > 0 ? page : 0
}

const isGateway = ({ role }: ListedNode): boolean => role === 'gateway'
const isActive = ({ role }: ListedNode): boolean => typeof role === 'object'

const get = (path: string, answer: NymApiDocument['answer']): NymApiDocument => ({
  method: 'GET',
  path,
  answer,
})
const post = (path: string, answer: NymApiDocument['answer']): NymApiDocument => ({
  method: 'POST',
  path,
  answer,
})

/** All documents that are served. Nym clients read the first four, and nym-nodes read all of them. */
export const nymApiDocuments: readonly NymApiDocument[] = [
  get('v1/epoch/key-rotation-info', keyRotationInfo),
  get('v1/nym-nodes/rewarded-set', rewardedSetResponse),
  get(
    'v2/unstable/nym-nodes/skimmed/mixnodes/active',
    createNodeListHandler(isActive, toSkimmedNodeJson),
  ),
  get(
    'v2/unstable/nym-nodes/skimmed/entry-gateways',
    createNodeListHandler(isGateway, toSkimmedNodeJson),
  ),
  get(
    'v2/unstable/nym-nodes/skimmed',
    createNodeListHandler(() => true, toSkimmedNodeJson),
  ),
  get(
    'v2/unstable/nym-nodes/semi-skimmed',
    createNodeListHandler(() => true, toSemiSkimmedNodeJson),
  ),
  // These lists are empty, because the geographic locations of nodes are not known here.
  get('v1/nym-nodes/described', () => wrapAsSinglePageResponse([], 0)),
  get('v2/nym-nodes/described', () => wrapAsSinglePageResponse([], 0)),
  post('v1/nym-nodes/refresh-described', () => null),
  post('v1/unstable/nym-nodes/by-addresses', nodeIdsByIpAddressResponse),
]

function createNodeListHandler(
  belongs: (node: ListedNode) => boolean,
  describe: (node: ListedNode) => unknown,
): NymApiDocument['answer'] {
  return ({ nodes, epoch, nowMs }, { page }) => ({
    metadata: {
      status: null,
      absolute_epoch_id: epoch.id,
      rotation_id: epoch.rotationId,
      refreshed_at: isoTime(nowMs),
    },
    nodes: wrapAsSinglePageResponse(nodes.filter(belongs).map(describe), page),
  })
}

/** Wraps a list in the API's pagination format. Page 0 holds all items, and later pages are empty. */
function wrapAsSinglePageResponse(data: readonly unknown[], page: number) {
  const shown = page === 0 ? data : []
  return { pagination: { total: data.length, page, size: shown.length }, data: shown }
}

function toSkimmedNodeJson(node: ListedNode) {
  const { role, entry } = node
  const isEntry = entry !== undefined
  return {
    node_id: node.id,
    ed25519_identity_pubkey: base58.encode(node.identity),
    ip_addresses: node.ipAddresses,
    mix_port: node.mixPort,
    x25519_sphinx_pubkey: base58.encode(node.sphinxKey),
    role: toNymApiRole(role),
    supported_roles: { mixnode: !isEntry, entry: isEntry, exit_nr: isEntry, exit_ipr: isEntry },
    entry: isEntry
      ? { hostname: entry.hostname, ws_port: entry.port, wss_port: entry.tlsPort }
      : null,
    performance: String(node.performance),
  }
}

function toNymApiRole(role: NodeRole) {
  if (role === 'gateway') return 'EntryGateway'
  return role === 'standby' ? 'Standby' : { Mixnode: { layer: role.mixLayer } }
}

function toSemiSkimmedNodeJson(node: ListedNode) {
  return { basic: toSkimmedNodeJson(node), x25519_noise_versioned_key: node.noiseKey ?? null }
}

function rewardedSetResponse({ nodes, epoch }: NetworkView) {
  const idsOf = (belongs: (role: NodeRole) => boolean) =>
    nodes.filter(({ role }) => belongs(role)).map(({ id }) => id)
  const layer = (number: number) =>
    idsOf((role) => typeof role === 'object' && role.mixLayer === number)
  return {
    epoch_id: epoch.id,
    entry_gateways: idsOf((role) => role === 'gateway'),
    exit_gateways: [],
    layer1: layer(1),
    layer2: layer(2),
    layer3: layer(3),
    standby: idsOf((role) => role === 'standby'),
  }
}

function keyRotationInfo({ epoch, origin }: NetworkView) {
  const { id, startMs, rotationId, firstEpochId } = epoch
  const { epochMs, rotationEpochs } = origin
  return {
    key_rotation_state: {
      validity_epochs: rotationEpochs,
      initial_epoch_id: initialEpochId(origin),
    },
    current_absolute_epoch_id: id,
    current_epoch_start: isoTime(startMs),
    epoch_duration: { secs: Math.floor(epochMs / 1000), nanos: (epochMs % 1000) * 1e6 },
    progress: {
      current_key_rotation_id: rotationId,
      current_rotation_starting_epoch: firstEpochId,
      current_rotation_ending_epoch: firstEpochId + rotationEpochs - 1,
    },
  }
}

/**
 * Maps IP addresses to node ids. A nym-node requests this before it sends packets to an address that it does not know.
 */
function nodeIdsByIpAddressResponse({ nodes }: NetworkView, { body }: NymApiQuery) {
  const { addresses } = (body ?? {}) as { readonly addresses?: unknown }
  const asked = Array.isArray(addresses) ? addresses.map(String) : []
  const ids = new Map(
    nodes.flatMap(({ id, ipAddresses }) => ipAddresses.map((address) => [address, id] as const)),
  )
  const known = asked.map((address) => [address, ids.get(address) ?? null])
  return { existence: Object.fromEntries(known) }
}

function isoTime(ms: number): string {
  // biome-ignore lint/style/noRestrictedGlobals: it writes a time that it is given, and reads no clock.
  return new Date(ms).toISOString()
}
