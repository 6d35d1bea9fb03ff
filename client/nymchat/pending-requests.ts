/**
 * Matches the server's answers with pending requests. nymCHAT's answers have no request id, so they are matched by
 * their content. An answer that fits several requests goes to the oldest, even if that one has timed out.
 */
import type { ReceivedReply } from '../../proto/nymchat/frames.js'
import type { Clock } from '../core/ports.js'
import { NymchatError } from './ports.js'

/** Whether a reply answers a request: `surely`, `maybe` (the reply does not identify its request), or `no`. */
export type ReplyMatcher = (reply: ReceivedReply) => 'surely' | 'maybe' | 'no'

interface PendingRequest {
  readonly matches: ReplyMatcher
  readonly question: string | undefined
  /** Settles the request's promise. Undefined once the request has timed out. */
  settle: ((outcome: ReceivedReply | NymchatError) => void) | undefined
}

export interface PendingRequests {
  /**
   * Registers a request, and resolves with its answer.
   * @param question Identifies a request that can be repeated. The answer to an earlier, timed-out attempt is then
   *   accepted too.
   * @throws NymchatError `timeout`, `closed`
   */
  expect(matches: ReplyMatcher, timeoutMs: number, question?: string): Promise<ReceivedReply>
  /** Whether this reply matches a request that is pending or has recently timed out. */
  isExpected(reply: ReceivedReply): boolean
  /**
   * Passes a reply to the matching request.
   * @returns Whether there was one.
   */
  hear(reply: ReceivedReply): boolean
  close(): void
}

export function createPendingRequests(clock: Pick<Clock, 'startTimer'>): PendingRequests {
  let waiting: PendingRequest[] = []
  let closed = false

  function findRequestForReply(reply: ReceivedReply): PendingRequest | undefined {
    const sure = waiting.find(({ matches }) => matches(reply) === 'surely')
    return sure ?? waiting.find(({ matches }) => matches(reply) === 'maybe')
  }

  function removePendingRequest(request: PendingRequest): void {
    waiting = waiting.filter((other) => other !== request)
  }

  /**
   * Adds a request. It goes before a timed-out attempt of the same question, so that it receives the late answer to
   * that attempt.
   */
  function add(request: PendingRequest): void {
    const { question } = request
    const isSame = (other: PendingRequest) =>
      other.question === question && other.settle === undefined
    const at = question === undefined ? -1 : waiting.findIndex(isSame)
    if (at === -1) waiting.push(request)
    else waiting.splice(at, 0, request)
  }

  return {
    expect(matches, timeoutMs, question) {
      if (closed) return Promise.reject(new NymchatError('closed', 'The client is closed.'))
      return new Promise((resolve, reject) => {
        const cancel = clock.startTimer(timeoutMs, () => {
          request.settle?.(new NymchatError('timeout', 'The server did not answer in time.'))
          request.settle = undefined
          // Keep the entry for a while: its answer may still arrive, and must not be mistaken for that of a later
          // request.
          clock.startTimer(timeoutMs, () => removePendingRequest(request))
        })
        const request: PendingRequest = {
          matches,
          question,
          settle(outcome) {
            cancel()
            if (outcome instanceof NymchatError) reject(outcome)
            else resolve(outcome)
          },
        }
        add(request)
      })
    },
    isExpected: (reply) => findRequestForReply(reply) !== undefined,
    hear(reply) {
      const request = findRequestForReply(reply)
      if (request === undefined) return false
      removePendingRequest(request)
      request.settle?.(reply)
      return true
    },
    close() {
      closed = true
      for (const { settle } of waiting)
        settle?.(new NymchatError('closed', 'The client is closed.'))
      waiting = []
    },
  }
}
