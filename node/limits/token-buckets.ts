/** Token buckets for rate limiting. */

export interface TokenBucketRate {
  /** The number of tokens added per second. */
  readonly perSecond: number
  /** The capacity of the bucket. */
  readonly burst: number
}

interface TokenBucketState {
  tokens: number
  atMs: number
}

export interface TokenBucket {
  /**
   * Takes `tokens` from the bucket: one by default, and at most its capacity.
   * @returns 0 on success. Otherwise no tokens are taken, and it returns the milliseconds until there are enough.
   */
  take(nowMs: number, tokens?: number): number
  /** Takes tokens even if there are not enough. Later calls wait until the debt is refilled. */
  charge(nowMs: number, tokens: number): void
  /** Puts back one token that was taken for work that did not happen. */
  refund(): void
}

export function createTokenBucket(rate: TokenBucketRate): TokenBucket {
  let bucket: TokenBucketState | undefined
  return {
    take(nowMs, tokens = 1) {
      bucket ??= { tokens: rate.burst, atMs: nowMs }
      return takeTokensOrGetWaitMs(bucket, rate, nowMs, tokens)
    },
    charge(nowMs, tokens) {
      bucket ??= { tokens: rate.burst, atMs: nowMs }
      refill(bucket, rate, nowMs)
      bucket.tokens -= tokens
    },
    refund() {
      if (bucket !== undefined) bucket.tokens = Math.min(rate.burst, bucket.tokens + 1)
    },
  }
}

function refill(
  bucket: TokenBucketState,
  { perSecond, burst }: TokenBucketRate,
  nowMs: number,
): void {
  const passedMs = Math.max(0, nowMs - bucket.atMs)
  bucket.tokens = Math.min(burst, bucket.tokens + (passedMs * perSecond) / 1_000)
  bucket.atMs = nowMs
}

function takeTokensOrGetWaitMs(
  bucket: TokenBucketState,
  rate: TokenBucketRate,
  nowMs: number,
  wanted: number,
): number {
  const { perSecond, burst } = rate
  const tokens = Math.min(wanted, Math.max(1, burst))
  refill(bucket, rate, nowMs)
  if (bucket.tokens >= tokens) {
    bucket.tokens -= tokens
    return 0
  }
  return Math.ceil(((tokens - bucket.tokens) * 1_000) / perSecond)
}

export interface KeyedTokenBuckets<Key> {
  readonly size: number
  take(key: Key, nowMs: number, tokens?: number): number
  /** Takes tokens from the key's bucket even if there are not enough. Later calls wait until the debt is refilled. */
  charge(key: Key, nowMs: number, tokens: number): void
}

/**
 * Creates one token bucket per key, in bounded memory. Keys live in two generations. A bucket that was not touched for
 * its whole refill time is full, so the older generation can be dropped as a whole. A flood of keys makes that happen
 * earlier, which is lenient to each key, so callers also use a global bucket.
 * @param keysMax The maximum number of buckets.
 */
export function createKeyedTokenBuckets<Key>(
  rate: TokenBucketRate,
  keysMax: number,
): KeyedTokenBuckets<Key> {
  const generationMs = Math.max(1_000, (rate.burst / rate.perSecond) * 1_000)
  const generationMax = Math.max(1, Math.floor(keysMax / 2))
  let young = new Map<Key, TokenBucketState>()
  let old = new Map<Key, TokenBucketState>()
  let youngSinceMs: number | undefined

  function rotateGenerations(nowMs: number): void {
    youngSinceMs ??= nowMs
    const passedMs = nowMs - youngSinceMs
    if (passedMs >= 0 && passedMs < generationMs && young.size < generationMax) return
    old = passedMs < 2 * generationMs ? young : new Map()
    young = new Map()
    youngSinceMs = nowMs
  }

  function getOrCreateBucket(key: Key, nowMs: number): TokenBucketState {
    rotateGenerations(nowMs)
    let bucket = young.get(key)
    if (bucket === undefined) {
      bucket = old.get(key) ?? { tokens: rate.burst, atMs: nowMs }
      old.delete(key)
      young.set(key, bucket)
    }
    return bucket
  }

  return {
    get size() {
      return young.size + old.size
    },
    take: (key, nowMs, tokens = 1) =>
      takeTokensOrGetWaitMs(getOrCreateBucket(key, nowMs), rate, nowMs, tokens),
    charge(key, nowMs, tokens) {
      const bucket = getOrCreateBucket(key, nowMs)
      refill(bucket, rate, nowMs)
      bucket.tokens -= tokens
    },
  }
}
