/** The requests to a nymCHAT server: register, log in, query a key, and send a message. */
import { RefusedError } from '../../proto/errors.js'
import { success } from '../../proto/nymchat/answers.js'
import { clientFrames, parseNonce, type ReceivedReply } from '../../proto/nymchat/frames.js'
import { parseJsonObject } from '../../proto/nymchat/json.js'
import { keyOfPem, pemOfKey } from '../../proto/nymchat/public-key.js'
import { signTextAsDerHex } from '../../proto/nymchat/signature.js'
import { tryEncodeUtf8 } from '../../proto/nymchat/text.js'
import {
  createPendingRequests,
  type PendingRequests,
  type ReplyMatcher,
} from './pending-requests.js'
import { type NymchatClientDeps, NymchatError } from './ports.js'

/** The number of reply blocks sent with each frame, the same as nymCHAT's own clients send. */
export const replySurbs = 10

type Parts = Pick<NymchatClientDeps, 'asker' | 'server' | 'name' | 'signer' | 'clock' | 'timeoutMs'>

export class ServerRequests {
  /** The requests that wait for an answer. */
  readonly replies: PendingRequests
  readonly #deps: Parts
  /** Only one request of each kind runs at a time, because answers do not identify their request. */
  readonly #accounts = createSerialTaskQueue()
  readonly #queries = createSerialTaskQueue()
  readonly #sends = createSerialTaskQueue()

  constructor(deps: Parts) {
    this.#deps = deps
    this.replies = createPendingRequests(deps.clock)
  }

  /**
   * Registers the name.
   * @throws NymchatError `refused` with the server's text, `timeout`, `closed`
   */
  register(): Promise<void> {
    const { name, signer } = this.#deps
    return this.#accounts(() => {
      const request = clientFrames.register(name, pemOfKey(signer.publicKey))
      return this.#answerChallenge('registration', request, clientFrames.registrationResponse)
    })
  }

  /**
   * Logs in as the name.
   * @throws The same errors as `register`.
   */
  login(): Promise<void> {
    const request = clientFrames.login(this.#deps.name)
    return this.#accounts(() => this.#answerChallenge('login', request, clientFrames.loginResponse))
  }

  /**
   * Queries a name, and returns the server's raw answer.
   * @throws NymchatError `timeout`, `closed`
   */
  queryNameRaw(name: string): Promise<ReceivedReply> {
    return this.#queries(() =>
      this.#request(clientFrames.query(name), matchQueryAnswer(name), name),
    )
  }

  /**
   * Returns the key that the server has for a name, SEC1 compressed, or undefined if the name is not registered.
   * @throws The same errors as `register`.
   */
  async fetchPublicKeyOf(name: string): Promise<Uint8Array | undefined> {
    const { content } = await this.queryNameRaw(name)
    const found = parseQueryKey(content, name)
    if (found === undefined && content.startsWith('error')) throw refusedError(content)
    return found
  }

  /**
   * Sends a message, and resolves when the server has accepted it.
   * @throws The same errors as `register`.
   */
  async send(content: string, signature: string): Promise<void> {
    const frame = clientFrames.send(content, signature)
    const answer = await this.#sends(() =>
      this.#request(frame, createReplyMatcher('chat', ['sendResponse'])),
    )
    if (answer.content !== success) throw refusedError(answer.content)
  }

  async #request(frame: string, matches: ReplyMatcher, question?: string): Promise<ReceivedReply> {
    const { asker, server, timeoutMs } = this.#deps
    const reply = this.replies.expect(matches, timeoutMs, question)
    // Prevents an unhandled rejection: the wait begins before the frame is sent, and may time out during the send.
    reply.catch(() => undefined)
    await asker.send(server, encodeFrame(frame), replySurbs)
    return reply
  }

  /**
   * Runs a challenge and response: sends `request`, and signs the nonce that the server returns.
   * @param response Builds the frame that carries the signature.
   */
  async #answerChallenge(
    context: 'registration' | 'login',
    request: string,
    response: (name: string, signature: string) => string,
  ): Promise<void> {
    const { name, signer } = this.#deps
    const first = await this.#request(
      request,
      createReplyMatcher(context, ['challenge', 'challengeResponse']),
    )
    if (first.action !== 'challenge') throw refusedError(first.content)
    const answer = response(name, signTextAsDerHex(signer, parseChallengeNonce(first.content)))
    const last = await this.#request(answer, createReplyMatcher(context, ['challengeResponse']))
    if (last.content !== success) throw refusedError(last.content)
  }
}

type Queue = <Result>(work: () => Promise<Result>) => Promise<Result>

/** Returns a queue that runs tasks one after another, even if some fail. */
function createSerialTaskQueue(): Queue {
  let last: Promise<unknown> = Promise.resolve()
  return (work) => {
    const result = last.then(work)
    last = result.catch(() => undefined)
    return result
  }
}

function createReplyMatcher(context: string, actions: readonly string[]): ReplyMatcher {
  return (reply) => (reply.context === context && actions.includes(reply.action) ? 'maybe' : 'no')
}

/**
 * Matches the answer to a query. An answer with a key includes the name, but one without a key could belong to any
 * query.
 */
function matchQueryAnswer(name: string): ReplyMatcher {
  return ({ action, context, content }) => {
    if (action !== 'queryResponse' || context !== 'query') return 'no'
    if (!content.startsWith('{')) return 'maybe'
    return parseQueryKey(content, name) === undefined ? 'no' : 'surely'
  }
}

/** Returns the key in an answer to a query, or undefined unless the answer has a P-256 key for this name. */
function parseQueryKey(content: string, name: string): Uint8Array | undefined {
  return tryParse(() => {
    const found = parseJsonObject(content)
    const pem = found.get('publicKey')
    if (found.get('username') !== name || typeof pem !== 'string') return undefined
    return keyOfPem(pem)
  })
}

/**
 * Returns the nonce of a challenge.
 * @throws NymchatError `refused` if the challenge is anything other than a nonce
 */
function parseChallengeNonce(content: string): string {
  const nonce = tryParse(() => parseNonce(content))
  if (nonce === undefined)
    throw refusedError('The server asked to sign something unexpected. Nothing was signed.')
  return nonce
}

/** Returns the result of `parse`, or undefined if it refuses its input as not conforming to the protocol. */
export function tryParse<Result>(parse: () => Result): Result | undefined {
  try {
    return parse()
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

export function encodeFrame(frame: string): Uint8Array {
  const bytes = tryEncodeUtf8(frame)
  if (bytes === undefined) throw new RangeError('Frames are ASCII')
  return bytes
}

function refusedError(text: string): NymchatError {
  return new NymchatError('refused', text)
}
