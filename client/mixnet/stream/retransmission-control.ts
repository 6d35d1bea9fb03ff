/**
 * Decides when one SDK client retransmits. The SDK waits a fixed time for each ack, so we control its clock: it stands
 * still while the client's packets have not left, and runs slower when acks are late or missing.
 */
import { SmoothedRoundTrip } from '../../../proto/basics/smoothed-round-trip.js'
import { routerEntriesMax } from '../settings.js'
import { lookupKeyOf, randomValueBytes } from './frame-router.js'
import type { PausableClock } from './pausable-clock.js'

const slowdownMax = 8
/** A packet that the gateway has not answered after this time is probably still queued on the line. */
const lineMsMax = 750

export interface RetransmissionDeps {
  readonly clock: PausableClock
  /** The time for which the SDK waits for an ack, by its own clock. */
  readonly ackTimeoutMs: number
}

export class RetransmissionControl {
  readonly #deps: RetransmissionDeps
  /** The time from a packet to its ack. Lanes do not share it, or a receiver could link them by delaying acks. */
  readonly #roundTrip = new SmoothedRoundTrip()
  /** When each possible IV of an ack was generated. A retransmission has a new IV, so no sample is ambiguous. */
  readonly #generatedAtMs = new Map<string, number>()
  /** The number of packets that wait in the pacer or on a congested line. */
  #waiting = 0
  /** When the first packet after the last ack was sent. */
  #silentSinceMs: number | undefined

  constructor(deps: RetransmissionDeps) {
    this.#deps = deps
  }

  recordRandomBytes(bytes: Uint8Array): void {
    if (bytes.length !== randomValueBytes) return
    const times = this.#generatedAtMs.set(lookupKeyOf(bytes), this.#deps.clock.runningMs)
    if (times.size > routerEntriesMax) times.delete(times.keys().next().value ?? '')
  }

  recordQueued(): void {
    this.#addWaiting(1)
  }

  /** Records that a packet was written to the socket. Call the result when the gateway has answered it, or never will. */
  recordSent(): () => void {
    this.#silentSinceMs ??= this.#deps.clock.runningMs
    this.#adjustSlowdown()
    this.#addWaiting(-1)
    let isLate = false
    const timer = setTimeout(() => {
      isLate = true
      this.#addWaiting(1)
    }, lineMsMax)
    return () => (isLate ? this.#addWaiting(-1) : clearTimeout(timer))
  }

  recordAck(plaintext: Uint8Array): void {
    const key = lookupKeyOf(plaintext)
    const generatedAtMs = this.#generatedAtMs.get(key)
    if (generatedAtMs === undefined) return
    this.#generatedAtMs.delete(key)
    this.#silentSinceMs = undefined
    const { clock, ackTimeoutMs } = this.#deps
    // A single late ack, which any receiver can cause, must not delay the retransmissions to all others for long.
    const sampleMsMax = Math.min(
      slowdownMax * ackTimeoutMs,
      2 * Math.max(ackTimeoutMs, this.#roundTrip.timeoutMs),
    )
    this.#roundTrip.addSample(Math.min(clock.runningMs - generatedAtMs, sampleMsMax))
    this.#adjustSlowdown()
  }

  #addWaiting(count: number): void {
    this.#waiting += count
    if (this.#waiting > 0) this.#deps.clock.pause()
    else this.#deps.clock.resume()
  }

  /** A packet waits at least as long as the silence has lasted, which doubles the timeout with each retransmission. */
  #adjustSlowdown(): void {
    const { clock, ackTimeoutMs } = this.#deps
    const silentMs = clock.runningMs - (this.#silentSinceMs ?? clock.runningMs)
    // Whole factors change seldom, and each change reschedules the client's timers.
    const factor = Math.max(
      1,
      Math.ceil(this.#roundTrip.timeoutMs / ackTimeoutMs),
      Math.round(silentMs / ackTimeoutMs),
    )
    clock.setSlowdown(Math.min(slowdownMax, factor))
  }
}
