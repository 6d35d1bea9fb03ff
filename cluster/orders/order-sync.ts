/** Spreads orders between nodes: by gossip, and by comparing digests. See docs/protocol/orders.md, "Between nodes". */
import { bytesToHex, compareBytes, equalBytes } from '../../proto/basics/bytes.js'
import { catchRefusal, type GossipVerdict } from '../../proto/errors.js'
import { knownOrdersMax } from '../../proto/limits.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import { encodeOrder, type Order } from '../../proto/orders/order.js'
import type { MessageOf } from '../messages.js'
import type { NodeId, Overlay, Timers } from '../ports.js'
import {
  ClosedEpochOrders,
  type ClosedEpochOrdersDeps,
  includesHonestMember,
  nodeIdsOf,
} from './closed-epoch-orders.js'

/** The bytes of orders that one peer gets in one interval. It asks for the rest in the next. */
const peerBytesMax = 1_048_576
/** The same for all peers together that are not members. */
const strangersBytesMax = 4 * peerBytesMax
/**
 * A peer that has been connected since the interval began gets this much even if others have used up the shared
 * allowance. The limit on connections bounds the total.
 */
const reservedBytes = 131_072
/** The charge for a request itself, which makes this node scan its orders. */
const requestCostBytes = 16_384
/** The first checkpoint of an epoch waits for missing orders until none has arrived for this many intervals. */
const inheritingIntervalsMax = 6
/** A peer that stays connected for this many intervals without sending a digest runs a version without orders. */
const silentIntervalsMax = 3

export type OrderMessage = MessageOf<'order' | 'orders-digest' | 'want-orders'>

/**
 * How a peer's orders compared with this node's when it last reported: it had the `same`, `more`, or other or fewer
 * (`differs`). Without a report, its version is `unsupported` or that is still `unknown`.
 */
export type PeerOrders = 'same' | 'more' | 'differs' | 'unsupported' | 'unknown'

export interface OrderSyncDeps extends ClosedEpochOrdersDeps {
  /** The overlay sends messages about orders only to peers that understand them. */
  readonly overlay: Overlay
  readonly timers: Pick<Timers, 'after'>
  /** The interval between comparisons. */
  readonly reconcileMs: number
}

export class OrderSync {
  readonly #deps: OrderSyncDeps
  readonly #closedEpochs: ClosedEpochOrders
  /** The number of intervals without a new order since this node first waited for some in an epoch. */
  #inheriting = { epoch: 0, intervals: 0 }
  /** The last report of each connected peer and of each member. */
  readonly #reports = new Map<NodeId, MessageOf<'orders-digest'>>()
  #silentIntervals = new Map<NodeId, number>()
  /** The peers that this node has asked, and the bytes that it has served, in this interval. */
  readonly #asked = new Set<NodeId>()
  readonly #servedBytes = new Map<NodeId, number>()
  #peersAtIntervalStart = new Set<NodeId>()
  #cancelInterval: () => void
  #cancelReport: (() => void) | undefined

  constructor(deps: OrderSyncDeps) {
    this.#deps = deps
    this.#closedEpochs = new ClosedEpochOrders(deps)
    this.#cancelInterval = deps.timers.after(deps.reconcileMs, () => this.#beginInterval())
  }

  /**
   * Adds an order that this node has assembled from approvals, and gossips it.
   * @throws RefusedError if it is invalid
   */
  publish(order: Order): void {
    if (this.#add(order)) this.#deps.overlay.broadcast({ kind: 'order', order })
  }

  /** Handles a peer's message. Returns the gossip verdict, which is undefined if the message is accepted. */
  receive(from: NodeId, message: OrderMessage): GossipVerdict | undefined {
    if (message.kind === 'order') {
      // The approvals of a known order are not verified again, so this copy must not be forwarded.
      if (this.#deps.book.has(message.order.id)) return 'ignore'
      if (!this.#closedEpochs.admits(message.order, from)) return 'ignore'
      return catchRefusal(() => this.#add(message.order))?.gossip
    }
    if (message.kind === 'orders-digest') this.#compare(from, message)
    else this.#serve(from, message)
    return undefined
  }

  connected(peer: NodeId): void {
    this.#sendDigest(peer)
  }

  ordersOf(peer: NodeId): PeerOrders {
    const { book } = this.#deps
    if ((this.#silentIntervals.get(peer) ?? 0) > silentIntervalsMax) return 'unsupported'
    const report = this.#reports.get(peer)
    if (report === undefined) return 'unknown'
    if (equalBytes(report.digest, book.digest)) return 'same'
    return report.count > book.orders.length ? 'more' : 'differs'
  }

  /**
   * Whether the members of the previous epoch have orders that this node still lacks. It signs no first checkpoint
   * meanwhile. Otherwise a quorum of new members could seal the closed epochs without their orders.
   */
  isInheriting(): boolean {
    const { chain, driver } = this.#deps
    const { manifest, recovery } = newestManifestOf(chain())
    const closed = chain().at(-2)?.manifest
    if (!closed || recovery || driver.announcedCheckpoint) return false
    if (!includesHonestMember(closed, (member) => this.ordersOf(member) === 'more')) return false
    if (this.#inheriting.epoch !== manifest.epoch)
      this.#inheriting = { epoch: manifest.epoch, intervals: 0 }
    return this.#inheriting.intervals < inheritingIntervalsMax
  }

  stop(): void {
    this.#cancelInterval()
    this.#cancelReport?.()
  }

  #add(order: Order): boolean {
    const { book, overlay, timers } = this.#deps
    if (!book.add(order)) return false
    this.#inheriting.intervals = 0
    // One report covers all orders that arrive together.
    this.#cancelReport ??= timers.after(0, () => {
      this.#cancelReport = undefined
      this.#closedEpochs.compareWithCheckpoint()
      for (const peer of overlay.peers()) this.#sendDigest(peer)
    })
    return true
  }

  #beginInterval(): void {
    const { overlay, timers, reconcileMs } = this.#deps
    this.#cancelInterval = timers.after(reconcileMs, () => this.#beginInterval())
    const peers = overlay.peers()
    this.#closedEpochs.compareWithCheckpoint()
    this.#inheriting.intervals += 1
    this.#asked.clear()
    this.#servedBytes.clear()
    this.#peersAtIntervalStart = new Set(peers)
    this.#silentIntervals = new Map(
      peers.map((peer) => [peer, (this.#silentIntervals.get(peer) ?? 0) + 1]),
    )
    for (const peer of this.#reports.keys()) {
      if (!this.#silentIntervals.has(peer) && !this.#isMember(peer)) this.#reports.delete(peer)
    }
    for (const peer of peers) this.#sendDigest(peer)
  }

  #sendDigest(peer: NodeId): void {
    const { book, overlay } = this.#deps
    overlay.send(peer, { kind: 'orders-digest', count: book.orders.length, digest: book.digest })
  }

  /** Asks a peer with another digest for the orders that this node lacks, in one request for each page of ids. */
  #compare(peer: NodeId, report: MessageOf<'orders-digest'>): void {
    const { book, overlay } = this.#deps
    this.#reports.set(peer, report)
    this.#silentIntervals.delete(peer)
    if (report.count === 0 || equalBytes(report.digest, book.digest) || this.#asked.has(peer))
      return
    this.#asked.add(peer)
    for (const order of this.#closedEpochs.provenOrdersOf(peer))
      catchRefusal(() => this.#add(order))
    const ids = book.orders.map(({ id }) => id)
    for (let start = 0; start === 0 || start < ids.length; start += knownOrdersMax) {
      const end = start + knownOrdersMax
      const known = ids.slice(start, end)
      const after = start === 0 ? undefined : ids[start]
      overlay.send(peer, { kind: 'want-orders', after, before: ids[end], known })
    }
  }

  #serve(peer: NodeId, { after, before, known }: MessageOf<'want-orders'>): void {
    const { book, overlay } = this.#deps
    if (!this.#charge(peer, requestCostBytes)) return
    const skipped = new Set(known.map(bytesToHex))
    const lacking = book.orders.filter(
      ({ id }) =>
        (before === undefined || compareBytes(id, before) < 0) &&
        (after === undefined || compareBytes(id, after) > 0) &&
        !skipped.has(bytesToHex(id)),
    )
    if (this.#isMember(peer)) this.#closedEpochs.discardIfDisproved(lacking)
    for (const order of lacking.filter(({ id }) => book.has(id))) {
      if (!this.#charge(peer, encodeOrder(order).length)) return
      overlay.send(peer, { kind: 'order', order })
    }
  }

  /** Charges bytes to a peer's allowance for this interval. Returns false if that is used up. */
  #charge(peer: NodeId, bytes: number): boolean {
    const allowances = new Map([[peer, peerBytesMax]])
    const served = (key: NodeId) => this.#servedBytes.get(key) ?? 0
    const isReserved = this.#peersAtIntervalStart.has(peer) && served(peer) < reservedBytes
    if (!isReserved && !this.#isMember(peer)) allowances.set('strangers', strangersBytesMax)
    for (const [key, bytesMax] of allowances) if (served(key) >= bytesMax) return false
    for (const key of allowances.keys()) this.#servedBytes.set(key, served(key) + bytes)
    return true
  }

  #isMember(peer: NodeId): boolean {
    return nodeIdsOf(newestManifestOf(this.#deps.chain()).manifest).includes(peer)
  }
}
