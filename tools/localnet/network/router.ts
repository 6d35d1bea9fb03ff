import type { NodeCounters } from './counters.js'
import { exponential, type Random } from './seeded-random.js'

/** A packet between two nodes, or on its way from a client to the first. */
export interface Transit {
  readonly packet: Buffer
  /** 0 unknown, 1 odd, 2 even; an ack gets that of the packet that carried it. */
  readonly keyRotation: number
  /** Whoever brought the packet, and so the ack in it, into the network. */
  readonly origin?: Origin
}

/** Hears how much of its own is under way, to hold back when that is too much. */
export interface Origin {
  entered(bytes: number): void
  left(bytes: number): void
}

/** Where packets for one mix port go. */
export interface Station {
  readonly counters: NodeCounters
  arrive(transit: Transit): void
}

export interface RouterLimits {
  /**
   * Packets between nodes, waiting or delayed, all together. Clients' packets are refused beyond; those that
   * are on their way go on, because each takes the place that it had.
   */
  readonly transitPacketsMax: number
  readonly transitBytesMax: number
  /** Longer delays are cut to this, so that a packet cannot occupy memory at will. */
  readonly delayMsMax: number
}

export interface RouterOptions {
  readonly random: Random
  /** At the beginning. */
  readonly loss: number
  /** The mean delay of a link. Each packet takes up to 30 % more or less. */
  readonly linkMs?: number
  /** Given, each delay is drawn anew with this mean, whatever the sender asked for. */
  readonly meanDelayMs: number | undefined
  readonly limits: RouterLimits
}

interface Waiting {
  readonly station: Station
  readonly transit: Transit
}

/** Packets that one turn of the event loop handles before sockets get theirs. */
const batchPackets = 16

/**
 * The links of the network. Addresses in packets lead by their mix port alone: clients know the nodes by
 * whatever address they reached the API at, and only the port is the same for all of them.
 */
export class Router {
  readonly #options: RouterOptions
  /** Probability that one link loses one packet. */
  loss: number
  readonly #stations = new Map<number, Station>()
  /** Of packets that a link delays. */
  readonly #timers = new Set<NodeJS.Timeout>()
  /** Packets that arrive as soon as it is their turn: those from `#next` on. */
  #waiting: Waiting[] = []
  #next = 0
  #scheduled: NodeJS.Immediate | undefined
  #packets = 0
  #bytes = 0

  constructor(options: RouterOptions) {
    this.#options = options
    this.loss = options.loss
  }

  /** @returns false when the port is taken */
  attach(port: number, station: Station): boolean {
    if (this.#stations.has(port)) return false
    this.#stations.set(port, station)
    return true
  }

  /** From a client to its first hop: no loss, but refused while the network is full. */
  inject(from: NodeCounters, port: number, transit: Transit): void {
    if (this.#isFull(transit)) from.dropped('overload')
    else this.acknowledge(from, port, transit)
  }

  /** An ack from the gateway that opened its carrier: no loss. */
  acknowledge(from: NodeCounters, port: number, transit: Transit): void {
    const station = this.#admit(from, port, transit)
    if (station !== undefined) this.#carry({ station, transit }, 0)
  }

  /** From node to node, over a link that may delay and lose. */
  forward(from: NodeCounters, port: number, transit: Transit, delayNs: bigint): void {
    if (this.loss > 0 && this.#options.random() < this.loss) {
      from.dropped('lost')
      return
    }
    const station = this.#admit(from, port, transit)
    if (station !== undefined) this.#carry({ station, transit }, this.#delayMs(delayNs))
  }

  inTransit(): { readonly packets: number; readonly bytes: number } {
    return { packets: this.#packets, bytes: this.#bytes }
  }

  close(): void {
    for (const timer of this.#timers) clearTimeout(timer)
    this.#timers.clear()
    clearImmediate(this.#scheduled)
    this.#waiting = []
    this.#next = 0
    this.#packets = 0
    this.#bytes = 0
    this.#stations.clear()
  }

  #isFull({ packet }: Transit): boolean {
    const { transitPacketsMax, transitBytesMax } = this.#options.limits
    return this.#packets >= transitPacketsMax || this.#bytes + packet.length > transitBytesMax
  }

  #delayMs(askedNs: bigint): number {
    const { random, meanDelayMs, limits } = this.#options
    const delayMs =
      meanDelayMs === undefined ? Number(askedNs) / 1e6 : exponential(random, meanDelayMs)
    return Math.min(delayMs, limits.delayMsMax)
  }

  /** Counts a packet as under way. @returns undefined when its port leads nowhere */
  #admit(from: NodeCounters, port: number, transit: Transit): Station | undefined {
    const station = this.#stations.get(port)
    if (station === undefined) {
      from.dropped('unknown-next-hop')
      return undefined
    }
    this.#packets++
    this.#bytes += transit.packet.length
    transit.origin?.entered(transit.packet.length)
    from.sent()
    return station
  }

  /** Delivers a packet after the delay of its mix and that of the link. */
  #carry(item: Waiting, mixDelayMs: number): void {
    const { linkMs = 0, random } = this.#options
    // Timers count whole milliseconds; rounding keeps the mean.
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

  #enqueue(item: Waiting): void {
    this.#waiting.push(item)
    this.#schedule()
  }

  #schedule(): void {
    this.#scheduled ??= setImmediate(() => this.#deliverSome())
  }

  #deliverSome(): void {
    this.#scheduled = undefined
    const end = Math.min(this.#waiting.length, this.#next + batchPackets)
    while (this.#next < end) {
      const { station, transit } = this.#waiting[this.#next++] as Waiting
      const { packet, origin } = transit
      this.#packets--
      this.#bytes -= packet.length
      origin?.left(packet.length)
      station.arrive(transit)
    }
    if (this.#next === this.#waiting.length) {
      this.#waiting = []
      this.#next = 0
    } else {
      if (this.#next > 4096) {
        this.#waiting = this.#waiting.slice(this.#next)
        this.#next = 0
      }
      this.#schedule()
    }
  }
}
