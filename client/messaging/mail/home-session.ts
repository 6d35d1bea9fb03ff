/** Keeps this device logged in at one home node: logs in, renews the session, and backs off after failures. */

import { retryDelayMs } from '../../../proto/basics/exponential-delay.js'
import { suspendedRefusalCode } from '../../../proto/orders/refusal.js'
import type { Signer } from '../../../proto/signatures/signatures.js'
import type { Context } from '../../core/context.js'
import {
  backgroundDeadline,
  type Deadline,
  remainingMs,
  resultWithinTimeout,
  sleep,
} from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import { suspendedError } from '../../core/names/known-suspensions.js'
import type { Suspension } from '../../core/names/suspension.js'
import { findNewAddress } from '../../core/nodes/discover-members.js'
import { randomBetween } from '../../core/random-between.js'
import { isNodeUnresponsive, isRefusedFor } from '../../core/requests/failures.js'
import { loginAtNode } from '../../core/requests/sessions.js'
import type { FetchWaiters } from './fetch-waiters.js'
import type { HomeState } from './mail.js'
import {
  laggingNodeDelaysMs,
  type MailboxTimings,
  sessionMsMax,
  sessionMsMin,
  sessionRenewalFraction,
} from './timings.js'

export interface HomeSessionDeps {
  readonly context: Context
  readonly name: string
  readonly device: Signer
  readonly timings: MailboxTimings
  /** Whether the name changed so recently that the home node may not have received the change yet. */
  readonly isNameChangeRecent: () => boolean
  /** Looks our name up, because a home node says that it is suspended. It does not reject if the lookup fails. */
  readonly checkSuspension: () => Promise<void>
  /** The calls that wait for a fetch. They shorten timeouts and pauses, and are rejected when the session fails. */
  readonly waiters: FetchWaiters
  readonly onChange: () => void
}

export type LoginAnswer = Awaited<ReturnType<typeof loginAtNode>>

/** The work that runs in a session. */
export interface SessionWork {
  /** Returns the contact tokens to send with a login. */
  tokensForLogin(): Promise<Parameters<typeof loginAtNode>[5]>
  /** Called before each login request. */
  onLoginAttempt(attempt: { readonly isAfterFailure: boolean }): void
  /** Called after each login, before the session is reported as `live`. */
  onLoggedIn(answer: LoginAnswer): Promise<void>
  /** Resolves when `renewAtMs` has come. A ClientError ends the session, which logs in again after a pause. */
  runUntilRenewal(): Promise<void>
  /** Called when a login or a session has failed. */
  onFailure(): void
  /** Called once after `close`, while the node still knows the session. */
  onClosed(): Promise<void>
}

const never = Number.POSITIVE_INFINITY

export class HomeSession {
  readonly #node: Uint8Array
  readonly #deps: HomeSessionDeps
  readonly #work: SessionWork
  readonly #stop = new AbortController()
  #ended: Promise<void> | undefined
  #state: HomeState
  #renewAtMs = 0
  #wake = () => {}
  #failures = 0
  /** When the home node stopped answering. */
  #silentSinceMs: number | undefined
  #addressLookups = 0
  #addressLookupDueMs = -never
  /** Whether a probe was answered since the session last worked. */
  #hasAnsweredProbe = false
  /** Whether the current backoff should end, because a login may succeed now. */
  #shouldRetry = false

  constructor(node: Uint8Array, deps: HomeSessionDeps, work: SessionWork) {
    this.#node = node
    this.#deps = deps
    this.#work = work
    this.#state = { node, state: 'connecting', reason: undefined }
  }

  get state(): HomeState {
    return this.#state
  }

  /** The time of the next login, by the monotonic clock. */
  get renewAtMs(): number {
    return this.#renewAtMs
  }

  start(): void {
    this.#ended = this.#runSessionsUntilClosed()
    // `close` rethrows the error.
    this.#ended.catch(() => {})
  }

  /**
   * Ends the session and waits for its loop to stop.
   * @throws any error that ended the loop, unless it is a ClientError
   */
  async close(): Promise<void> {
    this.#stop.abort()
    await this.#ended
  }

  /** @throws ClientError `closed` if `close` has been called */
  assertOpen(): void {
    if (this.#stop.signal.aborted) throw closedError()
  }

  /** Ends the current `sleepUnlessWoken`. */
  wake(): void {
    this.#wake()
  }

  /** Ends the session or the pause, because our name was suspended or its suspension was lifted. */
  onSuspensionChanged(): void {
    this.#loginAgain()
  }

  /** Logs in again at once, because the node may no longer have a working route to us. */
  onReconnected(): void {
    this.#failures = 0
    if (this.#state.state === 'live') this.#setState('connecting')
    this.#loginAgain()
  }

  #loginAgain(): void {
    this.#renewAtMs = Math.min(this.#renewAtMs, this.#nowMs)
    this.#shouldRetry = true
    this.wake()
  }

  /** Resets the backoff, because a request has shown that the session works. */
  noteWorking(): void {
    this.#failures = 0
    this.#silentSinceMs = undefined
    this.#addressLookups = 0
    this.#addressLookupDueMs = Math.min(
      this.#addressLookupDueMs,
      this.#nowMs + this.#deps.timings.backoffMsMax,
    )
    this.#hasAnsweredProbe = false
  }

  /**
   * Records the remaining time that the node reports, which may be less than it promised at the login.
   * @throws ClientError `refused` if the node has forgotten the session
   */
  noteRemainingSeconds(sessionSeconds: number): void {
    if (sessionSeconds === 0) throw noSessionError()
    const leftMs = Math.min(sessionMsMax, sessionSeconds * 1_000)
    this.#renewAtMs = Math.min(this.#renewAtMs, this.#nowMs + leftMs * sessionRenewalFraction)
  }

  requestDeadline(timeoutMs = this.#deps.timings.requestMs): Deadline {
    return backgroundDeadline(this.#deps.context.clock, timeoutMs, this.#stop.signal)
  }

  /**
   * Returns a short deadline for a request that a live node answers at once, since a caller may be waiting and other
   * home nodes may work. The timeout doubles with each failure, because the network may be slow.
   */
  shortDeadline(): Deadline {
    const { context, timings } = this.#deps
    const soonMs = remainingMs(context.federation.quickRequestDeadline(this.requestDeadline()))
    return this.requestDeadline(Math.min(timings.requestMs, soonMs * 2 ** this.#failures))
  }

  /**
   * Sleeps for `delayMs`, or until `wake` is called.
   * @throws ClientError `aborted`
   */
  async sleepUnlessWoken(delayMs: number): Promise<void> {
    const woken = new Promise<true>((resolve) => {
      this.#wake = () => resolve(true)
    })
    const { clock } = this.#deps.context
    await resultWithinTimeout(woken, delayMs, { clock, signal: this.#stop.signal })
  }

  get #nowMs(): number {
    return this.#deps.context.clock.elapsedMs()
  }

  #setState(state: HomeState['state'], reason?: string): void {
    if (this.#state.state === state && this.#state.reason === reason) return
    this.#state = { node: this.#node, state, reason }
    this.#deps.onChange()
  }

  async #runSessionsUntilClosed(): Promise<void> {
    try {
      for (;;) {
        await this.#waitWhileSuspended()
        const failure = await this.#runSession()
        if (isRefusedFor(failure, suspendedRefusalCode)) await this.#deps.checkSuspension()
        if (failure !== undefined && this.#suspension === undefined) await this.#backOff(failure)
      }
    } catch (error) {
      this.#deps.waiters.failAll(error instanceof ClientError ? closedError() : error)
      if (!(error instanceof ClientError)) {
        this.#setState('refused', 'Something failed on this device.')
        throw error
      }
    }
    await this.#work.onClosed()
  }

  get #suspension(): Suspension | undefined {
    return this.#deps.context.suspensions.of(this.#deps.name)
  }

  /** Sends no request while our name is suspended. The mailbox's regular lookup of the name finds the lift. */
  async #waitWhileSuspended(): Promise<void> {
    const { name, waiters, onChange, timings } = this.#deps
    for (let suspension = this.#suspension; suspension; suspension = this.#suspension) {
      const error = suspendedError(name, suspension, { isOwn: true })
      waiters.failAll(error)
      if (this.#state.suspension?.sinceMs !== suspension.sinceMs) {
        this.#work.onFailure()
        this.#state = { node: this.#node, state: 'refused', reason: error.message, suspension }
        onChange()
      }
      // A listener may have called `fetch`, which adds a waiter before this sleep can be woken.
      if (waiters.isEmpty) await this.sleepUnlessWoken(timings.backoffMsMax)
    }
    if (this.#state.suspension !== undefined) this.#setState('connecting')
  }

  /** Logs in and works until the session is due for renewal. Returns the error that ended the session early, if any. */
  async #runSession(): Promise<ClientError | undefined> {
    try {
      await this.#loginWhenNodeKnowsDevice()
      await this.#work.runUntilRenewal()
      return undefined
    } catch (error) {
      if (error instanceof ClientError && !isAbortedOrClosed(error)) return error
      throw error
    }
  }

  /** A client can be faster than the gossip that brings its new registration to the home node, so it retries briefly. */
  async #loginWhenNodeKnowsDevice(): Promise<void> {
    for (const delayMs of this.#renewAtMs === 0 ? laggingNodeDelaysMs : []) {
      try {
        return await this.#login()
      } catch (error) {
        const isUnknown = isRefusedFor(error, 'unknown-name', 'unknown-device')
        if (!isUnknown || !this.#deps.isNameChangeRecent()) throw error
      }
      await sleep(delayMs, { clock: this.#deps.context.clock, signal: this.#stop.signal })
    }
    return this.#login()
  }

  async #login(): Promise<void> {
    const { context, name, device } = this.#deps
    this.#shouldRetry = false
    // The node may just be slower than the others. While no caller waits, a long timeout can find that out.
    const isPatient = this.#failures > 0 && this.#deps.waiters.isEmpty
    this.#deps.waiters.onLoginStarted(this.#nowMs, isPatient)
    const { federation } = context
    const deadline = this.shortDeadline()
    if (federation.addressOf(this.#node) === undefined) {
      await findNewAddress(federation, this.#node, deadline)
    }
    const tokens = await this.#work.tokensForLogin()
    const answer = await federation.withMemberNode(
      { nodeKey: this.#node },
      deadline,
      (node, share) => {
        this.#work.onLoginAttempt({ isAfterFailure: this.#failures > 0 })
        return loginAtNode(context, node, name, device, share, tokens, { wantsPosition: true })
      },
      { isPatient },
    )
    const sessionMs = Math.min(sessionMsMax, answer.sessionSeconds * 1_000)
    this.#renewAtMs = this.#nowMs + Math.max(sessionMsMin, sessionMs * sessionRenewalFraction)
    await this.#work.onLoggedIn(answer)
    this.#deps.waiters.onLoginSucceeded()
    this.#setState('live')
  }

  /** Waits before the next login, with exponential backoff. A call of `fetch` ends the wait. */
  async #backOff(failure: ClientError): Promise<void> {
    this.#work.onFailure()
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
    this.#deps.waiters.rejectAffectedWaiters(failure, this.#nowMs)
    this.#silentSinceMs = isNodeUnresponsive(failure)
      ? (this.#silentSinceMs ?? this.#nowMs)
      : undefined
    if (!isNodeUnresponsive(failure)) return this.#pause(this.#nextPauseMs())
    // A node that answers only probes must not get one login after another.
    if (this.#hasAnsweredProbe) await this.#pause(this.#nextPauseMs())
    do {
      await this.#probeDuringPause(this.#nextPauseMs())
    } while (this.#isBackingOff)
  }

  get #isBackingOff(): boolean {
    return !this.#shouldRetry && this.#deps.waiters.isEmpty
  }

  /** Counts a failure, and returns the pause that follows it. */
  #nextPauseMs(): number {
    const { context, timings } = this.#deps
    const isBrief = this.#nowMs < (this.#silentSinceMs ?? -never) + timings.briefMs
    const longestMs = isBrief ? timings.briefBackoffMsMax : timings.backoffMsMax
    const delayMs = retryDelayMs(this.#failures++, { firstMs: timings.backoffMs, longestMs })
    return delayMs * randomBetween(0.85, 1, context.random)
  }

  async #pause(delayMs: number): Promise<void> {
    const endMs = this.#nowMs + delayMs
    while (this.#nowMs < endMs && this.#isBackingOff)
      await this.sleepUnlessWoken(endMs - this.#nowMs)
  }

  /**
   * Sends one ping, whose answer ends the backoff. The gateway of a stopped node keeps the ping, so the answer comes as
   * soon as the node is back, however long the pause is.
   */
  async #probeDuringPause(delayMs: number): Promise<void> {
    const { federation } = this.#deps.context
    const address = federation.addressOf(this.#node)
    const ended = new AbortController()
    const onAnswer = (): void => {
      this.#hasAnsweredProbe = true
      this.#loginAgain()
    }
    if (address !== undefined && this.#isBackingOff) {
      const deadline = { ...this.requestDeadline(this.#deps.timings.briefMs), signal: ended.signal }
      federation
        .ask(address, { kind: 'ping' }, deadline, { isProbe: true })
        .then(onAnswer, () => {})
    }
    const search = this.#searchAddressIfDue()
    await this.#pause(delayMs).finally(() => ended.abort())
    // The next login decides the call of a waiter, so it should use the result.
    if (!this.#shouldRetry) await search
  }

  /** Looks up the home node's address again, since it may have come back at another one. It never rejects. */
  async #searchAddressIfDue(): Promise<void> {
    const { context, timings } = this.#deps
    const { federation } = context
    if (this.#nowMs < this.#addressLookupDueMs) return
    // While all nodes are silent, the regular lookup of our name finds the first that is back.
    if (this.#addressLookups > 0 && !federation.hasOtherResponsiveNode([this.#node])) return
    const delays = { firstMs: timings.backoffMsMax, longestMs: timings.addressLookupMsMax }
    this.#addressLookupDueMs = this.#nowMs + retryDelayMs(this.#addressLookups++, delays)
    const deadline = federation.deadlineShareForNode(this.requestDeadline())
    if (await findNewAddress(federation, this.#node, deadline).catch(() => false))
      this.#loginAgain()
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
