/** The exponential back-off that the whole project uses. Callers add their own jitter. */

export interface RetryDelays {
  readonly firstMs: number
  readonly longestMs: number
}

/**
 * Caps the exponent (2^30 ms is twelve days). The factor stays finite, so a first delay of 0 stays 0 after any number
 * of failures.
 */
const doublingsMax = 30

/**
 * Returns the delay before a retry.
 * @param doublings 0 gives `firstMs`. Each further one doubles the delay, up to `longestMs`.
 */
export function retryDelayMs(doublings: number, { firstMs, longestMs }: RetryDelays): number {
  return Math.min(longestMs, firstMs * 2 ** Math.min(doublings, doublingsMax))
}
