/**
 * Token buckets that limit the traffic of strangers (nodes that are neither members nor dialled by this node): one
 * bucket for each, and one for all together. Members are not limited.
 *
 * A stranger's messages cost signature checks before they turn out to be worthless, about 2,000 a second for the
 * shortest ones, and the machine must stay available for members.
 */

export interface ByteRate {
  readonly bytesPerSecond: number
  readonly burstBytes: number
}

/** The rate for one stranger. A mirror receives much but sends little: requests, ranges and forwarded gossip. */
export const strangerRate: ByteRate = { bytesPerSecond: 131_072, burstBytes: 4_194_304 }
export const allStrangersRate: ByteRate = { bytesPerSecond: 524_288, burstBytes: 8_388_608 }

/**
 * The surcharge for each message on a stream, in addition to its size. A request of 40 bytes is answered with
 * thousands, and costs a tenth of a millisecond. Gossip carries no requests, so it has no surcharge.
 */
export const messageCostBytes = 512

export interface TokenBucket {
  /**
   * Charges bytes to the bucket even if it is empty, up to a debt of one full bucket.
   * @returns Whether the bucket had enough left.
   */
  take(bytes: number): boolean
  /** The time until the bucket is out of debt. */
  readonly waitMs: number
}

export function createTokenBucket(now: () => number, rate: ByteRate): TokenBucket {
  const { bytesPerSecond, burstBytes } = rate
  let left = burstBytes
  let filledAtMs = now()
  function refillTokenBucket(): void {
    const elapsedMs = now() - filledAtMs
    filledAtMs += elapsedMs
    left = Math.min(burstBytes, left + (elapsedMs / 1_000) * bytesPerSecond)
  }
  return {
    take(bytes) {
      refillTokenBucket()
      left = Math.max(-burstBytes, left - bytes)
      return left >= 0
    },
    get waitMs() {
      refillTokenBucket()
      return left >= 0 ? 0 : (-left / bytesPerSecond) * 1_000
    },
  }
}
