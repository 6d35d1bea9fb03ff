import type { KeyObject } from 'node:crypto'
import {
  destinationBytes,
  finalBlockBytes,
  hopBlockBytes,
  hopsMax,
  identifierBytes,
  keystreamBytes,
  nodeAddressBytes,
  payloadBytesMin,
  payloadOverheadBytes,
  payloadSeedBytes,
  payloadZeroPrefixBytes,
  routingBytes,
} from './constants.js'
import { SphinxError } from './errors.js'
import { importPrivateKey, multiplyBasePoint, sharedSecret } from './keys.js'
import { lionessEncrypt } from './lioness.js'
import {
  applyHeaderStream,
  expandSecret,
  type HopSecrets,
  payloadKey,
  payloadKeyForm,
  routingMac,
} from './secrets.js'

/** A node on a route, as the sender knows it. */
export interface RouteNode {
  /** The node's address, padded with zeros to 32 bytes. */
  readonly address: Uint8Array
  /** The node's 32-byte X25519 key. */
  readonly publicKey: Uint8Array
}

/** All inputs of a header. The caller supplies the random parts, so a header can be reproduced exactly. */
export interface HeaderInputs {
  readonly version: number
  readonly route: readonly RouteNode[]
  /** One delay for each hop. The last is never encoded. */
  readonly delaysNs: readonly bigint[]
  readonly destination: Uint8Array
  readonly identifier: Uint8Array
  /** 32 random bytes: the sender's ephemeral X25519 key. */
  readonly initialSecret: Uint8Array
  /** Random bytes that hide the length of the route, see {@link finalPaddingBytes}. */
  readonly finalPadding: Uint8Array
}

export interface BuiltHeader {
  /** The header, 348 bytes long. */
  readonly header: Buffer
  /** One entry for each hop: a 16-byte seed or the whole 192-byte key, depending on the version. */
  readonly payloadKeyMaterial: readonly Buffer[]
}

/** Returns the number of random padding bytes that the final routing block needs for a route of this length. */
export function finalPaddingBytes(hops: number): number {
  return routingBytes - hopBlockBytes * (hops - 1) - finalBlockBytes
}

/**
 * Builds a header, from its last hop outwards.
 * @throws SphinxError `InvalidSURB` if the route or the delays have the wrong length (Nym's `sphinx-packet` crate uses
 *   this kind for packets too), or `UnsupportedVersion`
 */
export function buildHeader(inputs: HeaderInputs): BuiltHeader {
  const hops = inputs.route.length
  if (hops < 1 || hops > hopsMax) {
    throw new SphinxError('InvalidSURB', `a route has 1 to ${hopsMax} hops, not ${hops}`)
  }
  if (inputs.delaysNs.length !== hops) {
    throw new SphinxError('InvalidSURB', `${hops} hops need as many delays`)
  }
  assertLength('destination', inputs.destination, destinationBytes)
  assertLength('identifier', inputs.identifier, identifierBytes)
  assertLength('final padding', inputs.finalPadding, finalPaddingBytes(hops))
  const form = payloadKeyForm(inputs.version)
  const initialKey = importPrivateKey(inputs.initialSecret)
  const secrets = deriveHopSecrets(inputs.route, initialKey)
  const { routing, mac } = encapsulateRouting(inputs, secrets)
  const alpha = multiplyBasePoint(initialKey)
  return {
    header: Buffer.concat([alpha, mac, routing]),
    payloadKeyMaterial: secrets.map(({ payloadKeyMaterial }) =>
      form === 'seed' ? payloadKeyMaterial.subarray(0, payloadSeedBytes) : payloadKeyMaterial,
    ),
  }
}

/**
 * Builds a whole packet.
 * @param payloadBytes The size of the packet class, minus the header.
 * @throws SphinxError as {@link buildHeader} and {@link wrapPayload}
 */
export function buildPacket(
  inputs: HeaderInputs,
  message: Uint8Array,
  payloadBytes: number,
): Buffer {
  const padded = padPayload(message, payloadBytes)
  const { header, payloadKeyMaterial } = buildHeader(inputs)
  const form = payloadKeyForm(inputs.version)
  const keys = payloadKeyMaterial.map((material) => payloadKey(form, material))
  return Buffer.concat([header, encryptPayload(padded, keys)])
}

/**
 * Pads a message and encrypts it once with each key, starting with that of the last hop.
 * @param keys 192 bytes each, in the order of the route.
 * @throws SphinxError `InvalidPayload` if the message does not fit
 */
export function padAndEncryptPayload(
  message: Uint8Array,
  keys: readonly Uint8Array[],
  payloadBytes: number,
): Buffer {
  return encryptPayload(padPayload(message, payloadBytes), keys)
}

function padPayload(message: Uint8Array, payloadBytes: number): Buffer {
  if (payloadBytes < payloadBytesMin) {
    throw new SphinxError('InvalidPayload', `a payload of ${payloadBytes} bytes is too short`)
  }
  const capacity = payloadBytes - payloadOverheadBytes
  if (message.length > capacity) {
    throw new SphinxError('InvalidPayload', `${message.length} bytes do not fit into ${capacity}`)
  }
  const padded = Buffer.alloc(payloadBytes)
  padded.set(message, payloadZeroPrefixBytes)
  padded[payloadZeroPrefixBytes + message.length] = 1
  return padded
}

function encryptPayload(padded: Buffer, keys: readonly Uint8Array[]): Buffer {
  return keys.reduceRight<Buffer>((inner, key) => lionessEncrypt(key, inner), padded)
}

/**
 * Derives the secrets of each hop. The shared secret of a hop is its public key multiplied by the sender's key, then by
 * the blinding factor of every earlier hop. Each multiplication is clamped, as always in X25519.
 */
function deriveHopSecrets(route: readonly RouteNode[], initialKey: KeyObject): HopSecrets[] {
  const scalars = [initialKey]
  const secrets: HopSecrets[] = []
  for (const node of route) {
    let shared: Uint8Array = node.publicKey
    for (const scalar of scalars) shared = sharedSecret(scalar, shared)
    const expanded = expandSecret(shared)
    secrets.push(expanded)
    if (secrets.length < route.length) scalars.push(importPrivateKey(expanded.blindingFactor))
  }
  return secrets
}

function encapsulateRouting(inputs: HeaderInputs, secrets: readonly HopSecrets[]) {
  const last = secrets.length - 1
  let routing: Buffer<ArrayBufferLike> = Buffer.alloc(0)
  let mac: Buffer = Buffer.alloc(0)
  for (let hop = last; hop >= 0; hop--) {
    const { streamKey, macKey } = secrets[hop] as HopSecrets
    if (hop === last) {
      const block = Buffer.concat([
        flagAndVersion(2, inputs.version),
        inputs.destination,
        inputs.identifier,
        inputs.finalPadding,
      ])
      const filler = buildFiller(secrets.slice(0, last))
      routing = Buffer.concat([applyHeaderStream(streamKey, block), filler], routingBytes)
    } else {
      const next = inputs.route[hop + 1] as RouteNode
      assertLength('node address', next.address, nodeAddressBytes)
      const delay = Buffer.alloc(8)
      delay.writeBigUInt64BE(inputs.delaysNs[hop] ?? 0n)
      const head = [flagAndVersion(1, inputs.version), next.address, delay, mac]
      const inner = routing.subarray(0, routingBytes - hopBlockBytes)
      routing = applyHeaderStream(streamKey, Buffer.concat([...head, inner], routingBytes))
    }
    mac = routingMac(macKey, routing)
  }
  return { routing, mac }
}

/**
 * Computes the Sphinx filler: the bytes that the earlier hops' decryption appends to the final block. The sender needs
 * them so that the final MAC can cover them.
 */
function buildFiller(secrets: readonly HopSecrets[]): Buffer {
  let filler: Buffer<ArrayBufferLike> = Buffer.alloc(0)
  for (const { streamKey } of secrets) {
    filler = Buffer.concat([filler, Buffer.alloc(hopBlockBytes)])
    const keystream = applyHeaderStream(streamKey, Buffer.alloc(keystreamBytes))
    const tail = keystream.subarray(keystreamBytes - filler.length)
    for (let i = 0; i < filler.length; i++) filler[i] = (filler[i] ?? 0) ^ (tail[i] ?? 0)
  }
  return filler
}

function flagAndVersion(flag: 1 | 2, version: number): Buffer {
  return Buffer.from([flag, 0, version >> 8, version & 0xff])
}

function assertLength(what: string, bytes: Uint8Array, length: number): void {
  if (bytes.length !== length)
    throw new RangeError(`${what} has ${bytes.length} bytes, not ${length}`)
}
