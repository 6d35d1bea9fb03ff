/** Periodically logs how many requests were dropped. It never logs who sent them. */
import type { Logger } from '../loggers.js'
import type { FrameCounts } from './handle-frame.js'

export interface RateLimitReport {
  /**
   * Logs a warning if requests were dropped since the last call, because of the rate limit or the backlog of responses.
   */
  tell(): void
}

export function createRateLimitReport(counts: FrameCounts, log: Logger): RateLimitReport {
  let flooding = counts.dropped.flooding
  let overloaded = counts.dropped.overloaded
  let refusals = counts.refusals
  let requests = counts.requests
  return {
    tell() {
      const since = {
        dropped: counts.dropped.flooding - flooding,
        refused: counts.refusals - refusals,
        requests: counts.requests - requests,
      }
      const overloadDrops = counts.dropped.overloaded - overloaded
      flooding = counts.dropped.flooding
      overloaded = counts.dropped.overloaded
      refusals = counts.refusals
      requests = counts.requests
      if (since.dropped > 0) log.warn(since, 'rate limit reached: dropping requests')
      if (overloadDrops > 0) {
        const fields = { dropped: overloadDrops, requests: since.requests }
        log.warn(fields, 'the mixnet is too slow for all answers: dropping requests')
      }
    },
  }
}
