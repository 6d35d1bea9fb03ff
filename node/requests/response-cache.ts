/**
 * Caches responses by sender tag and request id, so that a repeated request gets the same response. The mixnet
 * duplicates messages, and clients repeat requests. The cache is limited by size and age. See
 * docs/protocol/requests.md, "Repeats".
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import { bytesToMapKey } from '../../client/platform/native/byte-key.js'

export interface ResponseCacheLimits {
  readonly bytesMax: number
  readonly ageMsMax: number
}

/** The memory overhead of an entry, its key and its promise, beyond the response itself. */
const entryBytes = 300

type CachedResponse = Promise<Uint8Array> | Uint8Array

interface CacheEntry {
  readonly atMs: number
  readonly bytes: number
  readonly answer: CachedResponse
}

interface CacheGeneration {
  readonly sinceMs: number
  readonly entries: Map<string, CacheEntry>
  bytes: number
}

/**
 * The cache has two generations, each with half of the bytes. The older one is dropped whole, which takes constant
 * time.
 */
export class ResponseCache {
  readonly #limits: ResponseCacheLimits
  #young = createGeneration(Number.NEGATIVE_INFINITY)
  #old = createGeneration(Number.NEGATIVE_INFINITY)

  constructor(limits: ResponseCacheLimits) {
    this.#limits = limits
  }

  get bytes(): number {
    return this.#young.bytes + this.#old.bytes
  }

  /** Returns the cached response, or the promise of one that is still being computed. */
  get(senderTag: SenderTag, requestId: Uint8Array, nowMs: number): CachedResponse | undefined {
    const key = cacheKeyOf(senderTag, requestId)
    const entry = this.#young.entries.get(key) ?? this.#old.entries.get(key)
    if (entry === undefined || nowMs - entry.atMs > this.#limits.ageMsMax) return undefined
    return entry.answer
  }

  /** Caches a response, or the promise of one. A response that is too large for a generation is not cached. */
  set(senderTag: SenderTag, requestId: Uint8Array, answer: CachedResponse, nowMs: number): void {
    const key = cacheKeyOf(senderTag, requestId)
    this.#deleteFromBothGenerations(key)
    const bytes = entryBytes + (answer instanceof Uint8Array ? answer.length : 0)
    this.#rotateIfNeeded(bytes, nowMs)
    if (bytes > this.#limits.bytesMax / 2) return
    this.#young.entries.set(key, { atMs: nowMs, bytes, answer })
    this.#young.bytes += bytes
  }

  /** Drops a response that may differ when the request is repeated, such as `busy`. */
  forget(senderTag: SenderTag, requestId: Uint8Array): void {
    this.#deleteFromBothGenerations(cacheKeyOf(senderTag, requestId))
  }

  /** Starts a new generation if the young one is too old, or has no space for `bytes` more. */
  #rotateIfNeeded(bytes: number, nowMs: number): void {
    const ageMs = nowMs - this.#young.sinceMs
    const { bytesMax, ageMsMax } = this.#limits
    if (ageMs <= ageMsMax && this.#young.bytes + bytes <= bytesMax / 2) return
    // After twice the maximum age, even the newest entry of either generation has expired.
    this.#old = ageMs <= 2 * ageMsMax ? this.#young : createGeneration(nowMs)
    this.#young = createGeneration(nowMs)
  }

  #deleteFromBothGenerations(key: string): void {
    for (const one of [this.#young, this.#old]) {
      const entry = one.entries.get(key)
      if (entry === undefined) continue
      one.entries.delete(key)
      one.bytes -= entry.bytes
    }
  }
}

function createGeneration(sinceMs: number): CacheGeneration {
  return { sinceMs, entries: new Map(), bytes: 0 }
}

/** Returns the cache key. It is unambiguous, because request ids have a fixed length. */
function cacheKeyOf(senderTag: SenderTag, requestId: Uint8Array): string {
  return bytesToMapKey(requestId) + senderTag
}
