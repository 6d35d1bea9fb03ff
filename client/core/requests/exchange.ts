/**
 * Requests and their answers over a network that loses, repeats and reorders. docs/protocol/requests.md, "Repeats": a
 * request has a random id and is repeated, with the same bytes, until its answer comes or time is up.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { requestIdBytes } from '../../../proto/limits.js'
import {
  encodeRequest,
  protocolVersion,
  type RequestBody,
  type ResponseBody,
} from '../../../proto/requests/requests.js'
import {
  type Asker,
  CarrierError,
  type CarrierEvents,
  type CarrierState,
  type Frame,
  type SendOptions,
} from '../../mixnet/carrier.js'
import { ClientError, misbehaviour, shortAddress } from '../errors.js'
import type { Clock, OpenCarrier, RandomBytes } from '../ports.js'
import { Stopwatch } from '../stopwatch.js'
import {
  before,
  type Deadline,
  expectGoingOn,
  pauseWith,
  remainingMs,
  sooner,
  within,
} from '../waiting.js'
import { readArrival } from './answers.js'
import { ReplyBlocks } from './reply-blocks.js'
import type { RoundTrips } from './round-trips.js'

export interface Answered {
  readonly requestId: Uint8Array
  readonly body: ResponseBody
}

export interface ExchangeOptions {
  readonly openCarrier: OpenCarrier
  readonly random: RandomBytes
  readonly clock: Clock
  /** How long answers take; several exchanges of one program learn it together. */
  readonly roundTrips: RoundTrips
  /** Something that a node, or anybody who knows our address, sent by itself. */
  readonly onUnasked: (body: ResponseBody) => void
  /** A frame that is none of the protocol's, by whomever. */
  readonly onForeign: (bytes: Uint8Array) => void
  readonly onRepeat: (address: string, attempt: number) => void
}

type Settle = (outcome: ResponseBody | ClientError) => void

interface LateRequest {
  readonly address: string
  readonly stopwatch: Stopwatch
}

/** Requests that were given up, and may be answered all the same. */
const lateMax = 64

/** The chunks of a file may start a burst, and so may the first key packages of a new device, for which its user waits. */
function isBulk(body: RequestBody): boolean {
  if (body.kind === 'publish-key-packages')
    return body.lastResort !== undefined && body.packages.length > 0
  return body.kind === 'shelve' || body.kind === 'take-piece'
}

/** Owns the carrier and the requests that wait for an answer. */
export class Exchange {
  readonly #options: ExchangeOptions
  readonly #waiting = new Map<string, { address: string; settle: Settle }>()
  /** The requests that were given up, by their ids. */
  readonly #late = new Map<string, LateRequest>()
  readonly #replyBlocks = new ReplyBlocks()
  /** For each request that the carrier has not accepted yet, a function that follows a change of the connection. */
  readonly #queued = new Set<(state: CarrierState) => void>()
  readonly #loggedInAt = new Set<string>()
  #carrier: Asker | undefined
  #closed = false

  /** @throws CarrierError when the mixnet cannot be reached */
  static async open(options: ExchangeOptions, signal: AbortSignal): Promise<Exchange> {
    const exchange = new Exchange(options)
    const events: CarrierEvents = {
      onFrame: (frame) => exchange.#onFrame(frame),
      onState(state) {
        for (const follow of exchange.#queued) follow(state)
      },
      signal,
    }
    exchange.#carrier = await options.openCarrier(events)
    return exchange
  }

  private constructor(options: ExchangeOptions) {
    this.#options = options
  }

  /** Our own mixnet address. */
  get address(): string {
    return this.#carrier?.address ?? ''
  }

  get state(): CarrierState {
    return this.#carrier?.state ?? 'connecting'
  }

  /** How long answers take. */
  get roundTrips(): Pick<RoundTrips, 'doubtMs' | 'silenceMs'> {
    return this.#options.roundTrips
  }

  /**
   * Asks one node, repeating the same bytes until the deadline. Late and repeated answers are dropped,
   * as are answers to anything that was not asked.
   * @returns an answer of the request's kind, or a refusal
   * @throws ClientError `timeout`, `unreachable`, `misbehaviour` (an answer of another kind, or an
   *   unreadable one), `aborted`, `closed`
   */
  async ask(address: string, body: RequestBody, deadline: Deadline): Promise<Answered> {
    if (this.#closed) throw closedError()
    const requestId = this.#options.random(requestIdBytes)
    const bytes = encodeRequest({ id: requestId, body })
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
      isBulk: isBulk(body) || this.#isFirstLogin(address, body),
    }
    const surbs = this.#replyBlocks.take(address, body)
    const stopwatch = new Stopwatch(this.#options.clock)
    pauseWith(deadline, stopwatch)
    const send = () =>
      this.#whileQueued(this.#send(address, bytes, surbs, options), stopwatch, withdrawal.signal)
    try {
      const response = await this.#repeat(address, send, answer, deadline)
      if (response === undefined) throw timeoutError(address, deadline, stopwatch)
      if (response.kind === body.kind || response.kind === 'refusal') {
        return { requestId, body: response }
      }
      const sentence = `it answers a ${body.kind} request with '${response.kind}'.`
      throw misbehaviour(address, 'answer', sentence)
    } catch (error) {
      if (error instanceof ClientError && error.code === 'timeout') {
        this.#keepLate(key, { address, stopwatch })
      }
      throw error
    } finally {
      this.#replyBlocks.release(address, body)
      this.#waiting.delete(key)
      withdrawal.abort()
    }
  }

  /** A user waits for the logins at the start of a program. Later ones only renew sessions. */
  #isFirstLogin(address: string, { kind }: RequestBody): boolean {
    if (kind !== 'login' || this.#loggedInAt.has(address)) return false
    this.#loggedInAt.add(address)
    return true
  }

  #keepLate(key: string, late: LateRequest): void {
    this.#late.set(key, late)
    const [oldest] = this.#late.keys()
    if (this.#late.size > lateMax && oldest !== undefined) this.#late.delete(oldest)
  }

  /** Whoever is given up too early would be given up each time, if nothing were learnt from its answer. */
  #onLate(requestId: string, bytes: Uint8Array): void {
    const late = this.#late.get(requestId)
    if (late === undefined) return
    this.#late.delete(requestId)
    this.#replyBlocks.answered(late.address, bytes.length)
    this.#options.roundTrips.answeredLate(late.stopwatch.elapsedMs)
  }

  /** Pauses the stopwatch until a request has left or is withdrawn. It runs on while the connection is down, so that outages show. */
  async #whileQueued<T>(
    sent: Promise<T>,
    stopwatch: Stopwatch,
    withdrawal: AbortSignal,
  ): Promise<T> {
    let resume = () => {}
    const follow = (state: CarrierState): void => {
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

  /** Returns undefined when the deadline has passed. */
  async #repeat(
    address: string,
    send: () => Promise<'sent'>,
    answer: Promise<ResponseBody>,
    deadline: Deadline,
  ): Promise<ResponseBody | undefined> {
    const { clock, roundTrips } = this.#options
    let waitMs = roundTrips.firstMs
    for (let attempt = 1; remainingMs(deadline) > 0; attempt++) {
      expectGoingOn(deadline.signal)
      if (attempt > 1) this.#options.onRepeat(address, attempt)
      const early = await before(Promise.race([send(), answer]), deadline)
      if (early === undefined) break
      if (early !== 'sent') return early
      const sentAtMs = clock.elapsedMs()
      const response = await before(answer, sooner(deadline, this.#jittered(waitMs)))
      if (response !== undefined) {
        if (attempt === 1) roundTrips.answered(clock.elapsedMs() - sentAtMs)
        else roundTrips.answeredLate(waitMs)
        return response
      }
      waitMs = roundTrips.after(waitMs)
    }
    return undefined
  }

  async #send(
    address: string,
    bytes: Uint8Array,
    surbs: number,
    options?: SendOptions,
  ): Promise<'sent'> {
    const carrier = this.#carrier
    if (carrier === undefined || this.#closed) throw closedError()
    try {
      await carrier.send(address, bytes, surbs, options)
      return 'sent'
    } catch (error) {
      if (!(error instanceof CarrierError)) throw error
      if (this.#closed) throw closedError()
      const sentence = `The mixnet did not accept a message: ${error.message}.`
      throw new ClientError('unreachable', sentence, { node: address }, { cause: error })
    }
  }

  /** Spreads repeats of many clients that lost the same node at the same moment. */
  #jittered(ms: number): number {
    const [byte = 0] = this.#options.random(1)
    return ms * (0.8 + (0.4 * byte) / 255)
  }

  /** Sends bytes of another kind, once and without a way back. @throws ClientError `unreachable`, `closed` */
  async sendForeign(address: string, bytes: Uint8Array): Promise<void> {
    if (bytes[0] === protocolVersion) throw new RangeError('These bytes would pass for a request')
    await this.#send(address, bytes, 0)
  }

  #onFrame({ bytes, senderTag }: Frame): void {
    // An answer comes back through our own reply blocks and so without a sender tag.
    if (this.#closed || senderTag !== undefined) return
    if (bytes[0] !== protocolVersion) {
      this.#options.onForeign(bytes)
      return
    }
    const arrival = readArrival(bytes)
    if (arrival.kind === 'noise') return
    if (arrival.kind === 'unasked') {
      this.#replyBlocks.pushed(bytes.length)
      this.#options.onUnasked(arrival.body)
      return
    }
    const waiting = this.#waiting.get(arrival.requestId)
    if (waiting === undefined) {
      this.#onLate(arrival.requestId, bytes)
      return
    }
    this.#replyBlocks.answered(waiting.address, bytes.length)
    waiting.settle(
      arrival.kind === 'answer'
        ? arrival.body
        : misbehaviour(waiting.address, 'answer', arrival.fault),
    )
  }

  /** Ends every request with `closed` and gives the carrier back. Safe to call twice. */
  async close(): Promise<void> {
    if (this.#closed) return
    this.#closed = true
    for (const { settle } of this.#waiting.values()) settle(closedError())
    this.#waiting.clear()
    await this.#carrier?.close()
  }
}

/** Opens an exchange before the deadline; a carrier that opens later is closed again. @throws ClientError `unreachable` */
export async function openExchange(
  options: ExchangeOptions,
  deadline: Deadline,
): Promise<Exchange> {
  const ending = new AbortController()
  const opening = Exchange.open(options, ending.signal)
  const giveUp = () => {
    ending.abort()
    opening.then((late) => late.close()).catch(() => {})
  }
  try {
    const exchange = await within(opening, remainingMs(deadline), deadline)
    if (exchange !== undefined) return exchange
  } catch (error) {
    giveUp()
    if (!(error instanceof CarrierError)) throw error
    const sentence = `The mixnet cannot be reached: ${error.message}.`
    throw new ClientError('unreachable', sentence, {}, { cause: error })
  }
  giveUp()
  throw new ClientError('unreachable', 'The mixnet could not be reached in time.')
}

/** The error names the node, unless the caller's time ran out on a request that had spent most of it in our own queue. */
export function timeoutError(address: string, deadline: Deadline, request: Stopwatch): ClientError {
  if (remainingMs({ ...deadline, allowances: [] }) === 0 && request.pausedMs >= request.elapsedMs) {
    return new ClientError('timeout', 'The time ran out before a node could answer.')
  }
  const sentence = `Node ${shortAddress(address)} did not answer in time.`
  return new ClientError('timeout', sentence, { node: address })
}

function closedError(): ClientError {
  return new ClientError('closed', 'The client is closed.')
}
