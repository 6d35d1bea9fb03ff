/** Exponential backoff after consecutive failures, with jitter, so that retries do not all happen at once. */
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { outboxBackoffMsMax } from './limits.js'

const retryDelays = { firstMs: 1_000, longestMs: outboxBackoffMsMax }

/**
 * Returns the delay before the next attempt, in milliseconds: 1 s, doubling up to 5 min, minus a random part of up to a
 * half.
 * @param failures The number of consecutive failures, at least 1.
 * @param random A random number in [0, 1).
 */
export function backoffMs(failures: number, random: number): number {
  return retryDelayMs(failures - 1, retryDelays) * (1 - random / 2)
}
