import { formatAddress, senderTagFromBytes } from './address.js'
import {
  checkMessageSize,
  checkSendArguments,
  transportClosedError,
  unknownTagError,
} from './checks.js'
import { KnownTags } from './known-tags.js'
import { Outbox } from './outbox.js'
import { createSeededRandom, type SeededRandom } from './seeded-random.js'
import { messageBytesMaxDefault, replySurbsMax, waitMsMaxDefault } from './settings.js'
import {
  CarrierError,
  type IdentityStore,
  type SenderTag,
  type ServerTransport,
  type TransportEvents,
  type TransportState,
  type TransportTraffic,
} from './transport.js'

export interface MemoryNetworkOptions {
  /** The seed for addresses, sender tags and injected faults. The same seed and the same calls give the same run. */
  readonly seed?: number
  /**
   * The probability, from 0 to 1, that a message is lost. `duplication` and `reordering` are the probabilities that it
   * arrives twice or is overtaken by later messages.
   */
  readonly loss?: number
  readonly duplication?: number
  readonly reordering?: number
  /** How long a send waits while the network is interrupted, in milliseconds. */
  readonly waitMsMax?: number
  readonly messageBytesMax?: number
  /**
   * Whether a replying transport that runs out of reply blocks gets more automatically, as Nym clients do. If false, a
   * reply waits until the sender's next message brings some.
   */
  readonly replenishSurbs?: boolean
  /**
   * The expiry time of reply blocks that the transports report, in milliseconds since 1970. This network does not
   * enforce it.
   */
  readonly replyBlocksEndMs?: number
  /** Schedules the next round of deliveries. The default is a timer, which takes a millisecond. */
  readonly startTurn?: (deliver: () => void) => void
}

/** The speed of one transport. It is read for each message, so it may change over time. */
export interface MemoryPace {
  /** The number of sends and replies that the transport accepts per second, one at a time. */
  readonly messagesPerSecond: number
}

export interface MemoryNetwork {
  /**
   * Opens a transport on this network. The identity store keeps its address across restarts.
   * @param pace Limits the transport's speed. Without it, messages are accepted immediately.
   */
  open(
    events: TransportEvents,
    identityStore?: IdentityStore,
    pace?: MemoryPace,
  ): Promise<ServerTransport>
  /**
   * Makes the network unreachable for all transports. Messages that are already in flight are delivered after
   * `restore`.
   */
  interrupt(): void
  /** Ends the interruption. */
  restore(): void
  /** The numbers of messages that have been delivered, deliberately lost and deliberately duplicated so far. */
  readonly counts: { readonly delivered: number; readonly lost: number; readonly repeated: number }
}

/** The number of reply bytes that one reply block carries (docs/protocol/requests.md, "Reply blocks"). */
const surbBytes = 1_604
/**
 * The maximum number of messages that are queued for an address without an open transport, as a gateway would queue
 * them.
 */
const inboxMessagesMax = 10_000

/** The gateway's state for one address, which outlives the transport. */
interface GatewayInbox {
  carrier: MemoryTransport | undefined
  readonly inbox: InFlightMessage[]
}

/**
 * A message in flight. For a reply, `life` identifies the run of the recipient whose keys can decrypt it; after a
 * restart, the recipient cannot read it.
 */
interface InFlightMessage {
  readonly to: string
  readonly bytes: Uint8Array
  readonly senderTag?: SenderTag
  readonly life?: number
}

/** Creates an in-memory mixnet that behaves like the real one, for unit tests of the layers above the transport. */
export function createMemoryNetwork(options: MemoryNetworkOptions = {}): MemoryNetwork {
  return new SimulatedNetwork(options)
}

class SimulatedNetwork implements MemoryNetwork {
  readonly options: MemoryNetworkOptions
  readonly random: SeededRandom
  readonly counts = { delivered: 0, lost: 0, repeated: 0 }
  reachable = true
  readonly #mailboxes = new Map<string, GatewayInbox>()
  #inFlight: InFlightMessage[] = []
  #delayed: InFlightMessage[] = []
  #scheduled = false
  #lives = 0

  constructor(options: MemoryNetworkOptions) {
    this.options = options
    this.random = createSeededRandom(options.seed ?? 1)
  }

  async open(
    events: TransportEvents,
    identityStore?: IdentityStore,
    pace?: MemoryPace,
  ): Promise<ServerTransport> {
    const stored = await identityStore?.load()
    const address = stored === undefined ? this.#randomAddress() : new TextDecoder().decode(stored)
    if (stored !== undefined) this.#checkStoredAddressIsKnown(address)
    else await identityStore?.save(new TextEncoder().encode(address))
    const mailbox = this.#getOrCreateInbox(address)
    if (mailbox.carrier !== undefined) {
      // Like a real gateway, keep the existing connection and refuse the new one.
      throw new CarrierError(
        'disconnected',
        'the network serves another connection under this address',
      )
    }
    const carrier = new MemoryTransport(this, address, events, pace)
    mailbox.carrier = carrier
    this.deliverInbox(address)
    carrier.start()
    return carrier
  }

  interrupt(): void {
    this.reachable = false
    for (const { carrier } of this.#mailboxes.values()) carrier?.syncStateWithNetwork()
  }

  restore(): void {
    this.reachable = true
    for (const { carrier } of this.#mailboxes.values()) carrier?.syncStateWithNetwork()
  }

  allocateClientRunId(): number {
    this.#lives += 1
    return this.#lives
  }

  closed(address: string, carrier: MemoryTransport): void {
    const mailbox = this.#mailboxes.get(address)
    if (mailbox?.carrier === carrier) mailbox.carrier = undefined
  }

  openTransportAt(address: string): MemoryTransport | undefined {
    return this.#mailboxes.get(address)?.carrier
  }

  /** Sends one message, with the loss, duplication and reordering that the options ask for. */
  sendWithSimulatedFaults(delivery: InFlightMessage): void {
    const { loss = 0, duplication = 0, reordering = 0 } = this.options
    if (this.random.chance(loss)) {
      this.counts.lost += 1
      return
    }
    const copies = this.random.chance(duplication) ? 2 : 1
    this.counts.repeated += copies - 1
    for (let copy = 0; copy < copies; copy++) {
      const queue = this.random.chance(reordering) ? this.#delayed : this.#inFlight
      queue.push(delivery)
    }
    this.#scheduleDeliveryRound()
  }

  #scheduleDeliveryRound(): void {
    if (this.#scheduled) return
    this.#scheduled = true
    const { startTurn = (deliver) => setTimeout(deliver, 0) } = this.options
    startTurn(() => this.#runDeliveryRound())
  }

  /** Runs one round of deliveries. Messages that were delayed for reordering arrive in the next round, shuffled. */
  #runDeliveryRound(): void {
    this.#scheduled = false
    const due = this.#inFlight
    this.#inFlight = this.random.shuffled(this.#delayed)
    this.#delayed = []
    if (this.#inFlight.length > 0) this.#scheduleDeliveryRound()
    for (const delivery of due) this.#deliverOrQueueInInbox(delivery)
  }

  #deliverOrQueueInInbox(delivery: InFlightMessage): void {
    const mailbox = this.#mailboxes.get(delivery.to)
    if (mailbox === undefined) return
    if (mailbox.carrier === undefined || !this.reachable) {
      if (mailbox.inbox.length < inboxMessagesMax) mailbox.inbox.push(delivery)
      return
    }
    if (delivery.life !== undefined && delivery.life !== mailbox.carrier.life) return
    this.counts.delivered += 1
    mailbox.carrier.receive(delivery)
  }

  /** Delivers the stored messages. They have crossed the mixnet already, so no newer message overtakes them. */
  deliverInbox(address: string): void {
    const stored = this.#mailboxes.get(address)?.inbox.splice(0) ?? []
    if (stored.length === 0) return
    this.#inFlight.unshift(...stored)
    this.#scheduleDeliveryRound()
  }

  #getOrCreateInbox(address: string): GatewayInbox {
    const known = this.#mailboxes.get(address)
    if (known !== undefined) return known
    const mailbox: GatewayInbox = { carrier: undefined, inbox: [] }
    this.#mailboxes.set(address, mailbox)
    return mailbox
  }

  #randomAddress(): string {
    const [identity, encryption, gateway] = [0, 1, 2].map(() => this.random.bytes(32))
    if (!identity || !encryption || !gateway) throw new Error('three keys were made')
    return formatAddress({ identity, encryption, gateway })
  }

  #checkStoredAddressIsKnown(address: string): void {
    if (this.#mailboxes.has(address)) return
    throw new CarrierError('identity', 'the stored identity is corrupt or of another network')
  }
}

type Job =
  | { readonly kind: 'send'; address: string; bytes: Uint8Array; replySurbs: number }
  | { readonly kind: 'reply'; senderTag: SenderTag; bytes: Uint8Array }

/**
 * A replying transport's state for one sender: the return address, the number of reply blocks, and the replies that
 * wait for more blocks.
 */
interface ReplyRoute {
  readonly to: string
  readonly life: number
  surbs: number
  readonly waiting: Uint8Array[]
}

class MemoryTransport implements ServerTransport {
  readonly address: string
  readonly traffic = { sentBytes: 0, receivedBytes: 0 } satisfies TransportTraffic
  readonly #network: SimulatedNetwork
  readonly #events: TransportEvents
  readonly #tags = new KnownTags()
  readonly #routes = new Map<string, ReplyRoute>()
  readonly #tagByRecipient = new Map<string, SenderTag>()
  readonly #outbox: Outbox<Job>
  #life: number
  #state: TransportState = 'connecting'

  constructor(
    network: SimulatedNetwork,
    address: string,
    events: TransportEvents,
    pace?: MemoryPace,
  ) {
    this.address = address
    this.#life = network.allocateClientRunId()
    this.#network = network
    this.#events = events
    const { waitMsMax = waitMsMaxDefault } = network.options
    this.#outbox = new Outbox({ windowMax: 1, waitMsMax, attemptsMax: 1 }, (id, job) => {
      const take = () => {
        if (this.#state !== 'closed') this.#sendJob(job)
        queueMicrotask(() => this.#outbox.resolveInFlight(id))
      }
      if (pace === undefined) take()
      else setTimeout(take, 1_000 / pace.messagesPerSecond)
    })
  }

  get life(): number {
    return this.#life
  }

  get state(): TransportState {
    return this.#state
  }

  get replyBlocksEndMs(): number | undefined {
    return this.#network.options.replyBlocksEndMs
  }

  start(): void {
    this.syncStateWithNetwork()
  }

  /** Updates the connection state from the network's reachability. */
  syncStateWithNetwork(): void {
    if (this.#state === 'closed') return
    if (!this.#network.reachable) {
      this.#setState('reconnecting', 'the network is interrupted')
      this.#outbox.pauseSending()
      return
    }
    this.#setState('connected')
    this.#outbox.resumeSending()
    this.#network.deliverInbox(this.address)
  }

  async send(address: string, bytes: Uint8Array, replySurbs: number): Promise<void> {
    checkSendArguments(address, bytes, replySurbs, this.#messageBytesMax)
    await this.#outbox.submitAndAwaitAcceptance({ kind: 'send', address, bytes, replySurbs })
  }

  async reply(senderTag: SenderTag, bytes: Uint8Array): Promise<void> {
    checkMessageSize(bytes, this.#messageBytesMax)
    if (this.#state !== 'closed' && !this.#tags.has(senderTag)) throw unknownTagError()
    await this.#outbox.submitAndAwaitAcceptance({ kind: 'reply', senderTag, bytes })
  }

  /**
   * Simulates a restart of the Nym client. The new client has neither the sender tags nor the reply blocks of the old
   * one, and cannot read replies to it.
   */
  renew(): void {
    if (this.#state === 'closed') return
    this.#setState('reconnecting', 'the client is being started anew')
    this.#outbox.pauseSending()
    this.#life = this.#network.allocateClientRunId()
    this.#tags.clear()
    this.#routes.clear()
    this.#tagByRecipient.clear()
    this.#outbox.rejectMatchingWaitingJobs(({ kind }) => kind === 'reply', unknownTagError())
    setTimeout(() => this.syncStateWithNetwork(), 0)
  }

  async close(): Promise<void> {
    if (this.#state === 'closed') return
    this.#setState('closed')
    this.#outbox.closeAndRejectAll(transportClosedError())
    this.#network.closed(this.address, this)
  }

  receive(delivery: InFlightMessage): void {
    const { senderTag } = delivery
    const bytes = delivery.bytes.slice()
    this.traffic.receivedBytes += bytes.length
    if (senderTag !== undefined) this.#tags.remember(senderTag)
    this.#events.onFrame(senderTag === undefined ? { bytes } : { bytes, senderTag })
  }

  /**
   * Credits reply blocks to a sender. This happens when their message is sent, so they also count if that message is
   * lost.
   */
  creditSurbs(senderTag: SenderTag, to: string, life: number, surbs: number): void {
    const route = this.#routes.get(senderTag) ?? { to, life, surbs: 0, waiting: [] }
    this.#routes.set(senderTag, route)
    route.surbs = Math.min(replySurbsMax, route.surbs + surbs)
    for (const bytes of route.waiting.splice(0)) this.#sendReply(route, bytes)
  }

  get #messageBytesMax(): number {
    return this.#network.options.messageBytesMax ?? messageBytesMaxDefault
  }

  #sendJob(job: Job): void {
    const bytes = new Uint8Array(job.bytes)
    this.traffic.sentBytes += bytes.length
    if (job.kind === 'reply') {
      const route = this.#routes.get(job.senderTag)
      if (route !== undefined) this.#sendReply(route, bytes)
      return
    }
    if (job.replySurbs === 0) {
      this.#network.sendWithSimulatedFaults({ to: job.address, bytes })
      return
    }
    const senderTag = this.#getOrCreateSenderTag(job.address)
    const recipient = this.#network.openTransportAt(job.address)
    recipient?.creditSurbs(senderTag, this.address, this.#life, job.replySurbs)
    this.#network.sendWithSimulatedFaults({ to: job.address, bytes, senderTag })
  }

  #sendReply(route: ReplyRoute, bytes: Uint8Array): void {
    const needed = Math.max(1, Math.ceil(bytes.length / surbBytes))
    const replenishes = this.#network.options.replenishSurbs !== false
    if (route.surbs < needed && !replenishes) {
      route.waiting.push(bytes)
      return
    }
    route.surbs = Math.max(replenishes ? 1 : 0, route.surbs - needed)
    this.#network.sendWithSimulatedFaults({ to: route.to, bytes, life: route.life })
  }

  #getOrCreateSenderTag(recipient: string): SenderTag {
    const known = this.#tagByRecipient.get(recipient)
    if (known !== undefined) return known
    const tag = senderTagFromBytes(this.#network.random.bytes(16))
    this.#tagByRecipient.set(recipient, tag)
    return tag
  }

  #setState(state: TransportState, reason?: string): void {
    if (this.#state === state) return
    this.#state = state
    this.#events.onState?.(state, reason)
  }
}
