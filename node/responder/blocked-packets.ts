/**
 * Holds the packets that wait for reply blocks. They have a limit of their own, so that senders who ask for long
 * responses and supply no blocks cannot fill the queue of the others.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { blockedPacketsMax, blockedPacketsPerSenderMax } from './limits.js'

export class BlockedPackets<Packet> {
  readonly #hasRoute: (senderTag: SenderTag) => boolean
  readonly #bySender = new Map<SenderTag, Set<Packet>>()
  #size = 0

  constructor(hasRoute: (senderTag: SenderTag) => boolean) {
    this.#hasRoute = hasRoute
  }

  get size(): number {
    return this.#size
  }

  senders(): Iterable<SenderTag> {
    return this.#bySender.keys()
  }

  of(senderTag: SenderTag): ReadonlySet<Packet> {
    return this.#bySender.get(senderTag) ?? new Set()
  }

  /** Adds a packet. Returns the packets that exceed a limit, which the caller must delete. */
  add(senderTag: SenderTag, packet: Packet): Packet[] {
    const packets = this.#bySender.get(senderTag) ?? new Set()
    this.#bySender.set(senderTag, packets.add(packet))
    this.#size += 1
    if (packets.size > blockedPacketsPerSenderMax) return [packet]
    return this.#size > blockedPacketsMax ? this.#pickSurplus() : []
  }

  delete(senderTag: SenderTag, packet: Packet): void {
    const packets = this.#bySender.get(senderTag)
    if (packets?.delete(packet)) this.#size -= 1
    if (packets?.size === 0) this.#bySender.delete(senderTag)
  }

  /** Picks a tenth of the packets, from the senders that have waited longest. Those with a route come last. */
  #pickSurplus(): Packet[] {
    const strangers: Packet[] = []
    const routed: Packet[] = []
    for (const [senderTag, packets] of this.#bySender) {
      const group = this.#hasRoute(senderTag) ? routed : strangers
      group.push(...packets)
    }
    return strangers.concat(routed).slice(0, blockedPacketsMax / 10)
  }
}
