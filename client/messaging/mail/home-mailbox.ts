import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'
import type { RingPlace } from '../../../proto/requests/push.js'
import type { RequestBody } from '../../../proto/requests/requests.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../../core/context.js'
import {
  backgroundDeadline,
  type Deadline,
  deadlineIn,
  remainingMs,
  resultWithinTimeout,
} from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { findNewAddress } from '../../core/nodes/discover-members.js'
import type { AnswerTo, IntroducedNode } from '../../core/nodes/verified-answers.js'
import { isNodeUnresponsive, isRefusedFor } from '../../core/requests/failures.js'
import { loginAtNode } from '../../core/requests/sessions.js'
import { FetchWaiters } from './fetch-waiters.js'
import type { IncomingEnvelopes } from './incoming-envelopes.js'
import type { HomeState, KeyPackageSupply, MailboxOptions } from './mail.js'
import { MailboxReader } from './mailbox-reader.js'
import { type ExchangeTokens, PublishedContactTokens } from './published-contact-tokens.js'
import { PublishedKeyPackages } from './published-key-packages.js'
import {
  type MailboxTimings,
  sessionMsMax,
  sessionMsMin,
  sessionRenewalFraction,
} from './timings.js'

export interface HomeMailboxDeps {
  readonly context: Context
  readonly name: string
  readonly device: Signer
  readonly keyPackages: KeyPackageSupply
  readonly words: MailboxOptions['words']
  /** Whether the name had never listed another device when the mailbox was opened. */
  readonly isOnlyDevice: boolean
  readonly incoming: IncomingEnvelopes
  readonly timings: MailboxTimings
  readonly onChange: () => void
  readonly onRead: NonNullable<MailboxOptions['onRead']>
  /** Returns the push setting, or undefined if the application has not set one. */
  readonly ring: () => PushSetting | undefined
}

/** The push setting of this device. `place` is the push target, and undefined turns push notifications off. */
export interface PushSetting {
  readonly place: RingPlace | undefined
}

/** The time at which each task is next due, by the monotonic clock. */
interface DueTimes {
  renewMs: number
  acknowledgeMs: number
  fetchMs: number
  supplyMs: number
  pingMs: number
  ringMs: number
}

const never = Number.POSITIVE_INFINITY

export class HomeMailbox {
  readonly node: Uint8Array
  readonly #deps: HomeMailboxDeps
  readonly #stop = new AbortController()
  readonly #published: PublishedKeyPackages
  readonly #contactTokens: PublishedContactTokens
  readonly #reader: MailboxReader
  readonly #waiters = new FetchWaiters()
  readonly #ended: Promise<void>
  #state: HomeState
  #due: DueTimes = {
    renewMs: 0,
    acknowledgeMs: never,
    fetchMs: 0,
    supplyMs: 0,
    pingMs: 0,
    ringMs: never,
  }
  #fetchedAtMs = Number.NEGATIVE_INFINITY
  #pingedAtMs = Number.NEGATIVE_INFINITY
  #wake = () => {}
  #failures = 0
  /** When the home node stopped answering. */
  #silentSinceMs: number | undefined
  #addressLookupAtMs = -never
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

  constructor(node: Uint8Array, deps: HomeMailboxDeps) {
    this.node = node
    this.#deps = deps
    this.#published = new PublishedKeyPackages(node, deps.keyPackages, deps.context.clock)
    this.#contactTokens = new PublishedContactTokens(deps.words, node, deps.timings.wordsMs)
    this.#reader = new MailboxReader({
      incoming: deps.incoming,
      fetch: (request, check, isFirstPage) =>
        this.#requestAndPostponePing(
          request,
          check,
          isFirstPage ? this.#shortDeadline() : this.#requestDeadline(),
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
    this.#state = { node, state: 'connecting', reason: undefined }
    this.#ended = this.#runSessionsUntilClosed()
    // `close` rethrows the error.
    this.#ended.catch(() => {})
  }

  get state(): HomeState {
    const waiting = this.#reader.waiting > 0 && { waiting: this.#reader.waiting }
    const read = this.#readAtMs !== undefined && { readAtMs: this.#readAtMs }
    const rung = this.#isPushEnabled && { isRung: true }
    return { ...this.#state, isSupplied: this.#hasKeyPackages, ...waiting, ...read, ...rung }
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
    this.#wake()
  }

  /** Schedules an update at the home node after the push target was changed or turned off. */
  onPushTargetChanged(): void {
    this.#isPushEnabled = false
    this.#due.ringMs = this.#nowMs
    this.#wake()
  }

  /** Acknowledges a pushed envelope. A home node that does not have the envelope ignores the acknowledgement. */
  acknowledgePushedEnvelope(messageId: Uint8Array, isNew: boolean): void {
    // After the next login the envelope is fetched again, recognised as a duplicate, and acknowledged.
    if (this.#state.state !== 'live') return
    this.#reader.queueAcknowledgement(messageId, isNew)
    const { acknowledgeMs, acknowledgedAtOnce } = this.#deps.timings
    const delayMs = this.#reader.pendingAcknowledgements >= acknowledgedAtOnce ? 0 : acknowledgeMs
    this.#due.acknowledgeMs = Math.min(this.#due.acknowledgeMs, this.#nowMs + delayMs)
    this.#wake()
  }

  /**
   * Fetches now, and logs in first if necessary.
   * @returns The number of accepted envelopes.
   * @throws ClientError
   */
  async fetch(): Promise<number> {
    if (this.#stop.signal.aborted) throw closedError()
    const taken = this.#waiters.waitForFetchedCount(this.#nowMs)
    this.#fetchNoLaterThan(0)
    return taken
  }

  /**
   * Ends the session and waits for its loop to stop.
   * @throws any error that ended the loop, unless it is a ClientError
   */
  async close(): Promise<void> {
    this.#stop.abort()
    await this.#ended
  }

  get #nowMs(): number {
    return this.#deps.context.clock.elapsedMs()
  }

  #requestDeadline(timeoutMs = this.#deps.timings.requestMs): Deadline {
    return backgroundDeadline(this.#deps.context.clock, timeoutMs, this.#stop.signal)
  }

  /**
   * Returns a short deadline for a request that a live node answers at once, since a caller may be waiting and other
   * home nodes may work. The timeout doubles with each failure, because the network may be slow.
   */
  #shortDeadline(): Deadline {
    const { context, timings } = this.#deps
    const soonMs = remainingMs(context.federation.quickRequestDeadline(this.#requestDeadline()))
    return this.#requestDeadline(Math.min(timings.requestMs, soonMs * 2 ** this.#failures))
  }

  #fetchNoLaterThan(atMs: number): void {
    this.#isEmpty = false
    this.#due.fetchMs = Math.min(this.#due.fetchMs, atMs)
    this.#wake()
  }

  #setState(state: HomeState['state'], reason?: string): void {
    if (this.#state.state === state && this.#state.reason === reason) return
    this.#state = { node: this.node, state, reason }
    this.#deps.onChange()
  }

  // ------------------------------------------------------------ the session loop

  async #runSessionsUntilClosed(): Promise<void> {
    try {
      for (;;) {
        const failure = await this.#runSession()
        if (failure !== undefined) await this.#backOff(failure)
      }
    } catch (error) {
      this.#waiters.failAll(error instanceof ClientError ? closedError() : error)
      if (!(error instanceof ClientError)) {
        this.#setState('refused', 'Something failed on this device.')
        throw error
      }
    }
    await this.#flushAcknowledgements()
  }

  /** Logs in and works until the session is due for renewal. Returns the error that ended the session early, if any. */
  async #runSession(): Promise<ClientError | undefined> {
    try {
      await this.#login()
      await this.#runDueTasks()
      return undefined
    } catch (error) {
      if (error instanceof ClientError && !isAbortedOrClosed(error)) return error
      throw error
    }
  }

  async #login(): Promise<void> {
    const { context, name, device } = this.#deps
    // The node may just be slower than the others. While no caller waits, a long timeout can find that out.
    const isPatient = this.#failures > 0 && this.#waiters.isEmpty
    this.#waiters.onLoginStarted(this.#nowMs, isPatient)
    const { federation } = context
    const deadline = this.#shortDeadline()
    if (federation.addressOf(this.node) === undefined) {
      await findNewAddress(federation, this.node, deadline)
    }
    const tokens = await this.#contactTokens.tokensForLogin(this.#deps.isOnlyDevice)
    const { sessionSeconds, waiting, contactTokens } = await federation.withMemberNode(
      { nodeKey: this.node },
      deadline,
      (node, share) => {
        // After a failure, only a real fetch shows that the session works.
        this.#isEmpty = this.#failures === 0
        return loginAtNode(context, node, name, device, share, tokens)
      },
      { isPatient },
    )
    this.#isEmpty &&= waiting === 0
    const sessionMs = Math.min(sessionMsMax, sessionSeconds * 1_000)
    this.#due.renewMs = this.#nowMs + Math.max(sessionMsMin, sessionMs * sessionRenewalFraction)
    this.#due.fetchMs = 0
    // At the start of a run, the nodes have just reported the time. By a later login the computer may have slept, or
    // its clock been set, so a ping asks for the time again after the more urgent work.
    const isFirst = this.#readAtMs === undefined
    this.#clockOffsetMs = isFirst ? federation.timeMs - this.#nowMs : undefined
    this.#isRead = false
    this.#due.pingMs = this.#nowMs + (isFirst ? this.#deps.timings.pingMs : 0)
    // The node may have lost our push token, or may have had it for so long that it is about to expire.
    this.#due.ringMs = this.#nowMs
    await this.#contactTokens.handleLogin(this.#nowMs, contactTokens)
    this.#waiters.onLoginSucceeded()
    this.#setState('live')
  }

  async #runDueTasks(): Promise<void> {
    for (;;) {
      const nowMs = this.#nowMs
      const { renewMs, acknowledgeMs, fetchMs, supplyMs, pingMs, ringMs } = this.#due
      if (nowMs >= renewMs) return
      // The task that has been due longest runs first, so that a flood of one kind cannot starve the others.
      const firstMs = Math.min(acknowledgeMs, fetchMs, supplyMs, pingMs, ringMs)
      if (nowMs < firstMs) await this.#sleepUnlessRescheduled(Math.min(renewMs, firstMs) - nowMs)
      else if (firstMs === fetchMs) await this.#fetchAndAcknowledgeAll()
      else if (firstMs === acknowledgeMs) await this.#reader.acknowledgeBatch()
      else if (firstMs === supplyMs) await this.#publishKeyPackages()
      else if (firstMs === ringMs) await this.#publishPushToken()
      else await this.#ping()
    }
  }

  /**
   * Sleeps for `delayMs`, or until a task is rescheduled to an earlier time.
   * @throws ClientError `aborted`
   */
  async #sleepUnlessRescheduled(delayMs: number): Promise<void> {
    const woken = new Promise<true>((resolve) => {
      this.#wake = () => resolve(true)
    })
    const { clock } = this.#deps.context
    await resultWithinTimeout(woken, delayMs, { clock, signal: this.#stop.signal })
  }

  /** Waits before the next login, with exponential backoff. A call of `fetch` ends the wait. */
  async #backOff(failure: ClientError): Promise<void> {
    const { context, timings } = this.#deps
    this.#reader.reportMissing()
    const isForgotten = isRefusedFor(failure, 'no-session')
    // The node has restarted, so the login is repeated at once. If it keeps forgetting the session, that counts as an
    // ordinary failure.
    if (isForgotten && this.#failures === 0) {
      this.#failures += 1
      this.#setState('connecting', failure.message)
      return
    }
    const isRefused = failure.code === 'refused' || failure.code === 'misbehaviour'
    this.#setState(isRefused ? 'refused' : 'unreachable', failure.message)
    this.#waiters.rejectAffectedWaiters(failure, this.#nowMs)
    this.#silentSinceMs = isNodeUnresponsive(failure)
      ? (this.#silentSinceMs ?? this.#nowMs)
      : undefined
    const isBrief = this.#nowMs < (this.#silentSinceMs ?? -never) + timings.briefMs
    const longestMs = isBrief ? timings.briefBackoffMsMax : timings.backoffMsMax
    const delayMs = retryDelayMs(this.#failures, { firstMs: timings.backoffMs, longestMs })
    this.#failures += 1
    if (
      isNodeUnresponsive(failure) &&
      this.#nowMs >= this.#addressLookupAtMs + timings.backoffMsMax
    ) {
      this.#addressLookupAtMs = this.#nowMs
      await this.#refreshHomeNodeAddress()
    }
    const untilMs = this.#nowMs + delayMs * (0.8 + (0.4 * (context.random(1)[0] ?? 0)) / 255)
    while (this.#nowMs < untilMs && this.#waiters.isEmpty) {
      await this.#sleepUnlessRescheduled(untilMs - this.#nowMs)
    }
  }

  /** Looks up the home node's address again, since it may have come back at another one. */
  async #refreshHomeNodeAddress(): Promise<void> {
    const { federation } = this.#deps.context
    await findNewAddress(
      federation,
      this.node,
      federation.deadlineShareForNode(this.#requestDeadline()),
    )
  }

  // ------------------------------------------------------------ requests

  /**
   * Sends a request to the home node, and postpones the next ping.
   * @param check Throws `misbehaviour` if the answer is invalid.
   */
  async #requestAndPostponePing<Body extends RequestBody>(
    request: Body,
    check: (answer: AnswerTo<Body>, address: string) => void = () => {},
    deadline: Deadline = this.#requestDeadline(),
  ): Promise<AnswerTo<Body>> {
    const { context, timings } = this.#deps
    const { federation } = context
    const nodeKey = this.node
    const answer = await federation.withMemberNode({ nodeKey }, deadline, async (node, share) => {
      const { body } = await federation.ask(node.address, request, share)
      check(body, node.address)
      return body
    })
    this.#due.pingMs = this.#nowMs + timings.pingMs
    return answer
  }

  async #ping(): Promise<void> {
    this.#pingedAtMs = this.#nowMs
    const { sessionSeconds, timeMs } = await this.#requestAndPostponePing(
      { kind: 'ping' },
      undefined,
      this.#shortDeadline(),
    )
    this.#clockOffsetMs = timeMs - this.#nowMs
    await this.#reportMailboxReadTime()
    // The node reports the remaining time of the session, which may be less than it promised at the login.
    if (sessionSeconds === 0) throw noSessionError()
    const leftMs = Math.min(sessionMsMax, sessionSeconds * 1_000)
    this.#due.renewMs = Math.min(this.#due.renewMs, this.#nowMs + leftMs * sessionRenewalFraction)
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

  async #publishPushToken(): Promise<void> {
    this.#due.ringMs = never
    const setting = this.#deps.ring()
    if (setting === undefined) return
    const { federation } = this.#deps.context
    const { place: target } = setting
    const leave = async ({ address, hasRings }: IntroducedNode, share: Deadline) => {
      if (hasRings)
        await federation.ask(address, { kind: 'leave-ring-number', place: target }, share)
      return hasRings
    }
    const leaving = federation.withMemberNode(
      { nodeKey: this.node },
      this.#requestDeadline(),
      leave,
    )
    const isAccepted = await leaving.catch((error: unknown) => {
      // A refusal only disables push notifications. The session continues.
      const isRefused = error instanceof ClientError && error.code === 'refused'
      if (isRefused && !isRefusedFor(error, 'no-session')) return false
      throw error
    })
    if (setting !== this.#deps.ring()) return
    this.#isPushEnabled = isAccepted && target !== undefined
    this.#deps.onChange()
  }

  #publishContactTokens(): Promise<void> {
    const { federation } = this.#deps.context
    const ask: ExchangeTokens = (tokens) =>
      federation.withMemberNode(
        { nodeKey: this.node },
        this.#requestDeadline(),
        async (node, share) => {
          if (!node.knowsWords) return undefined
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
        const { taken, rejected, isMore } = await this.#reader.fetchAndAcknowledge(isEmpty)
        this.#isRead ||= !isMore && rejected === 0
        await this.#reportMailboxReadTime()
        // Key packages are published before the fetch resolves, so that a client that fetches and exits can be
        // contacted by strangers afterwards.
        if (this.#due.supplyMs <= this.#nowMs) await this.#publishKeyPackages()
        if (this.#contactTokens.isUrgent) await this.#publishContactTokens()
        // The fetch has shown that the session works.
        this.#failures = 0
        this.#silentSinceMs = undefined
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
      await onRead(this.node, this.#readAtMs)
    } catch (error) {
      // A failure of the store is reported when the next envelope is processed.
      if (!(error instanceof ClientError)) throw error
    }
  }

  /** Sends the last acknowledgements before closing, so that the next run need not process those envelopes again. */
  async #flushAcknowledgements(): Promise<void> {
    const { context, timings } = this.#deps
    const isLive = this.#state.state === 'live' && !context.closed.aborted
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

function isAbortedOrClosed({ code }: ClientError): boolean {
  return code === 'aborted' || code === 'closed'
}

function closedError(): ClientError {
  return new ClientError('closed', 'The mailbox is closed.')
}

function noSessionError(): ClientError {
  const sentence = 'The node has forgotten this session.'
  const refusal = { code: 'no-session', sentence, retry: false, retryAfterMs: 0 } as const
  return new ClientError('refused', sentence, { refusal })
}
