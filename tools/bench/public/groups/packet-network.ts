/**
 * Models the mixnet and the transports of nodes without cryptography. It keeps what costs time: packets, reply blocks,
 * and the delay and loss of `--like-public`. Dummies and acks are left out.
 */
import { randomBytes } from 'node:crypto'
import { formatAddress } from '../../../../client/mixnet/address.js'
import type {
  SenderTag,
  ServerTransport,
  TransportEvents,
} from '../../../../client/mixnet/transport.js'
import { countReplyPackets } from '../../../../proto/requests/reply-packets.js'
import { decodeResponse } from '../../../../proto/requests/requests.js'
import type { Build } from './build.js'

const loss = 0.015
const retransmitMs = 1_650
const nodePacketMs = 4.6

/** One lane of a client, as one node knows it. */
export interface Sender {
  readonly tag: SenderTag
  receive(bytes: Uint8Array): void
  supplyBlocks(count: number): void
}

interface ClientMessage {
  readonly sender: Sender
  readonly blocks: number
  /** Undefined if the message only supplies reply blocks. */
  readonly bytes: Uint8Array | undefined
}

interface ReplyPacket {
  readonly kind: string
  readonly arrive: () => void
}

interface ReplyQueue {
  readonly sender: Sender
  readonly packets: ReplyPacket[]
  blocks: number
  /** Whether the node has asked for more blocks, and they have not come yet. */
  isAsking: boolean
}

/** Numbers of packets, by the kind of their request or response. */
export type PacketCounts = Record<string, number>

export function randomAddress(): string {
  return formatAddress({
    identity: randomBytes(32),
    encryption: randomBytes(32),
    gateway: randomBytes(32),
  })
}

/** Returns a function that calls `run` when it is called for the `count`th time. */
export function afterCalls(count: number, run: () => void): () => void {
  let calls = 0
  return () => {
    if (++calls === count) run()
  }
}

export class PacketNetwork {
  /** While this is true, no packet is paced, delayed or lost. That makes the setup quick. */
  isInstant = true
  counts: Record<'fromClients' | 'fromNodes', PacketCounts> = { fromClients: {}, fromNodes: {} }
  readonly #build: Build
  readonly #nodes = new Map<string, (message: ClientMessage) => void>()
  /** The messages that gateways keep for stopped nodes, by address. */
  readonly #stored = new Map<string, ClientMessage[]>()

  constructor(build: Build) {
    this.#build = build
  }

  count(direction: keyof PacketNetwork['counts'], kind: string): void {
    this.counts[direction][kind] = (this.counts[direction][kind] ?? 0) + 1
  }

  /** Carries one packet over three mixes, or calls `retransmit` when its sender would notice the loss. */
  carry(arrive: () => void, retransmit: () => void): void {
    if (this.isInstant) setImmediate(arrive)
    else if (Math.random() < loss) setTimeout(retransmit, retransmitMs)
    else setTimeout(arrive, 190 - 15 * Math.log(Math.random() * Math.random() * Math.random()))
  }

  deliver(address: string, message: ClientMessage): void {
    const receive = this.#nodes.get(address)
    if (receive === undefined) this.#stored.get(address)?.push(message)
    else receive(message)
  }

  openNode(address: string, events: TransportEvents): ServerTransport {
    const queues = new Map<SenderTag, ReplyQueue>()
    let freeAtMs = 0
    let isOpen = true
    const transmit = (queue: ReplyQueue, packet: ReplyPacket): void => {
      queue.blocks--
      this.count('fromNodes', packet.kind)
      const leave = (): void =>
        this.carry(packet.arrive, () => {
          if (packet.kind === 'blocks') queue.isAsking = false
          else queue.packets.unshift(packet)
          if (isOpen) drain(queue)
        })
      if (this.isInstant) leave()
      else {
        freeAtMs = Math.max(freeAtMs, performance.now()) + nodePacketMs
        setTimeout(leave, freeAtMs - performance.now())
      }
    }
    // Like Nym's client, a node uses its last block to ask for more, and then waits for them.
    const drain = (queue: ReplyQueue): void => {
      for (const packet of queue.packets.splice(0, queue.blocks - 1)) transmit(queue, packet)
      if (queue.packets.length === 0 || queue.blocks === 0 || queue.isAsking) return
      queue.isAsking = true
      const wanted = Math.min(50, Math.max(10, queue.packets.length + 1))
      transmit(queue, { kind: 'blocks', arrive: () => queue.sender.supplyBlocks(wanted) })
    }
    const receive = ({ sender, blocks, bytes }: ClientMessage): void => {
      const queue = queues.get(sender.tag) ?? { sender, blocks: 0, packets: [], isAsking: false }
      queues.set(sender.tag, queue)
      queue.blocks += blocks
      queue.isAsking &&= bytes !== undefined
      drain(queue)
      if (bytes) events.onFrame({ bytes, senderTag: sender.tag })
    }
    this.#nodes.set(address, receive)
    const stored = this.#stored.get(address) ?? []
    this.#stored.set(address, [])
    setTimeout(() => stored.forEach(receive))
    events.onState?.('connected')
    return {
      address,
      state: 'connected',
      async send(to, bytes) {
        if (to === address) setTimeout(() => events.onFrame({ bytes }))
      },
      reply: async (tag, bytes) => {
        const queue = queues.get(tag)
        if (queue === undefined)
          throw new this.#build.CarrierError('unknown-tag', 'The sender tag is unknown.')
        const packets = countReplyPackets(bytes.length)
        const arrive = afterCalls(packets, () => queue.sender.receive(bytes))
        queue.packets.push(
          ...Array(packets).fill({ kind: decodeResponse(bytes).body.kind, arrive }),
        )
        drain(queue)
      },
      close: async () => {
        isOpen = false
        this.#nodes.delete(address)
      },
    }
  }
}
