/**
 * Sends the messages in the outbox to home nodes. Each recipient has a queue, which waits at its best available next
 * hop. A hop that refuses a message is skipped for a while by that queue. A hop that does not answer is skipped by all
 * queues.
 */
import type { NodeId, Timers } from '../../cluster/ports.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import type { Refusal } from '../../proto/requests/responses.js'
import { StoreFault } from '../store/fault.js'
import { backoffMs, backoffMsMax } from './backoff.js'
import {
  carriersTo,
  homesOf,
  isRetired,
  keyOf,
  type NextHop,
  type NextHopParts,
  nextHopsTo,
} from './next-hops.js'
import type { Outbox, QueuedMessage } from './outbox.js'
import { type RecipientQueue, RecipientQueues, stopWaiting } from './recipient-queues.js'
import {
  carriedWindow,
  carrierWindow,
  createSendWindow,
  homeWindow,
  type SendWindow,
} from './send-window.js'
import type { SentTimes } from './sent-times.js'

/** The maximum number of one recipient's messages in flight. */
const underWayMax = 8
/** The most queues that are scheduled in one turn of the event loop. */
const lookedAtMax = 128

export interface SenderParts extends NextHopParts {
  readonly outbox: Outbox
  readonly timers: Timers
  readonly sentTimes: Pick<SentTimes, 'toDate'>
  /** Sends a message to a connected node. Rejects if the outcome is unknown. */
  readonly relay: (to: NodeId, message: RelayedMessage) => Promise<RelayOutcome>
  /** Stores a message in a local mailbox. Rejects only on a fault. */
  readonly deliverHere: (message: RelayedMessage) => Promise<RelayOutcome>
  readonly onFault: (fault: unknown) => void
}

/** The node that gets a message next, and the send window towards it. */
interface Target {
  /** The node's id, or undefined for this node itself. */
  readonly node: NodeId | undefined
  readonly window: SendWindow<RecipientQueue>
}

export class Sender {
  readonly #parts: SenderParts
  readonly #queues = new RecipientQueues()
  /** The send window of each hop, by `hopKey`. */
  readonly #windows = new Map<string, SendWindow<RecipientQueue>>()
  /** The send window of each member that acts as a proxy. */
  readonly #carriers = new Map<NodeId, SendWindow<RecipientQueue>>()
  /** The hops that wait for a free proxy, in the order of arrival. */
  readonly #crowded = new Set<SendWindow<RecipientQueue>>()
  /** The windows that `#drain` is working on, to prevent re-entry. */
  readonly #drained = new Set<SendWindow<RecipientQueue>>()
  /** The queues that need to be scheduled soon. */
  readonly #due = new Set<RecipientQueue>()
  #isClosed = false

  constructor(parts: SenderParts) {
    this.#parts = parts
    for (const recipient of parts.outbox.recipients()) this.#lookSoon(this.#queues.of(recipient))
  }

  /** Reschedules a recipient's queue. Call this when a message was queued for it, or its home nodes have changed. */
  changed(recipient: string): void {
    const isWaiting = this.#parts.outbox.waiting(recipient) > 0
    if (isWaiting) this.#lookSoon(this.#queues.of(recipient))
  }

  /** Handles a newly connected node by trying it again at once, whatever it refused before. */
  connected(node: NodeId): void {
    const key = keyOf({ kind: 'home', home: node })
    this.#windows.get(key)?.wake()
    this.#carriers.get(node)?.wake()
    for (const queue of this.#queues.to(node)) {
      queue.refusals.delete(key)
      this.#lookSoon(queue)
    }
    if (this.#parts.members().includes(node)) this.#guarded(() => this.#tryCarriers())
  }

  /**
   * Retries sleeping queues after a member has connected, since it may proxy to home nodes that this node cannot reach.
   */
  #tryCarriers(): void {
    const peers = new Set(this.#parts.peers())
    for (const home of this.#parts.present()) {
      if (peers.has(home)) continue
      const key = keyOf({ kind: 'carried', home })
      for (const queue of this.#queues.to(home)) {
        if (queue.sleeping === undefined) continue
        queue.refusals.delete(key)
        this.#lookSoon(queue)
      }
    }
    this.#drainCrowded()
  }

  close(): void {
    this.#isClosed = true
    for (const window of [...this.#windows.values(), ...this.#carriers.values()]) window.close()
    for (const queue of this.#queues.all()) queue.sleeping?.()
  }

  #windowOf(hop: NextHop): SendWindow<RecipientQueue> {
    const key = keyOf(hop)
    const known = this.#windows.get(key)
    if (known !== undefined) return known
    const bounds = hop.kind === 'carried' ? carriedWindow : homeWindow
    const window: SendWindow<RecipientQueue> = createSendWindow(bounds, this.#parts, () =>
      this.#guarded(() => this.#tryAgain(key, hop)),
    )
    this.#windows.set(key, window)
    return window
  }

  #carrierOf(node: NodeId): SendWindow<RecipientQueue> {
    const known = this.#carriers.get(node)
    if (known !== undefined) return known
    const window: SendWindow<RecipientQueue> = createSendWindow(carrierWindow, this.#parts, () =>
      this.#guarded(() => this.#drainCrowded()),
    )
    this.#carriers.set(node, window)
    return window
  }

  /**
   * Ends the pause after a failure: tries one message if the node is still connected, and otherwise reroutes the
   * queues.
   */
  #tryAgain(key: string, hop: NextHop): void {
    const window = this.#windows.get(key)
    if (window === undefined) return
    const isThere = hop.kind !== 'home' || this.#parts.peers().includes(hop.home)
    if (isThere) {
      this.#drain(window)
      return
    }
    this.#scatter(window)
    if (window.isEmpty) this.#windows.delete(key)
  }

  /** Looks for another hop for every queue that waits at this window. */
  #scatter(window: SendWindow<RecipientQueue>): void {
    for (const queue of window.waiting) this.#lookSoon(queue)
  }

  // ---------------------------------------------------------------- choosing the next hop

  #lookSoon(queue: RecipientQueue): void {
    if (this.#isClosed) return
    this.#due.add(queue)
    if (this.#due.size === 1) this.#parts.timers.defer(() => this.#lookAtDue())
  }

  /** Schedules the due queues in batches, because there may be a hundred thousand. */
  #lookAtDue(): void {
    let looked = 0
    this.#guarded(() => {
      for (const queue of this.#due) {
        this.#due.delete(queue)
        this.#look(queue)
        looked += 1
        if (looked >= lookedAtMax) break
      }
    })
    if (this.#due.size > 0 && !this.#isClosed) this.#parts.timers.defer(() => this.#lookAtDue())
  }

  /** Makes a queue wait at the best hop that is open to it, or sleep until one may be available. */
  #look(queue: RecipientQueue): void {
    if (this.#isClosed) return
    stopWaiting(queue)
    const waiting = this.#parts.outbox.waiting(queue.recipient)
    if (waiting === 0 && queue.underWay.size === 0) {
      this.#queues.remove(queue)
      this.#due.delete(queue)
      return
    }
    // `#send` schedules the queue again after each answer.
    if (queue.underWay.size >= Math.min(waiting, underWayMax)) return
    if (isRetired(this.#parts, queue.recipient)) {
      this.#giveUp(queue)
      return
    }
    this.#queues.setHomes(queue, homesOf(this.#parts, queue.recipient) ?? [])
    const nowMs = this.#parts.timers.now()
    const hops = nextHopsTo(this.#parts, queue.homes)
    const open = hops.filter((hop) => !isSkipped(queue, hop, nowMs))
    const hop = open.find((one) => !this.#windows.get(keyOf(one))?.isDown) ?? open[0]
    if (hop === undefined) {
      this.#sleep(queue, hops, nowMs)
      return
    }
    queue.stranded = 0
    const window = this.#windowOf(hop)
    queue.waitingAt = { window, hop }
    window.waiting.add(queue)
    this.#drain(window)
  }

  #sleep(queue: RecipientQueue, hops: readonly NextHop[], nowMs: number): void {
    const untils = hops.flatMap((hop) => queue.refusals.get(keyOf(hop))?.untilMs ?? [])
    queue.stranded += untils.length === 0 ? 1 : 0
    const ms =
      untils.length === 0
        ? backoffMs(queue.stranded, this.#parts.random())
        : Math.min(...untils) - nowMs
    queue.sleeping = this.#parts.timers.after(Math.max(1, ms), () => this.#lookSoon(queue))
  }

  #giveUp(queue: RecipientQueue): void {
    const { outbox, timers } = this.#parts
    outbox.giveUp(queue.recipient, timers.now()).then(
      () => this.#lookSoon(queue),
      (fault: unknown) => this.#fault(fault),
    )
  }

  // ---------------------------------------------------------------- sending

  /** Sends one message of each queue that waits at a hop, round-robin, while the window has space. */
  #drain(window: SendWindow<RecipientQueue>): void {
    if (this.#drained.has(window)) return
    this.#drained.add(window)
    try {
      for (const queue of window.waiting) {
        if (this.#isClosed || !window.hasRoom) return
        const { hop } = queue.waitingAt ?? {}
        const target = hop && this.#targetOf(queue, hop, window)
        if (target === 'crowded') {
          this.#crowded.add(window)
          return
        }
        stopWaiting(queue)
        if (hop === undefined || target === undefined) {
          this.#lookSoon(queue)
          continue
        }
        const queued = this.#next(queue)
        if (queued !== undefined) {
          void this.#send(queue, hop, window, target, queued)
          // This moves the queue behind the others, and the loop reaches it again.
          this.#look(queue)
        } else if (queue.underWay.size === 0) {
          // All its messages have expired and are about to be swept.
          this.#sleep(queue, [], this.#parts.timers.now())
        }
      }
    } finally {
      this.#drained.delete(window)
    }
  }

  /**
   * Chooses the node to send to for a hop. Returns `crowded` if all proxies are busy, and undefined if no proxy is
   * left.
   */
  #targetOf(
    queue: RecipientQueue,
    hop: NextHop,
    window: SendWindow<RecipientQueue>,
  ): Target | 'crowded' | undefined {
    if (hop.kind === 'here') return { node: undefined, window }
    if (hop.kind === 'home') return { node: hop.home, window }
    const nodes = carriersTo(this.#parts, queue.homes)
    if (nodes.length === 0) return undefined
    const free = nodes.filter((node) => this.#carriers.get(node)?.hasRoom ?? true)
    const node = free[Math.floor(this.#parts.random() * free.length)]
    return node === undefined ? 'crowded' : { node, window: this.#carrierOf(node) }
  }

  /** Gives free proxies to the hops that wait for one, in order. */
  #drainCrowded(): void {
    for (const window of [...this.#crowded]) {
      this.#crowded.delete(window)
      this.#drain(window)
      if (this.#crowded.has(window)) return
    }
  }

  /** Returns the next message that is not in flight: the first behind the one sent last, or else the first of all. */
  #next(queue: RecipientQueue): QueuedMessage | undefined {
    const { outbox, timers } = this.#parts
    const nowMs = timers.now()
    for (const from of [queue.cursor, 0]) {
      queue.cursor = from
      let next = outbox.next(queue.recipient, queue.cursor, nowMs)
      while (next !== undefined && queue.underWay.has(next.place)) {
        next = outbox.next(queue.recipient, next.place, nowMs)
      }
      if (next === undefined) continue
      queue.cursor = next.place
      return next
    }
    return undefined
  }

  async #send(
    queue: RecipientQueue,
    hop: NextHop,
    window: SendWindow<RecipientQueue>,
    target: Target,
    { place, message }: QueuedMessage,
  ): Promise<void> {
    const { length } = message.envelope
    const windows = new Set([window, target.window])
    queue.underWay.add(place)
    for (const one of windows) one.left(length)
    try {
      const outcome = await this.#outcomeOf(target, message)
      if (this.#isClosed) return
      if (outcome === undefined) {
        // For a proxied message, this blames the proxy and not the home node, because other proxies may work.
        target.window.failed()
        this.#scatter(target.window)
      } else {
        for (const one of windows) one.answered()
        await this.#settle(queue, hop, place, outcome)
      }
    } catch (fault) {
      this.#fault(fault)
      return
    } finally {
      queue.underWay.delete(place)
      for (const one of windows) one.cameBack(length)
    }
    this.#guarded(() => {
      if (queue.waitingAt === undefined) this.#look(queue)
      this.#drain(window)
      if (target.window !== window) this.#drainCrowded()
    })
    this.#forgetIdle(this.#windows, keyOf(hop), window)
    if (target.node !== undefined) this.#forgetIdle(this.#carriers, target.node, target.window)
  }

  #forgetIdle(
    windows: Map<string, SendWindow<RecipientQueue>>,
    key: string,
    window: SendWindow<RecipientQueue>,
  ): void {
    if (window.isIdle && windows.get(key) === window) windows.delete(key)
  }

  /** Sends a message to its target, and returns the outcome, or undefined if that is unknown. */
  async #outcomeOf({ node }: Target, message: RelayedMessage): Promise<RelayOutcome | undefined> {
    if (node === undefined) return this.#parts.deliverHere(message)
    try {
      const sentAtMs = this.#parts.sentTimes.toDate(message.sentAtMs)
      return await this.#parts.relay(node, { ...message, sentAtMs })
    } catch (error) {
      if (error instanceof StoreFault) throw error
      return undefined
    }
  }

  /**
   * Applies the outcome of a message. After a refusal, the message is tried again later, also at other hops. Only
   * `malformed` is final: another message has its id, so no home node will ever accept it.
   */
  async #settle(
    queue: RecipientQueue,
    hop: NextHop,
    place: number,
    { refusal }: RelayOutcome,
  ): Promise<void> {
    const { outbox, timers } = this.#parts
    if (refusal === undefined) {
      queue.refusals.delete(keyOf(hop))
      await outbox.stored(place)
    } else if (refusal.code === 'malformed') await outbox.giveUpOne(place, timers.now())
    else this.#refused(queue, hop, refusal)
  }

  #refused(queue: RecipientQueue, hop: NextHop, { retryAfterMs }: Refusal): void {
    const nowMs = this.#parts.timers.now()
    // Messages that were sent together are refused together, which counts as one refusal.
    if (isSkipped(queue, hop, nowMs)) return
    const count = (queue.refusals.get(keyOf(hop))?.count ?? 0) + 1
    const ms = backoffMs(count, this.#parts.random())
    const untilMs = nowMs + Math.max(ms, Math.min(retryAfterMs, backoffMsMax))
    queue.refusals.set(keyOf(hop), { count, untilMs })
  }

  #guarded(run: () => void): void {
    try {
      run()
    } catch (fault) {
      this.#fault(fault)
    }
  }

  /** Handles a fault, usually of the database. Sending stops, so that nothing more is read from it. */
  #fault(fault: unknown): void {
    if (this.#isClosed) return
    this.close()
    this.#parts.onFault(fault)
  }
}

/**
 * Returns whether a hop has recently refused a queue. A wait that is too long means that the clock was set back, and is
 * ignored.
 */
function isSkipped(queue: RecipientQueue, hop: NextHop, nowMs: number): boolean {
  const leftMs = (queue.refusals.get(keyOf(hop))?.untilMs ?? 0) - nowMs
  return leftMs > 0 && leftMs <= backoffMsMax
}
