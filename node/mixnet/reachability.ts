/**
 * Tracks whether others can reach this node through the mixnet. They can if the node's loop probes, messages to itself,
 * come back. The transport's own state only shows when sending probes is pointless.
 */

import type { Answerer, CarrierState, Frame } from '../../client/mixnet/carrier.js'
import type { Timers } from '../../cluster/ports.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { gatewayOf } from '../../proto/invites/mixnet-address.js'
import type { Loggers } from '../loggers.js'
import type { ReachabilitySettings } from '../settings.js'
import { plainReason } from './carrier-reason.js'
import { createLoopProbes, type LoopProbeCounts, type LoopProbes } from './loop-probes.js'

/** The delay before the next probe while none comes back. It doubles with each further probe. */
const firstRepeatMs = 2_000
/**
 * The number of consecutive lost probes after which the node counts as unreachable. Any network may lose one message.
 */
const lostMax = 2
/** The mixnet client is restarted when no probe has come back for this long, not even late. */
const silentMsMax = 120_000
/** The minimum delay between restarts, doubled each time, because a restart loses the reply blocks of all clients. */
const renewalDelays = { firstMs: 120_000, longestMs: 3_600_000 }
/** The grace period for outages. A transport reconnects within seconds, so clients need not learn of shorter ones. */
const healingMs = 30_000

const notYetBack = 'checking whether clients can reach this node through the mixnet'
const noneBack = 'the gateway is connected, but messages do not arrive through the mixnet'
const notListed = 'nym-api does not list its gateway right now, so new clients cannot find the node'

export interface ReachabilityParts {
  readonly settings: ReachabilitySettings
  readonly timers: Pick<Timers, 'now' | 'after'>
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  readonly random: (length: number) => Uint8Array
  readonly log: Loggers['mixnet']
}

export class Reachability {
  /** Resolves when the first probe has come back. */
  readonly reached: Promise<void>
  readonly #parts: ReachabilityParts
  readonly #probes: LoopProbes
  #carrier: Answerer | undefined
  #carrierState: CarrierState = 'connecting'
  #carrierReason: string | undefined
  /** Whether probes currently come back. */
  #isReachable = false
  #isListed = true
  #wasReachable = false
  #sinceMs: number
  #roundTripMs: number | undefined
  /** The time, by `elapsedMs`, before which sent probes say nothing about the current state. */
  #provenMs = 0
  /** The number of probes sent since `#probesCountFromMs`, and the number of those that were lost. */
  #unanswered = 0
  #lost = 0
  #firstLostMs = 0
  /** The send time of the first lost probe since any probe last came back, whether in time or late. */
  #silentSinceMs: number | undefined
  #renewals = 0
  #renewableMs = 0
  #callOffNext: () => void = () => undefined
  #onReached: () => void = () => undefined
  #logged = ''

  constructor(parts: ReachabilityParts) {
    const { settings, timers, elapsedMs, random } = parts
    this.#parts = parts
    this.#sinceMs = timers.now()
    this.reached = new Promise((resolve) => {
      this.#onReached = resolve
    })
    this.#probes = createLoopProbes({
      timers,
      elapsedMs,
      random,
      patienceMs: settings.loopProbePatienceMs,
      onReturned: (sentAtMs) => this.#returned(sentAtMs),
      onLost: (sentAtMs) => this.#missed(sentAtMs),
      onLate: () => {
        this.#silentSinceMs = undefined
      },
    })
  }

  /** The transport's state, except that it is `connected` only while probes come back. */
  get state(): CarrierState {
    if (this.#carrierState !== 'connected') return this.#carrierState
    if (this.isReachable) return 'connected'
    return this.#wasReachable || this.#lost > 0 ? 'reconnecting' : 'connecting'
  }

  /** The reason why others cannot reach this node, if one is known. */
  get reason(): string | undefined {
    if (this.isReachable) return undefined
    const isConnected = this.#carrierState === 'connected'
    if (this.#isReachable) return notListed
    if (isConnected && this.#lost > 0) return noneBack
    // Most first probes come back at once, so there is no reason to show yet.
    return isConnected && this.#unanswered > 1 ? notYetBack : this.#carrierReason
  }

  /** The time at which the node became reachable or unreachable, in milliseconds since 1970. */
  get sinceMs(): number {
    return this.#sinceMs
  }

  get isReachable(): boolean {
    return this.#isReachable && this.#isListed
  }

  /** Whether nym-api lists this node's gateway, so that newly started clients can find it. */
  get isListed(): boolean {
    return this.#isListed
  }

  get isGatewayConnected(): boolean {
    return this.#carrierState === 'connected'
  }

  /** Whether clients should be directed to this address: it is reachable, or only briefly interrupted. */
  get isForClients(): boolean {
    return this.isReachable || (this.#wasReachable && !this.isLost)
  }

  /** Whether the node has been unreachable for longer than a transport needs to reconnect. */
  get isLost(): boolean {
    const passedMs = Math.abs(this.#parts.timers.now() - this.#sinceMs)
    return !this.isReachable && passedMs >= healingMs
  }

  /** The round-trip time of the last probe that came back. */
  get roundTripMs(): number | undefined {
    return this.#roundTripMs
  }

  get probes(): LoopProbeCounts {
    return this.#probes.counts
  }

  /** Starts sending probes through a transport. */
  open(carrier: Answerer): void {
    this.#carrier = carrier
    this.#carrierState = carrier.state
    if (carrier.state === 'connected') this.#begin()
    this.#logChange()
  }

  /** Handles a state that the transport reports, which may be the same as before. */
  heed(state: CarrierState, reason: string | undefined): void {
    const isNew = state !== this.#carrierState
    this.#carrierState = state
    if (state === 'connected') {
      if (isNew) this.#begin()
    } else {
      if (isNew || reason !== undefined) this.#carrierReason = reason && plainReason(reason)
      this.#callOffNext()
      this.#leave(this.#parts.timers.now())
    }
    this.#logChange()
  }

  /** Handles nym-api's information on whether it lists the gateway. */
  heedListing(isListed: boolean): void {
    if (isListed === this.#isListed) return
    if (this.#isReachable) this.#sinceMs = this.#parts.timers.now()
    this.#isListed = isListed
    this.#logChange()
  }

  /** Consumes a frame if it is a loop probe. Returns whether it was one, in which case it needs no further handling. */
  take(frame: Frame): boolean {
    return this.#probes.take(frame)
  }

  /**
   * Sends an extra probe outside the schedule.
   * @param onBack Called when the probe returns, if it does.
   */
  probe(onBack: () => void): void {
    if (this.#carrier !== undefined) this.#probes.send(this.#carrier, onBack)
  }

  stop(): void {
    this.#carrier = undefined
    this.#callOffNext()
    this.#probes.stop()
  }

  #begin(): void {
    this.#provenMs = this.#parts.elapsedMs()
    this.#unanswered = 0
    this.#lost = 0
    this.#silentSinceMs = undefined
    this.#probeInTurn()
  }

  #probeInTurn(): void {
    if (this.#carrier === undefined) return
    this.#probes.send(this.#carrier)
    this.#unanswered += 1
    const isWell = this.#isReachable && this.#lost === 0
    const { loopProbeMs } = this.#parts.settings
    const repeatDelays = { firstMs: firstRepeatMs, longestMs: loopProbeMs }
    this.#probeIn(isWell ? loopProbeMs : retryDelayMs(this.#unanswered - 1, repeatDelays))
    this.#logChange()
  }

  #probeIn(delayMs: number): void {
    const { settings, timers } = this.#parts
    this.#callOffNext()
    const atMostMs = Math.min(settings.loopProbeMs, delayMs)
    this.#callOffNext = timers.after(atMostMs, () => this.#probeInTurn())
  }

  #isNews(sentAtMs: number): boolean {
    return this.#carrierState === 'connected' && sentAtMs >= this.#provenMs
  }

  #returned(sentAtMs: number): void {
    this.#roundTripMs = this.#parts.elapsedMs() - sentAtMs
    if (!this.#isNews(sentAtMs)) return
    this.#provenMs = sentAtMs
    this.#unanswered = 0
    this.#lost = 0
    this.#silentSinceMs = undefined
    this.#renewals = 0
    this.#carrierReason = undefined
    if (!this.#isReachable) this.#sinceMs = this.#parts.timers.now()
    this.#isReachable = true
    this.#wasReachable = true
    this.#probeIn(this.#parts.settings.loopProbeMs)
    this.#onReached()
    this.#logChange()
  }

  #missed(sentAtMs: number): void {
    if (!this.#isNews(sentAtMs)) return
    this.#lost += 1
    this.#silentSinceMs ??= sentAtMs
    if (this.#lost === 1) this.#firstLostMs = sentAtMs
    if (this.#isReachable && this.#lost === 1) this.#probeIn(firstRepeatMs)
    if (this.#lost >= lostMax) {
      const { timers, elapsedMs } = this.#parts
      this.#leave(timers.now() - (elapsedMs() - this.#firstLostMs))
    }
    this.#logChange()
    this.#renewStuck()
  }

  #leave(sinceMs: number): void {
    if (!this.#isReachable) return
    this.#isReachable = false
    this.#sinceMs = sinceMs
  }

  /**
   * Restarts the mixnet client if its gateway answers but no message gets through. The transport cannot detect that.
   */
  #renewStuck(): void {
    const { elapsedMs, log } = this.#parts
    const carrier = this.#carrier
    const nowMs = elapsedMs()
    const silentMs = nowMs - (this.#silentSinceMs ?? nowMs)
    const isDue = silentMs >= silentMsMax && nowMs >= this.#renewableMs
    if (!isDue || carrier?.renew === undefined) return
    this.#renewableMs = nowMs + retryDelayMs(this.#renewals, renewalDelays)
    this.#renewals += 1
    this.#silentSinceMs = undefined
    log.warn({ lostInRow: this.#lost }, 'messages do not arrive: restarting the mixnet client')
    carrier.renew()
  }

  /** Logs each change of state once, however often the transport retries. */
  #logChange(): void {
    const { state, reason } = this
    const told = `${state} ${reason ?? ''}`
    const isBegun = state === 'connecting' && reason === undefined
    if (isBegun || told === this.#logged) return
    this.#logged = told
    const { log } = this.#parts
    const facts = { state, reason, gateway: this.#carrier && gatewayOf(this.#carrier.address) }
    const isTrouble = state === 'reconnecting' || state === 'failed'
    if (isTrouble) log.warn(facts, 'the mixnet cannot be reached')
    else log.info(facts, 'mixnet')
  }
}
