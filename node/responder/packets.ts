/** Builds acks, reply blocks and data packets, on routes that are picked as Nym's clients pick them. */
import { randomBytes, randomInt } from 'node:crypto'
import { ackBytes } from '../../client/mixnet/stream/frame-router.js'
import { ackAddressBytes } from '../../client/mixnet/wire/final-message.js'
import type { MixPacket } from '../../client/mixnet/wire/mix-packet.js'
import { decodeNodeAddress } from '../../client/mixnet/wire/node-address.js'
import { finalPaddingBytes, type RouteNode } from '../../client/mixnet/wire/sphinx/build.js'
import {
  headerBytes,
  identifierBytes,
  packetBytes,
} from '../../client/mixnet/wire/sphinx/constants.js'
import {
  buildPacketFromSurb,
  buildSurb,
  encodeSurb,
  parseSurb,
  type Surb,
} from '../../client/mixnet/wire/sphinx/surb.js'
import { encryptForRecipient, encryptReply } from './fragment-cipher.js'
import { replyKeyBytes } from './messages.js'
import type { RoutePlan } from './topology.js'

const sphinxVersion = 259

/**
 * The ack for any one packet. Only we read an ack's content, and the SDK's looks random too. So random bytes can
 * identify it, and it can be built before its packet is known.
 */
export interface PreparedAck {
  /** The content, in Latin-1. */
  readonly id: string
  /** The first hop and the ack packet, as a data packet carries them. */
  readonly bytes: Uint8Array
}

export function buildAck(toSelf: RoutePlan): PreparedAck {
  const content = randomBytes(ackBytes)
  const surb = buildRandomRoute(toSelf)
  const bytes = new Uint8Array(ackAddressBytes + packetBytes.ack)
  bytes.set(surb.firstHop.subarray(0, ackAddressBytes))
  bytes.set(buildPacketFromSurb(surb, content, packetBytes.ack - headerBytes), ackAddressBytes)
  return { id: content.toString('latin1'), bytes }
}

export function buildReplyBlock(toSelf: RoutePlan, replyKey: Uint8Array): Buffer {
  return Buffer.concat([replyKey, encodeSurb(buildRandomRoute(toSelf))])
}

/** @param block A reply block that `decodeMessage` has accepted. */
export function buildReplyPacket(block: Buffer, ack: PreparedAck, fragment: Buffer): MixPacket {
  const encrypted = encryptReply(block.subarray(0, replyKeyBytes), fragment)
  return buildDataPacket(parseSurb(block.subarray(replyKeyBytes)), ack, encrypted)
}

export function buildForwardPacket(
  plan: RoutePlan,
  publicKey: Uint8Array,
  ack: PreparedAck,
  fragment: Buffer,
): MixPacket {
  return buildDataPacket(buildRandomRoute(plan), ack, encryptForRecipient(publicKey, fragment))
}

function buildDataPacket(surb: Surb, ack: PreparedAck, encrypted: Buffer): MixPacket {
  const text = Buffer.concat([ack.bytes, encrypted])
  const packet = buildPacketFromSurb(surb, text, packetBytes.regular - headerBytes)
  return { firstHop: decodeNodeAddress(surb.firstHop), keyRotation: 0, packet }
}

function buildRandomRoute({ hops, destination, meanDelayMs }: RoutePlan): Surb {
  const random = randomBytes(32 + finalPaddingBytes(hops.length))
  return buildSurb({
    version: sphinxVersion,
    route: hops.map((candidates) => candidates[randomInt(candidates.length)] as RouteNode),
    delaysNs: hops.map(() => exponentialDelayNs(meanDelayMs)),
    destination,
    identifier: new Uint8Array(identifierBytes),
    initialSecret: random.subarray(0, 32),
    finalPadding: random.subarray(32),
  })
}

function exponentialDelayNs(meanMs: number): bigint {
  return BigInt(Math.round(-1e6 * meanMs * Math.log(randomInt(1, 2 ** 40) / 2 ** 40)))
}
