/**
 * The entry point for all requests: takes a frame and returns its response. This file checks size and rate, and
 * recognises repeats. The other files in this folder handle each kind of request, and list its limits and refusals.
 * Nothing here is logged.
 *
 * Limits: `requestBytesMax`, and the rates of rate-limits.ts.
 *
 * Refusals of every request: `malformed`, `oversized`, `invalid-name`, `rate-limited`, `stopping-down`.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { RefusedError } from '../../proto/errors.js'
import { replyBlocksKept, requestBytesMax } from '../../proto/limits.js'
import { RefusedWithReason } from '../../proto/requests/refusal-reasons.js'
import {
  decodeRequest,
  encodeResponse,
  protocolVersion,
  type Request,
  type RequestBody,
  type ResponseBody,
  toSendableRefusal,
  tryExtractRequestId,
} from '../../proto/requests/requests.js'
import { answerContactWords } from './contact-tokens.js'
import type { Handler, HandlerDeps, MixnetEndpoint, RequestContext } from './context.js'
import { answerShelfState, answerShelve, answerTakePiece } from './files.js'
import { answerChallenge, answerHello, answerPresence } from './hello.js'
import { answerLeaveInvitations, answerVouch } from './invitations.js'
import { answerPublishKeyPackages, answerTakeKeyPackage } from './key-packages.js'
import { answerLabels } from './labels.js'
import { answerLookup } from './lookup.js'
import { answerAcknowledge, answerFetch } from './mailbox.js'
import { OversizedPages } from './oversized-pages.js'
import {
  answerCastBallot,
  answerDrawBallot,
  answerKeepPoll,
  answerOpenPoll,
  answerReadBallots,
  answerReadPoll,
  answerSignTicket,
} from './polls.js'
import { answerLeavePushAddress, answerLeaveRingNumber, answerRingKey } from './push.js'
import { createRateLimits, type RateLimits } from './rate-limits.js'
import { answerRecords } from './records.js'
import { answerRegister } from './register.js'
import { ResponseCache } from './response-cache.js'
import { answerReadCommit, answerSend, answerStatus } from './send.js'
import { answerLogin, answerLogout, answerPing } from './session.js'

const handlers: { readonly [Kind in RequestBody['kind']]: Handler<Kind> } = {
  hello: answerHello,
  presence: answerPresence,
  challenge: answerChallenge,
  register: answerRegister,
  lookup: answerLookup,
  labels: answerLabels,
  login: answerLogin,
  logout: answerLogout,
  ping: answerPing,
  send: answerSend,
  'read-commit': answerReadCommit,
  fetch: answerFetch,
  acknowledge: answerAcknowledge,
  status: answerStatus,
  'publish-key-packages': answerPublishKeyPackages,
  'take-key-package': answerTakeKeyPackage,
  'contact-words': answerContactWords,
  records: answerRecords,
  shelve: answerShelve,
  'take-piece': answerTakePiece,
  'shelf-state': answerShelfState,
  'ring-key': answerRingKey,
  'leave-push-address': answerLeavePushAddress,
  'leave-ring-number': answerLeaveRingNumber,
  vouch: answerVouch,
  'leave-invitations': answerLeaveInvitations,
  'open-poll': answerOpenPoll,
  'keep-poll': answerKeepPoll,
  'read-poll': answerReadPoll,
  'draw-ballot': answerDrawBallot,
  'sign-ticket': answerSignTicket,
  'cast-ballot': answerCastBallot,
  'read-ballots': answerReadBallots,
}

/**
 * The requests with which a client replenishes its session's reply blocks. See docs/protocol/requests.md, "Reply
 * blocks".
 */
const isSessionRequest: Partial<Record<RequestBody['kind'], true>> = {
  ping: true,
  fetch: true,
  acknowledge: true,
  'publish-key-packages': true,
}

/** The extra cost of expensive requests, in ordinary requests. The cryptography of polls takes 2 to 200 ms. */
const extraCosts: Partial<Record<RequestBody['kind'], number>> = {
  'open-poll': 100,
  'keep-poll': 100,
  'draw-ballot': 10,
  'sign-ticket': 50,
  'cast-ballot': 20,
}

export interface FrameCounts {
  /** The number of frames in Rookery's protocol that had a sender tag. */
  readonly requests: number
  readonly answers: number
  readonly refusals: number
  readonly repeats: number
  /** The number of frames of another protocol that were passed to its server. */
  readonly foreign: number
  /** The number of frames that got no response, by reason. */
  readonly dropped: {
    readonly anonymous: number
    readonly unreadable: number
    readonly flooding: number
    /** Frames dropped because their responses would have waited too long for the transport. */
    readonly overloaded: number
  }
}

/** An incoming frame that has a sender tag, so it can be answered. */
interface IncomingFrame {
  readonly bytes: Uint8Array
  readonly senderTag: SenderTag
  readonly entrance: MixnetEndpoint
  readonly nowMs: number
}

/** Answers the frames that arrive at any of a node's mixnet addresses. */
export class FrameHandler {
  readonly #deps: HandlerDeps
  readonly #clock: () => number
  readonly #rateLimits: RateLimits
  readonly #responseCache: ResponseCache
  readonly #oversizedPages = new OversizedPages()
  readonly #dropped = { anonymous: 0, unreadable: 0, flooding: 0, overloaded: 0 }
  readonly #counts = {
    requests: 0,
    answers: 0,
    refusals: 0,
    repeats: 0,
    foreign: 0,
    dropped: this.#dropped,
  }
  #isStopping = false
  #inFlight = 0
  #onSettled: (() => void) | undefined

  constructor(deps: HandlerDeps, clock: () => number) {
    const { settings } = deps
    this.#deps = deps
    this.#clock = clock
    this.#rateLimits = createRateLimits(settings, (senderTag, nowMs) =>
      deps.routes.hasSession(senderTag, nowMs),
    )
    this.#responseCache = new ResponseCache({
      bytesMax: settings.answeredBytesMax,
      ageMsMax: settings.answeredMs,
    })
  }

  get counts(): FrameCounts {
    return this.#counts
  }

  /**
   * Answers one frame.
   * @param entrance The address at which the frame arrived. The default is the advertised one.
   * @returns The encoded response, or undefined if there is nothing to send or no sender tag to send it to.
   * @throws Any error that is not a refusal, which is a fault of this node.
   */
  async handle(
    bytes: Uint8Array,
    senderTag: SenderTag | undefined,
    entrance = this.#deps.entrance,
  ): Promise<Uint8Array | undefined> {
    if (senderTag === undefined) {
      this.#dropped.anonymous += 1
      return undefined
    }
    const frame = { bytes, senderTag, entrance, nowMs: this.#clock() }
    this.#inFlight += 1
    try {
      if (bytes[0] === protocolVersion) return await this.#answerAndUpdateCounters(frame)
      await this.#forwardToNymchatServer(frame)
      return undefined
    } catch (fault) {
      this.#deps.onFault(fault)
      throw fault
    } finally {
      this.#inFlight -= 1
      if (this.#inFlight === 0) this.#onSettled?.()
    }
  }

  /** Refuses all further requests with `stopping-down`. */
  refuseFurtherRequests(): void {
    this.#isStopping = true
  }

  /** Resolves when every accepted request is answered. */
  async waitForAcceptedRequests(): Promise<void> {
    if (this.#inFlight === 0) return
    await new Promise<void>((resolve) => {
      this.#onSettled = resolve
    })
  }

  /**
   * Returns whether a response would leave in time. This is checked before any work, and an overloaded node sends no
   * refusal, because that would have to wait too.
   */
  #canRespondInTime(
    { backlog }: MixnetEndpoint,
    senderTag: SenderTag,
    { isPreferred }: { readonly isPreferred: boolean },
  ): boolean {
    if (backlog.admitRequestOrRecordDrop(isPreferred, senderTag)) return true
    this.#dropped.overloaded += 1
    return false
  }

  /**
   * Passes a frame to the nymCHAT server. Frames beyond a limit are dropped, because its clients know no refusal for
   * that.
   */
  async #forwardToNymchatServer({
    bytes,
    senderTag,
    entrance,
    nowMs,
  }: IncomingFrame): Promise<void> {
    // nymCHAT's clients never repeat a request, so each dropped one leaves a user waiting. They are therefore
    // preferred.
    if (this.#isStopping || !this.#canRespondInTime(entrance, senderTag, { isPreferred: true }))
      return
    if (this.#rateLimits.admit(senderTag, bytes.length, nowMs).kind === 'admitted') {
      this.#counts.foreign += 1
      await this.#deps.foreign(bytes, senderTag)
    } else this.#dropped.flooding += 1
  }

  async #answerAndUpdateCounters(frame: IncomingFrame): Promise<Uint8Array | undefined> {
    this.#counts.requests += 1
    const answer = await this.#admitDecodeAndAnswer(frame)
    if (answer === undefined) return undefined
    this.#counts.answers += 1
    this.#rateLimits.answered(frame.senderTag, answer.length, this.#clock())
    return answer
  }

  #admitDecodeAndAnswer(frame: IncomingFrame): Promise<Uint8Array> | Uint8Array | undefined {
    const { bytes, senderTag, entrance, nowMs } = frame
    if (
      !this.#canRespondInTime(entrance, senderTag, {
        isPreferred: this.#deps.routes.hasSession(senderTag, nowMs),
      })
    )
      return undefined
    const admission = this.#rateLimits.admit(senderTag, bytes.length, nowMs)
    if (admission.kind === 'dropped') {
      this.#dropped.flooding += 1
      return undefined
    }
    if (admission.kind === 'refused') {
      const refused = new RefusedError('rate-limited', 'Too many requests.', admission.waitMs)
      return this.#encodeRefusalOfFrame(bytes, refused)
    }
    if (this.#isStopping) {
      return this.#encodeRefusalOfFrame(
        bytes,
        new RefusedError('stopping-down', 'The node is stopping.', 5_000),
      )
    }
    let request: Request
    try {
      request = decodeRequest(bytes)
    } catch (error) {
      return this.#encodeRefusalOfFrame(bytes, error)
    }
    return this.#answerFromCacheOrHandler(request, frame)
  }

  #answerFromCacheOrHandler(
    { id, body, wantsReason }: Request,
    frame: IncomingFrame,
  ): Promise<Uint8Array> | Uint8Array | undefined {
    const { senderTag, entrance, nowMs } = frame
    this.#deps.routes.recordRequest(
      senderTag,
      isSessionRequest[body.kind] ? replyBlocksKept : 0,
      nowMs,
    )
    const earlier = this.#responseCache.get(senderTag, id, nowMs)
    if (
      earlier !== undefined ||
      this.#oversizedPages.isUnderWay({ senderTag, requestId: id, nowMs })
    ) {
      this.#counts.repeats += 1
      return earlier
    }
    this.#rateLimits.chargeExtra(senderTag, extraCosts[body.kind] ?? 0, nowMs)
    const context = { senderTag, entrance, requestId: id, nowMs, wantsReason }
    return this.#answerUncachedRequest(this.#trimLookupToRate(body, context), context)
  }

  /** Charges each further name of a lookup as one request, and removes the names that exceed the rate limit. */
  #trimLookupToRate(body: RequestBody, { senderTag, nowMs }: RequestContext): RequestBody {
    if (body.kind !== 'lookup' || body.more === undefined) return body
    const further = this.#rateLimits.admitFurther(senderTag, body.more.length, nowMs)
    return { ...body, more: body.more.slice(0, further) }
  }

  /** Handles a request that is not in the cache. The response is cached, unless a repeat may get a better one. */
  #answerUncachedRequest(
    request: RequestBody,
    context: RequestContext,
  ): Promise<Uint8Array> | Uint8Array {
    const { senderTag, requestId, nowMs } = context
    const body = callHandlerCatchingRefusal(this.#deps, context, request)
    if (!(body instanceof Promise)) {
      const answer = this.#encodeAndCountRefusals(requestId, body)
      if (isCacheable(body)) this.#responseCache.set(senderTag, requestId, answer, nowMs)
      return answer
    }
    const answer = body.then(
      (settled) => {
        this.#oversizedPages.recordAnswer(context, request, settled)
        const bytes = this.#encodeAndCountRefusals(requestId, settled)
        if (isCacheable(settled)) this.#responseCache.set(senderTag, requestId, bytes, nowMs)
        else this.#responseCache.forget(senderTag, requestId)
        return bytes
      },
      (fault: unknown) => {
        this.#responseCache.forget(senderTag, requestId)
        throw fault
      },
    )
    this.#responseCache.set(senderTag, requestId, answer, nowMs)
    return answer
  }

  /** Refuses a frame, of which only the request id is decoded. Without a readable id, the frame gets no response. */
  #encodeRefusalOfFrame(bytes: Uint8Array, error: unknown): Uint8Array | undefined {
    const body = refusalResponseOrRethrow(error)
    const requestId = requestIdOfUndecodedFrame(bytes)
    if (requestId !== undefined) return this.#encodeAndCountRefusals(requestId, body)
    this.#dropped.unreadable += 1
    return undefined
  }

  #encodeAndCountRefusals(requestId: Uint8Array, body: ResponseBody): Uint8Array {
    if (body.kind === 'refusal') this.#counts.refusals += 1
    return encodeResponse({ requestId, body })
  }
}

/** Calls the handler of a request, and turns a refusal into a response. */
function callHandlerCatchingRefusal(
  deps: HandlerDeps,
  context: RequestContext,
  body: RequestBody,
): ResponseBody | Promise<ResponseBody> {
  // The table has one handler for each kind, which the compiler cannot follow through a union.
  const handler = handlers[body.kind] as Handler<RequestBody['kind']>
  const refuse = (error: unknown): ResponseBody => refusalResponseOrRethrow(error, context)
  try {
    const answer = handler(deps, context, body)
    return answer instanceof Promise ? answer.catch(refuse) : answer
  } catch (error) {
    return refuse(error)
  }
}

/** The length of the start of every canonically encoded request: the version, and the id's tag, length and 16 bytes. */
const idPrefixBytes = 1 + 2 + 16

/** Returns the request id of a frame that is malformed or too long to decode. */
function requestIdOfUndecodedFrame(bytes: Uint8Array): Uint8Array | undefined {
  const whole = bytes.length <= requestBytesMax ? tryExtractRequestId(bytes) : undefined
  return whole ?? tryExtractRequestId(bytes.subarray(0, idPrefixBytes))
}

/** The longest wait that a refusal can name: 32 bits of milliseconds, about 49 days. */
const retryAfterMsMax = 2 ** 32 - 1

/** Converts a RefusedError into a response. Any other error is rethrown. */
function refusalResponseOrRethrow(error: unknown, request?: RequestContext): ResponseBody {
  if (!(error instanceof RefusedError)) throw error
  const refusal = toSendableRefusal(error)
  const retryAfterMs = Math.min(retryAfterMsMax, Math.ceil(refusal.retryAfterMs))
  const reason = request?.wantsReason && error instanceof RefusedWithReason && error.reason
  return { kind: 'refusal', ...refusal, retryAfterMs, ...(reason && { reason }) }
}

/**
 * The responses that are never cached. Reading a mailbox, file or poll again is cheap, and caching these would push out
 * expensive ones.
 */
const uncachedKinds: ReadonlySet<ResponseBody['kind']> = new Set([
  ...(['send', 'read-commit', 'fetch', 'acknowledge', 'status', 'records'] as const),
  ...(['shelve', 'take-piece', 'shelf-state'] as const),
  ...(['read-poll', 'read-ballots'] as const),
])

/** Returns whether a response is cached, so that a repeat of its request gets it again. */
function isCacheable(body: ResponseBody): boolean {
  if (uncachedKinds.has(body.kind)) return false
  if (body.kind === 'refusal') return !body.retry
  if (body.kind === 'lookup' && body.more?.some(({ outcome }) => outcome === 'pending'))
    return false
  return !('outcome' in body) || body.outcome !== 'pending'
}
