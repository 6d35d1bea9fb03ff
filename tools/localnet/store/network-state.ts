import {
  type EncryptionKeyPair,
  encryptionKeyPair,
  generateEncryptionKeyPair,
} from '../../../client/mixnet/wire/sphinx/keys.js'
import type { EpochOrigin } from '../../../proto/nym-api/epochs.js'
import {
  generateSigningKeyPair,
  type SigningKeyPair,
  signingKeyPair,
} from '../protocol/signing-keys.js'

/** A node's identity and ports, which persist across restarts. */
export interface NodeState {
  /** The node's id. Ids start at 1 and are never reused. */
  readonly id: number
  readonly kind: 'mix' | 'gateway'
  /** The layer: 1 to 3 for mixes, 0 for gateways. */
  readonly layer: number
  /**
   * The port by which packets address this node. With an external nym-api, the node also describes itself there over
   * HTTP.
   */
  mixPort: number
  readonly signing: SigningKeyPair
  /** The root key from which the mix keys of all rotations are derived. */
  readonly encryption: EncryptionKeyPair
  /** A gateway's ws port, or 0 before it has listened for the first time. */
  gatewayPort: number
  /** A gateway's wss port, or 0 before it has listened with TLS for the first time. */
  gatewayTlsPort: number
}

/** The persistent state of a network. Ports are filled in once they are known. */
export interface NetworkState {
  apiPort: number
  /** The epoch schedule. Undefined before the first start, and if an older version wrote the state. */
  epochs: EpochOrigin | undefined
  readonly nodes: NodeState[]
}

export function emptyState(): NetworkState {
  return { apiPort: 0, epochs: undefined, nodes: [] }
}

const mixLayers = [1, 2, 3]
/** A new node's mix port is this number plus its id. */
const mixPortBase = 10_000

/** Adds nodes until there are as many as requested. Existing nodes are left unchanged. */
export function growNetwork(state: NetworkState, gateways: number, mixesPerLayer: number): void {
  for (const layer of mixLayers) {
    while (countMixes(state, layer) < mixesPerLayer)
      state.nodes.push(createNodeState(state, 'mix', layer))
  }
  while (countGateways(state) < gateways) state.nodes.push(createNodeState(state, 'gateway', 0))
}

export function countGateways({ nodes }: NetworkState): number {
  return nodes.filter(({ kind }) => kind === 'gateway').length
}

export function countMixes({ nodes }: NetworkState, inLayer: number): number {
  return nodes.filter(({ kind, layer }) => kind === 'mix' && layer === inLayer).length
}

function createNodeState(
  { nodes }: NetworkState,
  kind: 'mix' | 'gateway',
  layer: number,
): NodeState {
  const id = nodes.reduce((highest, node) => Math.max(highest, node.id), 0) + 1
  return {
    id,
    kind,
    layer,
    mixPort: mixPortBase + id,
    signing: generateSigningKeyPair(),
    encryption: generateEncryptionKeyPair(),
    gatewayPort: 0,
    gatewayTlsPort: 0,
  }
}

/**
 * Encodes the state as JSON. Private keys are written in hexadecimal, and public keys are derived from them on loading.
 */
export function encodeState(state: NetworkState): string {
  const nodes = state.nodes.map(({ signing, encryption, ...node }) => ({
    ...node,
    signingKey: signing.rawPrivateKey.toString('hex'),
    encryptionKey: encryption.rawPrivateKey.toString('hex'),
  }))
  const { apiPort, epochs } = state
  return `${JSON.stringify({ format: 1, apiPort, epochs, nodes }, null, 2)}\n`
}

/**
 * Parses and validates the output of `encodeState`.
 * @throws Error that says which field is invalid
 */
export function decodeState(text: string): NetworkState {
  const value = JSON.parse(text) as Record<string, unknown>
  if (value.format !== 1) throw new Error(`format ${String(value.format)} is unknown`)
  if (!Array.isArray(value.nodes)) throw new Error('nodes is not a list')
  const nodes = value.nodes.map((node: unknown) => decodeNode(node as Record<string, unknown>))
  for (const field of ['id', 'mixPort'] as const) {
    if (new Set(nodes.map((node) => node[field])).size < nodes.length) {
      throw new Error(`two nodes have the same ${field}`)
    }
  }
  const epochs =
    value.epochs === undefined
      ? undefined
      : decodeEpochOrigin(value.epochs as Record<string, unknown>)
  return { apiPort: integerField(value, 'apiPort', 0, 65_535), epochs, nodes }
}

function decodeEpochOrigin(epochs: Record<string, unknown>): EpochOrigin {
  return {
    rotationId: integerField(epochs, 'rotationId', 1, 2 ** 32 - 2),
    epochId: integerField(epochs, 'epochId', 0, 2 ** 32 - 1),
    startMs: integerField(epochs, 'startMs', 0, 8.64e15),
    epochMs: integerField(epochs, 'epochMs', 1, 2 ** 31 - 1),
    rotationEpochs: integerField(epochs, 'rotationEpochs', 1, 2 ** 16),
  }
}

function decodeNode(node: Record<string, unknown>): NodeState {
  const { kind } = node
  if (kind !== 'mix' && kind !== 'gateway') throw new Error('kind is neither mix nor gateway')
  return {
    id: integerField(node, 'id', 1, 2 ** 32 - 1),
    kind,
    layer: kind === 'mix' ? integerField(node, 'layer', 1, 3) : 0,
    mixPort: integerField(node, 'mixPort', 1, 65_535),
    signing: signingKeyPair(decodeHexKeyField(node, 'signingKey')),
    encryption: encryptionKeyPair(decodeHexKeyField(node, 'encryptionKey')),
    gatewayPort: integerField(node, 'gatewayPort', 0, 65_535),
    // Older versions did not store this field.
    gatewayTlsPort: integerField({ gatewayTlsPort: 0, ...node }, 'gatewayTlsPort', 0, 65_535),
  }
}

function integerField(
  from: Record<string, unknown>,
  name: string,
  min: number,
  max: number,
): number {
  const value = from[name]
  if (!Number.isInteger(value) || (value as number) < min || (value as number) > max) {
    throw new Error(`${name} is no integer from ${min} to ${max}`)
  }
  return value as number
}

function decodeHexKeyField(from: Record<string, unknown>, name: string): Buffer {
  const value = from[name]
  if (typeof value !== 'string' || !/^[0-9a-f]{64}$/.test(value)) {
    throw new Error(`${name} is no 32-byte key in hexadecimal`)
  }
  return Buffer.from(value, 'hex')
}
