/** Rate limits on requests about messages. They apply in addition to the general limits (requests/rate-limits.ts). */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { RefusedError } from '../../proto/errors.js'
import { createKeyedTokenBuckets, type KeyedTokenBuckets } from '../limits/token-buckets.js'
import type { MailboxSettings } from '../mailboxes/settings.js'

/** The maximum number of names or senders that each rate limit tracks. */
const keysMax = 100_000

export interface MessageRates {
  /** The limit on messages to one name, from all senders together. */
  readonly ofRecipient: KeyedTokenBuckets<string>
  /** The limit on messages to one name from strangers. It applies only if the name has a contact token. */
  readonly ofStrangers: KeyedTokenBuckets<string>
  readonly states: KeyedTokenBuckets<SenderTag>
  readonly packagesOfSender: KeyedTokenBuckets<SenderTag>
  readonly packagesOfName: KeyedTokenBuckets<string>
}

export function createMessageRates(settings: MailboxSettings): MessageRates {
  const { recipientMessagesPerSecond: perSecond, recipientMessageBurst } = settings
  const { strangersPart, statesPerMinute, stateBurst } = settings
  const { packagesPerMinute, packageBurst, namePackagesPerHour, namePackageBurst } = settings
  return {
    ofRecipient: createKeyedTokenBuckets({ perSecond, burst: recipientMessageBurst }, keysMax),
    ofStrangers: createKeyedTokenBuckets(
      { perSecond: perSecond * strangersPart, burst: recipientMessageBurst * strangersPart },
      keysMax,
    ),
    states: createKeyedTokenBuckets(
      { perSecond: statesPerMinute / 60, burst: stateBurst },
      keysMax,
    ),
    packagesOfSender: createKeyedTokenBuckets(
      { perSecond: packagesPerMinute / 60, burst: packageBurst },
      keysMax,
    ),
    packagesOfName: createKeyedTokenBuckets(
      { perSecond: namePackagesPerHour / 3_600, burst: namePackageBurst },
      keysMax,
    ),
  }
}

/**
 * Takes one token from the bucket of `key`.
 * @throws RefusedError `rate-limited` if the bucket is empty
 */
export function enforceRateLimit<Key>(
  rate: KeyedTokenBuckets<Key>,
  key: Key,
  nowMs: number,
  reason: string,
): void {
  const waitMs = rate.take(key, nowMs)
  if (waitMs > 0) throw new RefusedError('rate-limited', reason, waitMs)
}
