/**
 * Sends fragments in order, retransmits them until they are acknowledged, and asks senders for missing reply blocks.
 * A packet is in one of three places: ready, blocked, or waiting for its ack.
 */
import type { NymAddress } from '../../client/mixnet/address.js'
import { retransmissionsMax } from '../../client/mixnet/settings.js'
import { CarrierError, type SenderTag } from '../../client/mixnet/transport.js'
import { equalBytes } from '../../proto/basics/bytes.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { SmoothedRoundTrip } from '../../proto/basics/smoothed-round-trip.js'
import type { SentPacketCounts } from '../mixnet/node-transport.js'
import { BlockedPackets } from './blocked-packets.js'
import { splitMessage } from './fragments.js'
import {
  blockRequestTimeoutMs,
  blocksPerRequest,
  packetLifetimeMs,
  readyPacketsMax,
  resumedPacketsMax,
  roundTripsMax,
  unackedPacketsMax,
} from './limits.js'
import { encodeBlockRequest } from './messages.js'
import type { ReplyBlockTable } from './reply-block-table.js'

/** The longest wait for an ack, as a multiple of the shortest. */
const backoffMax = 8
/** Ordinary packet loss rarely hits this many packets in a row. */
const lostProbesMax = 4

export interface PacketLink {
  /** Whether the gateway can take a packet, and an ack is prepared for it. */
  canSend(): boolean
  /**
   * Sends a fragment through a reply block or to an address.
   * @param onLeft Called later, when the gateway has answered the packet or the connection is lost.
   * @returns The id of the packet's ack, or undefined if no route leads to the address.
   */
  send(fragment: Buffer, to: Buffer | NymAddress, onLeft: () => void): string | undefined
}

export interface SendQueueDeps {
  readonly link: PacketLink
  readonly table: ReplyBlockTable
  readonly ownAddress: NymAddress
  readonly hasRoute: (senderTag: SenderTag) => boolean
  /** Called when a packet for this sender is given up. */
  readonly onAbandoned: (senderTag: SenderTag) => void
  /** The shortest wait for an ack. */
  readonly ackTimeoutMs: number
  /** A monotonic clock. */
  readonly nowMs: () => number
}

interface Packet {
  readonly fragment: Buffer
  readonly to: SenderTag | NymAddress
  readonly expiresAtMs: number
  /** One for each transmission. A late ack of an earlier one counts too. */
  readonly ackIds: string[]
  dueAtMs: number
}

export class SendQueue {
  readonly #deps: SendQueueDeps
  /** A sender tag stands for a request for blocks, whose size is known only when its turn comes. */
  readonly #ready = new Set<Packet | SenderTag>()
  /** The number of ready packets for each sender, each of which will need a block. */
  readonly #readyCounts = new Map<SenderTag, number>()
  readonly #blocked: BlockedPackets<Packet>
  readonly #unacked = new Set<Packet>()
  readonly #unackedOfStrangers = new Set<Packet>()
  readonly #byAck = new Map<string, { readonly packet: Packet; readonly sentAtMs: number }>()
  /** The times of the unanswered requests for blocks. */
  readonly #askedAtMs = new Map<SenderTag, number>()
  /** Measured on routes that we have built. A sender chooses the delays in its blocks, so these count only for it. */
  readonly #roundTrip = new SmoothedRoundTrip()
  readonly #senderRoundTrips = new RecentEntries<SenderTag, SmoothedRoundTrip>(roundTripsMax)
  readonly #counts = { sent: 0, retransmitted: 0, abandoned: 0, blockRequests: 0 }
  /** The packets to our own address that have timed out since the last ack of any packet. */
  #lostProbes = 0

  constructor(deps: SendQueueDeps) {
    this.#deps = deps
    this.#blocked = new BlockedPackets(deps.hasRoute)
  }

  get counts(): SentPacketCounts {
    return { ...this.#counts, pending: this.#ready.size + this.#blocked.size + this.#unacked.size }
  }

  /** @throws CarrierError `overloaded` */
  enqueue(to: SenderTag | NymAddress, message: Uint8Array): void {
    if (this.isFull)
      throw new CarrierError(
        'overloaded',
        `${this.#ready.size} packets are waiting already: slow down`,
      )
    const expiresAtMs = this.#deps.nowMs() + packetLifetimeMs
    for (const fragment of splitMessage(message))
      this.#addReady({ fragment, to, expiresAtMs, ackIds: [], dueAtMs: 0 })
    this.flush()
  }

  get isFull(): boolean {
    return this.#ready.size >= readyPacketsMax
  }

  /** Whether our routes seem broken. Packets to others do not count, because their blocks or gateways may be at fault. */
  get areProbesLost(): boolean {
    return this.#lostProbes >= lostProbesMax
  }

  /** Queues a request for more blocks, unless one is under way or no block is left to carry it. */
  askForBlocks(senderTag: SenderTag): void {
    const canAsk = !this.#askedAtMs.has(senderTag) && this.#deps.table.count(senderTag) > 0
    if (canAsk && this.#hasRoomToResume(senderTag)) this.#ready.add(senderTag)
  }

  /** Resumes the packets for a sender whose blocks have arrived. */
  handleNewBlocks(
    senderTag: SenderTag,
    { wereRequested }: { readonly wereRequested: boolean },
  ): void {
    if (wereRequested) this.#askedAtMs.delete(senderTag)
    this.#resumeBlocked(senderTag)
    this.flush()
  }

  handleAck(id: string): void {
    const sent = this.#byAck.get(id)
    if (sent === undefined) return
    this.#lostProbes = 0
    const { to } = sent.packet
    // A single late ack must not delay later retransmissions for long.
    const sampleMs = Math.min(this.#deps.nowMs() - sent.sentAtMs, this.#timeoutMs(to, 1))
    if (typeof to === 'string') {
      const roundTrip = this.#senderRoundTrips.get(to) ?? new SmoothedRoundTrip()
      roundTrip.addSample(sampleMs)
      this.#senderRoundTrips.set(to, roundTrip)
    } else this.#roundTrip.addSample(sampleMs)
    this.#remove(sent.packet)
  }

  /** Retransmits overdue packets, repeats lost requests for blocks, and drops expired packets. */
  handleTimeouts(): void {
    const nowMs = this.#deps.nowMs()
    for (const packet of this.#unacked) {
      if (packet.dueAtMs > nowMs) continue
      if (packet.ackIds.length > retransmissionsMax.node) this.#abandon(packet)
      else if (this.#hasRoomToResume(packet.to)) {
        if (this.#isOwnAddress(packet.to)) this.#lostProbes += 1
        this.#deleteUnacked(packet)
        this.#addReady(packet)
      }
    }
    for (const [senderTag, atMs] of this.#askedAtMs) {
      if (nowMs - atMs >= blockRequestTimeoutMs) this.#askedAtMs.delete(senderTag)
    }
    for (const senderTag of this.#blocked.senders()) {
      const packets = this.#blocked.of(senderTag)
      for (const packet of packets) if (packet.expiresAtMs <= nowMs) this.#abandon(packet)
      this.#resumeBlocked(senderTag)
    }
    this.flush()
  }

  /** Sends as many ready packets as the link takes. */
  flush(): void {
    for (const next of this.#ready) {
      if (!this.#deps.link.canSend()) return
      this.#deleteReady(next)
      if (typeof next === 'string') this.#sendBlockRequest(next)
      else this.#sendOrBlock(next)
    }
  }

  #isOwnAddress(to: Packet['to']): boolean {
    return typeof to !== 'string' && equalBytes(to.identity, this.#deps.ownAddress.identity)
  }

  #isStranger(to: Packet['to']): boolean {
    return typeof to === 'string' && !this.#deps.hasRoute(to)
  }

  #hasRoomToResume(to: Packet['to']): boolean {
    return this.#ready.size < resumedPacketsMax[this.#isStranger(to) ? 'stranger' : 'routed']
  }

  #resumeBlocked(senderTag: SenderTag): void {
    for (const packet of this.#blocked.of(senderTag)) {
      if (this.#usableBlocksOf(senderTag) <= (this.#readyCounts.get(senderTag) ?? 0)) {
        this.askForBlocks(senderTag)
        return
      }
      if (!this.#hasRoomToResume(senderTag)) return
      this.#blocked.delete(senderTag, packet)
      this.#addReady(packet)
    }
  }

  #addReady(packet: Packet): void {
    this.#ready.add(packet)
    this.#countReady(packet, 1)
  }

  #deleteReady(entry: Packet | SenderTag): void {
    if (this.#ready.delete(entry) && typeof entry !== 'string') this.#countReady(entry, -1)
  }

  #countReady({ to }: Packet, change: number): void {
    if (typeof to !== 'string') return
    const count = (this.#readyCounts.get(to) ?? 0) + change
    if (count === 0) this.#readyCounts.delete(to)
    else this.#readyCounts.set(to, count)
  }

  #deleteUnacked(packet: Packet): void {
    this.#unacked.delete(packet)
    this.#unackedOfStrangers.delete(packet)
  }

  /** The last block of a sender is kept for a request for more. */
  #usableBlocksOf(senderTag: SenderTag): number {
    return this.#deps.table.count(senderTag) - 1
  }

  #sendOrBlock(packet: Packet): void {
    const { to, ackIds } = packet
    const nowMs = this.#deps.nowMs()
    if (packet.expiresAtMs <= nowMs) this.#abandon(packet)
    else if (typeof to !== 'string') this.#transmit(packet, to)
    else if (this.#usableBlocksOf(to) > 0) {
      // Using the oldest block keeps the supply fresh. After a loss, the newest is the most likely to work.
      this.#transmit(
        packet,
        this.#deps.table.take(to, ackIds.length === 0 ? 'oldest' : 'newest', nowMs),
      )
    } else {
      for (const surplus of this.#blocked.add(to, packet)) this.#abandon(surplus)
      this.askForBlocks(to)
    }
  }

  #transmit(packet: Packet, to: Buffer | NymAddress): void {
    const { link, nowMs } = this.#deps
    const retransmissions = packet.ackIds.length
    // The timeout starts when the packet has left, so that a congested line causes no retransmissions.
    packet.dueAtMs = Number.POSITIVE_INFINITY
    const id = link.send(packet.fragment, to, () => {
      packet.dueAtMs = nowMs() + this.#timeoutMs(packet.to, retransmissions)
    })
    if (id === undefined) {
      this.#abandon(packet)
      return
    }
    this.#counts[retransmissions === 0 ? 'sent' : 'retransmitted'] += 1
    packet.ackIds.push(id)
    this.#byAck.set(id, { packet, sentAtMs: nowMs() })
    if (this.#isStranger(packet.to)) this.#unackedOfStrangers.add(packet)
    if (this.#unacked.add(packet).size <= unackedPacketsMax) return
    const [oldest = packet] =
      this.#unackedOfStrangers.size > 0 ? this.#unackedOfStrangers : this.#unacked
    this.#abandon(oldest)
  }

  /** The request's ack is ignored, because only the arrival of the blocks shows that it has worked. */
  #sendBlockRequest(senderTag: SenderTag): void {
    const { link, table, ownAddress, nowMs } = this.#deps
    if (table.count(senderTag) === 0) return
    const needed = this.#blocked.of(senderTag).size + 1
    const count = Math.min(blocksPerRequest.max, Math.max(blocksPerRequest.min, needed))
    const [fragment] = splitMessage(encodeBlockRequest(ownAddress, count))
    link.send(fragment as Buffer, table.take(senderTag, 'newest', nowMs()), () => {})
    this.#askedAtMs.set(senderTag, nowMs())
    this.#counts.blockRequests += 1
  }

  #timeoutMs(to: Packet['to'], retransmissions: number): number {
    const { ackTimeoutMs } = this.#deps
    const ofSender = typeof to === 'string' ? this.#senderRoundTrips.get(to) : undefined
    const firstMs = Math.max(ackTimeoutMs, this.#roundTrip.timeoutMs, ofSender?.timeoutMs ?? 0)
    return retryDelayMs(retransmissions, { firstMs, longestMs: backoffMax * ackTimeoutMs })
  }

  #abandon(packet: Packet): void {
    this.#counts.abandoned += 1
    this.#remove(packet)
    if (typeof packet.to === 'string') this.#deps.onAbandoned(packet.to)
  }

  #remove(packet: Packet): void {
    for (const id of packet.ackIds) this.#byAck.delete(id)
    this.#deleteReady(packet)
    this.#deleteUnacked(packet)
    if (typeof packet.to === 'string') this.#blocked.delete(packet.to, packet)
  }
}
