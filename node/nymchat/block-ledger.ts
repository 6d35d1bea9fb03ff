/**
 * Counts one client's reply blocks, to tell which replies have left. A transport accepts a reply for which it has no
 * block, asks the client for more, and silently drops the reply if the client is asleep.
 */
import { replyBudgetMax } from '../mixnet/limits.js'
import { blocksPerFrame, blockWaitMs, uncoveredRepliesMax } from './limits.js'

/** The state of a reply. It has neither field while it waits for blocks. */
export interface ReplyOutcome {
  /** The time since which the reply is known to have had its blocks. */
  leftAtMs?: number
  mayBeLost?: true
}

interface UncoveredReply {
  readonly outcome: ReplyOutcome
  readonly atMs: number
  /** The blocks that it still needs. 0 if it has got blocks of the margin, which may not exist. */
  missing: number
}

/** The block that a transport keeps to ask for more. */
const reserved = 1

export class BlockLedger {
  #blocks = 0
  /** The time at which the oldest counted blocks expire. */
  #endMs = 0
  /** The blocks spent since the count was last known exactly. */
  #spent = 0
  #lastArrivalMs = Number.NEGATIVE_INFINITY
  #uncovered: UncoveredReply[] = []

  /** Returns whether a reply of this size would certainly leave at once. */
  covers(packets: number, nowMs: number): boolean {
    return nowMs < this.#endMs && this.#blocks - packets >= reserved + this.#margin
  }

  recordReply(packets: number, nowMs: number): ReplyOutcome {
    this.#expire(nowMs)
    const reply: UncoveredReply = { outcome: {}, atMs: nowMs, missing: packets }
    if (this.#spendOn(reply, nowMs)) return reply.outcome
    if (this.#uncovered.length < uncoveredRepliesMax) this.#uncovered.push(reply)
    else reply.outcome.mayBeLost = true
    return reply.outcome
  }

  recordFrame(endMs: number, nowMs: number): void {
    this.#expire(nowMs)
    this.#markLostIfLate(this.#uncovered[0], nowMs)
    this.#add(blocksPerFrame, endMs, nowMs)
  }

  /** Records blocks that the transport has asked for, because the earlier ones were used up or about to expire. */
  recordSupply(count: number, endMs: number, nowMs: number): void {
    const cause = this.#uncovered.find(({ missing }) => missing > 0) ?? this.#uncovered.at(-1)
    this.#markLostIfLate(cause, nowMs)
    this.#blocks = 0
    this.#spent = 0
    this.#add(count, endMs, nowMs)
  }

  /** The blocks that retransmissions may have used, which a transport does not report. */
  get #margin(): number {
    return 2 + Math.floor(Math.min(replyBudgetMax, this.#spent) / 20)
  }

  #expire(nowMs: number): void {
    if (nowMs < this.#endMs) return
    this.#blocks = 0
    this.#spent = 0
  }

  /** Marks all waiting replies, since a transport that gives up drops them together. */
  #markLostIfLate(first: UncoveredReply | undefined, nowMs: number): void {
    if (first === undefined) return
    if (nowMs - Math.max(first.atMs, this.#lastArrivalMs) < blockWaitMs.min) return
    for (const { outcome } of this.#uncovered) outcome.mayBeLost = true
    // The transport may still hold the recent ones, and would spend the new blocks on them.
    this.#uncovered = this.#uncovered.filter(({ atMs }) => nowMs - atMs < blockWaitMs.max)
  }

  #add(count: number, endMs: number, nowMs: number): void {
    if (this.#blocks <= reserved) this.#endMs = endMs
    this.#blocks = Math.min(replyBudgetMax, this.#blocks + count)
    this.#lastArrivalMs = nowMs
    this.#uncovered = this.#uncovered.filter((reply) => !this.#spendOn(reply, nowMs))
  }

  /** Gives a reply the available blocks, and returns whether they certainly suffice. */
  #spendOn(reply: UncoveredReply, nowMs: number): boolean {
    const isCovered = this.covers(reply.missing, nowMs)
    const blocks = Math.min(reply.missing, Math.max(0, this.#blocks - reserved))
    reply.missing -= blocks
    this.#blocks -= blocks
    this.#spent += blocks
    if (isCovered && !reply.outcome.mayBeLost) reply.outcome.leftAtMs = nowMs
    return isCovered
  }
}
