/**
 * Estimates the backlog of responses that wait for the mixnet, and sheds requests when it is too long. A node can
 * produce thousands of responses a second, while the public network accepts a few dozen from one client. If the rest
 * waited, their senders would repeat the requests, and the backlog would keep growing.
 *
 * The transport does not report its backlog, because its Nym client accepts packets that it cannot send yet. So this
 * node sends loop probes among the responses. A returning probe shows that all packets before it have left, and how
 * long that took.
 */

/** The longest time that a response should wait in the backlog. */
const waitMsMax = 2_000
/**
 * The backlog, in packets, that is always allowed. The public network accepts it in two seconds. With a lower limit, a
 * briefly busy machine would be mistaken for a slow mixnet, and sending little would then confirm that estimate.
 */
const packetsMin = 128
/** The backlog, in packets, that is allowed until the mixnet's throughput has been measured. */
const packetsUnmeasured = 256
/**
 * Throughput is measured once a probe has queued for `queueMsMin`. A measurement expires after a minute without such
 * queueing.
 */
const queueMsMin = 1_500
const measuredMs = 60_000
/** The extra backlog, in packets, allowed for preferred senders, so that a flood from others does not shut them out. */
const packetsPreferred = 256
/**
 * The upper limit of the backlog, in packets. A transport's queue holds 4,096, and pushes and probes need some of that.
 */
const packetsMax = 1_500
/** The number of packets after which another probe is sent. */
const markEvery = 32
/** While no request is admitted, no packets trigger probes, so one is sent after this time instead. */
const remarkMs = 3_000
/** If a probe has not returned after this time, the packets before it no longer count as waiting. */
const lostMs = 30_000
/** The longest gap between two dropped requests that still counts as the same overload. */
const pauseMsMax = 60_000
const slotMs = 250
/** The number of time slots kept. They cover a minute, or more if no packets left in some of them. */
const slotsMax = 240

export interface AnswerQueueParts {
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  /**
   * Sends a loop probe, a message from this node to itself.
   * @param onBack Called when the probe returns, if it does.
   */
  readonly probe: (onBack: () => void) => void
  /** Returns the round-trip time of the last loop probe, including probes that this class did not send. */
  readonly roundTripMs: () => number | undefined
}

/** A probe that was sent among the responses. */
interface Mark {
  readonly sentMs: number
  /** The total number of packets that were handed to the transport before this probe. */
  readonly before: number
}

export class AnswerQueue {
  readonly #parts: AnswerQueueParts
  readonly #pace: Pace
  /** The total number of packets handed to the transport, and the number known to have left it. */
  #handed = 0
  #left = 0
  /** The last probe sent, and the probes that have not returned yet, oldest first. */
  #last: Mark = { sentMs: Number.NEGATIVE_INFINITY, before: 0 }
  #awaited: Mark[] = []
  /** The shortest round-trip time seen, which is the time that a probe takes without a backlog. */
  #wayMs = Number.POSITIVE_INFINITY
  /**
   * The last measurement of throughput: the packets that left within the allowed waiting time, while there was a
   * backlog.
   */
  #measured = { packets: 0, atMs: Number.NEGATIVE_INFINITY }
  #firstDropMs = Number.NEGATIVE_INFINITY
  #lastDropMs = Number.NEGATIVE_INFINITY

  constructor(parts: AnswerQueueParts) {
    this.#parts = parts
    this.#pace = new Pace(parts.elapsedMs)
  }

  /** Records packets that are handed to the transport, and sends a probe if one is due. */
  add(packets: number): void {
    this.#handed += packets
    if (this.#handed - this.#last.before >= markEvery) this.#mark()
  }

  /**
   * Returns whether the response to a request that just arrived would leave in time. If not, records a dropped request.
   * @param isPreferred True for a sender whose session must survive a flood from strangers, or that never repeats
   *   requests.
   */
  admits(isPreferred: boolean): boolean {
    const isAdmitted = this.#isInTime(isPreferred)
    if (!isAdmitted) this.#drop()
    return isAdmitted
  }

  /**
   * Returns whether a large response may be sent, such as a file chunk of up to 41 packets. These may use half of the
   * allowed backlog, so that messages still fit behind them. Refusing one does not count as overload.
   */
  admitsPiece(): boolean {
    this.#forgetLost()
    const isAdmitted = this.#handed - this.#left < Math.min(packetsMax, this.#mayWait()) / 2
    if (!isAdmitted) this.#remark()
    return isAdmitted
  }

  /** How long the current overload has lasted, during which requests were dropped off and on. 0 if there is none. */
  get droppingMs(): number {
    const nowMs = this.#parts.elapsedMs()
    return nowMs - this.#lastDropMs > pauseMsMax ? 0 : nowMs - this.#firstDropMs
  }

  /** Sends a probe behind the packets that were handed to the transport so far. */
  #mark(): void {
    const one: Mark = { sentMs: this.#parts.elapsedMs(), before: this.#handed }
    this.#last = one
    this.#awaited.push(one)
    this.#parts.probe(() => this.#isBack(one))
  }

  #isBack(mark: Mark): void {
    // Stop waiting for earlier probes: they are lost, or this one has overtaken them.
    this.#awaited = this.#awaited.filter(({ before }) => before > mark.before)
    if (mark.before > this.#left) {
      this.#pace.count(mark.before - this.#left)
      this.#left = mark.before
    }
    if (!this.#hasWaited(mark)) return
    this.#measured = { packets: this.#lately(), atMs: this.#parts.elapsedMs() }
  }

  #leastWayMs(): number {
    this.#wayMs = Math.min(this.#wayMs, this.#parts.roundTripMs() ?? this.#wayMs)
    return this.#wayMs === Number.POSITIVE_INFINITY ? waitMsMax : this.#wayMs
  }

  #forgetLost(): void {
    const [oldest] = this.#awaited
    if (oldest === undefined || this.#parts.elapsedMs() - oldest.sentMs < lostMs) return
    this.#awaited = []
    this.#left = Math.max(this.#left, this.#last.before)
  }

  #hasWaited({ sentMs }: Mark): boolean {
    return this.#parts.elapsedMs() - sentMs - this.#leastWayMs() > queueMsMin
  }

  /**
   * Returns the number of packets that left within the allowed waiting time plus one round trip. The round trip is
   * added because packets in transit are not waiting, although no probe behind them has returned yet.
   */
  #lately(): number {
    return this.#pace.within(waitMsMax + this.#leastWayMs())
  }

  #mayWait(): number {
    const [oldest] = this.#awaited
    const { packets, atMs } = this.#measured
    const isQueue = oldest !== undefined && this.#hasWaited(oldest)
    if (isQueue || this.#parts.elapsedMs() - atMs < measuredMs) {
      return Math.max(packetsMin, packets, this.#lately())
    }
    // Assume that the mixnet carries at least one packet per round trip.
    return Math.max(packetsUnmeasured, this.#lately(), waitMsMax / Math.max(1, this.#leastWayMs()))
  }

  #isInTime(isPreferred: boolean): boolean {
    const waiting = this.#handed - this.#left
    if (waiting < packetsMin) return true
    this.#forgetLost()
    const limit = Math.min(packetsMax, this.#mayWait())
    return waiting < (isPreferred ? Math.max(limit, packetsUnmeasured) + packetsPreferred : limit)
  }

  #drop(): void {
    const nowMs = this.#parts.elapsedMs()
    if (nowMs - this.#lastDropMs > pauseMsMax) this.#firstDropMs = nowMs
    this.#lastDropMs = nowMs
    this.#remark()
  }

  #remark(): void {
    if (this.#parts.elapsedMs() - this.#last.sentMs >= remarkMs) this.#mark()
  }
}

/** Counts the packets that left recently, in slots of a quarter of a second. */
class Pace {
  readonly #elapsedMs: () => number
  #slots: { readonly number: number; packets: number }[] = []

  constructor(elapsedMs: () => number) {
    this.#elapsedMs = elapsedMs
  }

  count(packets: number): void {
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
  within(ms: number): number {
    const oldest = Math.floor((this.#elapsedMs() - ms) / slotMs)
    this.#slots = this.#slots.filter(({ number }) => number > oldest)
    return this.#slots.reduce((all, { packets }) => all + packets, 0)
  }
}
