/**
 * Feeds messages to one lane and tracks their packets, in the SDK's thread. A lane is one SDK client of the stream,
 * with its own sender tags.
 */
import { PacketTraffic } from '../packet-traffic.js'
import { streamLaneDropMs, streamLaneWaitingMax } from '../settings.js'
import type { PacketKind } from './pacer.js'
import { ReplyBlockLimiter } from './reply-block-limiter.js'
import type { NymClient } from './sdk-bindings.js'

export type LaneJob =
  | {
      readonly kind: 'send'
      address: string
      bytes: Uint8Array
      replySurbs: number
      isBulk: boolean
      isBackground: boolean
    }
  | { readonly kind: 'reply'; senderTag: string; bytes: Uint8Array }

export interface LaneDeps {
  readonly enqueue: (packet: Uint8Array, kind: PacketKind) => void
  /**
   * Whether a message counts as accepted only when its packets have left, so that timeouts start then.
   */
  readonly awaitsDeparture: () => boolean
  /** Reports that a message was accepted, or why it was refused. */
  readonly onDone: (id: number, refusal?: unknown) => void
}

/** The payload of one packet, and the size of a reply block. See docs/protocol/nym.md, "What a data packet carries". */
const fragmentBytes = 1_604
const replyBlockBytes = 460

export class Lane {
  readonly traffic = new PacketTraffic()
  readonly blockRequests = new ReplyBlockLimiter()
  readonly #deps: LaneDeps
  readonly #jobs = new Map<number, LaneJob>()
  /** The messages that the SDK has, each with the total number of sent packets at which it will have left. */
  #leaving: { readonly id: number; readonly packets: number }[] = []
  #client: NymClient | undefined
  #isFeeding = false
  #written = 0
  #left = 0
  #expected = 0
  #bulkUntil = 0
  #bulkKind: PacketKind = 'bulk'
  #dropTimer: ReturnType<typeof setTimeout> | undefined

  constructor(deps: LaneDeps) {
    this.#deps = deps
  }

  get isStarting(): boolean {
    return this.#client === undefined
  }

  /** Starts feeding messages to the client, which has just started. */
  start(client: NymClient): void {
    this.#client = client
    this.reportSentAndFeedClient()
  }

  submit(id: number, job: LaneJob): void {
    this.#jobs.set(id, job)
    this.reportSentAndFeedClient()
  }

  withdrawWaitingJob(id: number): void {
    this.#jobs.delete(id)
  }

  /** Rejects the messages that have not been given to the SDK yet. */
  rejectWaitingJobs(reason: unknown): void {
    for (const id of this.#jobs.keys()) this.#deps.onDone(id, reason)
    this.#jobs.clear()
  }

  /** Queues a packet that the client has written. */
  enqueuePacket(packet: Uint8Array): void {
    this.#written += 1
    this.traffic.countPacketQueued()
    const expectedKind = this.#written <= this.#bulkUntil ? this.#bulkKind : 'message'
    this.#deps.enqueue(packet, this.#written <= this.#expected ? expectedKind : 'unasked')
  }

  onPacketSent(): void {
    this.#left += 1
    this.traffic.countPacketSent()
    this.reportSentAndFeedClient()
  }

  /** Reports the messages that have left, and gives the SDK further ones. Call it also when `awaitsDeparture` has changed. */
  reportSentAndFeedClient(): void {
    this.#reportJobsSentUpTo(this.#deps.awaitsDeparture() ? this.#left : Number.POSITIVE_INFINITY)
    clearTimeout(this.#dropTimer)
    const isExpecting = this.#leaving.length > 0 || this.#expected > this.#written
    if (isExpecting)
      this.#dropTimer = setTimeout(() => this.#reportAllDoneIfDrained(), streamLaneDropMs)
    if (!this.#isFeeding && this.#client !== undefined) void this.#feedJobsToClient(this.#client)
  }

  #reportJobsSentUpTo(left: number): void {
    while (this.#leaving[0] !== undefined && this.#leaving[0].packets <= left) {
      this.#deps.onDone(this.#leaving[0].id)
      this.#leaving.shift()
    }
  }

  #reportAllDoneIfDrained(): void {
    if (this.#left < this.#written) return
    this.#expected = this.#written
    this.#reportJobsSentUpTo(Number.POSITIVE_INFINITY)
    this.reportSentAndFeedClient()
  }

  /**
   * Gives the messages to the SDK one at a time. The client's input channel holds only one, and this keeps their order.
   */
  async #feedJobsToClient(client: NymClient): Promise<void> {
    for (const [id, job] of this.#jobs) {
      if (
        this.#deps.awaitsDeparture() &&
        Math.max(this.#written, this.#expected) - this.#left > streamLaneWaitingMax
      )
        return
      this.#jobs.delete(id)
      this.#isFeeding = true
      const packets = this.#addToExpectedPacketTotal(job)
      try {
        await sendJobWithClient(client, job)
        this.#leaving.push({ id, packets })
      } catch (error) {
        // A trap leaves the instance in an unknown state. The uncaught error makes the transport start a new thread.
        if (error instanceof WebAssembly.RuntimeError) throw error
        this.#expected -= minPacketCountOf(job)
        this.#deps.onDone(id, error)
      }
      this.reportSentAndFeedClient()
      this.#isFeeding = false
    }
  }

  /**
   * Counts a message's expected packets. Returns the total number of sent packets at which it will have left, at the
   * earliest.
   */
  #addToExpectedPacketTotal(job: LaneJob): number {
    const packets = minPacketCountOf(job)
    this.#expected = Math.max(this.#written, this.#expected) + packets
    if (job.kind === 'send' && job.isBulk) {
      this.#bulkUntil = this.#expected
      this.#bulkKind = job.isBackground ? 'background' : 'bulk'
    }
    this.blockRequests.addCreditForSentMessage()
    return this.#expected
  }
}

/** Returns a lower bound for the number of packets in a message. Headers can add one more. */
function minPacketCountOf(job: LaneJob): number {
  const replySurbs = job.kind === 'send' ? job.replySurbs : 0
  return Math.max(1, Math.ceil((job.bytes.length + replySurbs * replyBlockBytes) / fragmentBytes))
}

function sendJobWithClient(client: NymClient, job: LaneJob): Promise<void> {
  if (job.kind === 'reply') return client.send_reply(job.bytes, job.senderTag)
  if (job.replySurbs === 0) return client.send_regular_message(job.bytes, job.address)
  return client.send_anonymous_message(job.bytes, job.address, job.replySurbs)
}
