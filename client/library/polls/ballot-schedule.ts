/**
 * Schedules the next step for each of the user's ballots: at once, hours later, or after a restart. "Ballots" in
 * docs/protocol/polls.md explains what the timing could reveal.
 */
import type { Context } from '../../core/context.js'
import { type Deadline, deadlineIn, resultWithinTimeout } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { createKeyedMutex } from '../../core/keyed-mutex.js'
import { jitteredBackoffMs } from '../../messaging/runtime/timings.js'
import { ballotRoundTimeoutMs, ballotSleepThresholdMs } from '../limits.js'
import { runCastRound, runTicketRound } from './ballot-rounds.js'
import type { OpenedPolls } from './opened-polls.js'
import {
  type BallotStep,
  nextBallotStep,
  type PollState,
  postponeOverdueVote,
} from './own-ballot.js'
import type { PollIdentity } from './poll-setup.js'

export interface BallotScheduleDeps {
  readonly polls: OpenedPolls
  readonly context: Context
  /** The active name and its keys. Undefined if no name is active, in which case this client cannot vote. */
  readonly organising: PollIdentity | undefined
  /** Runs the operations on one poll one after another. */
  readonly inTurn: ReturnType<typeof createKeyedMutex>
  /** Whether the process keeps running until it is stopped. */
  readonly isStaying: boolean
  /** Aborts all waits. */
  readonly signal: AbortSignal
}

/**
 * The backoff after an unsuccessful round that is needed for a quorum. The next two apply to rounds beyond the quorum.
 */
const quorumBackoff = { fromMs: 5_000, maxMs: 10 * 60_000 }
const extraSignatureBackoff = { fromMs: 10 * 60_000, maxMs: 3 * 3_600_000 }
const extraReceiptBackoff = { fromMs: 3_600_000, maxMs: 12 * 3_600_000 }
/** The longest delay of a single timer. Timers stand still while a computer sleeps, so long waits are split. */
const timerMsMax = 10 * 60_000

export class BallotSchedule {
  readonly #deps: BallotScheduleDeps
  readonly #timers = new Map<string, () => void>()
  /**
   * The number of unsuccessful rounds for each poll. The two steps are counted separately, so that a member that no
   * longer signs tickets does not delay the ballot.
   */
  readonly #attempts = { draw: new Map<string, number>(), cast: new Map<string, number>() }
  readonly #running = new Map<Promise<void>, { readonly isNeeded: boolean }>()
  #isClosed = false

  /** Creates the schedule. Ballots whose send time passed while no program was running get a new one. */
  static async createAndRescheduleMissed(deps: BallotScheduleDeps): Promise<BallotSchedule> {
    const schedule = new BallotSchedule(deps)
    for (const key of deps.polls.keys) await schedule.#postponeIfOverdue(key)
    return schedule
  }

  private constructor(deps: BallotScheduleDeps) {
    this.#deps = deps
  }

  /** The current time according to the nodes' clocks. */
  get #timeMs(): number {
    return this.#deps.context.federation.timeMs
  }

  /** Schedules the next step of a poll, and cancels any earlier timer for it. */
  scheduleNextStep(key: string): void {
    this.#timers.get(key)?.()
    this.#timers.delete(key)
    const { polls, organising: identity, context } = this.#deps
    if (this.#isClosed || !polls.has(key)) return
    const nowMs = this.#timeMs
    const facts = polls.requirePollState(key)
    const { endsAtMs, vote } = facts.row
    const step = identity && nextBallotStep(facts, nowMs)
    if (step === undefined) {
      polls.emitIfChanged(key)
      // The poll may only seem to be over because the clock was set wrong, so check again at its latest possible end.
      const leftMs = endsAtMs - context.federation.earliestTimeMs
      if (leftMs > 0) this.#setPollTimer(key, leftMs, async () => {})
      return
    }
    const attempts = this.#attempts[step.kind].get(key) ?? 0
    const { fromMs, maxMs } = backoffPolicyOf(step)
    const pauseMs = attempts === 0 ? 0 : jitteredBackoffMs(attempts, fromMs, maxMs, context.random)
    const dueMs = Math.max(pauseMs, step.atMs - nowMs)
    const voteMs = vote && vote.leavesAtMs > nowMs ? vote.leavesAtMs - nowMs : dueMs
    this.#setPollTimer(key, Math.min(dueMs, voteMs), () => this.#runInBackground(key))
  }

  #setPollTimer(key: string, delayMs: number, work: () => Promise<void>): void {
    const waitMs = Math.min(delayMs, timerMsMax)
    const dueMs = this.#timeMs + waitMs
    const wake = async () => {
      this.#timers.delete(key)
      if (this.#timeMs > dueMs + ballotSleepThresholdMs) await this.#postponeIfOverdue(key)
      if (waitMs === delayMs) await work()
      this.scheduleNextStep(key)
    }
    this.#timers.set(
      key,
      this.#deps.context.clock.startTimer(waitMs, () => void wake()),
    )
  }

  /**
   * Gives an overdue ballot a new random send time. Members see when a user logs in or wakes up, and could attribute a
   * ballot that arrives at that moment to the user.
   */
  async #postponeIfOverdue(key: string): Promise<void> {
    const { polls, context, inTurn, isStaying } = this.#deps
    if (!isStaying) return
    await ignoreClientErrors(() =>
      inTurn(key, async () => {
        const vote =
          polls.has(key) &&
          postponeOverdueVote(polls.requirePollState(key), this.#timeMs, context.random)
        if (vote) await polls.updateRow(key, { vote })
      }),
    )
  }

  // ---------------------------------------------------------------- rounds of requests

  /** Resets the backoff of a poll, so that earlier failures do not delay its next step. */
  resetBackoff(key: string): void {
    for (const counts of Object.values(this.#attempts)) counts.delete(key)
  }

  /** Runs the next step of a poll, and ignores a failure, because the step is retried later. */
  async #runInBackground(key: string): Promise<void> {
    const { context, signal } = this.#deps
    await ignoreClientErrors(() =>
      this.runStepIfDue(key, deadlineIn(context.clock, ballotRoundTimeoutMs, signal)),
    )
  }

  /**
   * Runs the next step of a poll, if it is due.
   * @throws ClientError
   */
  async runStepIfDue(key: string, deadline: Deadline): Promise<void> {
    const { polls, inTurn } = this.#deps
    // The poll may have been evicted to make space for another one.
    if (!polls.has(key)) return
    const isNeeded = nextBallotStep(polls.requirePollState(key), this.#timeMs)?.isNeeded ?? false
    const running = inTurn(key, () => this.#runTicketAndCastRounds(key, deadline))
    const ended = running.then(
      () => {},
      () => {},
    )
    this.#running.set(ended, { isNeeded })
    void ended.then(() => this.#running.delete(ended))
    await running
  }

  async #runTicketAndCastRounds(key: string, deadline: Deadline): Promise<void> {
    const { polls, organising: identity } = this.#deps
    if (identity === undefined || !polls.has(key)) return
    const rounds = { draw: runTicketRound, cast: runCastRound }
    // Try both steps in one run, so that a vote that is due at once need not wait for the next round.
    for (const kind of ['draw', 'cast'] as const) {
      const step = nextBallotStep(polls.requirePollState(key), this.#timeMs)
      if (step?.kind !== kind || step.atMs > this.#timeMs) continue
      const attempts = this.#attempts[kind]
      const before = countMemberAnswers(polls.requirePollState(key))
      // Count the round as unsuccessful until it is known to have made progress.
      attempts.set(key, (attempts.get(key) ?? 0) + 1)
      await rounds[kind](identity, polls, key, deadline)
      if (countMemberAnswers(polls.requirePollState(key)) > before) attempts.set(key, 1)
    }
  }

  // ---------------------------------------------------------------- shutdown

  /** Resolves when every step that is due and needed for a quorum has been tried once, or after `timeoutMs`. */
  async waitForDueQuorumSteps(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const { polls } = this.#deps
    for (const key of polls.keys.filter((one) => this.#timers.has(one))) {
      await ignoreClientErrors(() => this.#makePostponedBallotDue(key))
      const step = nextBallotStep(polls.requirePollState(key), this.#timeMs)
      const isDue = step?.isNeeded && step.atMs <= this.#timeMs
      if (isDue && !this.#attempts[step.kind].has(key)) void this.#runInBackground(key)
    }
    const needed = [...this.#running].flatMap(([run, { isNeeded }]) => (isNeeded ? [run] : []))
    if (needed.length === 0 || signal.aborted) return
    const { clock } = this.#deps.context
    await ignoreClientErrors(() =>
      resultWithinTimeout(Promise.all(needed), timeoutMs, { clock, signal }),
    )
  }

  /** Makes a postponed ballot due now, during shutdown. No program may run in this home again before the poll ends. */
  async #makePostponedBallotDue(key: string): Promise<void> {
    const { polls } = this.#deps
    const { row, manifest } = polls.requirePollState(key)
    const { vote } = row
    const isPutOff = vote?.missed !== undefined && vote.leavesAtMs > this.#timeMs
    if (!isPutOff || vote.receipts.length >= manifest.quorum) return
    await polls.updateRow(key, { vote: { ...vote, leavesAtMs: this.#timeMs } })
    this.resetBackoff(key)
  }

  /** Cancels the timers, and resolves when no round is running. The caller must have aborted the signal. */
  async close(): Promise<void> {
    this.#isClosed = true
    for (const cancel of this.#timers.values()) cancel()
    this.#timers.clear()
    await Promise.all(this.#running.keys())
  }
}

function backoffPolicyOf({ kind, isNeeded }: BallotStep) {
  if (isNeeded) return quorumBackoff
  return kind === 'draw' ? extraSignatureBackoff : extraReceiptBackoff
}

/**
 * Returns the number of useful answers from members so far: acknowledgements and signatures of the ticket, and receipts
 * of the ballot.
 */
function countMemberAnswers({ row: { draw, vote } }: PollState): number {
  const { notes = [], answers = [] } = draw ?? {}
  return notes.length + answers.length + (vote?.receipts.length ?? 0)
}

/** Runs `work`, and ignores a ClientError, such as unreachable members or a full disk. The work is retried later. */
async function ignoreClientErrors(work: () => Promise<unknown>): Promise<void> {
  try {
    await work()
  } catch (error) {
    if (!(error instanceof ClientError)) throw error
  }
}
