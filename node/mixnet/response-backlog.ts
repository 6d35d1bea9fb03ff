/**
 * Estimates the backlog of responses that wait for the mixnet, and sheds requests when it is too long. A node can
 * produce thousands of responses a second, while the public network accepts a few dozen from one client. If the rest
 * waited, their senders would repeat the requests, and the backlog would keep growing.
 *
 * The transport does not report its backlog, because its Nym client accepts packets that it cannot send yet. So this
 * node sends loop probes among the responses. A returning probe shows that all packets before it have left, and how
 * long that took.
 */
import {
  backlogPacketsMax,
  backlogPacketsMin,
  backlogProbeTimeoutMs,
  backlogQueueMsMin,
  backlogWaitMsMax,
  packetsPerProbe,
  packetsPreferred,
} from './limits.js'

/** The backlog, in packets, that is allowed until the mixnet's throughput has been measured. */
const packetsUnmeasured = 256
const measurementLifetimeMs = 60_000
/** While no request is admitted, no packets trigger probes, so one is sent after this time instead. */
const idleProbeMs = 3_000
/** The longest gap between two dropped requests that still counts as the same overload. */
const dropGapMsMax = 60_000
const slotMs = 250
/** The number of time slots kept. They cover a minute, or more if no packets left in some of them. */
const slotsMax = 240

export interface ResponseBacklogParts {
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  /**
   * Sends a loop probe, a message from this node to itself.
   * @param onBack Called when the probe returns, if it does.
   */
  readonly probe: (onBack: () => void) => void
  /** Returns the round-trip time of the last loop probe, including probes that this class did not send. */
  readonly roundTripMs: () => number | undefined
  /** Called when a probe shows that further packets have left. */
  readonly onSample?: (sample: ProbeSample) => void
}

export interface ProbeSample {
  /** The packets that were not known to have left when the probe was sent, and the rate at which they did. */
  readonly packetsAhead: number
  readonly packetsPerMs: number
  /** How much longer the probe took than one without a backlog. */
  readonly delayMs: number
  readonly baseRoundTripMs: number
}

/** A probe that was sent among the responses. */
interface BacklogProbe {
  readonly sentMs: number
  /** The total number of packets that were handed to the transport before this probe. */
  readonly before: number
}

export class ResponseBacklog {
  readonly #deps: ResponseBacklogParts
  readonly #throughput: ThroughputCounter
  /** The total number of packets handed to the transport, and the number known to have left it. */
  #packetsHandedOver = 0
  #packetsSent = 0
  /** The last probe sent, and the probes that have not returned yet, oldest first. */
  #lastProbe: BacklogProbe = { sentMs: Number.NEGATIVE_INFINITY, before: 0 }
  #awaited: BacklogProbe[] = []
  /** The shortest round-trip time seen, which is the time that a probe takes without a backlog. */
  #minRoundTripMs = Number.POSITIVE_INFINITY
  /**
   * The last measurement of throughput: the packets that left within the allowed waiting time, while there was a
   * backlog.
   */
  #measured = { packets: 0, atMs: Number.NEGATIVE_INFINITY }
  #lastProgressMs = Number.NEGATIVE_INFINITY
  #firstDropMs = Number.NEGATIVE_INFINITY
  #lastDropMs = Number.NEGATIVE_INFINITY

  constructor(deps: ResponseBacklogParts) {
    this.#deps = deps
    this.#throughput = new ThroughputCounter(deps.elapsedMs)
  }

  /** Records packets that are handed to the transport, and sends a probe if one is due. */
  recordPacketsQueued(packets: number): void {
    this.#packetsHandedOver += packets
    if (this.#packetsHandedOver - this.#lastProbe.before >= packetsPerProbe) this.#sendProbe()
  }

  /**
   * Returns whether the response to a request that just arrived would leave in time. If not, records a dropped request.
   * @param isPreferred True for a sender whose session must survive a flood from strangers, or that never repeats
   *   requests.
   */
  admitRequestOrRecordDrop(isPreferred: boolean): boolean {
    const isAdmitted = this.#isInTime(isPreferred)
    if (!isAdmitted) this.recordDroppedRequest()
    return isAdmitted
  }

  /**
   * Returns whether a large response may be sent, such as a file chunk of up to 41 packets. These may use half of the
   * allowed backlog, so that messages still fit behind them. Refusing one does not count as overload.
   */
  hasRoomForLargeResponse(): boolean {
    this.#discardTimedOutProbes()
    const isAdmitted =
      this.packetsUnconfirmed < Math.min(backlogPacketsMax, this.#backlogLimitInPackets()) / 2
    if (!isAdmitted) this.#sendProbeIfIdle()
    return isAdmitted
  }

  /** How long the current overload has lasted, during which requests were dropped off and on. 0 if there is none. */
  get droppingMs(): number {
    const nowMs = this.#deps.elapsedMs()
    return nowMs - this.#lastDropMs > dropGapMsMax ? 0 : nowMs - this.#firstDropMs
  }

  /** The packets that were handed to the transport, and are not yet known to have left it. */
  get packetsUnconfirmed(): number {
    return this.#packetsHandedOver - this.#packetsSent
  }

  /** Whether the backlog is too long even for preferred senders. */
  get isFull(): boolean {
    return !this.#isInTime(true)
  }

  /** Keeps probing while no packets are handed over, and returns whether the probes have timed out. */
  checkProbes(): 'awaited' | 'lost' {
    this.#discardTimedOutProbes()
    if (this.#awaited.length === 0) return 'lost'
    this.#sendProbeIfIdle()
    return 'awaited'
  }

  /** Sends a probe behind the packets that were handed to the transport so far. */
  #sendProbe(): void {
    // Note the last round trip, before this probe replaces it with one that includes the backlog.
    this.#baseRoundTripMs()
    const sent: BacklogProbe = { sentMs: this.#deps.elapsedMs(), before: this.#packetsHandedOver }
    const packetsAhead = this.packetsUnconfirmed
    // The packets ahead have been leaving since the last probe returned, unless the transport was idle after that.
    const sinceMs = Math.max(this.#lastProgressMs, (this.#awaited[0] ?? sent).sentMs)
    this.#lastProbe = sent
    this.#awaited.push(sent)
    this.#deps.probe(() => {
      const isProgress = sent.before > this.#packetsSent
      this.#handleProbeReturned(sent)
      if (!isProgress) return
      const nowMs = this.#deps.elapsedMs()
      const baseRoundTripMs = this.#baseRoundTripMs()
      this.#lastProgressMs = nowMs
      this.#deps.onSample?.({
        packetsAhead,
        packetsPerMs: packetsAhead / Math.max(1, nowMs - sinceMs),
        delayMs: nowMs - sent.sentMs - baseRoundTripMs,
        baseRoundTripMs,
      })
    })
  }

  #handleProbeReturned(returned: BacklogProbe): void {
    // Stop waiting for earlier probes: they are lost, or this one has overtaken them.
    this.#awaited = this.#awaited.filter(({ before }) => before > returned.before)
    if (returned.before > this.#packetsSent) {
      this.#throughput.recordPacketsSent(returned.before - this.#packetsSent)
      this.#packetsSent = returned.before
    }
    if (!this.#wasProbeDelayedByQueue(returned)) return
    this.#measured = { packets: this.#packetsSentInWaitWindow(), atMs: this.#deps.elapsedMs() }
  }

  #baseRoundTripMs(): number {
    this.#minRoundTripMs = Math.min(
      this.#minRoundTripMs,
      this.#deps.roundTripMs() ?? this.#minRoundTripMs,
    )
    return this.#minRoundTripMs === Number.POSITIVE_INFINITY
      ? backlogWaitMsMax
      : this.#minRoundTripMs
  }

  #discardTimedOutProbes(): void {
    const [oldest] = this.#awaited
    if (oldest === undefined || this.#deps.elapsedMs() - oldest.sentMs < backlogProbeTimeoutMs)
      return
    this.#awaited = []
    this.#packetsSent = Math.max(this.#packetsSent, this.#lastProbe.before)
  }

  #wasProbeDelayedByQueue({ sentMs }: BacklogProbe): boolean {
    return this.#deps.elapsedMs() - sentMs - this.#baseRoundTripMs() > backlogQueueMsMin
  }

  /**
   * Returns the number of packets that left within the allowed waiting time plus one round trip. The round trip is
   * added because packets in transit are not waiting, although no probe behind them has returned yet.
   */
  #packetsSentInWaitWindow(): number {
    return this.#throughput.packetsSentInLast(backlogWaitMsMax + this.#baseRoundTripMs())
  }

  #backlogLimitInPackets(): number {
    const [oldest] = this.#awaited
    const { packets, atMs } = this.#measured
    const isQueue = oldest !== undefined && this.#wasProbeDelayedByQueue(oldest)
    if (isQueue || this.#deps.elapsedMs() - atMs < measurementLifetimeMs) {
      return Math.max(backlogPacketsMin, packets, this.#packetsSentInWaitWindow())
    }
    // Assume that the mixnet carries at least one packet per round trip.
    return Math.max(
      packetsUnmeasured,
      this.#packetsSentInWaitWindow(),
      backlogWaitMsMax / Math.max(1, this.#baseRoundTripMs()),
    )
  }

  #isInTime(isPreferred: boolean): boolean {
    const waiting = this.packetsUnconfirmed
    if (waiting < backlogPacketsMin) return true
    this.#discardTimedOutProbes()
    const limit = Math.min(backlogPacketsMax, this.#backlogLimitInPackets())
    return waiting < (isPreferred ? Math.max(limit, packetsUnmeasured) + packetsPreferred : limit)
  }

  recordDroppedRequest(): void {
    const nowMs = this.#deps.elapsedMs()
    if (nowMs - this.#lastDropMs > dropGapMsMax) this.#firstDropMs = nowMs
    this.#lastDropMs = nowMs
    this.#sendProbeIfIdle()
  }

  #sendProbeIfIdle(): void {
    if (this.#deps.elapsedMs() - this.#lastProbe.sentMs >= idleProbeMs) this.#sendProbe()
  }
}

/** Counts the packets that left recently, in slots of a quarter of a second. */
class ThroughputCounter {
  readonly #elapsedMs: () => number
  #slots: { readonly number: number; packets: number }[] = []

  constructor(elapsedMs: () => number) {
    this.#elapsedMs = elapsedMs
  }

  recordPacketsSent(packets: number): void {
    const number = Math.floor(this.#elapsedMs() / slotMs)
    const last = this.#slots.at(-1)
    if (last?.number === number) last.packets += packets
    else this.#slots.push({ number, packets })
    if (this.#slots.length > slotsMax) this.#slots.shift()
  }

  /**
   * Returns the number of packets that left in the last `ms` milliseconds, and discards older slots.
   * @param ms Must not be larger than in earlier calls.
   */
  packetsSentInLast(ms: number): number {
    const oldest = Math.floor((this.#elapsedMs() - ms) / slotMs)
    this.#slots = this.#slots.filter(({ number }) => number > oldest)
    return this.#slots.reduce((all, { packets }) => all + packets, 0)
  }
}
