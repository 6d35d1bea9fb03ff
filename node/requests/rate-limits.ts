/**
 * Rate limits on requests, for each sender and for the whole node. The `rate-limited` refusals are rate-limited too.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { createKeyedTokenBuckets, createTokenBucket } from '../limits/token-buckets.js'
import type { NodeSettings } from '../settings.js'
import { rateLimitedSendersMax } from './limits.js'

/** The number of bytes of a frame that cost one token. Larger frames cost more to decode and store. */
const bytesPerToken = 8_192
/** A sender over its limit gets one refusal a second. Its other requests are dropped without a response. */
const refusalsOfSender = { perSecond: 1, burst: 1 }
/** The limit on such refusals for all senders together, because an attacker can have any number of sender tags. */
const refusalsOfNode = { perSecond: 100, burst: 100 }

/** The decision on a request: handle it, refuse it with a time to wait, or drop it without a response. */
export type Admission =
  { readonly kind: 'admitted' | 'dropped' } | { readonly kind: 'refused'; readonly waitMs: number }

export interface RateLimits {
  /**
   * Decides whether to handle a frame, and charges for it.
   * @param bytes The size of the frame.
   */
  admit(senderTag: SenderTag, bytes: number, nowMs: number): Admission
  /** Charges for a long response as for a long frame. The request has already paid the first token. */
  answered(senderTag: SenderTag, bytes: number, nowMs: number): void
  /** Charges for expensive work, as for `requests` more requests. The following requests have to wait for that. */
  chargeExtra(senderTag: SenderTag, requests: number, nowMs: number): void
  /**
   * Charges for the further items of an admitted request, and returns how many of the `wanted` ones are within the
   * limit.
   */
  admitFurther(senderTag: SenderTag, wanted: number, nowMs: number): number
}

export function createRateLimits(
  settings: Pick<
    NodeSettings,
    'requestsPerMinute' | 'requestBurst' | 'nodeRequestsPerSecond' | 'nodeRequestBurst'
  >,
  hasSession: (senderTag: SenderTag, nowMs: number) => boolean = () => false,
): RateLimits {
  const ofSender = createKeyedTokenBuckets<SenderTag>(
    { perSecond: settings.requestsPerMinute / 60, burst: settings.requestBurst },
    rateLimitedSendersMax,
  )
  const ofNode = createTokenBucket({
    perSecond: settings.nodeRequestsPerSecond,
    burst: settings.nodeRequestBurst,
  })
  // Sender tags are free, so sessions may use half of the node's rate even when others have used all of it.
  const reserve = createTokenBucket({
    perSecond: settings.nodeRequestsPerSecond / 2,
    burst: settings.nodeRequestBurst / 2,
  })
  const refusalsToSender = createKeyedTokenBuckets<SenderTag>(
    refusalsOfSender,
    rateLimitedSendersMax,
  )
  const refusalsByNode = createTokenBucket(refusalsOfNode)
  const takeFromNode = (senderTag: SenderTag, nowMs: number, tokens: number): number => {
    if (!hasSession(senderTag, nowMs) || reserve.take(nowMs, tokens) > 0)
      return ofNode.take(nowMs, tokens)
    ofNode.charge(nowMs, tokens)
    return 0
  }
  const take = (senderTag: SenderTag, nowMs: number, tokens = 1) =>
    ofSender.take(senderTag, nowMs, tokens) || takeFromNode(senderTag, nowMs, tokens)
  const charge = (senderTag: SenderTag, tokens: number, nowMs: number) => {
    if (tokens < 1) return
    ofSender.charge(senderTag, nowMs, tokens)
    ofNode.charge(nowMs, tokens)
    // The debt is limited to one charge, so that a busy time does not use up the reserve of a later one.
    if (hasSession(senderTag, nowMs) && reserve.take(nowMs, 0) === 0) reserve.charge(nowMs, tokens)
  }
  return {
    admit(senderTag, bytes, nowMs) {
      const waitMs = take(senderTag, nowMs, Math.max(1, Math.ceil(bytes / bytesPerToken)))
      if (waitMs === 0) return { kind: 'admitted' }
      const silent = refusalsToSender.take(senderTag, nowMs) > 0 || refusalsByNode.take(nowMs) > 0
      return silent ? { kind: 'dropped' } : { kind: 'refused', waitMs }
    },
    answered(senderTag, bytes, nowMs) {
      charge(senderTag, Math.ceil(bytes / bytesPerToken) - 1, nowMs)
    },
    chargeExtra: charge,
    admitFurther(senderTag, wanted, nowMs) {
      for (let taken = 0; taken < wanted; taken++) {
        if (take(senderTag, nowMs) > 0) return taken
      }
      return wanted
    },
  }
}
