/**
 * Matches requests with responses over a network that loses, duplicates and reorders messages. Each request has a
 * random id, and is retransmitted unchanged until its response arrives or its deadline passes. See
 * docs/protocol/requests.md, "Repeats".
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { requestIdBytes } from '../../../proto/limits.js'
import {
  encodeRequest,
  protocolVersion,
  type Request,
  type RequestBody,
  type ResponseBody,
} from '../../../proto/requests/requests.js'
import {
  CarrierError,
  type ClientTransport,
  type Frame,
  type SendOptions,
  type TransportEvents,
  type TransportState,
} from '../../mixnet/transport.js'
import {
  type Deadline,
  narrowDeadline,
  pauseAllowancesWithRequest,
  remainingMs,
  resultWithinDeadline,
  resultWithinTimeout,
  throwIfAborted,
} from '../deadlines.js'
import { ClientError, misbehaviour, shortAddress } from '../errors.js'
import { lateRequestsMax } from '../limits.js'
import type { Clock, OpenCarrier, RandomBytes } from '../ports.js'
import { randomBetween } from '../random-between.js'
import { NodeWaitStopwatch } from '../stopwatch.js'
import { classifyFrame } from './classify-frame.js'
import { createListeners } from './listeners.js'
import { blocksForUnknownSender, ReplyBlockBudget } from './reply-blocks.js'
import type { RoundTripEstimator } from './round-trips.js'

export interface NodeResponse {
  readonly requestId: Uint8Array
  readonly body: ResponseBody
}

export interface ExchangeOptions {
  readonly openCarrier: OpenCarrier
  readonly random: RandomBytes
  readonly clock: Clock
  /** The estimator of round-trip times. All exchanges of a client share it. */
  readonly roundTrips: RoundTripEstimator
  /** Called for an unsolicited message. It may come from a node, or from anyone who knows our address. */
  readonly onUnasked: (body: ResponseBody) => void
  /** Called for a frame that is not part of the request protocol. It may come from anyone. */
  readonly onForeign: (bytes: Uint8Array) => void
  readonly onRepeat: (address: string, attempt: number) => void
}

export interface AskOptions extends Pick<Request, 'wantsReason'> {
  /** Whether the request is one of many, which may start a burst of fast send slots. */
  readonly isBulk?: boolean | undefined
  /** Whether the request is sent only once, however long the deadline is. */
  readonly isProbe?: boolean
}

type Settle = (outcome: ResponseBody | ClientError) => void

interface LateRequest {
  readonly address: string
  readonly stopwatch: NodeWaitStopwatch
}

/**
 * Whether a request may start a burst of fast send slots: file chunks, and the first key packages of a new device, for
 * which its user is waiting.
 */
function mayStartSendBurst(body: RequestBody): boolean {
  if (body.kind === 'publish-key-packages')
    return body.lastResort !== undefined && body.packages.length > 0
  return isFileTransfer(body)
}

function isFileTransfer({ kind }: RequestBody): boolean {
  return kind === 'shelve' || kind === 'take-piece'
}

/** Owns one transport, and the requests on it that are waiting for a response. */
export class RequestExchange {
  readonly #options: ExchangeOptions
  readonly #waiting = new Map<string, { address: string; settle: Settle }>()
  /** The requests that timed out, by request id. */
  readonly #late = new Map<string, LateRequest>()
  readonly #replyBlocks = new ReplyBlockBudget()
  /** One listener for changes of the connection state for each request that the transport has not accepted yet. */
  readonly #queued = new Set<(state: TransportState) => void>()
  readonly #loggedInAt = new Set<string>()
  readonly #reconnections = createListeners<void>()
  #transport: ClientTransport | undefined
  #connections = 1
  #outage: string | undefined
  #closed = false

  /**
   * Opens the transport and returns an exchange on it.
   * @throws CarrierError if the mixnet cannot be reached
   */
  static async open(options: ExchangeOptions, signal: AbortSignal): Promise<RequestExchange> {
    const exchange = new RequestExchange(options)
    const events: TransportEvents = {
      onFrame: (frame) => exchange.#onFrame(frame),
      onState(state, reason) {
        const wasReconnecting = exchange.#outage !== undefined
        exchange.#outage =
          state === 'reconnecting' ? (reason ?? 'the gateway does not answer') : undefined
        for (const follow of exchange.#queued) follow(state)
        if (wasReconnecting && state === 'connected') {
          exchange.#connections++
          exchange.#replyBlocks.forgetRemainingBlocks()
          exchange.#reconnections.call()
        }
      },
      signal,
    }
    exchange.#transport = await options.openCarrier(events)
    return exchange
  }

  private constructor(options: ExchangeOptions) {
    this.#options = options
  }

  /** This client's mixnet address. */
  get address(): string {
    return this.#transport?.address ?? ''
  }

  get state(): TransportState {
    return this.#transport?.state ?? 'connecting'
  }

  /** Why the connection is down, while it is. */
  get outage(): string | undefined {
    return this.#outage
  }

  /** Implements `Context.onReconnected`. */
  readonly onReconnected: (listener: () => void) => () => void = this.#reconnections.add

  /** The timeouts that follow from the measured round-trip times. */
  get roundTrips(): Pick<RoundTripEstimator, 'doubtMs' | 'silenceMs'> {
    return this.#options.roundTrips
  }

  /**
   * Sends a request to one node, and retransmits the same bytes until the deadline. Late, duplicate and unmatched
   * responses are dropped.
   * @returns A response of the request's kind, or a refusal.
   * @throws ClientError `timeout`, `unreachable`, `misbehaviour` (an undecodable response, or one of another kind),
   *   `aborted`, `closed`
   */
  async ask(
    address: string,
    body: RequestBody,
    deadline: Deadline,
    { wantsReason, isBulk, isProbe = false }: AskOptions = {},
  ): Promise<NodeResponse> {
    if (this.#closed) throw closedError()
    const requestId = this.#options.random(requestIdBytes)
    const bytes = encodeRequest({ id: requestId, body, wantsReason })
    const key = bytesToHex(requestId)
    const answer = new Promise<ResponseBody>((resolve, reject) => {
      const settle: Settle = (outcome) =>
        outcome instanceof ClientError ? reject(outcome) : resolve(outcome)
      this.#waiting.set(key, { address, settle })
    })
    answer.catch(() => {})
    const withdrawal = new AbortController()
    const options = {
      signal: withdrawal.signal,
      isBulk: isBulk || mayStartSendBurst(body) || this.#isFirstLogin(address, body),
      isBackground: isFileTransfer(body),
    }
    const estimate = isProbe
      ? blocksForUnknownSender
      : this.#replyBlocks.reserveBlocksToAttach(address, body)
    const connection = this.#connections
    const blocks = (): number =>
      this.state === 'reconnecting' || connection !== this.#connections
        ? Math.max(estimate, blocksForUnknownSender)
        : estimate
    const stopwatch = new NodeWaitStopwatch(this.#options.clock)
    pauseAllowancesWithRequest(deadline, stopwatch)
    const send = () =>
      this.#pauseStopwatchWhileQueued(
        this.#send(address, bytes, blocks(), options),
        stopwatch,
        withdrawal.signal,
      )
    try {
      const response = isProbe
        ? await resultWithinDeadline(
            send().then(() => answer),
            deadline,
          )
        : await this.#sendUntilAnswered(address, send, answer, deadline)
      if (response === undefined) throw timeoutError(address, deadline, stopwatch, this.#outage)
      if (response.kind === body.kind || response.kind === 'refusal') {
        return { requestId, body: response }
      }
      const message = `it answers a ${body.kind} request with '${response.kind}'.`
      throw misbehaviour(address, 'answer', message)
    } catch (error) {
      // A probe may wait at the gateway of a stopped node, so its response says nothing about round trips.
      if (!isProbe && error instanceof ClientError && error.code === 'timeout') {
        this.#rememberTimedOut(key, { address, stopwatch })
      }
      throw error
    } finally {
      this.#replyBlocks.releaseReservedBlocks(address, body)
      this.#waiting.delete(key)
      withdrawal.abort()
    }
  }

  /**
   * Whether this is the first login at a node, which may start a burst because the user is waiting for it. Later logins
   * only renew the session.
   */
  #isFirstLogin(address: string, { kind }: RequestBody): boolean {
    if (kind !== 'login' || this.#loggedInAt.has(address)) return false
    this.#loggedInAt.add(address)
    return true
  }

  #rememberTimedOut(key: string, late: LateRequest): void {
    this.#late.set(key, late)
    const [oldest] = this.#late.keys()
    if (this.#late.size > lateRequestsMax && oldest !== undefined) this.#late.delete(oldest)
  }

  /**
   * Learns from a response that arrived after its request timed out. Otherwise a slow node would time out every time.
   */
  #handleLateResponse(requestId: string, bytes: Uint8Array): void {
    const late = this.#late.get(requestId)
    if (late === undefined) return
    this.#late.delete(requestId)
    this.#replyBlocks.deductBlocksForResponse(late.address, bytes.length)
    this.#options.roundTrips.recordLateResponse(late.stopwatch.elapsedMs)
  }

  /**
   * Pauses the stopwatch until a request has been sent or withdrawn. The stopwatch keeps running while the connection
   * is down, so that an outage causes a timeout.
   */
  async #pauseStopwatchWhileQueued<T>(
    sent: Promise<T>,
    stopwatch: NodeWaitStopwatch,
    withdrawal: AbortSignal,
  ): Promise<T> {
    let resume = () => {}
    const follow = (state: TransportState): void => {
      resume()
      if (state === 'connected') resume = stopwatch.pause()
    }
    const end = (): void => {
      resume()
      this.#queued.delete(follow)
      withdrawal.removeEventListener('abort', end)
    }
    follow(this.state)
    this.#queued.add(follow)
    withdrawal.addEventListener('abort', end)
    return sent.finally(end)
  }

  /**
   * Sends a request, and retransmits it with backoff, and after each reconnection, until the response arrives. Returns
   * undefined if the deadline passes first.
   */
  async #sendUntilAnswered(
    address: string,
    send: () => Promise<'sent'>,
    answer: Promise<ResponseBody>,
    deadline: Deadline,
  ): Promise<ResponseBody | undefined> {
    const { clock, roundTrips } = this.#options
    let waitMs = roundTrips.firstMs
    for (let attempt = 1; remainingMs(deadline) > 0; attempt++) {
      throwIfAborted(deadline.signal)
      if (attempt > 1) this.#options.onRepeat(address, attempt)
      const early = await resultWithinDeadline(Promise.race([send(), answer]), deadline)
      if (early === undefined) break
      if (early !== 'sent') return early
      const sentAtMs = clock.elapsedMs()
      let unsubscribe = (): void => {}
      const reconnected = new Promise<'reconnected'>((resolve) => {
        unsubscribe = this.onReconnected(() => resolve('reconnected'))
      })
      const response = await resultWithinDeadline(
        Promise.race([answer, reconnected]),
        narrowDeadline(deadline, this.#addJitterMs(waitMs)),
      ).finally(unsubscribe)
      if (response === 'reconnected') continue
      if (response !== undefined) {
        if (attempt === 1) roundTrips.recordRoundTrip(clock.elapsedMs() - sentAtMs)
        else roundTrips.recordLateResponse(waitMs)
        return response
      }
      waitMs = roundTrips.nextTimeoutMs(waitMs)
    }
    return undefined
  }

  async #send(
    address: string,
    bytes: Uint8Array,
    surbs: number,
    options?: SendOptions,
  ): Promise<'sent'> {
    const transport = this.#transport
    if (transport === undefined || this.#closed) throw closedError()
    try {
      await transport.send(address, bytes, surbs, options)
      return 'sent'
    } catch (error) {
      if (!(error instanceof CarrierError)) throw error
      if (this.#closed) throw closedError()
      const message = `The mixnet did not accept a message: ${error.message}.`
      throw new ClientError('unreachable', message, { node: address }, { cause: error })
    }
  }

  /**
   * Varies a delay by up to 20 %, so that clients which lost the same node at the same moment do not retransmit in
   * step.
   */
  #addJitterMs(ms: number): number {
    return ms * randomBetween(0.8, 1.2, this.#options.random)
  }

  /**
   * Sends bytes outside the request protocol, once and without reply blocks.
   * @throws ClientError `unreachable`, `closed`
   */
  async sendRawBytesOnce(address: string, bytes: Uint8Array): Promise<void> {
    if (bytes[0] === protocolVersion) throw new RangeError('These bytes would pass for a request')
    await this.#send(address, bytes, 0)
  }

  #onFrame({ bytes, senderTag }: Frame): void {
    // Responses arrive through our own reply blocks, so they never have a sender tag.
    if (this.#closed || senderTag !== undefined) return
    if (bytes[0] !== protocolVersion) {
      this.#options.onForeign(bytes)
      return
    }
    const incoming = classifyFrame(bytes)
    if (incoming.kind === 'noise') return
    if (incoming.kind === 'unasked') {
      this.#replyBlocks.deductPushFromAllNodes(bytes.length)
      this.#options.onUnasked(incoming.body)
      return
    }
    const waiting = this.#waiting.get(incoming.requestId)
    if (waiting === undefined) {
      this.#handleLateResponse(incoming.requestId, bytes)
      return
    }
    this.#replyBlocks.deductBlocksForResponse(waiting.address, bytes.length)
    waiting.settle(
      incoming.kind === 'answer'
        ? incoming.body
        : misbehaviour(waiting.address, 'answer', incoming.fault),
    )
  }

  /** Rejects all pending requests with `closed`, and closes the transport. Safe to call twice. */
  async close(): Promise<void> {
    if (this.#closed) return
    this.#closed = true
    for (const { settle } of this.#waiting.values()) settle(closedError())
    this.#waiting.clear()
    await this.#transport?.close()
  }
}

/**
 * Opens an exchange within the deadline. A transport that opens too late is closed again.
 * @throws ClientError `unreachable`
 */
export async function openExchange(
  options: ExchangeOptions,
  deadline: Deadline,
): Promise<RequestExchange> {
  const ending = new AbortController()
  const opening = RequestExchange.open(options, ending.signal)
  const giveUp = () => {
    ending.abort()
    opening.then((late) => late.close()).catch(() => {})
  }
  try {
    const exchange = await resultWithinTimeout(opening, remainingMs(deadline), deadline)
    if (exchange !== undefined) return exchange
  } catch (error) {
    giveUp()
    if (!(error instanceof CarrierError)) throw error
    const message = `The mixnet cannot be reached: ${error.message}.`
    throw new ClientError('unreachable', message, {}, { cause: error })
  }
  giveUp()
  throw new ClientError('unreachable', 'The mixnet could not be reached in time.')
}

/**
 * Creates the `timeout` error of a request. The error names the node, unless our connection is down, or the caller's
 * deadline passed while the request had spent most of its time in our own send queue.
 */
export function timeoutError(
  address: string,
  deadline: Deadline,
  request: NodeWaitStopwatch,
  outage: string | undefined,
): ClientError {
  if (outage !== undefined) {
    return new ClientError(
      'timeout',
      `The mixnet cannot be reached: ${outage}.`,
      {},
      { cause: outage },
    )
  }
  if (remainingMs({ ...deadline, allowances: [] }) === 0 && request.pausedMs >= request.elapsedMs) {
    return new ClientError('timeout', 'The time ran out before a node could answer.')
  }
  const message = `Node ${shortAddress(address)} did not answer in time.`
  return new ClientError('timeout', message, { node: address })
}

function closedError(): ClientError {
  return new ClientError('closed', 'The client is closed.')
}
