/** Encodes and decodes the messages between Nym clients. See docs/protocol/nym.md, "What a data packet carries". */
import {
  formatAddress,
  type NymAddress,
  senderTagBytes,
  senderTagFromBytes,
} from '../../client/mixnet/address.js'
import type { SenderTag } from '../../client/mixnet/transport.js'
import {
  headerBytes,
  hopsMax,
  nodeAddressBytes,
  payloadKeyBytes,
  payloadSeedBytes,
} from '../../client/mixnet/wire/sphinx/constants.js'

/** The length of the key at the start of a reply block. */
export const replyKeyBytes = 16
/** Three mixes and a gateway. */
const routeHops = 4
const firstHopOffset = replyKeyBytes + headerBytes
const types = { plain: 0, repliable: 1, reply: 2 }
const replyKinds = { data: 0, blockRequest: 1 }
/** The kinds below `data` carry blocks in the older encoding, which is the default of some Rust clients. */
const repliableKinds = { oldData: 0, data: 3, blocks: 4, heartbeat: 5 }
const addressBytes = 96

export interface RepliableMessage {
  readonly kind: 'repliable'
  readonly senderTag: SenderTag
  readonly blocks: readonly Buffer[]
  /** The key rotation for which the blocks were built: 0 unknown, 1 odd, 2 even. */
  readonly parity: number
  /** Undefined if the message only brings blocks. */
  readonly bytes: Uint8Array | undefined
}

export type NymMessage =
  | RepliableMessage
  | { readonly kind: 'plain' | 'reply'; readonly bytes: Uint8Array }
  | { readonly kind: 'block-request'; readonly address: string; readonly count: number }

export function encodePlain(bytes: Uint8Array): Buffer {
  return Buffer.concat([Uint8Array.of(types.plain), bytes])
}

export function encodeReply(bytes: Uint8Array): Buffer {
  return Buffer.concat([Uint8Array.of(types.reply, replyKinds.data), bytes])
}

export function encodeBlockRequest(
  { identity, encryption, gateway }: NymAddress,
  count: number,
): Buffer {
  const head = Uint8Array.of(types.reply, replyKinds.blockRequest)
  const message = Buffer.concat([head, identity, encryption, gateway, Buffer.alloc(4)])
  message.writeUInt32BE(count, message.length - 4)
  return message
}

export function encodeRepliable(
  senderTag: Uint8Array,
  { blocks, parity, bytes }: Pick<RepliableMessage, 'blocks' | 'parity' | 'bytes'>,
): Buffer {
  const kind = bytes === undefined ? repliableKinds.blocks : repliableKinds.data
  const head = Buffer.from([kind, 0, 0, routeHops, parity])
  head.writeUInt16BE(blocks.length, 1)
  return Buffer.concat([
    Uint8Array.of(types.repliable),
    senderTag,
    head,
    ...blocks,
    bytes ?? Buffer.alloc(0),
  ])
}

/** Returns undefined for a malformed message. The result shares its memory with `message`. */
export function decodeMessage(message: Buffer): NymMessage | undefined {
  const content = message.subarray(1)
  if (message[0] === types.plain) return { kind: 'plain', bytes: content }
  if (message[0] === types.repliable) return decodeRepliable(content)
  return message[0] === types.reply ? decodeReply(content) : undefined
}

function decodeReply(content: Buffer): NymMessage | undefined {
  const bytes = content.subarray(1)
  if (content[0] === replyKinds.data) return { kind: 'reply', bytes }
  if (content[0] !== replyKinds.blockRequest || bytes.length !== addressBytes + 4) return undefined
  const address = formatAddress({
    identity: bytes.subarray(0, 32),
    encryption: bytes.subarray(32, 64),
    gateway: bytes.subarray(64, addressBytes),
  })
  return { kind: 'block-request', address, count: bytes.readUInt32BE(addressBytes) }
}

function decodeRepliable(content: Buffer): RepliableMessage | undefined {
  const start = senderTagBytes + 5
  if (content.length < start) return undefined
  const head = content.subarray(senderTagBytes, start)
  const kind = head.readUInt8(0)
  const isOld = kind < repliableKinds.data
  const count = isOld ? head.readUInt32BE(1) : head.readUInt16BE(1)
  const hops = isOld ? routeHops : head.readUInt8(3)
  const parity = isOld ? 0 : head.readUInt8(4)
  const size =
    firstHopOffset + nodeAddressBytes + hops * (isOld ? payloadKeyBytes : payloadSeedBytes)
  const end = start + count * size
  if (kind > repliableKinds.heartbeat || parity > 2 || end > content.length) return undefined
  if (count > 0 && (hops === 0 || hops > hopsMax)) return undefined
  const blocks: Buffer[] = []
  for (let at = start; at < end; at += size) {
    const ipVersion = content[at + firstHopOffset]
    if (ipVersion !== 4 && ipVersion !== 6) return undefined
    blocks.push(content.subarray(at, at + size))
  }
  const hasData = kind === repliableKinds.data || kind === repliableKinds.oldData
  const senderTag = senderTagFromBytes(content.subarray(0, senderTagBytes))
  return {
    kind: 'repliable',
    senderTag,
    blocks,
    parity,
    bytes: hasData ? content.subarray(end) : undefined,
  }
}
