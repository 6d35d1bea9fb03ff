/** Schedules the requests to our mailbox at one home node: fetches, acknowledgements, pings, and what this device publishes there. */

import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'
import type { WaitingMessage } from '../../../proto/requests/messages.js'
import type { RequestBody } from '../../../proto/requests/requests.js'
import { type Deadline, deadlineIn } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { AnswerTo } from '../../core/nodes/verified-answers.js'
import { arrivalFloorMs, certainTimeMs } from './arrival-floor.js'
import { FetchWaiters } from './fetch-waiters.js'
import { HomeSession, type HomeSessionDeps, type LoginAnswer } from './home-session.js'
import type { IncomingEnvelopes } from './incoming-envelopes.js'
import type { HomeState, KeyPackageSupply, MailboxOptions } from './mail.js'
import { MailboxReader } from './mailbox-reader.js'
import { type ExchangeTokens, PublishedContactTokens } from './published-contact-tokens.js'
import { PublishedKeyPackages } from './published-key-packages.js'
import { type PushSetting, publishPushToken } from './published-push-token.js'
import { QueuePosition } from './queue-position.js'
import { relogins } from './timings.js'

export interface HomeMailboxDeps extends Omit<HomeSessionDeps, 'waiters'> {
  readonly keyPackages: KeyPackageSupply
  readonly words: MailboxOptions['words']
  readonly positions: MailboxOptions['positions']
  /** Whether the name had never listed another device when the mailbox was opened. */
  readonly isOnlyDevice: boolean
  readonly incoming: IncomingEnvelopes
  readonly onRead: NonNullable<MailboxOptions['onRead']>
  /** Called when envelopes have left the queue without reaching this device's store. */
  readonly onGap: () => void
  /** Returns the push setting, or undefined if the application has not set one. */
  readonly ring: () => PushSetting | undefined
}

/** The time at which each task is next due, by the monotonic clock. */
interface DueTimes {
  acknowledgeMs: number
  fetchMs: number
  supplyMs: number
  pingMs: number
  pushMs: number
}

const never = Number.POSITIVE_INFINITY

export class HomeMailbox {
  readonly node: Uint8Array
  readonly #deps: HomeMailboxDeps
  readonly #session: HomeSession
  readonly #published: PublishedKeyPackages
  readonly #contactTokens: PublishedContactTokens
  readonly #position: QueuePosition | undefined
  readonly #reader: MailboxReader
  readonly #waiters = new FetchWaiters()
  #due: DueTimes = {
    acknowledgeMs: never,
    fetchMs: 0,
    supplyMs: 0,
    pingMs: 0,
    pushMs: never,
  }
  #fetchedAtMs = Number.NEGATIVE_INFINITY
  #pingedAtMs = Number.NEGATIVE_INFINITY
  #loggedInAtMs = 0
  #rejections = 0
  #hasKeyPackages = false
  #isPushEnabled = false
  /** How far the home node's clock is ahead of our monotonic clock, as measured since the last login. */
  #clockOffsetMs: number | undefined
  /** Whether the mailbox has been fetched completely since the last login. */
  #isRead = false
  #reportedReadMs = Number.NEGATIVE_INFINITY
  #readAtMs: number | undefined
  /** The login has just found the mailbox empty, and nothing has suggested otherwise since. */
  #isEmpty = false
  /** The times before the last login, and before the last fetch that took every envelope. See `arrival-floor.ts`. */
  #loginStartedAtMs = 0
  #emptiedAtMs: number
  #reloginsAtMs: number[] = []

  constructor(node: Uint8Array, deps: HomeMailboxDeps) {
    this.node = node
    this.#deps = deps
    this.#published = new PublishedKeyPackages(node, deps.keyPackages, deps.context.clock)
    this.#contactTokens = new PublishedContactTokens(deps.words, node, deps.timings.wordsMs)
    this.#position = deps.positions && new QueuePosition(node, deps.positions, deps.onGap)
    this.#emptiedAtMs = deps.positions?.emptiedAtMs?.(node) ?? 0
    this.#reader = new MailboxReader({
      arrivalFloorMs: () => this.arrivalFloorMs,
      position: this.#position,
      incoming: deps.incoming,
      fetch: (request, check, isFirstPage) =>
        this.#requestAndPostponePing(
          request,
          check,
          isFirstPage ? this.#session.shortDeadline() : this.#session.requestDeadline(),
        ),
      acknowledge: async (messageIds, deadline) =>
        (
          await this.#requestAndPostponePing(
            { kind: 'acknowledge', messageIds },
            undefined,
            deadline,
          )
        ).waiting,
      onAcknowledgementsDue: (areDue) => {
        this.#due.acknowledgeMs = areDue ? this.#nowMs : never
      },
      onMissedPush: () => this.scheduleFetch(),
    })
    this.#session = new HomeSession(
      node,
      { ...deps, waiters: this.#waiters },
      {
        onLoginAttempt: ({ isAfterFailure }) => {
          // After a failure, only a real fetch shows that the session works.
          this.#isEmpty = !isAfterFailure
          this.#loginStartedAtMs = certainTimeMs(deps.context)
        },
        tokensForLogin: () => this.#contactTokens.tokensForLogin(deps.isOnlyDevice),
        onLoggedIn: (answer) => this.#scheduleTasksAfterLogin(answer),
        runUntilRenewal: () => this.#runDueTasks(),
        onFailure: () => this.#reader.reportMissing(),
        onClosed: () => this.#flushAcknowledgements(),
      },
    )
    this.#session.start()
  }

  get arrivalFloorMs(): number {
    return arrivalFloorMs(this.#deps.context, this.#emptiedAtMs)
  }

  get state(): HomeState {
    const waiting = this.#reader.waiting > 0 && { waiting: this.#reader.waiting }
    const read = this.#readAtMs !== undefined && { readAtMs: this.#readAtMs }
    const rung = this.#isPushEnabled && { isRung: true }
    return {
      ...this.#session.state,
      isSupplied: this.#hasKeyPackages,
      ...waiting,
      ...read,
      ...rung,
    }
  }

  /**
   * Schedules a fetch because the mailbox may have a new envelope. If a fetch has just run, the next one waits for
   * `hintPauseMs`.
   */
  scheduleFetch(): void {
    const { hintPauseMs } = this.#deps.timings
    this.#fetchNoLaterThan(Math.max(this.#nowMs, this.#fetchedAtMs + hintPauseMs))
  }

  /**
   * Fetches an envelope that was pushed, in order to acknowledge it. Calls `onMissing` if this home node does not have
   * it.
   */
  fetchPushedEnvelope(messageId: Uint8Array, onMissing: () => void): void {
    this.#reader.expectInNextFetch(messageId, onMissing)
    this.scheduleFetch()
  }

  /** Schedules another fetch after an envelope was rejected. The delay grows with each rejection. */
  scheduleFetchAfterRejection(): void {
    const { backoffMs, fetchMs } = this.#deps.timings
    const retryDelays = { firstMs: backoffMs, longestMs: fetchMs }
    this.#fetchNoLaterThan(this.#nowMs + retryDelayMs(this.#rejections, retryDelays))
    this.#rejections += 1
  }

  /**
   * Schedules a ping because the session may end soon. If a ping has just run, the next one waits for `checkPauseMs`.
   */
  scheduleSessionPing(): void {
    const { checkPauseMs } = this.#deps.timings
    const soonestMs = Math.max(this.#nowMs, this.#pingedAtMs + checkPauseMs)
    this.#due.pingMs = Math.min(this.#due.pingMs, soonestMs)
    this.#session.wake()
  }

  /** Schedules an update at the home node after the push target was changed or turned off. */
  onPushTargetChanged(): void {
    this.#isPushEnabled = false
    this.#due.pushMs = this.#nowMs
    this.#session.wake()
  }

  /** Replaces the published key packages, because a device that was restored from a copy may lack their secrets. */
  replaceKeyPackages(): void {
    this.#published.mustReplace = true
    this.#due.supplyMs = Math.min(this.#due.supplyMs, this.#nowMs)
    this.#session.wake()
  }

  onSuspensionChanged(): void {
    this.#session.onSuspensionChanged()
  }

  /** Logs in again. On a line that keeps dropping, a ping checks the session instead, which is cheaper. */
  onReconnected(): void {
    this.#reloginsAtMs = this.#reloginsAtMs.filter((atMs) => this.#nowMs - atMs < relogins.windowMs)
    if (this.#reloginsAtMs.length >= relogins.max) this.scheduleSessionPing()
    else {
      this.#reloginsAtMs.push(this.#nowMs)
      this.#session.onReconnected()
    }
  }

  /** Whether a pushed envelope has provably come from this home node. */
  hasPushed({ place }: WaitingMessage): boolean {
    return this.#session.state.state === 'live' && this.#position?.provesOrigin(place) === true
  }

  /** Acknowledges a pushed envelope. A home node that does not have the envelope ignores the acknowledgement. */
  acknowledgePushedEnvelope({ messageId, place }: WaitingMessage, isNew: boolean): void {
    // After the next login the envelope is fetched again, recognised as a duplicate, and acknowledged.
    if (this.#session.state.state !== 'live') return
    if (this.#position?.recordPushed(place) === false) {
      this.scheduleFetch()
      return
    }
    this.#reader.queueAcknowledgement(messageId, isNew)
    const { acknowledgeMs, acknowledgedAtOnce } = this.#deps.timings
    const delayMs = this.#reader.pendingAcknowledgements >= acknowledgedAtOnce ? 0 : acknowledgeMs
    this.#due.acknowledgeMs = Math.min(this.#due.acknowledgeMs, this.#nowMs + delayMs)
    this.#session.wake()
  }

  /**
   * Fetches now, and logs in first if necessary.
   * @returns The number of accepted envelopes.
   * @throws ClientError
   */
  async fetch(): Promise<number> {
    this.#session.assertOpen()
    const taken = this.#waiters.waitForFetchedCount(this.#nowMs)
    this.#fetchNoLaterThan(0)
    return taken
  }

  /**
   * Ends the session and waits for its loop to stop.
   * @throws any error that ended the loop, unless it is a ClientError
   */
  close(): Promise<void> {
    return this.#session.close()
  }

  get #nowMs(): number {
    return this.#deps.context.clock.elapsedMs()
  }

  #fetchNoLaterThan(atMs: number): void {
    this.#isEmpty = false
    this.#due.fetchMs = Math.min(this.#due.fetchMs, atMs)
    this.#session.wake()
  }

  // ------------------------------------------------------------ the schedule

  async #scheduleTasksAfterLogin({
    waiting,
    contactTokens,
    lastPosition,
  }: LoginAnswer): Promise<void> {
    if (waiting === 0 && lastPosition !== undefined) this.#position?.recordEmptyAt(lastPosition)
    this.#isEmpty &&= waiting === 0
    this.#due.fetchMs = 0
    // At the start of a run, the nodes have just reported the time. By a later login the computer may have slept, or
    // its clock been set, so a ping asks for the time again after the more urgent work.
    const isFirst = this.#readAtMs === undefined
    this.#clockOffsetMs = isFirst ? this.#deps.context.federation.timeMs - this.#nowMs : undefined
    this.#isRead = false
    this.#loggedInAtMs = this.#nowMs
    this.#due.pingMs = this.#nowMs + (isFirst ? this.#deps.timings.pingMs : 0)
    // The node may have lost our push token, or may have had it for so long that it is about to expire.
    this.#due.pushMs = this.#nowMs
    await this.#contactTokens.handleLogin(this.#nowMs, contactTokens)
  }

  async #runDueTasks(): Promise<void> {
    for (;;) {
      const nowMs = this.#nowMs
      const renewMs = this.#session.renewAtMs
      const { acknowledgeMs, fetchMs, supplyMs, pingMs, pushMs } = this.#due
      if (nowMs >= renewMs) return
      // The task that has been due longest runs first, so that a flood of one kind cannot starve the others.
      const firstMs = Math.min(acknowledgeMs, fetchMs, supplyMs, pingMs, pushMs)
      if (nowMs < firstMs) await this.#session.sleepUnlessWoken(Math.min(renewMs, firstMs) - nowMs)
      else if (firstMs === fetchMs) await this.#fetchAndAcknowledgeAll()
      else if (firstMs === acknowledgeMs) await this.#reader.acknowledgeBatch()
      else if (firstMs === supplyMs) await this.#publishKeyPackages()
      else if (firstMs === pushMs) await this.#publishPushSetting()
      else await this.#ping()
    }
  }

  // ------------------------------------------------------------ requests

  /**
   * Sends a request to the home node, and postpones the next ping.
   * @param check Throws `misbehaviour` if the answer is invalid.
   */
  async #requestAndPostponePing<Body extends RequestBody>(
    request: Body,
    check: (answer: AnswerTo<Body>, address: string) => void = () => {},
    deadline: Deadline = this.#session.requestDeadline(),
  ): Promise<AnswerTo<Body>> {
    const { context, timings } = this.#deps
    const { federation } = context
    const nodeKey = this.node
    const answer = await federation.withMemberNode({ nodeKey }, deadline, async (node, share) => {
      const { body } = await federation.ask(node.address, request, share)
      check(body, node.address)
      return body
    })
    // Until a ping has told the time, no read can be recorded. So a busy mailbox must not postpone that ping for ever.
    const lacksTime = this.#clockOffsetMs === undefined && request.kind !== 'ping'
    this.#due.pingMs = (lacksTime ? this.#loggedInAtMs : this.#nowMs) + timings.pingMs
    return answer
  }

  async #ping(): Promise<void> {
    this.#pingedAtMs = this.#nowMs
    const { sessionSeconds, timeMs } = await this.#requestAndPostponePing(
      { kind: 'ping' },
      undefined,
      this.#session.shortDeadline(),
    )
    this.#clockOffsetMs = timeMs - this.#nowMs
    await this.#reportMailboxReadTime()
    this.#session.noteRemainingSeconds(sessionSeconds)
  }

  async #publishKeyPackages(): Promise<void> {
    this.#due.supplyMs = this.#nowMs + this.#deps.timings.supplyMs
    await this.#published.replenishIfLow(
      async (body) => (await this.#requestAndPostponePing(body)).available,
    )
    if (this.#hasKeyPackages) return
    this.#hasKeyPackages = true
    this.#deps.onChange()
  }

  async #publishPushSetting(): Promise<void> {
    this.#due.pushMs = never
    const { context, ring, onChange } = this.#deps
    const setting = ring()
    if (setting === undefined) return
    const deadline = this.#session.requestDeadline()
    const isEnabled = await publishPushToken(context.federation, this.node, setting, deadline)
    if (setting !== ring()) return
    this.#isPushEnabled = isEnabled
    onChange()
  }

  #publishContactTokens(): Promise<void> {
    const { federation } = this.#deps.context
    const ask: ExchangeTokens = (tokens) =>
      federation.withMemberNode(
        { nodeKey: this.node },
        this.#session.requestDeadline(),
        async (node, share) => {
          if (!node.supportsContactTokens) return undefined
          return (
            await federation.ask(node.address, { kind: 'contact-words', words: tokens }, share)
          ).body
        },
      )
    return this.#contactTokens.syncWithNode(this.#nowMs, ask)
  }

  /** Fetches the envelopes in the mailbox page by page, and acknowledges them. */
  async #fetchAndAcknowledgeAll(): Promise<void> {
    this.#fetchedAtMs = this.#nowMs
    this.#due.fetchMs = this.#nowMs + this.#deps.timings.fetchMs
    try {
      await this.#waiters.runFetchForWaiters(async () => {
        const isEmpty = this.#isEmpty
        this.#isEmpty = false
        const startedAtMs = isEmpty ? this.#loginStartedAtMs : certainTimeMs(this.#deps.context)
        const { taken, rejected, isMore } = await this.#reader.fetchAndAcknowledge(isEmpty)
        if (!isMore && rejected === 0) {
          this.#isRead = true
          this.#emptiedAtMs = startedAtMs
        }
        await this.#reportMailboxReadTime()
        // Key packages are published before the fetch resolves, so that a client that fetches and exits can be
        // contacted by strangers afterwards.
        if (this.#due.supplyMs <= this.#nowMs) await this.#publishKeyPackages()
        if (this.#contactTokens.isUrgent) await this.#publishContactTokens()
        this.#session.noteWorking()
        if (rejected > 0) this.scheduleFetchAfterRejection()
        else this.#rejections = 0
        if (isMore && taken > 0) this.scheduleFetch()
        return taken
      })
      if (this.#contactTokens.isSyncDue(this.#nowMs)) await this.#publishContactTokens()
    } catch (error) {
      this.#due.fetchMs = 0
      throw error
    }
  }

  async #reportMailboxReadTime(): Promise<void> {
    const { timings, onRead } = this.#deps
    if (!this.#isRead || this.#clockOffsetMs === undefined) return
    if (this.#nowMs < this.#reportedReadMs + timings.readMs) return
    this.#reportedReadMs = this.#nowMs
    this.#readAtMs = this.#nowMs + this.#clockOffsetMs
    try {
      await onRead(this.node, this.#readAtMs, this.#emptiedAtMs)
      await this.#position?.save()
    } catch (error) {
      // A failure of the store is reported when the next envelope is processed.
      if (!(error instanceof ClientError)) throw error
    }
  }

  /** Sends the last acknowledgements before closing, so that the next run need not process those envelopes again. */
  async #flushAcknowledgements(): Promise<void> {
    const { context, timings } = this.#deps
    const isLive = this.#session.state.state === 'live' && !context.closed.aborted
    if (!isLive || this.#reader.pendingAcknowledgements === 0) return
    try {
      await this.#reader.acknowledgeBatch(
        deadlineIn(context.clock, timings.closeMs, context.closed),
      )
    } catch (error) {
      // Processing is idempotent: the next run fetches these envelopes again and recognises them.
      if (!(error instanceof ClientError)) throw error
    }
  }
}
