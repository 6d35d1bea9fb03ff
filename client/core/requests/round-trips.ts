/**
 * Derives retransmission timeouts from measured round-trip times (RFC 6298). On a slow network or machine,
 * retransmitting too early would slow it down further.
 */
import { SmoothedRoundTrip } from '../../../proto/basics/smoothed-round-trip.js'

/** The retransmission timing. The timeout grows by `factor` with each attempt, up to `longestMs`. */
export interface RetransmissionTiming {
  /** The minimum timeout of the first attempt, however fast responses arrive. */
  readonly firstMs: number
  readonly factor: number
  readonly longestMs: number
  /**
   * The minimum time before another node is asked in parallel, however fast responses arrive, since a machine may be
   * busy. It defaults to 2,500.
   */
  readonly doubtMsMin?: number
}

/**
 * The default timing. A round trip takes about a second on the public network, and a lost packet should not cost ten.
 */
export const retransmissionTimingDefault: RetransmissionTiming = {
  firstMs: 2_500,
  factor: 1.7,
  longestMs: 12_000,
}

/**
 * A round trip that took more than this multiple of the longest timeout is ignored, because the computer must have
 * slept meanwhile.
 */
const sleepFactor = 10

const doubtMsMinDefault = 2_500
/** The factor from `doubtMs` to `silenceMs`. It leaves time for the response to one retransmission. */
const silenceFactor = 1.6

export class RoundTripEstimator {
  readonly #timing: RetransmissionTiming
  readonly #smoothed = new SmoothedRoundTrip()
  /** The timeout that backoff has reached since the last response to a request that was sent only once. */
  #backedOffMs = 0

  constructor(patience: RetransmissionTiming) {
    this.#timing = patience
  }

  /** The time to wait for a response to the first attempt. */
  get firstMs(): number {
    const { firstMs, longestMs } = this.#timing
    return Math.min(longestMs, Math.max(firstMs, this.#smoothed.timeoutMs, this.#backedOffMs))
  }

  /** The time without a response after which another node may be asked in parallel. */
  get doubtMs(): number {
    return Math.max(this.#timing.doubtMsMin ?? doubtMsMinDefault, this.firstMs)
  }

  /** The time without a response after which a node is probably down. */
  get silenceMs(): number {
    return this.doubtMs * silenceFactor
  }

  /** Returns the timeout for the next attempt, after an attempt went unanswered for `waitMs`. */
  nextTimeoutMs(waitMs: number): number {
    const { factor, longestMs } = this.#timing
    return Math.min(longestMs, waitMs * factor)
  }

  /** Records the round-trip time of a request that was sent only once. */
  recordRoundTrip(tookMs: number): void {
    if (tookMs > sleepFactor * this.#timing.longestMs) return
    this.#backedOffMs = 0
    this.#smoothed.addSample(tookMs)
  }

  /**
   * Records a response to a request that was retransmitted or timed out. It gives no round-trip sample, because it
   * could belong to any attempt (Karn's algorithm). The longer timeout stays in effect until the next valid sample.
   */
  recordLateResponse(waitMs: number): void {
    if (waitMs > sleepFactor * this.#timing.longestMs) return
    this.#backedOffMs = Math.max(this.#backedOffMs, waitMs)
  }
}
