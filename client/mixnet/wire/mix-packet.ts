import {
  decodeNodeAddress,
  encodedAddressBytes,
  encodeNodeAddress,
  type NodeAddress,
} from './node-address.js'
import { packetSizes } from './sphinx/constants.js'

/**
 * The decrypted content of a client's binary frame: a packet for its gateway to send. See docs/protocol/nym.md,
 * "Packets".
 */
export interface MixPacket {
  readonly firstHop: NodeAddress
  /** The key rotation: 0 unknown, 1 odd, 2 even. */
  readonly keyRotation: number
  readonly packet: Buffer
}

/** Version 2 carries the key rotation; clients use it from gateway protocol 5 on. */
export type MixPacketVersion = 1 | 2

export type MixPacketErrorCode =
  | 'TooFewBytesProvided'
  | 'InvalidPacketType'
  | 'InvalidKeyRotation'
  | 'InvalidAddress'
  | 'InvalidPacketSize'

/** A mix packet is malformed. The message is the one that a real gateway sends. */
export class MixPacketError extends Error {
  override readonly name = 'MixPacketError'
  constructor(
    readonly code: MixPacketErrorCode,
    message: string,
  ) {
    super(message)
  }
}

/** The only supported packet type. Nym also defines Outfox (2), which no SDK sends and which is refused here. */
const sphinxPacketType = 0

/**
 * Decodes the decrypted content of a client's binary frame.
 * @throws MixPacketError
 */
export function decodeMixPacket(version: MixPacketVersion, bytes: Buffer): MixPacket {
  const fixed = version
  if (bytes.length <= fixed) {
    throw new MixPacketError('TooFewBytesProvided', 'too few bytes provided to recover from bytes')
  }
  if (bytes[0] !== sphinxPacketType) {
    const reason = `provided packet mode is invalid: ${bytes[0]} is not a valid packet type tag`
    throw new MixPacketError('InvalidPacketType', reason)
  }
  const keyRotation = version === 2 ? (bytes[1] ?? 0) : 0
  if (keyRotation > 2) {
    const reason = `${keyRotation} is not a valid encoding of a sphinx key rotation`
    throw new MixPacketError('InvalidKeyRotation', `provided key rotation is invalid: ${reason}`)
  }
  const firstHop = decodeFirstHop(bytes.subarray(fixed))
  const packet = bytes.subarray(fixed + encodedAddressBytes(firstHop))
  if (!packetSizes.has(packet.length)) {
    const reason = `${packet.length} does not correspond with any known packet size`
    throw new MixPacketError(
      'InvalidPacketSize',
      `received request had an invalid packet size: ${reason}`,
    )
  }
  return { firstHop, keyRotation, packet }
}

export function encodeMixPacket(version: MixPacketVersion, mixPacket: MixPacket): Buffer {
  const head = version === 2 ? [sphinxPacketType, mixPacket.keyRotation] : [sphinxPacketType]
  return Buffer.concat([Buffer.from(head), encodeNodeAddress(mixPacket.firstHop), mixPacket.packet])
}

function decodeFirstHop(bytes: Buffer): NodeAddress {
  try {
    return decodeNodeAddress(bytes)
  } catch {
    throw new MixPacketError('InvalidAddress', 'address field was incorrectly encoded')
  }
}
