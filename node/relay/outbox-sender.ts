/**
 * Sends the messages in the outbox to home nodes. Each recipient has a queue, which waits at its best available next
 * hop. A hop that refuses a message is skipped for a while by that queue. A hop that does not answer is skipped by all
 * queues.
 */
import type { NodeId, Timers } from '../../cluster/ports.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import type { Refusal } from '../../proto/requests/responses.js'
import { StoreFault } from '../store/fault.js'
import { backoffMs } from './backoff.js'
import { outboxBackoffMsMax, outboxInFlightMax, outboxScheduleBatchMax } from './limits.js'
import {
  connectedProxyMembers,
  homeNodesOf,
  isRetired,
  mapKeyOfHop,
  type NextHop,
  type NextHopDeps,
  nextHopsTo,
} from './next-hops.js'
import type { Outbox, QueuedMessage } from './outbox.js'
import {
  leaveWindowAndCancelSleep,
  type RecipientQueue,
  RecipientQueues,
} from './recipient-queues.js'
import {
  createSendWindow,
  homeWindow,
  proxiedWindow,
  proxyWindow,
  type SendWindow,
} from './send-window.js'
import type { SentTimes } from './sent-times.js'

export interface OutboxSenderParts extends NextHopDeps {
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
interface NextNodeAndWindow {
  /** The node's id, or undefined for this node itself. */
  readonly node: NodeId | undefined
  readonly window: SendWindow<RecipientQueue>
}

export class OutboxSender {
  readonly #deps: OutboxSenderParts
  readonly #queues = new RecipientQueues()
  /** The send window of each hop, by `mapKeyOfHop`. */
  readonly #windows = new Map<string, SendWindow<RecipientQueue>>()
  /** The send window of each member that acts as a proxy. */
  readonly #proxyWindows = new Map<NodeId, SendWindow<RecipientQueue>>()
  /** The hops that wait for a free proxy, in the order of arrival. */
  readonly #waitingForProxy = new Set<SendWindow<RecipientQueue>>()
  /** The windows that `#drain` is working on, to prevent re-entry. */
  readonly #draining = new Set<SendWindow<RecipientQueue>>()
  /** The queues that need to be scheduled soon. */
  readonly #due = new Set<RecipientQueue>()
  #isClosed = false

  constructor(deps: OutboxSenderParts) {
    this.#deps = deps
    for (const recipient of deps.outbox.recipientsWithQueuedMessages())
      this.#deferSchedulingOfQueue(this.#queues.getOrCreate(recipient))
  }

  /** Reschedules a recipient's queue. Call this when a message was queued for it, or its home nodes have changed. */
  rescheduleRecipient(recipient: string): void {
    const isWaiting = this.#deps.outbox.countQueuedFor(recipient) > 0
    if (isWaiting) this.#deferSchedulingOfQueue(this.#queues.getOrCreate(recipient))
  }

  /** Handles a newly connected node by trying it again at once, whatever it refused before. */
  handleNodeConnected(node: NodeId): void {
    const key = mapKeyOfHop({ kind: 'home', home: node })
    this.#windows.get(key)?.wake()
    this.#proxyWindows.get(node)?.wake()
    for (const queue of this.#queues.queuesWithHomeNode(node)) {
      queue.refusals.delete(key)
      this.#deferSchedulingOfQueue(queue)
    }
    if (this.#deps.members().includes(node))
      this.#runAndHandleFault(() => this.#retryThroughProxies())
  }

  /**
   * Retries sleeping queues after a member has connected, since it may proxy to home nodes that this node cannot reach.
   */
  #retryThroughProxies(): void {
    const peers = new Set(this.#deps.peers())
    for (const home of this.#deps.present()) {
      if (peers.has(home)) continue
      const key = mapKeyOfHop({ kind: 'carried', home })
      for (const queue of this.#queues.queuesWithHomeNode(home)) {
        if (queue.cancelSleep === undefined) continue
        queue.refusals.delete(key)
        this.#deferSchedulingOfQueue(queue)
      }
    }
    this.#drainWaitingForProxy()
  }

  close(): void {
    this.#isClosed = true
    for (const window of [...this.#windows.values(), ...this.#proxyWindows.values()]) window.close()
    for (const queue of this.#queues.all()) queue.cancelSleep?.()
  }

  #getOrCreateHopWindow(hop: NextHop): SendWindow<RecipientQueue> {
    const key = mapKeyOfHop(hop)
    const known = this.#windows.get(key)
    if (known !== undefined) return known
    const bounds = hop.kind === 'carried' ? proxiedWindow : homeWindow
    const window: SendWindow<RecipientQueue> = createSendWindow(bounds, this.#deps, () =>
      this.#runAndHandleFault(() => this.#retryHopAfterPause(key, hop)),
    )
    this.#windows.set(key, window)
    return window
  }

  #getOrCreateProxyWindow(node: NodeId): SendWindow<RecipientQueue> {
    const known = this.#proxyWindows.get(node)
    if (known !== undefined) return known
    const window: SendWindow<RecipientQueue> = createSendWindow(proxyWindow, this.#deps, () =>
      this.#runAndHandleFault(() => this.#drainWaitingForProxy()),
    )
    this.#proxyWindows.set(node, window)
    return window
  }

  /**
   * Ends the pause after a failure: tries one message if the node is still connected, and otherwise reroutes the
   * queues.
   */
  #retryHopAfterPause(key: string, hop: NextHop): void {
    const window = this.#windows.get(key)
    if (window === undefined) return
    const isThere = hop.kind !== 'home' || this.#deps.peers().includes(hop.home)
    if (isThere) {
      this.#sendWhileWindowHasSpace(window)
      return
    }
    this.#rerouteQueues(window)
    if (window.isEmpty) this.#windows.delete(key)
  }

  /** Looks for another hop for every queue that waits at this window. */
  #rerouteQueues(window: SendWindow<RecipientQueue>): void {
    for (const queue of window.waiting) this.#deferSchedulingOfQueue(queue)
  }

  // ---------------------------------------------------------------- choosing the next hop

  #deferSchedulingOfQueue(queue: RecipientQueue): void {
    if (this.#isClosed) return
    this.#due.add(queue)
    if (this.#due.size === 1) this.#deps.timers.defer(() => this.#scheduleDueQueues())
  }

  /** Schedules the due queues in batches, because there may be a hundred thousand. */
  #scheduleDueQueues(): void {
    let scheduled = 0
    this.#runAndHandleFault(() => {
      for (const queue of this.#due) {
        this.#due.delete(queue)
        this.#assignQueueToBestHop(queue)
        scheduled += 1
        if (scheduled >= outboxScheduleBatchMax) break
      }
    })
    if (this.#due.size > 0 && !this.#isClosed)
      this.#deps.timers.defer(() => this.#scheduleDueQueues())
  }

  /** Makes a queue wait at the best hop that is open to it, or sleep until one may be available. */
  #assignQueueToBestHop(queue: RecipientQueue): void {
    if (this.#isClosed) return
    leaveWindowAndCancelSleep(queue)
    const waiting = this.#deps.outbox.countQueuedFor(queue.recipient)
    if (waiting === 0 && queue.underWay.size === 0) {
      this.#queues.remove(queue)
      this.#due.delete(queue)
      return
    }
    // `#send` schedules the queue again after each answer.
    if (queue.underWay.size >= Math.min(waiting, outboxInFlightMax)) return
    if (isRetired(this.#deps, queue.recipient)) {
      this.#expireAllMessagesOfQueue(queue)
      return
    }
    this.#queues.setHomeNodes(queue, homeNodesOf(this.#deps, queue.recipient) ?? [])
    const nowMs = this.#deps.timers.now()
    const hops = nextHopsTo(this.#deps, queue.homes)
    const open = hops.filter((hop) => !wasRecentlyRefusedByHop(queue, hop, nowMs))
    const hop = open.find((one) => !this.#windows.get(mapKeyOfHop(one))?.isDown) ?? open[0]
    if (hop === undefined) {
      this.#sleepUntilHopMayOpen(queue, hops, nowMs)
      return
    }
    queue.noHopCount = 0
    const window = this.#getOrCreateHopWindow(hop)
    queue.waitingAt = { window, hop }
    window.waiting.add(queue)
    this.#sendWhileWindowHasSpace(window)
  }

  #sleepUntilHopMayOpen(queue: RecipientQueue, hops: readonly NextHop[], nowMs: number): void {
    const untils = hops.flatMap((hop) => queue.refusals.get(mapKeyOfHop(hop))?.untilMs ?? [])
    queue.noHopCount += untils.length === 0 ? 1 : 0
    const ms =
      untils.length === 0
        ? backoffMs(queue.noHopCount, this.#deps.random())
        : Math.min(...untils) - nowMs
    queue.cancelSleep = this.#deps.timers.after(Math.max(1, ms), () =>
      this.#deferSchedulingOfQueue(queue),
    )
  }

  #expireAllMessagesOfQueue(queue: RecipientQueue): void {
    const { outbox, timers } = this.#deps
    outbox.expireAllForRecipient(queue.recipient, timers.now()).then(
      () => this.#deferSchedulingOfQueue(queue),
      (fault: unknown) => this.#handleFault(fault),
    )
  }

  // ---------------------------------------------------------------- sending

  /** Sends one message of each queue that waits at a hop, round-robin, while the window has space. */
  #sendWhileWindowHasSpace(window: SendWindow<RecipientQueue>): void {
    if (this.#draining.has(window)) return
    this.#draining.add(window)
    try {
      for (const queue of window.waiting) {
        if (this.#isClosed || !window.canSend) return
        const { hop } = queue.waitingAt ?? {}
        const target = hop && this.#chooseTargetNode(queue, hop, window)
        if (target === 'crowded') {
          this.#waitingForProxy.add(window)
          return
        }
        leaveWindowAndCancelSleep(queue)
        if (hop === undefined || target === undefined) {
          this.#deferSchedulingOfQueue(queue)
          continue
        }
        const queued = this.#nextMessageNotInFlight(queue)
        if (queued !== undefined) {
          void this.#sendAndApplyOutcome(queue, hop, window, target, queued)
          // This moves the queue behind the others, and the loop reaches it again.
          this.#assignQueueToBestHop(queue)
        } else if (queue.underWay.size === 0) {
          // All its messages have expired and are about to be swept.
          this.#sleepUntilHopMayOpen(queue, [], this.#deps.timers.now())
        }
      }
    } finally {
      this.#draining.delete(window)
    }
  }

  /**
   * Chooses the node to send to for a hop. Returns `crowded` if all proxies are busy, and undefined if no proxy is
   * left.
   */
  #chooseTargetNode(
    queue: RecipientQueue,
    hop: NextHop,
    window: SendWindow<RecipientQueue>,
  ): NextNodeAndWindow | 'crowded' | undefined {
    if (hop.kind === 'here') return { node: undefined, window }
    if (hop.kind === 'home') return { node: hop.home, window }
    const nodes = connectedProxyMembers(this.#deps, queue.homes)
    if (nodes.length === 0) return undefined
    const free = nodes.filter((node) => this.#proxyWindows.get(node)?.canSend ?? true)
    const node = free[Math.floor(this.#deps.random() * free.length)]
    return node === undefined ? 'crowded' : { node, window: this.#getOrCreateProxyWindow(node) }
  }

  /** Gives free proxies to the hops that wait for one, in order. */
  #drainWaitingForProxy(): void {
    for (const window of [...this.#waitingForProxy]) {
      this.#waitingForProxy.delete(window)
      this.#sendWhileWindowHasSpace(window)
      if (this.#waitingForProxy.has(window)) return
    }
  }

  /** Returns the next message that is not in flight: the first behind the one sent last, or else the first of all. */
  #nextMessageNotInFlight(queue: RecipientQueue): QueuedMessage | undefined {
    const { outbox, timers } = this.#deps
    const nowMs = timers.now()
    for (const from of [queue.cursor, 0]) {
      queue.cursor = from
      let next = outbox.nextUnexpiredMessage(queue.recipient, queue.cursor, nowMs)
      while (next !== undefined && queue.underWay.has(next.place)) {
        next = outbox.nextUnexpiredMessage(queue.recipient, next.place, nowMs)
      }
      if (next === undefined) continue
      queue.cursor = next.place
      return next
    }
    return undefined
  }

  async #sendAndApplyOutcome(
    queue: RecipientQueue,
    hop: NextHop,
    window: SendWindow<RecipientQueue>,
    target: NextNodeAndWindow,
    { place: position, message }: QueuedMessage,
  ): Promise<void> {
    const { length } = message.envelope
    const windows = new Set([window, target.window])
    queue.underWay.add(position)
    for (const one of windows) one.left(length)
    try {
      const outcome = await this.#relayToTarget(target, message)
      if (this.#isClosed) return
      if (outcome === undefined) {
        // For a proxied message, this blames the proxy and not the home node, because other proxies may work.
        target.window.failed()
        this.#rerouteQueues(target.window)
      } else {
        for (const one of windows) one.answered()
        await this.#applyOutcome(queue, hop, position, outcome)
      }
    } catch (fault) {
      this.#handleFault(fault)
      return
    } finally {
      queue.underWay.delete(position)
      for (const one of windows) one.release(length)
    }
    this.#runAndHandleFault(() => {
      if (queue.waitingAt === undefined) this.#assignQueueToBestHop(queue)
      this.#sendWhileWindowHasSpace(window)
      if (target.window !== window) this.#drainWaitingForProxy()
    })
    this.#deleteWindowIfIdle(this.#windows, mapKeyOfHop(hop), window)
    if (target.node !== undefined)
      this.#deleteWindowIfIdle(this.#proxyWindows, target.node, target.window)
  }

  #deleteWindowIfIdle(
    windows: Map<string, SendWindow<RecipientQueue>>,
    key: string,
    window: SendWindow<RecipientQueue>,
  ): void {
    if (window.isIdle && windows.get(key) === window) windows.delete(key)
  }

  /** Sends a message to its target, and returns the outcome, or undefined if that is unknown. */
  async #relayToTarget(
    { node }: NextNodeAndWindow,
    message: RelayedMessage,
  ): Promise<RelayOutcome | undefined> {
    if (node === undefined) return this.#deps.deliverHere(message)
    try {
      const sentAtMs = this.#deps.sentTimes.toDate(message.sentAtMs)
      return await this.#deps.relay(node, { ...message, sentAtMs })
    } catch (error) {
      if (error instanceof StoreFault) throw error
      return undefined
    }
  }

  /**
   * Applies the outcome of a message. After a refusal, the message is tried again later, also at other hops. Only
   * `malformed` is final: another message has its id, so no home node will ever accept it.
   */
  async #applyOutcome(
    queue: RecipientQueue,
    hop: NextHop,
    position: number,
    { refusal }: RelayOutcome,
  ): Promise<void> {
    const { outbox, timers } = this.#deps
    if (refusal === undefined) {
      queue.refusals.delete(mapKeyOfHop(hop))
      await outbox.stored(position)
    } else if (refusal.code === 'malformed') await outbox.giveUpOne(position, timers.now())
    else this.#recordRefusal(queue, hop, refusal)
  }

  #recordRefusal(queue: RecipientQueue, hop: NextHop, { retryAfterMs }: Refusal): void {
    const nowMs = this.#deps.timers.now()
    // Messages that were sent together are refused together, which counts as one refusal.
    if (wasRecentlyRefusedByHop(queue, hop, nowMs)) return
    const count = (queue.refusals.get(mapKeyOfHop(hop))?.count ?? 0) + 1
    const ms = backoffMs(count, this.#deps.random())
    const untilMs = nowMs + Math.max(ms, Math.min(retryAfterMs, outboxBackoffMsMax))
    queue.refusals.set(mapKeyOfHop(hop), { count, untilMs })
  }

  #runAndHandleFault(run: () => void): void {
    try {
      run()
    } catch (fault) {
      this.#handleFault(fault)
    }
  }

  /** Handles a fault, usually of the database. Sending stops, so that nothing more is read from it. */
  #handleFault(fault: unknown): void {
    if (this.#isClosed) return
    this.close()
    this.#deps.onFault(fault)
  }
}

/**
 * Returns whether a hop has recently refused a queue. A wait that is too long means that the clock was set back, and is
 * ignored.
 */
function wasRecentlyRefusedByHop(queue: RecipientQueue, hop: NextHop, nowMs: number): boolean {
  const leftMs = (queue.refusals.get(mapKeyOfHop(hop))?.untilMs ?? 0) - nowMs
  return leftMs > 0 && leftMs <= outboxBackoffMsMax
}
