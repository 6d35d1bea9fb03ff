/**
 * When what is next for our ballots is done: soon, hours later, or where a program before has ended. docs/protocol/polls.md, "Ballots",
 * says what times would tell.
 */
import type { Context } from '../../core/context.js'
import { ClientError } from '../../core/errors.js'
import type { turns } from '../../core/turns.js'
import { type Deadline, deadlineIn, within } from '../../core/waiting.js'
import { backoffMs } from '../../messaging/runtime/timings.js'
import { castRound, drawRound } from './ballot-rounds.js'
import type { OpenedPolls } from './opened-polls.js'
import type { Organising } from './organising.js'
import { nextStep, type PollFacts, putOff, type Step } from './own-ballot.js'

export interface BallotScheduleParts {
  readonly polls: OpenedPolls
  readonly context: Context
  /** Undefined: none speaks, and there is no ballot. */
  readonly organising: Organising | undefined
  /** One thing at a time is done for a poll. */
  readonly inTurn: ReturnType<typeof turns>
  /** Whether the program goes on until it is stopped. */
  readonly isStaying: boolean
  /** Ends all that is waited for. */
  readonly signal: AbortSignal
}

/** Of one round in the background. */
const roundMs = 60_000
/** After members were asked in vain: first soon, then less and less often. */
const neededPauses = { fromMs: 5_000, maxMs: 10 * 60_000 }
const drawPauses = { fromMs: 10 * 60_000, maxMs: 3 * 3_600_000 }
const castPauses = { fromMs: 3_600_000, maxMs: 12 * 3_600_000 }
/** Timers stand still while a computer sleeps. */
const timerMsMax = 10 * 60_000
/** One that is later than this has slept: browsers let pages that nobody sees wait for a minute. */
const sleptMs = 120_000

export class BallotSchedule {
  readonly #parts: BallotScheduleParts
  readonly #timers = new Map<string, () => void>()
  /** How often members were asked in vain. One that signs no more keeps no ballot from leaving. */
  readonly #attempts = { draw: new Map<string, number>(), cast: new Map<string, number>() }
  readonly #running = new Map<Promise<void>, { readonly isNeeded: boolean }>()
  #isClosed = false

  /** Ballots whose time has passed while nothing ran get another one. */
  static async begin(parts: BallotScheduleParts): Promise<BallotSchedule> {
    const schedule = new BallotSchedule(parts)
    for (const key of parts.polls.keys) await schedule.#putOff(key)
    return schedule
  }

  private constructor(parts: BallotScheduleParts) {
    this.#parts = parts
  }

  /** By the nodes' clocks. */
  get #timeMs(): number {
    return this.#parts.context.federation.timeMs
  }

  /** Does later what is next for a poll. */
  plan(key: string): void {
    this.#timers.get(key)?.()
    this.#timers.delete(key)
    const { polls, organising, context } = this.#parts
    if (this.#isClosed || !polls.has(key)) return
    const nowMs = this.#timeMs
    const facts = polls.facts(key)
    const { endsAtMs, vote } = facts.row
    const step = organising && nextStep(facts, nowMs)
    if (step === undefined) {
      polls.tellIfChanged(key)
      // It may only seem to be over, by a clock that was set wrong.
      const leftMs = endsAtMs - context.federation.earliestTimeMs
      if (leftMs > 0) this.#wakeIn(key, leftMs, async () => {})
      return
    }
    const attempts = this.#attempts[step.kind].get(key) ?? 0
    const { fromMs, maxMs } = pausesOf(step)
    const pauseMs = attempts === 0 ? 0 : backoffMs(attempts, fromMs, maxMs, context.random)
    const dueMs = Math.max(pauseMs, step.atMs - nowMs)
    const voteMs = vote && vote.leavesAtMs > nowMs ? vote.leavesAtMs - nowMs : dueMs
    this.#wakeIn(key, Math.min(dueMs, voteMs), () => this.#run(key))
  }

  #wakeIn(key: string, delayMs: number, work: () => Promise<void>): void {
    const waitMs = Math.min(delayMs, timerMsMax)
    const dueMs = this.#timeMs + waitMs
    const wake = async () => {
      this.#timers.delete(key)
      if (this.#timeMs > dueMs + sleptMs) await this.#putOff(key)
      if (waitMs === delayMs) await work()
      this.plan(key)
    }
    this.#timers.set(
      key,
      this.#parts.context.clock.startTimer(waitMs, () => void wake()),
    )
  }

  /** Who logs in, or is awake again, is seen by members: a ballot that came at that moment would be his. */
  async #putOff(key: string): Promise<void> {
    const { polls, context, inTurn, isStaying } = this.#parts
    if (!isStaying) return
    await unlessHindered(() =>
      inTurn(key, async () => {
        const vote = polls.has(key) && putOff(polls.facts(key), this.#timeMs, context.random)
        if (vote) await polls.change(key, { vote })
      }),
    )
  }

  // ---------------------------------------------------------------- rounds of questions

  /** What comes next is not put off because something was in vain before. */
  hurry(key: string): void {
    for (const counts of Object.values(this.#attempts)) counts.delete(key)
  }

  /** What fails is tried again later. */
  async #run(key: string): Promise<void> {
    const { context, signal } = this.#parts
    await unlessHindered(() => this.run(key, deadlineIn(context.clock, roundMs, signal)))
  }

  /** Does what is next for a poll, if its time has come. @throws ClientError */
  async run(key: string, deadline: Deadline): Promise<void> {
    const { polls, inTurn } = this.#parts
    // It may have made room for another one.
    if (!polls.has(key)) return
    const isNeeded = nextStep(polls.facts(key), this.#timeMs)?.isNeeded ?? false
    const running = inTurn(key, () => this.#step(key, deadline))
    const ended = running.then(
      () => {},
      () => {},
    )
    this.#running.set(ended, { isNeeded })
    void ended.then(() => this.#running.delete(ended))
    await running
  }

  async #step(key: string, deadline: Deadline): Promise<void> {
    const { polls, organising } = this.#parts
    if (organising === undefined || !polls.has(key)) return
    const rounds = { draw: drawRound, cast: castRound }
    // Whoever wants it to leave now need not wait for the next round.
    for (const kind of ['draw', 'cast'] as const) {
      const step = nextStep(polls.facts(key), this.#timeMs)
      if (step?.kind !== kind || step.atMs > this.#timeMs) continue
      const attempts = this.#attempts[kind]
      const before = reached(polls.facts(key))
      // Until it is known that it has helped.
      attempts.set(key, (attempts.get(key) ?? 0) + 1)
      await rounds[kind](organising, polls, key, deadline)
      if (reached(polls.facts(key)) > before) attempts.set(key, 1)
    }
  }

  // ---------------------------------------------------------------- ending

  /** Resolves when what is due and matters has been tried once, or after so long. */
  async settle(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const { polls } = this.#parts
    for (const key of polls.keys.filter((one) => this.#timers.has(one))) {
      await unlessHindered(() => this.#bringForward(key))
      const step = nextStep(polls.facts(key), this.#timeMs)
      const isDue = step?.isNeeded && step.atMs <= this.#timeMs
      if (isDue && !this.#attempts[step.kind].has(key)) void this.#run(key)
    }
    const needed = [...this.#running].flatMap(([run, { isNeeded }]) => (isNeeded ? [run] : []))
    if (needed.length === 0 || signal.aborted) return
    const { clock } = this.#parts.context
    await unlessHindered(() => within(Promise.all(needed), timeoutMs, { clock, signal }))
  }

  /** Nobody knows whether a program runs here once more before the end. */
  async #bringForward(key: string): Promise<void> {
    const { polls } = this.#parts
    const { row, manifest } = polls.facts(key)
    const { vote } = row
    const isPutOff = vote?.missed !== undefined && vote.leavesAtMs > this.#timeMs
    if (!isPutOff || vote.receipts.length >= manifest.quorum) return
    await polls.change(key, { vote: { ...vote, leavesAtMs: this.#timeMs } })
    this.hurry(key)
  }

  /** Resolves when nothing is under way. The signal has fired before. */
  async close(): Promise<void> {
    this.#isClosed = true
    for (const cancel of this.#timers.values()) cancel()
    this.#timers.clear()
    await Promise.all(this.#running.keys())
  }
}

function pausesOf({ kind, isNeeded }: Step) {
  if (isNeeded) return neededPauses
  return kind === 'draw' ? drawPauses : castPauses
}

/** How often members have helped. */
function reached({ row: { draw, vote } }: PollFacts): number {
  const { notes = [], answers = [] } = draw ?? {}
  return notes.length + answers.length + (vote?.receipts.length ?? 0)
}

/** Members out of reach, or a full disk: there is another time. */
async function unlessHindered(work: () => Promise<unknown>): Promise<void> {
  try {
    await work()
  } catch (error) {
    if (!(error instanceof ClientError)) throw error
  }
}
