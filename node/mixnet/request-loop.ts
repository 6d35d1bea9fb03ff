/** Passes frames from the transport of one mixnet address to the frame handler, and sends the responses back. */

import { randomBytes } from 'node:crypto'
import type {
  ClientTransport,
  Frame,
  SenderTag,
  ServerTransport,
  TransportEvents,
  TransportState,
  TransportTraffic,
} from '../../client/mixnet/transport.js'
import type { Timers } from '../../cluster/ports.js'
import { countReplyPackets } from '../../proto/requests/reply-packets.js'
import type { Loggers } from '../loggers.js'
import type { MixnetEndpoint } from '../requests/context.js'
import type { FrameHandler } from '../requests/handle-frame.js'
import type { ReachabilitySettings } from '../settings.js'
import { createDayTraffic } from '../status/day-traffic.js'
import { createPerSecondCounter } from '../status/per-second-counter.js'
import { earlyBytesMax, earlyFramesMax } from './limits.js'
import { ReachabilityMonitor } from './reachability.js'
import { replyBlockExpiry } from './reply-block-expiry.js'
import type { ReplyRoutes } from './reply-routes.js'
import { ReplyScheduler, type ReplySchedulerDeps } from './reply-scheduler.js'
import { ResponseBacklog } from './response-backlog.js'

/** The number of buffered frames handled in one turn of the event loop. */
const earlyFramesPerTurn = 32

export interface RequestLoopDeps extends Pick<ReplySchedulerDeps, 'nameOf'> {
  readonly frameHandler: FrameHandler
  readonly settings: ReachabilitySettings
  readonly timers: Timers
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  /** Returns the presence that clients get at this address. */
  readonly presence: MixnetEndpoint['presence']
  /** The prefix added to sender tags that arrive at this address, to distinguish them from those of other addresses. */
  readonly tagPrefix: string
  readonly log: Loggers['mixnet']
  /** The routing table, in which the reply packets handed to the transport are counted. */
  readonly routes: Pick<ReplyRoutes, 'spent'>
  /** Consumes a response to one of this node's own requests. Returns whether the bytes were such a response. */
  readonly takeAnswer: (response: Uint8Array) => boolean
  readonly onReplyBlocksRenewed: (senderTag: SenderTag, endMs: number, count?: number) => void
  readonly onRepliesLost: (senderTag?: SenderTag) => void
  /** Called with the reason when the transport has failed permanently. */
  readonly onFailed: (fault: Error) => void
}

export class RequestLoop {
  readonly #deps: RequestLoopDeps
  /** Tracks whether messages get through, using loop probes that start once the node can answer. */
  readonly reachability: ReachabilityMonitor
  readonly backlog: ResponseBacklog
  /** The view of this address that request handlers get. */
  readonly entrance: MixnetEndpoint
  /** The event handlers to open the transport with. Frames are buffered until `startAnswering` is called. */
  readonly events: TransportEvents = {
    onFrame: (frame) => this.#onFrame(frame),
    onReplyBlocksRenewed: (tag, endMs, count) =>
      this.#deps.onReplyBlocksRenewed(`${this.#deps.tagPrefix}${tag}` as SenderTag, endMs, count),
    onRepliesLost: (tag) =>
      this.#deps.onRepliesLost(tag && (`${this.#deps.tagPrefix}${tag}` as SenderTag)),
    onOwnBlocksMislabelled: (areMislabelled) => {
      this.#areOwnBlocksMislabelled = areMislabelled
    },
    onState: (state, reason) => this.#handleTransportState(state, reason),
  }
  readonly #scheduler: ReplyScheduler
  readonly #early = new EarlyFrames()
  readonly #traffic: ReturnType<typeof createDayTraffic>
  readonly #received = createPerSecondCounter()
  readonly #sent = createPerSecondCounter()
  /** The responses and pushes that have not been handed to the transport yet. */
  readonly #inFlight = new Set<Promise<unknown>>()
  #transport: ServerTransport | undefined
  #hasHandledEarlyFrames = false
  #unanswered = 0
  #areOwnBlocksMislabelled = false

  constructor(deps: RequestLoopDeps) {
    const { settings, timers, elapsedMs, log, presence } = deps
    this.#deps = deps
    this.reachability = new ReachabilityMonitor({
      settings,
      timers,
      elapsedMs,
      log,
      random: randomBytes,
    })
    this.backlog = new ResponseBacklog({
      elapsedMs,
      probe: (onBack) => this.reachability.sendExtraProbe(onBack),
      roundTripMs: () => this.reachability.roundTripMs,
      onSample: (sample) => this.#scheduler.handleProbe(sample),
    })
    this.#scheduler = new ReplyScheduler({
      backlog: this.backlog,
      timers,
      elapsedMs,
      nameOf: deps.nameOf,
    })
    this.entrance = {
      backlog: this.#scheduler,
      presence,
      mayGetOldRequests: () => !this.#hasHandledEarlyFrames || this.reachability.awaitsStoredFrames,
    }
    this.#traffic = createDayTraffic(elapsedMs)
  }

  /** Starts answering through a transport. Resolves when all buffered frames were passed to the frame handler. */
  async startAnswering(transport: ServerTransport): Promise<void> {
    this.#transport = transport
    const waiting = this.#early.takeAll()
    this.reachability.open(transport)
    for (const [i, frame] of waiting.entries()) {
      // Yield between batches: the frame handler looks at the backlog of responses to decide whether to accept more.
      if (i % earlyFramesPerTurn === 0) await new Promise(setImmediate)
      this.#onFrame(frame)
    }
    this.#hasHandledEarlyFrames = true
  }

  /**
   * Sends an unsolicited message to a sender tag, and counts its packets against the reply blocks at once. It may be
   * lost.
   */
  push(senderTag: SenderTag, bytes: Uint8Array): void {
    if (this.#transport === undefined) return
    // Count before sending, so that each of several pushes in a row knows how many reply blocks are left.
    this.#deps.routes.spent(senderTag, countReplyPackets(bytes.length))
    void this.#trackInFlight(this.#sendReply(this.#transport, senderTag, bytes))
  }

  /** Sends bytes to a sender tag without counting reply blocks. Returns whether the transport accepted them. */
  async send(senderTag: SenderTag, bytes: Uint8Array): Promise<boolean> {
    if (this.#transport === undefined) return false
    return this.#trackInFlight(this.#sendReply(this.#transport, senderTag, bytes))
  }

  /** Returns the packets sent and received in the last second, as estimated on this side of the transport. */
  packets(nowMs: number): { readonly sent: number; readonly received: number } {
    return { sent: this.#sent.lastSecond(nowMs), received: this.#received.lastSecond(nowMs) }
  }

  replyBlocksEndMs(cameMs: number): number {
    return replyBlockExpiry(cameMs, this.#transport?.replyBlocksEndMs)
  }

  /**
   * Returns the bytes sent to and received from the gateway in the last 24 hours, or undefined if the transport does
   * not count them. Call this at least once an hour, so that traffic is attributed to the right hour.
   */
  trafficInLast24Hours(): TransportTraffic | undefined {
    if (this.#transport?.traffic === undefined) return undefined
    this.#traffic.note(this.#transport.traffic)
    return this.#traffic.total
  }

  get unanswered(): number {
    return this.#unanswered
  }

  /** Hands all responses to the transport without further waiting, and resolves when it has them. */
  async settled(): Promise<void> {
    this.#scheduler.flush()
    await Promise.all(this.#inFlight)
  }

  /** The transport for probing members. Undefined while a lost answer could be this node's own fault. */
  get asker(): Pick<ClientTransport, 'send'> | undefined {
    return this.reachability.isGatewayConnected && !this.#areOwnBlocksMislabelled
      ? this.#transport
      : undefined
  }

  #onFrame(frame: Frame): void {
    if (this.reachability.take(frame)) return
    if (frame.senderTag === undefined && this.#deps.takeAnswer(frame.bytes)) return
    if (this.#transport === undefined) {
      this.#early.add(frame)
      return
    }
    this.#received.count(countReplyPackets(frame.bytes.length), this.#deps.timers.now())
    void this.#trackInFlight(this.#handleFrameAndReply(this.#transport, frame))
  }

  async #trackInFlight<Result>(work: Promise<Result>): Promise<Result> {
    this.#inFlight.add(work)
    try {
      return await work
    } finally {
      this.#inFlight.delete(work)
    }
  }

  async #handleFrameAndReply(
    transport: ServerTransport,
    { bytes, senderTag: tag }: Frame,
  ): Promise<void> {
    const { frameHandler, routes, tagPrefix } = this.#deps
    const senderTag = tag && (`${tagPrefix}${tag}` as SenderTag)
    let reply: Uint8Array | undefined
    try {
      reply = await frameHandler.handle(bytes, senderTag, this.entrance)
    } catch {
      // The frame handler has reported the fault, and the node is about to stop.
      return
    }
    if (reply === undefined || senderTag === undefined) return
    const isSent = await this.#sendReply(transport, senderTag, reply)
    if (isSent) routes.spent(senderTag, countReplyPackets(reply.length))
  }

  #sendReply(
    transport: ServerTransport,
    senderTag: SenderTag,
    bytes: Uint8Array,
  ): Promise<boolean> {
    return this.#scheduler.schedule(senderTag, countReplyPackets(bytes.length), () =>
      this.#handToTransport(transport, senderTag, bytes),
    )
  }

  /**
   * Hands a reply to the transport. One that cannot be sent is lost like any packet, and the client repeats its
   * request.
   */
  async #handToTransport(
    transport: ServerTransport,
    senderTag: SenderTag,
    bytes: Uint8Array,
  ): Promise<boolean> {
    const { tagPrefix, timers, log } = this.#deps
    const packets = countReplyPackets(bytes.length)
    const accepted = transport.reply(senderTag.slice(tagPrefix.length) as SenderTag, bytes)
    this.backlog.recordPacketsQueued(packets)
    try {
      await accepted
      this.#sent.count(packets, timers.now())
      return true
    } catch (error) {
      this.#unanswered += 1
      log.debug({ reason: loggableErrorCodeOf(error) }, 'an answer could not be sent')
      return false
    }
  }

  #handleTransportState(state: TransportState, reason?: string): void {
    this.reachability.handleTransportState(state, reason)
    if (state !== 'failed') return
    const why = this.reachability.reason === undefined ? '' : `: ${this.reachability.reason}`
    this.#deps.onFailed(new Error(`The connection to the mixnet failed permanently${why}.`))
  }
}

/**
 * Buffers frames that arrive before the node can answer. Frames beyond the limits are dropped; their senders repeat
 * them.
 */
class EarlyFrames {
  #frames: Frame[] = []
  #bytes = 0

  add(frame: Frame): void {
    const { length } = frame.bytes
    if (this.#frames.length >= earlyFramesMax || this.#bytes + length > earlyBytesMax) return
    this.#frames.push(frame)
    this.#bytes += length
  }

  takeAll(): readonly Frame[] {
    const frames = this.#frames
    this.#frames = []
    this.#bytes = 0
    return frames
  }
}

/** Returns the code of a transport error. Its message is never used, because it may contain a sender tag. */
function loggableErrorCodeOf(error: unknown): string {
  const { code } = error as { code?: unknown }
  return typeof code === 'string' ? code : 'unknown'
}
