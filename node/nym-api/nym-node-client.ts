/** Reads what a nym-node reports about itself over HTTP. See docs/protocol/nym.md, "HTTP API of a nym-node". */
import { connect, isIP } from 'node:net'
import { base58 } from '@scure/base'
import { describeFetchError } from '../../client/mixnet/fetch-errors.js'
import { hostAndPort } from '../../client/platform/files/listen-address.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import { isHostNameOrIpAddress } from '../../proto/members/nym-node-list.js'
import type { GatewayEndpoint } from '../../proto/nym-api/documents.js'
import { nodeSignatures } from '../keys/signatures.js'
import { nymNodeAddressesMax, nymNodeAnswerBytesMax, nymNodeAnswerMsMax } from './limits.js'
import type { NymNodeEndpoint } from './nym-node-lists.js'

/** The information that a nym-node signs with its identity key. */
export interface HostInformation {
  readonly identity: Uint8Array
  readonly ipAddresses: readonly string[]
  readonly hostname: string | null
  /** The Sphinx key of the current rotation, and that of the next one once it is announced. */
  readonly sphinxKeys: readonly SphinxKey[]
  /** The node's Noise key, or null if it uses plain TCP. */
  readonly noiseKey: NoiseKey | null
}

/** A Noise key in nym-api's JSON format. */
export interface NoiseKey {
  readonly supported_version: number
  readonly x25519_pubkey: string
}

export interface SphinxKey {
  readonly rotationId: number
  readonly key: Uint8Array
}

/** The role and ports of a nym-node, which rarely change. */
export interface NymNodeDetails {
  readonly isGateway: boolean
  readonly mixPort: number
  readonly entry: Omit<GatewayEndpoint, 'hostname'>
}

/** The packets that a nym-node has handled since it started. */
export interface PacketCounts {
  readonly received: number
  readonly sent: number
  readonly dropped: number
}

/** A problem with a nym-node. The message is written for its operator. */
export class NymNodeError extends Error {
  override readonly name = 'NymNodeError'
}

const defaultMixPort = 1_789
const defaultEntryPort = 9_000

/**
 * Fetches a nym-node's host information, and verifies its signature.
 * @throws NymNodeError
 */
export async function readHostInformation(endpoint: NymNodeEndpoint): Promise<HostInformation> {
  const { data, signature } = objectOrEmpty(await fetchNymNodeApiJson(endpoint, 'host-information'))
  const { ip_address: addresses, hostname, keys } = objectOrEmpty(data)
  const { ed25519_identity, primary_x25519_sphinx_key, ...more } = objectOrEmpty(keys)
  const identity = decodeBase58Key(ed25519_identity, endpoint)
  // The node signs the exact JSON text that it sends, and `JSON.stringify` reproduces that text.
  const signed = Buffer.from(JSON.stringify(data))
  if (!nodeSignatures.verifyEd25519(identity, signed, decodeBase58OrEmpty(signature))) {
    throw new NymNodeError(
      `The answer of the nym-node at ${formatEndpoint(endpoint)} is not signed with its key.`,
    )
  }
  if (primary_x25519_sphinx_key === undefined) {
    throw new NymNodeError(
      `The nym-node at ${formatEndpoint(endpoint)} is too old: it does not rotate its keys. Update it.`,
    )
  }
  const ipAddresses = Array.isArray(addresses) ? addresses.filter(isAddress) : []
  if (ipAddresses.length === 0) {
    throw new NymNodeError(
      `The nym-node at ${formatEndpoint(endpoint)} does not announce an IP address. Start it with --public-ips.`,
    )
  }
  const announced = more.pre_announced_x25519_sphinx_key ?? []
  return {
    identity,
    ipAddresses: ipAddresses.slice(0, nymNodeAddressesMax),
    hostname: typeof hostname === 'string' && isHostNameOrIpAddress(hostname) ? hostname : null,
    sphinxKeys: [primary_x25519_sphinx_key, announced].flat().map((one) => {
      const { rotation_id, public_key } = objectOrEmpty(one)
      return {
        rotationId: positiveIntegerOrZero(rotation_id),
        key: decodeBase58Key(public_key, endpoint),
      }
    }),
    noiseKey: parseNoiseKey(more.x25519_versioned_noise),
  }
}

/**
 * Returns whether a value is an IP address that Nym can parse. A single bad value makes a whole nym-api response
 * unreadable for its clients.
 */
const isAddress = (value: unknown): value is string =>
  typeof value === 'string' && isIP(value) !== 0 && !value.includes('%')

function parseNoiseKey(value: unknown): NoiseKey | null {
  const { supported_version: version, x25519_pubkey: key } = objectOrEmpty(value)
  const isVersion = Number.isInteger(version) && Number(version) >= 0 && Number(version) < 256
  if (!isVersion || decodeBase58OrEmpty(key).length !== 32) return null
  return { supported_version: Number(version), x25519_pubkey: String(key) }
}

/**
 * Fetches a nym-node's role and ports.
 * @throws NymNodeError
 */
export async function fetchRoleAndPorts(endpoint: NymNodeEndpoint): Promise<NymNodeDetails> {
  const [roles, auxiliary, websockets] = await Promise.all([
    fetchNymNodeApiJson(endpoint, 'roles'),
    fetchNymNodeApiJson(endpoint, 'auxiliary-details'),
    fetchNymNodeApiJson(endpoint, 'gateway/client-interfaces/mixnet-websockets'),
  ])
  const { mix_port: mixPort } = objectOrEmpty(objectOrEmpty(auxiliary).announce_ports)
  const { ws_port: port, wss_port: tlsPort } = objectOrEmpty(websockets)
  return {
    isGateway: objectOrEmpty(roles).gateway_enabled === true,
    mixPort: validPortOrUndefined(mixPort) ?? defaultMixPort,
    entry: {
      port: validPortOrUndefined(port) ?? defaultEntryPort,
      tlsPort: validPortOrUndefined(tlsPort) ?? null,
    },
  }
}

/**
 * Fetches a nym-node's packet counters.
 * @throws NymNodeError
 */
export async function readPacketCounts(endpoint: NymNodeEndpoint): Promise<PacketCounts> {
  const { ingress_mixing, egress_mixing } = objectOrEmpty(
    await fetchNymNodeApiJson(endpoint, 'metrics/packets-stats'),
  )
  const [into, out] = [objectOrEmpty(ingress_mixing), objectOrEmpty(egress_mixing)]
  const sum = (...counts: unknown[]) =>
    counts.reduce<number>((all, one) => all + positiveIntegerOrZero(one), 0)
  return {
    received: sum(into.forward_hop_packets_received, into.final_hop_packets_received),
    sent: sum(out.forward_hop_packets_sent, out.ack_packets_sent),
    dropped: sum(
      ...[into.malformed_packets_received, into.replayed_packets_received],
      ...[into.forward_hop_packets_dropped, into.final_hop_packets_dropped],
      out.forward_hop_packets_dropped,
    ),
  }
}

/** Returns whether a TCP port accepts connections, so that other nodes can deliver packets to it. */
export function isPortOpen(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: nymNodeAnswerMsMax })
    const end = (isOpen: boolean) => {
      socket.destroy()
      resolve(isOpen)
    }
    socket.once('connect', () => end(true))
    socket.once('timeout', () => end(false))
    socket.once('error', () => end(false))
  })
}

export function formatEndpoint({ host, httpPort }: NymNodeEndpoint): string {
  return hostAndPort(host, httpPort)
}

async function fetchNymNodeApiJson(endpoint: NymNodeEndpoint, path: string): Promise<unknown> {
  const url = `http://${formatEndpoint(endpoint)}/api/v1/${path}?output=json`
  let text: string
  try {
    const signal = AbortSignal.timeout(nymNodeAnswerMsMax)
    const response = await fetch(url, { signal, redirect: 'error' })
    if (!response.ok) throw new Error(`it answers ${response.status}`)
    text = await readLimitedText(response)
  } catch (cause) {
    const message = `Cannot reach a nym-node at ${formatEndpoint(endpoint)}: ${describeFetchError(cause)}.`
    throw new NymNodeError(message, { cause })
  }
  try {
    return JSON.parse(text)
  } catch (cause) {
    throw notNymNodeError(endpoint, { cause })
  }
}

async function readLimitedText(response: Response): Promise<string> {
  const chunks: Uint8Array[] = []
  let bytes = 0
  if (response.body === null) return ''
  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
    bytes += chunk.length
    if (bytes > nymNodeAnswerBytesMax) throw new Error('its answer is too long')
    chunks.push(chunk)
  }
  return Buffer.concat(chunks).toString()
}

function notNymNodeError(endpoint: NymNodeEndpoint, options?: ErrorOptions): NymNodeError {
  return new NymNodeError(`The program at ${formatEndpoint(endpoint)} is not a nym-node.`, options)
}

function objectOrEmpty(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
}

/**
 * Decodes a 32-byte key from base58.
 * @throws NymNodeError
 */
function decodeBase58Key(value: unknown, endpoint: NymNodeEndpoint): Uint8Array {
  const key = decodeBase58OrEmpty(value)
  if (key.length === 32) return key
  throw notNymNodeError(endpoint)
}

function decodeBase58OrEmpty(value: unknown): Uint8Array {
  // A longer string is neither a key nor a signature, and would be expensive to decode.
  if (typeof value !== 'string' || value.length > 100) return new Uint8Array()
  try {
    return base58.decode(value)
  } catch {
    return new Uint8Array()
  }
}

function validPortOrUndefined(value: unknown): number | undefined {
  const port = positiveIntegerOrZero(value)
  return port > 0 && port < 65_536 ? port : undefined
}

/** Returns the value if it is a positive safe integer, and 0 otherwise. */
function positiveIntegerOrZero(value: unknown): number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value > 0 ? value : 0
}

/**
 * Returns the endpoint at which to fetch data that the nym-node does not sign. The member that listed the node may have
 * given a server that only replays the signed host information. The addresses inside that information are the node's
 * own.
 */
export function endpointFromSignedHostInfo(
  { ipAddresses, hostname }: HostInformation,
  endpoint: NymNodeEndpoint,
): NymNodeEndpoint {
  const [address = ''] = ipAddresses
  const isOwn = hostname === endpoint.host || ipAddresses.includes(endpoint.host)
  return isOwn ? endpoint : { host: address, httpPort: endpoint.httpPort }
}

/**
 * Checks that a nym-node announces no loopback address, which other machines could not send packets to.
 * @throws NymNodeError
 */
export function assertPublicAddress({ ipAddresses }: HostInformation): void {
  const loopback = ipAddresses.find(isLoopback)
  if (loopback === undefined) return
  throw new NymNodeError(
    `It announces the address ${loopback}, which other machines cannot reach. Start it with --public-ips.`,
  )
}

/**
 * Checks that the expected nym-node has answered.
 * @throws NymNodeError if another nym-node answers at the endpoint
 */
export function assertIdentity(
  { identity }: HostInformation,
  expected: Uint8Array,
  endpoint: NymNodeEndpoint,
) {
  if (equalBytes(identity, expected)) return
  throw new NymNodeError(
    `Another nym-node answers at ${formatEndpoint(endpoint)}: ${base58.encode(identity)}.`,
  )
}
