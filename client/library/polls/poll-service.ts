/** The logic behind `rookery.polls`. It is loaded on first use, because the BLS code that it needs is large. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { formatDayAsIsoDate, utcDayNumberOf } from '../../../proto/basics/days.js'
import { parsePollLink } from '../../../proto/invites/poll-link.js'
import { choiceLengthMax, questionLengthMax } from '../../../proto/limits.js'
import type { CertifiedManifest } from '../../../proto/members/manifest.js'
import { ballotId, decodeBallot } from '../../../proto/polls/ballot.js'
import { type PollFile, pollEndMs } from '../../../proto/polls/poll-file.js'
import { writePollResult } from '../../../proto/polls/result-file.js'
import type { Context } from '../../core/context.js'
import { type Deadline, remainingMs, sleep } from '../../core/deadlines.js'
import { asInvalidInput, ClientError } from '../../core/errors.js'
import { createKeyedMutex } from '../../core/keyed-mutex.js'
import { assertCanVoteAnonymously } from '../../core/polls/cast-ballot.js'
import { collectBallots } from '../../core/polls/collect-ballots.js'
import {
  type CountChecks,
  tallyVerifiedResult,
  wasBallotCounted,
} from '../../core/polls/count-result.js'
import { buildAndPublishPollFile } from '../../core/polls/create-poll.js'
import {
  isTicketRefused,
  isTicketSigned,
  ticketRefusedError,
} from '../../core/polls/obtain-ticket.js'
import { fetchVerifiedPollFile } from '../../core/polls/read-poll.js'
import { type Clock, type Keys, systemClock, systemRandom } from '../../core/ports.js'
import { isUnreachableError } from '../../core/requests/failures.js'
import { expectShowableText } from '../../messaging/content/showable.js'
import { inOneLine } from '../../messaging/conversations/open-poll.js'
import { jitteredBackoffMs } from '../../messaging/runtime/timings.js'
import { ageWarningFor } from './age-warning.js'
import { BallotSchedule } from './ballot-schedule.js'
import { OpenedPolls } from './opened-polls.js'
import { pickSendTimeMs } from './own-ballot.js'
import { toPollCount } from './poll-count.js'
import type { PollRows } from './poll-rows.js'
import {
  draftRowKeyOf,
  lookUpOwnRegistration,
  type PollIdentity,
  startOrResumePoll,
} from './poll-setup.js'
import type {
  AgeCheckOptions,
  AgeWarning,
  CountedPoll,
  Poll,
  PollEvent,
  PollWishes,
  VoteOptions,
} from './polls.js'

export interface PollServiceParts {
  /** The active name. Without one, this client cannot vote. */
  readonly name: string | undefined
  readonly rows: PollRows
  readonly keys: Pick<Keys, 'signer'>
  /** Undefined when offline. */
  readonly context: Context | undefined
  readonly federationId: Uint8Array
  /** The stored manifests from the genesis on, which are used when offline. */
  readonly manifests: readonly CertifiedManifest[]
  readonly tell: (event: PollEvent) => void
  readonly checks: (() => Promise<CountChecks>) | undefined
  /** Whether the process keeps running until it is stopped. */
  readonly isStaying: boolean
  /** Aborts all waits. */
  readonly signal: AbortSignal
}

const daysDefault = 7
/** The backoff between ticket requests while a `vote` call is waiting. */
const foregroundBackoff = { fromMs: 1_000, maxMs: 10_000 }

export class PollService {
  readonly #deps: PollServiceParts
  readonly #polls: OpenedPolls
  /** Undefined when offline. */
  readonly #ballots: BallotSchedule | undefined
  readonly #clock: Clock
  readonly #inTurn: ReturnType<typeof createKeyedMutex>

  static async open(deps: PollServiceParts): Promise<PollService> {
    const { name, rows, keys, federationId, context, manifests, tell, isStaying, signal } = deps
    const polls = await OpenedPolls.load({
      rows,
      federationId,
      chain: () => context?.federation.chain ?? (manifests as []),
      timeMs: () => context?.federation.timeMs ?? systemClock.nowMs(),
      tell,
    })
    const inTurn = createKeyedMutex()
    const identity = context && name !== undefined ? { context, name, keys, rows } : undefined
    const ballots =
      context &&
      (await BallotSchedule.createAndRescheduleMissed({
        polls,
        context,
        organising: identity,
        inTurn,
        isStaying,
        signal,
      }))
    return new PollService(deps, polls, ballots, inTurn)
  }

  private constructor(
    deps: PollServiceParts,
    polls: OpenedPolls,
    ballots: BallotSchedule | undefined,
    inTurn: ReturnType<typeof createKeyedMutex>,
  ) {
    this.#deps = deps
    this.#polls = polls
    this.#ballots = ballots
    this.#inTurn = inTurn
    this.#clock = deps.context?.clock ?? systemClock
  }

  /** Resumes the ballots that an earlier run has left unfinished. */
  resumeBallots(): void {
    for (const key of this.#polls.keys) this.#ballots?.scheduleNextStep(key)
  }

  // ---------------------------------------------------------------- calls

  async fetchNameAgeWarning(
    { ageDays = daysDefault }: AgeCheckOptions,
    deadline: Deadline,
  ): Promise<AgeWarning | undefined> {
    const newest = await lookUpOwnRegistration(this.#requireIdentity(), deadline)
    return ageWarningFor(newest, ageDays, this.#timeMs)
  }

  async create(
    question: string,
    choices: readonly string[],
    { lastDayMs, ageDays = daysDefault }: PollWishes,
    deadline: Deadline,
  ): Promise<Poll> {
    const parts = this.#requireIdentity()
    const lastDay = lastDayMs === undefined ? undefined : utcDayNumberOf(lastDayMs)
    if (lastDay !== undefined && lastDay < utcDayNumberOf(this.#timeMs)) {
      throw invalidInputError('The last day of the poll must not be in the past.')
    }
    const content = {
      kind: 'vote',
      question: inOneLine(question),
      choices: choices.map(inOneLine),
      lastDay,
      furtherDays: daysDefault,
      ageDays,
    } as const
    assertDisplayable(content)
    const draft = draftRowKeyOf('vote')
    const file = await this.#inTurn(draft, async () => {
      const signed = await startOrResumePoll(parts, { ...content, organiser: parts.name }, deadline)
      const made = await buildAndPublishPollFile(parts.context, signed, deadline)
      await this.#polls.add(made, [{ table: 'pollDrafts', remove: draft }])
      return made
    })
    const key = bytesToHex(file.hash)
    this.#ballots?.scheduleNextStep(key)
    return this.#polls.pollForDisplay(key)
  }

  async open(link: string, deadline: Deadline): Promise<Poll> {
    const key = await this.#ensureStoredAndGetKey(link, deadline)
    await this.#clearTicketRefusals(key)
    this.#ballots?.scheduleNextStep(key)
    return this.#polls.pollForDisplay(key)
  }

  list(): readonly Poll[] {
    return this.#polls.list()
  }

  async vote(
    link: string,
    choice: number,
    { isNow = false }: VoteOptions,
    deadline: Deadline,
  ): Promise<Poll> {
    this.#requireActiveName()
    if (this.#deps.context !== undefined) assertCanVoteAnonymously(this.#deps.context)
    const key = await this.#ensureStoredAndGetKey(link, deadline)
    const { file, row } = this.#polls.requirePollState(key)
    const { choices } = file.head
    if (choice >= choices.length)
      throw invalidInputError(`The choices are 0 to ${choices.length - 1}.`)
    if (this.#timeMs >= row.endsAtMs)
      throw refusedError('This poll is over. You can no longer vote.')
    if (row.vote === undefined) {
      await this.#clearTicketRefusals(key)
      await this.#waitForTicket(key, deadline)
    }
    await this.#inTurn(key, () => this.#saveVoteChoice(key, choice, isNow))
    this.#ballots?.resetBackoff(key)
    if (isNow && this.#deps.context !== undefined) await this.#runStepNow(key, deadline)
    this.#ballots?.scheduleNextStep(key)
    return this.#polls.pollForDisplay(key)
  }

  async countVotes(link: string, deadline: Deadline): Promise<CountedPoll> {
    const context = this.#requireOnlineContext()
    const hash = this.#pollHashFromLink(link)
    const key = bytesToHex(hash)
    const known = this.#polls.has(key) ? this.#polls.requirePollState(key) : undefined
    const file = known?.file ?? (await this.#fetchPollFile(hash, deadline))
    if (this.#timeMs < pollEndMs(file.head)) {
      const end = formatDayAsIsoDate(file.head.lastDay + 1)
      throw refusedError(`This poll is not over yet. You can count the votes from ${end} (UTC).`)
    }
    const checks = await this.#deps.checks?.()
    const { result, errors } = await collectBallots(context, file, deadline, checks)
    const counted = tallyVerifiedResult(result, errors)
    const vote = known?.row.vote
    const { ballot } = vote ?? {}
    // A vote that was never sent has no ballot, and so was not counted.
    const isOwnCounted =
      vote &&
      ballot !== undefined &&
      wasBallotCounted(counted.count, ballotId(decodeBallot(ballot)))
    return { count: toPollCount(counted, isOwnCounted), file: writePollResult(result) }
  }

  // ---------------------------------------------------------------- shutdown

  /** Resolves when every ballot step that is due and needed for a quorum has been tried once, or after `timeoutMs`. */
  async waitForDueQuorumSteps(timeoutMs: number, signal: AbortSignal): Promise<void> {
    await this.#ballots?.waitForDueQuorumSteps(timeoutMs, signal)
  }

  /** Resolves when no request is running any more. The caller must have aborted the signal. */
  async close(): Promise<void> {
    await this.#ballots?.close()
  }

  // ---------------------------------------------------------------- polls

  /** The current time according to the nodes' clocks, or to the local clock when offline. */
  get #timeMs(): number {
    return this.#deps.context?.federation.timeMs ?? this.#clock.nowMs()
  }

  /**
   * Returns the context for requests to nodes.
   * @throws ClientError `unreachable` when offline
   */
  #requireOnlineContext(): Context {
    const { context } = this.#deps
    if (context !== undefined) return context
    throw new ClientError('unreachable', 'This Rookery was opened offline.')
  }

  /**
   * Returns the active name.
   * @throws ClientError `no-name`
   */
  #requireActiveName(): string {
    const { name } = this.#deps
    if (name !== undefined) return name
    throw new ClientError('no-name', 'You need a name to vote. Register one first.')
  }

  /**
   * Returns the active name with everything that it needs to make requests.
   * @throws ClientError `unreachable`, `no-name`
   */
  #requireIdentity(): PollIdentity {
    const { keys, rows } = this.#deps
    const name = this.#requireActiveName()
    return { context: this.#requireOnlineContext(), name, keys, rows }
  }

  #pollHashFromLink(link: string): Uint8Array {
    return asInvalidInput(() => parsePollLink(this.#deps.federationId, link))
  }

  async #fetchPollFile(hash: Uint8Array, deadline: Deadline): Promise<PollFile> {
    const file = await fetchVerifiedPollFile(this.#requireOnlineContext(), hash, deadline)
    if (file.head.kind !== 'vote')
      throw invalidInputError('This link is for passes, not for a poll.')
    assertDisplayable(file.head)
    return file
  }

  /**
   * Reads and stores the poll of a link, unless it is already stored.
   * @returns The key of the poll.
   */
  async #ensureStoredAndGetKey(link: string, deadline: Deadline): Promise<string> {
    const hash = this.#pollHashFromLink(link)
    const key = bytesToHex(hash)
    return this.#inTurn(key, async () => {
      if (!this.#polls.has(key)) await this.#polls.add(await this.#fetchPollFile(hash, deadline))
      return key
    })
  }

  // ---------------------------------------------------------------- tickets and votes

  /**
   * Discards earlier refusals of the ticket, which may no longer apply: the name may be old enough by now, or its
   * devices may have changed.
   */
  async #clearTicketRefusals(key: string): Promise<void> {
    this.#ballots?.resetBackoff(key)
    if (this.#deps.context === undefined) return
    await this.#inTurn(key, async () => {
      const { row, file, manifest } = this.#polls.requirePollState(key)
      const { obstacle, draw, ...others } = row
      const wasRefused = draw !== undefined && isTicketRefused(draw, file, manifest)
      if (obstacle === undefined && !wasRefused) return
      const withoutRefusals = draw && { draw: { ...draw, refusals: [] } }
      await this.#polls.replaceRow({ ...others, ...withoutRefusals })
    })
  }

  /**
   * Waits until the ticket is complete, or until the deadline.
   * @throws ClientError `refused` if the user gets no ticket
   */
  async #waitForTicket(key: string, deadline: Deadline): Promise<void> {
    for (let attempt = 0; ; attempt++) {
      const { row, file, manifest } = this.#polls.requirePollState(key)
      const { draw, obstacle } = row
      if (draw !== undefined && isTicketSigned(draw, manifest)) return
      if (obstacle !== undefined) throw refusedError(obstacle)
      if (draw !== undefined && isTicketRefused(draw, file, manifest))
        throw ticketRefusedError(draw)
      const { random } = this.#requireOnlineContext()
      const { fromMs, maxMs } = foregroundBackoff
      const pauseMs = attempt === 0 ? 0 : jitteredBackoffMs(attempt, fromMs, maxMs, random)
      // Out of time. The ticket is obtained later in the background, and the vote waits for it.
      if (pauseMs >= remainingMs(deadline)) return
      if (attempt > 0) await sleep(pauseMs, deadline)
      await this.#runStepNow(key, deadline)
    }
  }

  async #saveVoteChoice(key: string, choice: number, isNow: boolean): Promise<void> {
    const { row } = this.#polls.requirePollState(key)
    const nowMs = this.#timeMs
    const { vote, drawnAtMs = nowMs, endsAtMs } = row
    if (vote !== undefined && vote.choice !== choice) {
      throw refusedError('You have already voted. You cannot change your vote.')
    }
    if (vote !== undefined && (!isNow || vote.leavesAtMs <= nowMs)) return
    const random = this.#deps.context?.random ?? systemRandom
    const leavesAtMs = isNow ? nowMs : pickSendTimeMs({ drawnAtMs, endsAtMs }, nowMs, random)
    await this.#polls.updateRow(key, {
      vote: { receipts: [], ...vote, choice, leavesAtMs, ...(isNow && { isNow }) },
    })
  }

  /**
   * Runs the next ballot step for a caller that is waiting, and ignores unreachable members.
   * @throws ClientError if a retry cannot help
   */
  async #runStepNow(key: string, deadline: Deadline): Promise<void> {
    this.#requireOnlineContext()
    try {
      await this.#ballots?.runStepIfDue(key, deadline)
    } catch (error) {
      if (!isUnreachableError(error)) throw error
    }
  }
}

/**
 * Checks that the question and the choices can be displayed safely.
 * @throws ClientError `invalid-input` for text that could deceive its readers
 */
function assertDisplayable(head: Pick<PollFile['head'], 'question' | 'choices'>): void {
  asInvalidInput(() => {
    expectShowableText(head.question, questionLengthMax, 'line', 'Question')
    for (const one of head.choices) expectShowableText(one, choiceLengthMax, 'line', 'Choice')
  })
}

function invalidInputError(errorMessage: string): ClientError {
  return new ClientError('invalid-input', errorMessage)
}

function refusedError(errorMessage: string): ClientError {
  return new ClientError('refused', errorMessage)
}
