/** What a nym-node tells of itself over HTTP. docs/protocol/nym.md, "What nym-nodes tell". */
import { connect, isIP } from 'node:net'
import { base58 } from '@scure/base'
import { fetchReason } from '../../client/mixnet/fetch-reason.js'
import { hostAndPort } from '../../client/platform/files/ports.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { isLoopback } from '../../proto/basics/loopback.js'
import { isHost } from '../../proto/members/nym-node-list.js'
import type { EntryPlace } from '../../proto/nym-api/documents.js'
import { nodeSignatures } from '../keys/signatures.js'
import type { Place } from './nym-node-lists.js'

/** What it signs. */
export interface HostInformation {
  readonly identity: Uint8Array
  readonly ipAddresses: readonly string[]
  readonly hostname: string | null
  /** Of this rotation, and of the next one once that is announced. */
  readonly sphinxKeys: readonly SphinxKey[]
  /** Null: it speaks plain TCP. */
  readonly noiseKey: NoiseKey | null
}

/** As nym-api has it. */
export interface NoiseKey {
  readonly supported_version: number
  readonly x25519_pubkey: string
}

export interface SphinxKey {
  readonly rotationId: number
  readonly key: Uint8Array
}

/** What hardly ever changes. */
export interface NymNodeDetails {
  readonly isGateway: boolean
  readonly mixPort: number
  readonly entry: Omit<EntryPlace, 'hostname'>
}

/** Since the node started. */
export interface PacketCounts {
  readonly received: number
  readonly sent: number
  readonly dropped: number
}

/** What is wrong with a nym-node, in words for its operator. */
export class NymNodeError extends Error {
  override readonly name = 'NymNodeError'
}

const answerMsMax = 5_000
const answerBytesMax = 65_536
const addressesMax = 8
const defaultMixPort = 1_789
const defaultEntryPort = 9_000

/** @throws NymNodeError */
export async function readHostInformation(place: Place): Promise<HostInformation> {
  const { data, signature } = fieldsOf(await read(place, 'host-information'))
  const { ip_address: addresses, hostname, keys } = fieldsOf(data)
  const { ed25519_identity, primary_x25519_sphinx_key, ...more } = fieldsOf(keys)
  const identity = keyOf(ed25519_identity, place)
  // It signs the very text that it sends, which JavaScript writes the same way.
  const signed = Buffer.from(JSON.stringify(data))
  if (!nodeSignatures.verifyEd25519(identity, signed, bytesOf(signature))) {
    throw new NymNodeError(
      `The answer of the nym-node at ${shown(place)} is not signed with its key.`,
    )
  }
  if (primary_x25519_sphinx_key === undefined) {
    throw new NymNodeError(
      `The nym-node at ${shown(place)} is too old: it does not rotate its keys. Update it.`,
    )
  }
  const ipAddresses = Array.isArray(addresses) ? addresses.filter(isAddress) : []
  if (ipAddresses.length === 0) {
    throw new NymNodeError(
      `The nym-node at ${shown(place)} does not announce an IP address. Start it with --public-ips.`,
    )
  }
  const announced = more.pre_announced_x25519_sphinx_key ?? []
  return {
    identity,
    ipAddresses: ipAddresses.slice(0, addressesMax),
    hostname: typeof hostname === 'string' && isHost(hostname) ? hostname : null,
    sphinxKeys: [primary_x25519_sphinx_key, announced].flat().map((one) => {
      const { rotation_id, public_key } = fieldsOf(one)
      return { rotationId: countOf(rotation_id), key: keyOf(public_key, place) }
    }),
    noiseKey: noiseKeyOf(more.x25519_versioned_noise),
  }
}

/** Whoever asks nym-api can read the whole answer, or nothing of it: so every value has to be what Nym expects. */
const isAddress = (value: unknown): value is string =>
  typeof value === 'string' && isIP(value) !== 0 && !value.includes('%')

function noiseKeyOf(value: unknown): NoiseKey | null {
  const { supported_version: version, x25519_pubkey: key } = fieldsOf(value)
  const isVersion = Number.isInteger(version) && Number(version) >= 0 && Number(version) < 256
  if (!isVersion || bytesOf(key).length !== 32) return null
  return { supported_version: Number(version), x25519_pubkey: String(key) }
}

/** @throws NymNodeError */
export async function readDetails(place: Place): Promise<NymNodeDetails> {
  const [roles, auxiliary, websockets] = await Promise.all([
    read(place, 'roles'),
    read(place, 'auxiliary-details'),
    read(place, 'gateway/client-interfaces/mixnet-websockets'),
  ])
  const { mix_port: mixPort } = fieldsOf(fieldsOf(auxiliary).announce_ports)
  const { ws_port: port, wss_port: tlsPort } = fieldsOf(websockets)
  return {
    isGateway: fieldsOf(roles).gateway_enabled === true,
    mixPort: portOf(mixPort) ?? defaultMixPort,
    entry: { port: portOf(port) ?? defaultEntryPort, tlsPort: portOf(tlsPort) ?? null },
  }
}

/** @throws NymNodeError */
export async function readPacketCounts(place: Place): Promise<PacketCounts> {
  const { ingress_mixing, egress_mixing } = fieldsOf(await read(place, 'metrics/packets-stats'))
  const [into, out] = [fieldsOf(ingress_mixing), fieldsOf(egress_mixing)]
  const sum = (...counts: unknown[]) => counts.reduce<number>((all, one) => all + countOf(one), 0)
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

/** Whether other nodes can bring it packets. */
export function isPortOpen(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: answerMsMax })
    const end = (isOpen: boolean) => {
      socket.destroy()
      resolve(isOpen)
    }
    socket.once('connect', () => end(true))
    socket.once('timeout', () => end(false))
    socket.once('error', () => end(false))
  })
}

export function shown({ host, httpPort }: Place): string {
  return hostAndPort(host, httpPort)
}

async function read(place: Place, path: string): Promise<unknown> {
  const url = `http://${shown(place)}/api/v1/${path}?output=json`
  let text: string
  try {
    const signal = AbortSignal.timeout(answerMsMax)
    const response = await fetch(url, { signal, redirect: 'error' })
    if (!response.ok) throw new Error(`it answers ${response.status}`)
    text = await shortText(response)
  } catch (cause) {
    const sentence = `Cannot reach a nym-node at ${shown(place)}: ${fetchReason(cause)}.`
    throw new NymNodeError(sentence, { cause })
  }
  try {
    return JSON.parse(text)
  } catch (cause) {
    throw notNymNode(place, { cause })
  }
}

async function shortText(response: Response): Promise<string> {
  const chunks: Uint8Array[] = []
  let bytes = 0
  if (response.body === null) return ''
  for await (const chunk of response.body as unknown as AsyncIterable<Uint8Array>) {
    bytes += chunk.length
    if (bytes > answerBytesMax) throw new Error('its answer is too long')
    chunks.push(chunk)
  }
  return Buffer.concat(chunks).toString()
}

function notNymNode(place: Place, options?: ErrorOptions): NymNodeError {
  return new NymNodeError(`The program at ${shown(place)} is not a nym-node.`, options)
}

function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : {}
}

/** 32 bytes. @throws NymNodeError */
function keyOf(value: unknown, place: Place): Uint8Array {
  const key = bytesOf(value)
  if (key.length === 32) return key
  throw notNymNode(place)
}

function bytesOf(value: unknown): Uint8Array {
  // Longer ones are no key and no signature, and cost much to decode.
  if (typeof value !== 'string' || value.length > 100) return new Uint8Array()
  try {
    return base58.decode(value)
  } catch {
    return new Uint8Array()
  }
}

function portOf(value: unknown): number | undefined {
  const port = countOf(value)
  return port > 0 && port < 65_536 ? port : undefined
}

/** 0 for everything else. */
function countOf(value: unknown): number {
  return typeof value === 'number' && Number.isSafeInteger(value) && value > 0 ? value : 0
}

/**
 * Where to ask for what the node does not sign. Whoever names a node may have sent us to a server that only repeats what the
 * node once signed; the addresses in it are its own.
 */
export function ownPlace({ ipAddresses, hostname }: HostInformation, place: Place): Place {
  const [address = ''] = ipAddresses
  const isOwn = hostname === place.host || ipAddresses.includes(place.host)
  return isOwn ? place : { host: address, httpPort: place.httpPort }
}

/** @throws NymNodeError when packets of other machines cannot find it */
export function expectPublic({ ipAddresses }: HostInformation): void {
  const own = ipAddresses.find(isLoopback)
  if (own === undefined) return
  throw new NymNodeError(
    `It announces the address ${own}, which other machines cannot reach. Start it with --public-ips.`,
  )
}

/** @throws NymNodeError when somebody else answers there */
export function expectIdentity({ identity }: HostInformation, expected: Uint8Array, place: Place) {
  if (equalBytes(identity, expected)) return
  throw new NymNodeError(`Another nym-node answers at ${shown(place)}: ${base58.encode(identity)}.`)
}
