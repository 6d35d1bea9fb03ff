/**
 * Orders the replies that wait at a congested node. Logged-in names and anonymous senders have a queue each, and get
 * equal numbers of packets while both have replies waiting. Sender tags are free, so no number of them gets more.
 *
 * Within a queue, the sender that has recently caused the fewest packets goes first. The reply itself counts, so short
 * ones overtake bulk. The count decays, so no reply waits forever. One sender's replies keep their order.
 */
import { RecentEntries } from '../../proto/basics/recent-entries.js'
import { chargedSendersMax, packetChargeDecayMs } from './limits.js'

/** The account that is charged for a reply: a name with all its devices, or else a sender tag. */
export interface Account {
  readonly kind: 'name' | 'tag'
  readonly id: string
}

interface Entry<Reply> {
  readonly reply: Reply
  readonly rank: number
}

interface Sized {
  readonly packets: number
}

export class FairQueue<Reply extends Sized> {
  readonly #queues = { name: new RankedQueue<Reply>(), tag: new RankedQueue<Reply>() }
  /** How many more packets names have had than tags, since both have been waiting. */
  #namesLead = 0

  get isEmpty(): boolean {
    return this.#queues.name.first === undefined && this.#queues.tag.first === undefined
  }

  /** Returns the packets in the account's queue that would leave before a new reply of this size. */
  packetsAhead({ kind, id }: Account, packets: number, nowMs: number): number {
    return this.#queues[kind].packetsAhead(id, packets, nowMs)
  }

  /** Charges the account and queues its reply. Returns the replies that its queue has dropped to stay within `packetsMax`. */
  add({ kind, id }: Account, reply: Reply, nowMs: number, packetsMax: number): Reply[] {
    return this.#queues[kind].add(id, reply, nowMs, packetsMax)
  }

  take(): Reply | undefined {
    const { name, tag } = this.#queues
    if (name.first === undefined || tag.first === undefined) {
      this.#namesLead = 0
      return name.take() ?? tag.take()
    }
    const isNamesTurn = (this.#namesLead || name.first.rank - tag.first.rank) <= 0
    this.#namesLead += isNamesTurn ? name.first.reply.packets : -tag.first.reply.packets
    return (isNamesTurn ? name : tag).take()
  }
}

class RankedQueue<Reply extends Sized> {
  readonly #entries: Entry<Reply>[] = []
  readonly #lastRanks = new RecentEntries<string, number>(chargedSendersMax)
  #packets = 0

  get first(): Entry<Reply> | undefined {
    return this.#entries[0]
  }

  packetsAhead(id: string, packets: number, nowMs: number): number {
    const own = this.#rankOf(id, packets, nowMs)
    return this.#entries.reduce(
      (sum, { rank, reply }) => (rank <= own ? sum + reply.packets : sum),
      0,
    )
  }

  add(id: string, reply: Reply, nowMs: number, packetsMax: number): Reply[] {
    const rank = this.#rankOf(id, reply.packets, nowMs)
    this.#lastRanks.set(id, rank)
    const position = this.#entries.findLastIndex((entry) => entry.rank <= rank) + 1
    this.#entries.splice(position, 0, { reply, rank })
    this.#packets += reply.packets
    const dropped: Reply[] = []
    while (this.#packets > packetsMax) dropped.push(...this.#removeAt(-1))
    return dropped
  }

  take(): Reply | undefined {
    return this.#removeAt(0)[0]
  }

  #removeAt(position: number): Reply[] {
    const removed = this.#entries.splice(position, 1).map(({ reply }) => reply)
    this.#packets -= removed[0]?.packets ?? 0
    return removed
  }

  /**
   * Returns the time at which a sender's count, with these packets added, will have decayed to 1. All counts decay
   * alike, so this order never changes.
   */
  #rankOf(id: string, packets: number, nowMs: number): number {
    const lastRank = this.#lastRanks.get(id) ?? Number.NEGATIVE_INFINITY
    const recent = Math.exp((lastRank - nowMs) / packetChargeDecayMs)
    return nowMs + packetChargeDecayMs * Math.log(recent + packets)
  }
}
