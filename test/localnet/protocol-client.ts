import { createCipheriv, randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { blake3 } from '@noble/hashes/blake3.js'
import { hkdf } from '@noble/hashes/hkdf.js'
import { base58 } from '@scure/base'
import WebSocket from 'ws'
import { encodeMixPacket } from '../../client/mixnet/wire/mix-packet.js'
import { encodePaddedAddress, parseNodeAddress } from '../../client/mixnet/wire/node-address.js'
import {
  parseAndDecryptFrame,
  seal,
  sealFrame,
  unseal,
} from '../../client/mixnet/wire/sealed-frame.js'
import { buildPacket, finalPaddingBytes } from '../../client/mixnet/wire/sphinx/build.js'
import { packetBytes } from '../../client/mixnet/wire/sphinx/constants.js'
import { generateEncryptionKeyPair, sharedSecret } from '../../client/mixnet/wire/sphinx/keys.js'
import type { Localnet } from '../../tools/localnet/index.js'
import {
  generateSigningKeyPair,
  type SigningKeyPair,
  signBytes,
} from '../../tools/localnet/protocol/signing-keys.js'

/**
 * A hand-written client of the gateway protocol, so that tests can also do what no SDK does. It implements the client
 * side of docs/protocol/nym.md.
 */
export interface GatewayConnection {
  readonly socket: WebSocket
  sendJson(value: unknown): void
  sendBinary(bytes: Uint8Array): void
  /** Resolves with the next text frame, or with undefined if the socket closes first. */
  nextText(): Promise<Record<string, unknown> | undefined>
  /** Resolves with the next text frame that is not the response to a packet. */
  nextAnswer(): Promise<Record<string, unknown> | undefined>
  nextBinary(): Promise<Buffer | undefined>
  closed(): Promise<number>
}

export async function openConnection(
  url: string,
  options: WebSocket.ClientOptions = {},
): Promise<GatewayConnection> {
  const socket = new WebSocket(url, options)
  const texts = createInbox<Record<string, unknown>>()
  const binaries = createInbox<Buffer>()
  let closeCode: number | undefined
  socket.on('message', (data: Buffer, isBinary: boolean) => {
    if (isBinary) binaries.add(data)
    else texts.add(JSON.parse(data.toString('utf8')) as Record<string, unknown>)
  })
  socket.on('error', () => {})
  socket.on('close', (code) => {
    closeCode = code
    texts.end()
    binaries.end()
  })
  await once(socket, 'open')
  return {
    socket,
    sendJson: (value) => socket.send(JSON.stringify(value)),
    sendBinary: (bytes) => socket.send(bytes),
    nextText: texts.next,
    async nextAnswer() {
      let text = await texts.next()
      while (text?.type === 'send') text = await texts.next()
      return text
    },
    nextBinary: binaries.next,
    async closed() {
      if (closeCode === undefined) await once(socket, 'close')
      return closeCode ?? 0
    },
  }
}

function createInbox<T>() {
  const items: T[] = []
  const takers: ((item: T | undefined) => void)[] = []
  let ended = false
  return {
    add(item: T) {
      const taker = takers.shift()
      if (taker === undefined) items.push(item)
      else taker(item)
    },
    end() {
      ended = true
      for (const taker of takers.splice(0)) taker(undefined)
    },
    next: (): Promise<T | undefined> =>
      new Promise((resolve) => {
        const item = items.shift()
        if (item !== undefined || ended) resolve(item)
        else takers.push(resolve)
      }),
  }
}

/** A client's keys: its identity, and the key that it shares with its gateway. */
export interface ClientKeys {
  readonly identity: SigningKeyPair
  readonly sharedKey: Buffer
}

/**
 * Registers a new or existing client, and leaves the socket open. The client is then authenticated, but has claimed no
 * bandwidth.
 */
export async function register(
  connection: GatewayConnection,
  identity = generateSigningKeyPair(),
): Promise<ClientKeys> {
  const ephemeral = generateEncryptionKeyPair()
  const salt = randomBytes(16)
  const payload = (data: Uint8Array) => ({
    type: 'handshakePayload',
    protocol_version: 3,
    data: [...data],
  })
  connection.sendJson(payload(Buffer.concat([identity.rawPublicKey, ephemeral.rawPublicKey, salt])))
  const answer = Buffer.from((await connection.nextText())?.data as number[])
  const theirs = answer.subarray(0, 32)
  const shared = sharedSecret(ephemeral.privateKey, theirs)
  const sharedKey = Buffer.from(hkdf(blake3, shared, salt, undefined, 32))
  unseal(sharedKey, answer.subarray(112), answer.subarray(32, 112))
  const signed = Buffer.concat([ephemeral.rawPublicKey, theirs])
  const nonce = randomBytes(12)
  const sealed = seal(sharedKey, nonce, signBytes(identity.privateKey, signed))
  connection.sendJson(payload(Buffer.concat([sealed, nonce])))
  const done = await connection.nextText()
  if ((done?.data as number[] | undefined)?.[0] !== 1) throw new Error(JSON.stringify(done))
  const registered = await connection.nextText()
  if (registered?.status !== true) throw new Error(JSON.stringify(registered))
  lastSeconds.set(identity, nowSeconds())
  return { identity, sharedKey }
}

/**
 * Claims free bandwidth.
 * @returns The number of bytes that the client then has available.
 */
export async function claimBandwidth(connection: GatewayConnection): Promise<unknown> {
  connection.sendJson({ type: 'claimFreeTestnetBandwidth' })
  return (await connection.nextAnswer())?.available_total
}

const nowSeconds = () => Math.floor(Date.now() / 1000)
const lastSeconds = new WeakMap<SigningKeyPair, number>()

/**
 * Returns an unused timestamp, because gateways accept each second only once. They allow clocks that are ahead, so a
 * test need not wait for the next second.
 */
function freshSeconds(identity: SigningKeyPair): number {
  const seconds = Math.max(nowSeconds(), (lastSeconds.get(identity) ?? 0) + 1)
  lastSeconds.set(identity, seconds)
  return seconds
}

export function authenticationRequest(
  { identity, sharedKey }: ClientKeys,
  timestampSeconds = freshSeconds(identity),
  protocol = 4,
): Record<string, unknown> {
  const nonce = randomBytes(12)
  const ciphertext = Buffer.from(seal(sharedKey, nonce, identity.rawPublicKey))
  const timestamp = Buffer.alloc(8)
  timestamp.writeBigUInt64BE(BigInt(timestampSeconds))
  const head = Buffer.from([protocol])
  const signed = Buffer.concat([head, identity.rawPublicKey, ciphertext, nonce, timestamp])
  return {
    type: 'authenticateV2',
    protocolVersion: protocol,
    clientIdentity: [...identity.rawPublicKey],
    addressCiphertext: ciphertext.toString('base64'),
    nonce: nonce.toString('base64'),
    requestUnixTimestamp: timestampSeconds,
    requestSignature: [...signBytes(identity.privateKey, signed)],
  }
}

/**
 * Authenticates a client.
 * @returns True, or the reason why the client is refused.
 */
export async function authenticate(
  connection: GatewayConnection,
  keys: ClientKeys,
): Promise<unknown> {
  connection.sendJson(authenticationRequest(keys))
  const answer = await connection.nextText()
  return answer?.type === 'authenticate' ? answer.status : answer?.message
}

export interface ApiNode {
  readonly node_id: number
  readonly mix_port: number
  readonly x25519_sphinx_pubkey: string
  readonly ed25519_identity_pubkey: string
}

/** The nodes as the API lists them. */
export interface Topology {
  readonly layers: readonly (readonly ApiNode[])[]
  readonly gateways: readonly ApiNode[]
}

export async function fetchTopology({ apiUrl }: Pick<Localnet, 'apiUrl'>): Promise<Topology> {
  const get = async (path: string) => (await fetch(`${apiUrl}${path}`)).json()
  const list = async (path: string): Promise<ApiNode[]> => {
    const document = (await get(`/v2/unstable/nym-nodes/skimmed/${path}?page=0`)) as {
      nodes: { data: ApiNode[] }
    }
    return document.nodes.data
  }
  const mixes = await list('mixnodes/active')
  const set = (await get('/v1/nym-nodes/rewarded-set')) as Record<string, number[]>
  const layer = (name: string) => mixes.filter(({ node_id }) => set[name]?.includes(node_id))
  return {
    layers: [layer('layer1'), layer('layer2'), layer('layer3')],
    gateways: await list('entry-gateways'),
  }
}

export interface MessagePlan {
  readonly topology: Topology
  /** The index of the recipient's gateway in the topology. */
  readonly toGateway: number
  readonly to: Uint8Array
  readonly message: Uint8Array
  /** The recipient of the ack. By default it is an invented client of the same gateway. */
  readonly ackTo?: { readonly gateway: number; readonly client: Uint8Array }
  /** The 21 bytes that the ack carries back. */
  readonly ackContent?: Buffer
  readonly version?: number
  readonly delayNs?: bigint
  /** The size of the whole packet in bytes. By default it is that of a regular packet. */
  readonly size?: number
}

/** The default content of an ack, 21 bytes long. */
export const ackMark = Buffer.from('this-was-acknowledged')

/**
 * Builds a data packet as clients do, with the ack before the message. See docs/protocol/nym.md, "What a data packet
 * carries".
 */
export function messagePacket(plan: MessagePlan): { readonly firstPort: number; packet: Buffer } {
  const { topology, toGateway, ackTo, version = 259, delayNs = 0n, ackContent = ackMark } = plan
  const { size = packetBytes.regular } = plan
  const ackClient = ackTo?.client ?? randomBytes(32)
  const ackRoute = routeTo(topology, ackTo?.gateway ?? toGateway)
  const ack = packetAlong(ackRoute, ackClient, ackContent, packetBytes.ack, version, 0n)
  const ackAddress = encodePaddedAddress(
    parseNodeAddress('127.0.0.1', ackRoute[0]?.mix_port ?? 0),
    19,
  )
  const plaintext = Buffer.concat([ackAddress, ack, plan.message])
  const route = routeTo(topology, toGateway)
  const packet = packetAlong(route, plan.to, plaintext, size, version, delayNs)
  return { firstPort: route[0]?.mix_port ?? 0, packet }
}

function routeTo({ layers, gateways }: Topology, gateway: number): ApiNode[] {
  return [...layers.map((layer) => layer[0] as ApiNode), gateways[gateway] as ApiNode]
}

/** Builds a packet for any route, valid or not. */
export function packetAlong(
  route: readonly ApiNode[],
  to: Uint8Array,
  plaintext: Uint8Array,
  size: number,
  version: number,
  delayNs: bigint,
): Buffer {
  const plan = {
    version,
    route: route.map((node) => ({
      address: encodePaddedAddress(parseNodeAddress('127.0.0.1', node.mix_port), 32),
      publicKey: base58.decode(node.x25519_sphinx_pubkey),
    })),
    delaysNs: route.map(() => delayNs),
    destination: to,
    identifier: Buffer.alloc(16),
    initialSecret: randomBytes(32),
    finalPadding: randomBytes(finalPaddingBytes(route.length)),
  }
  return buildPacket(plan, plaintext, size - 348)
}

/** @param keyRotation 1 for odd rotations, 2 for even ones, and 0 for unknown. */
export function packetFrame(
  keys: ClientKeys,
  firstPort: number,
  packet: Buffer,
  keyRotation = 0,
): Buffer {
  const firstHop = parseNodeAddress('127.0.0.1', firstPort)
  return sealFrame(keys.sharedKey, 2, encodeMixPacket(2, { firstHop, keyRotation, packet }))
}

/** Returns a message of the size that regular packets carry, filled with pseudorandom bytes derived from its number. */
export function numberedMessage(number: number): Buffer {
  const key = Buffer.alloc(16)
  key.writeUInt32BE(number)
  const noise = createCipheriv('aes-128-ctr', key, Buffer.alloc(16)).update(Buffer.alloc(1643))
  noise.writeUInt32BE(number)
  return noise
}

/**
 * Returns the number of a message from `numberedMessage`.
 * @throws Error If the socket closed before a message arrived.
 */
export function numberOf(message: Buffer | undefined): number {
  if (message === undefined) throw new Error('the socket closed')
  return message.readUInt32BE(0)
}

/** Resolves with the next message that is pushed to a client, decrypted. */
export async function nextPushed(
  connection: GatewayConnection,
  keys: ClientKeys,
): Promise<Buffer | undefined> {
  const frame = await connection.nextBinary()
  return frame === undefined ? undefined : parseAndDecryptFrame(keys.sharedKey, frame).plaintext
}
