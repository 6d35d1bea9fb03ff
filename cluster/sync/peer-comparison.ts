/**
 * One comparison of certified names with one peer. It descends into the ranges that differ, and fetches the
 * certificates that this node lacks, a page at a time. At most one range request and two pages are in flight, so that
 * the peer reads while this node verifies, and neither has to buffer what the other cannot handle yet. See
 * docs/protocol/peer-wire.md, "Catching up".
 */
import { bytesToHex } from '../../proto/basics/bytes.js'
import { catchRefusal } from '../../proto/errors.js'
import { askedRangesMax, wantedSlotsMax } from '../../proto/limits.js'
import {
  comparisonAttemptsMax,
  comparisonBackoffFactorMax,
  comparisonFruitlessMax,
} from '../limits.js'
import type { NodeId } from '../ports.js'
import { compareCheckpointRanges, verifyCheckpointRanges } from '../rules/checkpoint-ranges.js'
import {
  emptySummary,
  type RangePrefix,
  type RangeSet,
  type RangeSummary,
} from '../rules/range-set.js'
import {
  compareRangeAnswer,
  type RangeFindings,
  type RangeMessage,
  readRangeMessage,
  type SlotRange,
} from '../rules/reconciliation.js'
import type { Hex } from '../rules/slot.js'
import type { Turn } from '../state/turn.js'

/** No further ranges are requested while this many slots are known to be missing and not yet requested. */
const wantedMax = 4 * wantedSlotsMax
/**
 * How far the starting point moves with each comparison, in 256ths of the slot space. It is odd, so that every part
 * comes first at some time.
 */
const startOffsetStep = 37

export type ComparisonState =
  | 'under-way'
  /** This node has everything that the peer reported. */
  | 'completed'
  /** The peer does not answer, answers something else than was asked, or its answers yield no certificates. */
  | 'given-up'

export interface PeerComparisonDeps {
  readonly peer: NodeId
  readonly set: RangeSet
  /** The request about the peer's whole current set, which has been sent already. */
  readonly question?: RangeMessage
  /** The digest of a checkpoint, to compare with its set instead. */
  readonly namesRoot?: Uint8Array
  readonly askedAtMs: number
  /** The number of earlier comparisons, which determines where this one starts. */
  readonly number: number
  /** The number of answers to earlier requests that may still arrive from this peer. */
  readonly strays: number
}

export class PeerComparison {
  readonly peer: NodeId
  readonly startedAtMs: number
  readonly #deps: PeerComparisonDeps
  readonly #startOffset: number
  state: ComparisonState = 'under-way'
  /** A stack of the ranges that differ and are still to be requested. The next one is last. */
  readonly #ranges: RangePrefix[] = []
  /** The peer's summaries of those ranges, and of the ones that are being requested. */
  readonly #peerSummaries = new Map<RangePrefix, RangeSummary>()
  #rangeRequest: RangeMessage | undefined
  readonly #wanted = new Map<Hex, Uint8Array>()
  readonly #awaited = new Map<Hex, Uint8Array>()
  #fruitless = 0
  #attempts = 0
  #backoffFactor = 1
  /** The number of duplicate answers that may still arrive because a request was repeated. */
  #lateAnswersAllowed: number
  #progressAtMs: number
  /** The number of certificates that this comparison has fetched. */
  fetched = 0

  constructor(deps: PeerComparisonDeps) {
    const { peer, question, namesRoot, askedAtMs, number, strays } = deps
    this.peer = peer
    this.#lateAnswersAllowed = strays
    this.#deps = deps
    this.#startOffset = (number * startOffsetStep) % 256
    this.#rangeRequest = question
    this.startedAtMs = askedAtMs
    this.#progressAtMs = askedAtMs
    if (namesRoot === undefined) return
    this.#ranges.push('')
    this.#peerSummaries.set('', { count: Number.POSITIVE_INFINITY, digest: namesRoot })
  }

  /** The number of names found so far that the peer has and this node lacks. */
  get missing(): number {
    return this.#wanted.size + this.#awaited.size
  }

  get awaited(): number {
    return this.#awaited.size
  }

  /** The smallest range that is being requested, or else the next one to be requested. */
  get diverging(): RangePrefix | undefined {
    return this.#rangeRequest?.ranges[0]?.prefix ?? this.#ranges.at(-1)
  }

  isCertificateAwaited(slot: Uint8Array): boolean {
    return this.#awaited.has(bytesToHex(slot))
  }

  /** Sends as many requests as the limits allow, and completes the comparison when nothing is left. */
  sendRequestsOrFinish(turn: Turn): void {
    if (this.state !== 'under-way') return
    while (this.#awaited.size <= wantedSlotsMax && this.#askForPage(turn)) {}
    if (this.#rangeRequest === undefined && this.#wanted.size < wantedMax)
      this.#askAboutRanges(turn)
    if (this.#rangeRequest === undefined && this.missing === 0) this.state = 'completed'
  }

  /**
   * Requests a page of certificates. A partial page is requested only if it is the last, or if no other page is in
   * flight.
   * @returns Whether a request was sent.
   */
  #askForPage(turn: Turn): boolean {
    const isLast = this.#ranges.length === 0 && this.#rangeRequest === undefined
    if (this.#wanted.size < wantedSlotsMax && !isLast && this.#awaited.size > 0) return false
    const slots: Uint8Array[] = []
    for (const [key, slot] of this.#wanted) {
      if (slots.length === wantedSlotsMax) break
      slots.push(slot)
      this.#wanted.delete(key)
      this.#awaited.set(key, slot)
    }
    if (slots.length === 0) return false
    turn.queueSend({ kind: 'want-certificates', slots }, this.peer)
    turn.needsRecheck = true
    return true
  }

  #askAboutRanges(turn: Turn): void {
    const prefixes = this.#ranges.splice(-askedRangesMax)
    if (prefixes.length === 0) return
    this.#rangeRequest = { ranges: prefixes.sort().map((prefix) => this.#questionAbout(prefix)) }
    this.#sendRangeRequest(turn)
  }

  /**
   * Returns the summary with which to ask about a range. A peer lists more pairs at once for a range that the requester
   * calls empty. That saves requests where this node has only a few predecessors, which it has fetched ahead.
   */
  #questionAbout(prefix: RangePrefix): SlotRange {
    const { set, namesRoot } = this.#deps
    const ours = namesRoot ? emptySummary : set.summary(prefix)
    const lacksMost = 2 * ours.count < (this.#peerSummaries.get(prefix)?.count ?? 0)
    const { count, digest } = lacksMost ? emptySummary : ours
    return { kind: 'summary', prefix, count, digest }
  }

  #sendRangeRequest(turn: Turn): void {
    const ranges = this.#rangeRequest
    const { namesRoot } = this.#deps
    if (ranges === undefined) return
    if (namesRoot) turn.queueSend({ kind: 'want-checkpoint-ranges', namesRoot, ranges }, this.peer)
    else turn.queueSend({ kind: 'want-ranges', ranges }, this.peer)
    turn.needsRecheck = true
  }

  /**
   * Handles the peer's answer to a range request.
   * @returns The differences found, or undefined if no request was outstanding.
   * @throws RefusedError `malformed`. The comparison is then abandoned, unless this may be a late answer to an earlier
   *   request.
   */
  onRangesAnswer(message: RangeMessage, nowMs: number): RangeFindings | undefined {
    const asked = this.#rangeRequest
    if (asked === undefined) return undefined
    let found: RangeFindings | undefined
    const refusal = catchRefusal(() => {
      found = this.#compare(asked, message)
    })
    if (refusal !== undefined || found === undefined) {
      this.#lateAnswersAllowed -= 1
      if (this.#lateAnswersAllowed < 0) this.state = 'given-up'
      throw refusal
    }
    this.#rangeRequest = undefined
    // A peer cannot invent ranges of a checkpoint, so each such answer is progress.
    if (this.#deps.namesRoot === undefined) this.#fruitless += 1
    if (this.#fruitless > comparisonFruitlessMax) this.state = 'given-up'
    for (const { prefix } of asked.ranges) this.#peerSummaries.delete(prefix)
    for (const [prefix, summary] of found.peerSummaries) this.#peerSummaries.set(prefix, summary)
    this.#ranges.push(...this.#inStackOrder(found.differing))
    // Also fetch the certificates that contradict ours, since they may turn out to be invalid.
    for (const { slot } of [...found.missingHere, ...found.contradictions]) {
      this.#wanted.set(bytesToHex(slot), slot)
    }
    this.#noteProgress(nowMs)
    return found
  }

  /** @throws RefusedError `malformed` */
  #compare(asked: RangeMessage, message: RangeMessage): RangeFindings {
    const { set, namesRoot } = this.#deps
    const answer = readRangeMessage(message)
    if (namesRoot === undefined) return compareRangeAnswer(set, asked, answer)
    verifyCheckpointRanges(asked, answer, this.#peerSummaries)
    return compareCheckpointRanges(set, answer)
  }

  #inStackOrder(prefixes: readonly RangePrefix[]): RangePrefix[] {
    const position = (prefix: RangePrefix) => {
      const width = prefix.length < 2 ? 16 : 1
      const first = Number.parseInt(prefix.slice(0, 2), 16) * width
      const beginning = this.#startOffset - (this.#startOffset % width)
      return (first - beginning + 256) % 256
    }
    return [...prefixes].reverse().sort((a, b) => position(b) - position(a))
  }

  /** Notes that a slot's certificate has been stored, whichever peer sent it. */
  onCertificateStored(slot: Uint8Array, nowMs: number): void {
    const key = bytesToHex(slot)
    this.#wanted.delete(key)
    if (!this.#awaited.delete(key)) return
    this.fetched += 1
    this.#fruitless = 0
    this.#noteProgress(nowMs)
  }

  /** Notes that a requested certificate has to wait, and requests its predecessors. */
  onPredecessorsMissing(
    slot: Uint8Array,
    predecessors: readonly Uint8Array[],
    nowMs: number,
  ): void {
    this.onCertificateStored(slot, nowMs)
    for (const one of predecessors) {
      if (!this.isCertificateAwaited(one)) this.#wanted.set(bytesToHex(one), one)
    }
  }

  /** Notes that a requested certificate arrived but was not stored. The comparison continues without it. */
  onCertificateRefused(slot: Uint8Array): void {
    if (this.#awaited.delete(bytesToHex(slot))) this.#fruitless += 1
  }

  giveUp(): void {
    this.state = 'given-up'
  }

  #noteProgress(nowMs: number): void {
    this.#attempts = 0
    this.#progressAtMs = nowMs
  }

  /** Repeats unanswered requests a few times, since messages can be lost. */
  retryUnansweredRequests(turn: Turn, retryMs: number): void {
    if (this.state !== 'under-way') return
    turn.needsRecheck = true
    // If the clock was set back, do not wait for it to catch up with the recorded time.
    this.#progressAtMs = Math.min(this.#progressAtMs, turn.nowMs)
    if (turn.nowMs - this.#progressAtMs < retryMs * this.#backoffFactor) return
    this.#progressAtMs = turn.nowMs
    this.#attempts += 1
    this.#backoffFactor = Math.min(comparisonBackoffFactorMax, 2 * this.#backoffFactor)
    if (this.#attempts > comparisonAttemptsMax) {
      this.state = 'given-up'
      return
    }
    for (const [key, slot] of this.#awaited) this.#wanted.set(key, slot)
    this.#awaited.clear()
    if (this.#rangeRequest !== undefined) this.#lateAnswersAllowed += 1
    this.#sendRangeRequest(turn)
    this.sendRequestsOrFinish(turn)
  }
}
