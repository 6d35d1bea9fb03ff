import { type KeyObject, timingSafeEqual } from 'node:crypto'
import {
  alphaBytes,
  headerBytes,
  hopBlockBytes,
  keystreamBytes,
  macBytes,
  payloadBytesMin,
  payloadOverheadBytes,
  payloadZeroPrefixBytes,
  routingBytes,
} from './constants.js'
import { SphinxError } from './errors.js'
import { importPrivateKey, importPublicKey, sharedSecretWithImportedKey } from './keys.js'
import { lionessDecrypt } from './lioness.js'
import {
  applyHeaderStream,
  expandSecret,
  type HopSecrets,
  payloadKey,
  payloadKeyForm,
  routingMac,
} from './secrets.js'

/** A packet whose header is addressed to this node. Its MAC has been verified, but nothing else. */
export interface OpenedPacket {
  readonly packet: Buffer
  readonly alpha: KeyObject
  readonly secrets: HopSecrets
}

export type Hop = ForwardHop | FinalHop

export interface ForwardHop {
  readonly kind: 'forward'
  readonly version: number
  /** The next node's address, as the 32 bytes that the sender wrote. */
  readonly nextAddress: Buffer
  readonly delayNs: bigint
  /** The packet for the next node. It has the same length as the incoming one. */
  readonly packet: Buffer
}

export interface FinalHop {
  readonly kind: 'final'
  readonly version: number
  readonly destination: Buffer
  readonly identifier: Buffer
  /** The decrypted payload, still padded. See {@link recoverPlaintext}. */
  readonly payload: Buffer
}

/**
 * Performs the first half of a hop: derives the secrets and verifies the MAC. It stops there so that a node can check
 * `secrets.replayTag` against its replay filter before doing the remaining work.
 * @throws SphinxError `InvalidPacket`, `InvalidHeader`. A low-order alpha counts as an invalid header: Nym's crate
 *   continues with an all-zero secret, but OpenSSL refuses it, and no honest sender produces one.
 */
export function deriveSecretsAndVerifyMac(privateKey: KeyObject, packet: Buffer): OpenedPacket {
  if (packet.length < headerBytes + payloadOverheadBytes) {
    throw new SphinxError('InvalidPacket', `a packet of ${packet.length} bytes is too short`)
  }
  const alpha = importPublicKey(packet.subarray(0, alphaBytes))
  let shared: Buffer
  try {
    shared = sharedSecretWithImportedKey(privateKey, alpha)
  } catch {
    throw new SphinxError('InvalidHeader', 'the group element is of low order')
  }
  const secrets = expandSecret(shared)
  const mac = packet.subarray(alphaBytes, alphaBytes + macBytes)
  const routing = packet.subarray(alphaBytes + macBytes, headerBytes)
  if (!timingSafeEqual(routingMac(secrets.macKey, routing), mac)) {
    throw new SphinxError('InvalidHeader', 'the header does not belong to this key')
  }
  return { packet, alpha, secrets }
}

/**
 * Performs the second half of a hop: removes one layer of encryption.
 * @throws SphinxError `InvalidRouting`, `InvalidPayload`, `UnsupportedVersion`
 */
export function removeEncryptionLayer({ packet, alpha, secrets }: OpenedPacket): Hop {
  const padded = Buffer.alloc(keystreamBytes)
  packet.copy(padded, 0, alphaBytes + macBytes, headerBytes)
  const block = applyHeaderStream(secrets.streamKey, padded)
  const flag = block[0]
  if (flag !== 1 && flag !== 2) {
    throw new SphinxError('InvalidRouting', `routing flag ${flag} is neither forward nor final`)
  }
  const version = block.readUInt16BE(2)
  const key = payloadKey(payloadKeyForm(version), secrets.payloadKeyMaterial)
  const sealed = packet.subarray(headerBytes)
  if (sealed.length < payloadBytesMin) {
    throw new SphinxError('InvalidPayload', `a payload of ${sealed.length} bytes is too short`)
  }
  const payload = lionessDecrypt(key, sealed)
  if (flag === 2) {
    const destination = block.subarray(4, 36)
    return { kind: 'final', version, destination, identifier: block.subarray(36, 52), payload }
  }
  const out = Buffer.allocUnsafe(packet.length)
  sharedSecretWithImportedKey(importPrivateKey(secrets.blindingFactor), alpha).copy(out, 0)
  block.copy(out, alphaBytes, hopBlockBytes - macBytes, hopBlockBytes + routingBytes)
  payload.copy(out, headerBytes)
  return {
    kind: 'forward',
    version,
    nextAddress: block.subarray(4, 36),
    delayNs: block.readBigUInt64BE(36),
    packet: out,
  }
}

/** Performs both halves of a hop, for callers without a replay filter. */
export function processHop(privateKey: KeyObject, packet: Buffer): Hop {
  return removeEncryptionLayer(deriveSecretsAndVerifyMac(privateKey, packet))
}

/**
 * Removes the padding from a final hop's payload, and returns the bytes between the sixteen zero bytes and the last 01
 * byte.
 * @throws SphinxError `InvalidPayload`, which is also how a payload that was modified in transit is detected
 */
export function removePayloadPadding(payload: Buffer): Buffer {
  for (let i = 0; i < payloadZeroPrefixBytes; i++) {
    if (payload[i] !== 0) throw new SphinxError('InvalidPayload', 'the zero prefix is missing')
  }
  const end = payload.lastIndexOf(1)
  if (end < payloadZeroPrefixBytes) {
    throw new SphinxError('InvalidPayload', 'the end marker is missing')
  }
  return payload.subarray(payloadZeroPrefixBytes, end)
}
