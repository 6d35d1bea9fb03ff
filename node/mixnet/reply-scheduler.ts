/**
 * Decides when replies go to the transport. Normally they go at once. But a transport sends in the order of arrival, so
 * behind a long queue there, one sender delays all others. Once a probe shows such a queue, the transport gets only
 * enough packets to stay busy, and the other replies wait in a fair queue.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import type { Timers } from '../../cluster/ports.js'
import { fileChunkBytesMax } from '../../proto/limits.js'
import { countReplyPackets } from '../../proto/requests/reply-packets.js'
import { type Account, FairQueue } from './fair-queue.js'
import {
  backlogPacketsMax,
  backlogPacketsMin,
  backlogWaitMsMax,
  congestionDelayMsMin,
  congestionEndMs,
  packetsPerProbe,
  packetsPreferred,
} from './limits.js'
import type { ProbeSample, ResponseBacklog } from './response-backlog.js'

/** The window exceeds the packets in transit by this factor, so that a higher rate can be discovered. */
const windowGain = 1.1
/** The interval at which waiting replies check for lost probes. */
const checkMs = 1_000

export interface ReplySchedulerDeps {
  readonly backlog: ResponseBacklog
  readonly timers: Pick<Timers, 'after'>
  readonly elapsedMs: () => number
  /** Returns the name that is logged in under a sender tag. */
  readonly nameOf: (senderTag: SenderTag) => string | undefined
}

interface WaitingReply {
  readonly packets: number
  readonly send: () => void
  readonly drop: () => void
}

export class ReplyScheduler {
  readonly #deps: ReplySchedulerDeps
  readonly #queue = new FairQueue<WaitingReply>()
  #congestedUntilMs = Number.NEGATIVE_INFINITY
  /** The highest rate measured during this congestion. */
  #packetsPerMs = 0
  /** The most packets that the transport may have during congestion, including those in transit. */
  #window = 0
  #isCheckScheduled = false

  constructor(deps: ReplySchedulerDeps) {
    this.#deps = deps
  }

  get isCongested(): boolean {
    return !this.#queue.isEmpty || this.#deps.elapsedMs() < this.#congestedUntilMs
  }

  /** Like the backlog's method, but during congestion only the replies ahead of this sender's count. */
  admitRequestOrRecordDrop(isPreferred: boolean, senderTag: SenderTag): boolean {
    const { backlog } = this.#deps
    if (!this.isCongested) return backlog.admitRequestOrRecordDrop(isPreferred)
    const limit = this.#packetsAheadMax + (isPreferred ? packetsPreferred : 0)
    if (this.#packetsAhead(senderTag, 1) < limit) return true
    backlog.recordDroppedRequest()
    return false
  }

  hasRoomForLargeResponse(senderTag: SenderTag): boolean {
    if (!this.isCongested) return this.#deps.backlog.hasRoomForLargeResponse()
    return (
      this.#packetsAhead(senderTag, countReplyPackets(fileChunkBytesMax)) <
      this.#packetsAheadMax / 2
    )
  }

  /**
   * Calls `send` when it is the reply's turn, and returns its result, or false if a full queue drops the reply.
   * @param send Must record the packets in the backlog before it returns.
   */
  schedule(senderTag: SenderTag, packets: number, send: () => Promise<boolean>): Promise<boolean> {
    // Bulk requests that arrive together are all admitted before the first reply counts, and before a probe returns.
    if (!this.isCongested && packets >= packetsPerProbe && this.#deps.backlog.isFull)
      this.#beginCongestion()
    if (!this.isCongested) return send()
    return new Promise((resolve) => {
      const reply = { packets, send: () => resolve(send()), drop: () => resolve(false) }
      for (const { drop } of this.#queue.add(
        this.#accountOf(senderTag),
        reply,
        this.#deps.elapsedMs(),
        this.#queuedPacketsMax,
      ))
        drop()
      this.#fillWindow()
    })
  }

  handleProbe({ packetsPerMs, packetsAhead, delayMs, baseRoundTripMs }: ProbeSample): void {
    if (!this.isCongested) {
      if (delayMs < congestionDelayMsMin || packetsAhead < backlogPacketsMin) return
      this.#beginCongestion()
    }
    this.#packetsPerMs = Math.max(this.#packetsPerMs, packetsPerMs)
    const inTransit = windowGain * this.#packetsPerMs * baseRoundTripMs
    // Packets count until the next probe behind them returns.
    this.#window =
      packetsPerProbe + Math.min(backlogPacketsMax, Math.max(packetsPerProbe, inTransit))
    this.#fillWindow()
  }

  /** Ends the congestion, and hands all waiting replies to the transport. */
  flush(): void {
    this.#congestedUntilMs = Number.NEGATIVE_INFINITY
    while (!this.#queue.isEmpty) this.#queue.take()?.send()
  }

  #beginCongestion(): void {
    this.#congestedUntilMs = this.#deps.elapsedMs() + congestionEndMs
    this.#packetsPerMs = 0
    this.#window = backlogPacketsMin
  }

  get #packetsAheadMax(): number {
    return Math.min(
      backlogPacketsMax,
      Math.max(backlogPacketsMin, this.#packetsPerMs * backlogWaitMsMax),
    )
  }

  get #queuedPacketsMax(): number {
    const isMeasured = this.#packetsPerMs > 0
    return 2 * (isMeasured ? this.#packetsAheadMax : backlogPacketsMax) + packetsPreferred
  }

  #packetsAhead(senderTag: SenderTag, packets: number): number {
    return this.#queue.packetsAhead(this.#accountOf(senderTag), packets, this.#deps.elapsedMs())
  }

  #accountOf(senderTag: SenderTag): Account {
    const name = this.#deps.nameOf(senderTag)
    return name === undefined ? { kind: 'tag', id: senderTag } : { kind: 'name', id: name }
  }

  #fillWindow(): void {
    const { backlog, timers, elapsedMs } = this.#deps
    while (!this.#queue.isEmpty && backlog.packetsUnconfirmed < this.#window)
      this.#queue.take()?.send()
    if (this.#queue.isEmpty) return
    this.#congestedUntilMs = elapsedMs() + congestionEndMs
    if (this.#isCheckScheduled) return
    this.#isCheckScheduled = true
    timers.after(checkMs, () => {
      this.#isCheckScheduled = false
      if (this.#queue.isEmpty) return
      // Without probes the window never opens, although replies may get through.
      if (backlog.checkProbes() === 'lost') this.flush()
      else this.#fillWindow()
    })
  }
}
