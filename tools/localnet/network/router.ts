import type { NodeCounters } from './counters.js'
import { type Random, sampleExponential } from './seeded-random.js'

/** A packet in transit between two nodes, or from a client to its first hop. */
export interface PacketInTransit {
  readonly packet: Buffer
  /** The key rotation: 0 unknown, 1 odd, 2 even. An ack inherits it from the packet that carried it. */
  readonly keyRotation: number
  /** The client that sent the packet. The ack inside the packet counts against the same client. */
  readonly origin?: PacketOrigin
}

/**
 * Is notified when a client's packets enter and leave a link, so that the gateway can apply backpressure to that
 * client.
 */
export interface PacketOrigin {
  entered(bytes: number): void
  left(bytes: number): void
}

/** The node that receives the packets for one mix port. */
export interface PacketReceiver {
  readonly counters: NodeCounters
  arrive(transit: PacketInTransit): void
}

export interface RouterLimits {
  /**
   * The most packets between nodes, queued or delayed, in the whole network. Beyond that, new packets from clients are
   * dropped. Packets already in the network continue, because each hop reuses the capacity that the previous one freed.
   */
  readonly transitPacketsMax: number
  readonly transitBytesMax: number
  /** The longest delay at a mix. Longer ones are capped, so that a packet cannot occupy memory indefinitely. */
  readonly delayMsMax: number
}

export interface RouterOptions {
  readonly random: Random
  /** The initial probability that a link loses a packet. */
  readonly loss: number
  /** The mean delay of a link. Each packet takes up to 30 % more or less. */
  readonly linkMs?: number
  /** If set, each mix delay is drawn at random with this mean, and the delay that the sender requested is ignored. */
  readonly meanDelayMs: number | undefined
  readonly limits: RouterLimits
}

interface QueuedPacket {
  readonly station: PacketReceiver
  readonly transit: PacketInTransit
}

/** The number of packets handled in one turn of the event loop, before yielding to sockets. */
const batchPackets = 16

/**
 * Simulates the links between nodes. Packets are routed by mix port alone: each client knows the nodes by the address
 * at which it reached the API, so only the port is the same for all clients.
 */
export class Router {
  readonly #options: RouterOptions
  /** The probability that a link loses a packet. */
  loss: number
  readonly #receivers = new Map<number, PacketReceiver>()
  /** The timers of delayed packets. */
  readonly #timers = new Set<NodeJS.Timeout>()
  /** The queue of packets that are ready for delivery. Entries before `#next` have been delivered. */
  #queue: QueuedPacket[] = []
  #next = 0
  #scheduled: NodeJS.Immediate | undefined
  #packets = 0
  #bytes = 0

  constructor(options: RouterOptions) {
    this.#options = options
    this.loss = options.loss
  }

  /**
   * Registers a node at its mix port.
   * @returns false if the port is taken
   */
  registerReceiver(port: number, receiver: PacketReceiver): boolean {
    if (this.#receivers.has(port)) return false
    this.#receivers.set(port, receiver)
    return true
  }

  /**
   * Sends a client's packet to its first hop. This link loses nothing, but the packet is dropped if the network is
   * full.
   */
  sendClientPacketToFirstHop(from: NodeCounters, port: number, transit: PacketInTransit): void {
    if (this.#wouldExceedTransitLimits(transit)) from.dropped('overload')
    else this.sendAckToFirstHop(from, port, transit)
  }

  /** Sends an ack from the gateway that unpacked it to its first hop. This link loses nothing. */
  sendAckToFirstHop(from: NodeCounters, port: number, transit: PacketInTransit): void {
    const receiver = this.#admitAndFindReceiver(from, port, transit)
    if (receiver !== undefined) this.#deliverAfterDelay({ station: receiver, transit }, 0)
  }

  /** Sends a packet from one node to the next, over a link that may delay or lose it. */
  forward(from: NodeCounters, port: number, transit: PacketInTransit, delayNs: bigint): void {
    if (this.loss > 0 && this.#options.random() < this.loss) {
      from.dropped('lost')
      return
    }
    const receiver = this.#admitAndFindReceiver(from, port, transit)
    if (receiver !== undefined)
      this.#deliverAfterDelay({ station: receiver, transit }, this.#delayMs(delayNs))
  }

  inTransitTotals(): { readonly packets: number; readonly bytes: number } {
    return { packets: this.#packets, bytes: this.#bytes }
  }

  close(): void {
    for (const timer of this.#timers) clearTimeout(timer)
    this.#timers.clear()
    clearImmediate(this.#scheduled)
    this.#queue = []
    this.#next = 0
    this.#packets = 0
    this.#bytes = 0
    this.#receivers.clear()
  }

  #wouldExceedTransitLimits({ packet }: PacketInTransit): boolean {
    const { transitPacketsMax, transitBytesMax } = this.#options.limits
    return this.#packets >= transitPacketsMax || this.#bytes + packet.length > transitBytesMax
  }

  #delayMs(requestedNs: bigint): number {
    const { random, meanDelayMs, limits } = this.#options
    const delayMs =
      meanDelayMs === undefined ? Number(requestedNs) / 1e6 : sampleExponential(random, meanDelayMs)
    return Math.min(delayMs, limits.delayMsMax)
  }

  /**
   * Counts a packet as in transit, and returns its destination.
   * @returns undefined if no node has this port
   */
  #admitAndFindReceiver(
    from: NodeCounters,
    port: number,
    transit: PacketInTransit,
  ): PacketReceiver | undefined {
    const receiver = this.#receivers.get(port)
    if (receiver === undefined) {
      from.dropped('unknown-next-hop')
      return undefined
    }
    this.#packets++
    this.#bytes += transit.packet.length
    transit.origin?.entered(transit.packet.length)
    from.sent()
    return receiver
  }

  /** Delivers a packet after the delay of its mix and that of the link. */
  #deliverAfterDelay(item: QueuedPacket, mixDelayMs: number): void {
    const { linkMs = 0, random } = this.#options
    // Timers have a resolution of one millisecond. Rounding to the nearest preserves the mean.
    const wholeMs = Math.round(mixDelayMs + (linkMs > 0 ? linkMs * (0.7 + 0.6 * random()) : 0))
    if (wholeMs === 0) {
      this.#enqueue(item)
      return
    }
    const timer = setTimeout(() => {
      this.#timers.delete(timer)
      this.#enqueue(item)
    }, wholeMs)
    this.#timers.add(timer)
  }

  #enqueue(item: QueuedPacket): void {
    this.#queue.push(item)
    this.#scheduleDeliveryBatch()
  }

  #scheduleDeliveryBatch(): void {
    this.#scheduled ??= setImmediate(() => this.#deliverBatch())
  }

  #deliverBatch(): void {
    this.#scheduled = undefined
    const end = Math.min(this.#queue.length, this.#next + batchPackets)
    while (this.#next < end) {
      const { station: receiver, transit } = this.#queue[this.#next++] as QueuedPacket
      const { packet, origin } = transit
      this.#packets--
      this.#bytes -= packet.length
      origin?.left(packet.length)
      receiver.arrive(transit)
    }
    if (this.#next === this.#queue.length) {
      this.#queue = []
      this.#next = 0
    } else {
      if (this.#next > 4096) {
        this.#queue = this.#queue.slice(this.#next)
        this.#next = 0
      }
      this.#scheduleDeliveryBatch()
    }
  }
}
