/**
 * Tracks whether others can reach this node through the mixnet. They can if the node's loop probes, messages to itself,
 * come back. The transport's own state only shows when sending probes is pointless.
 */

import type { Frame, ServerTransport, TransportState } from '../../client/mixnet/transport.js'
import type { Timers } from '../../cluster/ports.js'
import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { gatewayPartOf } from '../../proto/invites/mixnet-address.js'
import type { Loggers } from '../loggers.js'
import type { ReachabilitySettings } from '../settings.js'
import { lostProbesMax, mixnetSilentMsMax, outageGraceMs, probeFirstRepeatMs } from './limits.js'
import { createLoopProbes, type LoopProbeCounts, type LoopProbes } from './loop-probes.js'
import { sanitizeReason } from './transport-reason.js'

/** The minimum delay between restarts, doubled each time, because a restart loses the reply blocks of all clients. */
const restartDelays = { firstMs: 120_000, longestMs: 3_600_000 }

const checkingReason = 'checking whether clients can reach this node through the mixnet'
const probesLostReason = 'the gateway is connected, but messages do not arrive through the mixnet'
const notListedReason =
  'nym-api does not list its gateway right now, so new clients cannot find the node'

export interface ReachabilityDeps {
  readonly settings: ReachabilitySettings
  readonly timers: Pick<Timers, 'now' | 'after'>
  /** Returns monotonic milliseconds, which do not change when the system clock is set. */
  readonly elapsedMs: () => number
  readonly random: (length: number) => Uint8Array
  readonly log: Loggers['mixnet']
}

export class ReachabilityMonitor {
  /** Resolves when the first probe has come back. */
  readonly reached: Promise<void>
  readonly #deps: ReachabilityDeps
  readonly #probes: LoopProbes
  #transport: ServerTransport | undefined
  #transportState: TransportState = 'connecting'
  #transportReason: string | undefined
  /** Whether probes currently come back. */
  #isReachable = false
  #isListed = true
  #wasReachable = false
  #sinceMs: number
  #roundTripMs: number | undefined
  /** The time, by `elapsedMs`, before which sent probes say nothing about the current state. */
  #probesCountFromMs = 0
  /** The number of probes sent since `#probesCountFromMs`, and the number of those that were lost. */
  #unanswered = 0
  #lost = 0
  #firstLostMs = 0
  /** The send time of the first lost probe since any probe last came back, whether in time or late. */
  #silentSinceMs: number | undefined
  #restarts = 0
  #nextRestartAllowedMs = 0
  #cancelNextProbe: () => void = () => undefined
  #onReached: () => void = () => undefined
  #logged = ''

  constructor(deps: ReachabilityDeps) {
    const { settings, timers, elapsedMs, random } = deps
    this.#deps = deps
    this.#sinceMs = timers.now()
    this.reached = new Promise((resolve) => {
      this.#onReached = resolve
    })
    this.#probes = createLoopProbes({
      timers,
      elapsedMs,
      random,
      timeoutMs: settings.loopProbePatienceMs,
      onReturned: (sentAtMs) => this.#handleProbeReturned(sentAtMs),
      onLost: (sentAtMs) => this.#handleProbeLost(sentAtMs),
      onLate: () => {
        this.#silentSinceMs = undefined
      },
    })
  }

  /** The transport's state, except that it is `connected` only while probes come back. */
  get state(): TransportState {
    if (this.#transportState !== 'connected') return this.#transportState
    if (this.isReachable) return 'connected'
    return this.#wasReachable || this.#lost > 0 ? 'reconnecting' : 'connecting'
  }

  /** The reason why others cannot reach this node, if one is known. */
  get reason(): string | undefined {
    if (this.isReachable) return undefined
    const isConnected = this.#transportState === 'connected'
    if (this.#isReachable) return notListedReason
    if (isConnected && this.#lost > 0) return probesLostReason
    // Most first probes come back at once, so there is no reason to show yet.
    return isConnected && this.#unanswered > 1 ? checkingReason : this.#transportReason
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

  /** Whether the gateway may still deliver what it has stored for this address. That comes before a connection's first probe. */
  get awaitsStoredFrames(): boolean {
    const hasProbeEnded = this.#isReachable || this.#lost > 0
    return !this.isGatewayConnected || !hasProbeEnded
  }

  get isGatewayConnected(): boolean {
    return this.#transportState === 'connected'
  }

  /** Whether clients should be directed to this address: it is reachable, or only briefly interrupted. */
  get isForClients(): boolean {
    return this.isReachable || (this.#wasReachable && !this.isLost)
  }

  /** Whether the node has been unreachable for longer than a transport needs to reconnect. */
  get isLost(): boolean {
    const passedMs = Math.abs(this.#deps.timers.now() - this.#sinceMs)
    return !this.isReachable && passedMs >= outageGraceMs
  }

  /** The round-trip time of the last probe that came back. */
  get roundTripMs(): number | undefined {
    return this.#roundTripMs
  }

  get probes(): LoopProbeCounts {
    return this.#probes.counts
  }

  /** Starts sending probes through a transport. */
  open(transport: ServerTransport): void {
    this.#transport = transport
    this.#transportState = transport.state
    if (transport.state === 'connected') this.#resetAndSendFirstProbe()
    this.#logStateChangeOnce()
  }

  /** Handles a state that the transport reports, which may be the same as before. */
  handleTransportState(state: TransportState, reason: string | undefined): void {
    const isNew = state !== this.#transportState
    this.#transportState = state
    if (state === 'connected') {
      if (isNew) this.#resetAndSendFirstProbe()
    } else {
      if (isNew || reason !== undefined) this.#transportReason = reason && sanitizeReason(reason)
      this.#cancelNextProbe()
      this.#markUnreachable(this.#deps.timers.now())
    }
    this.#logStateChangeOnce()
  }

  /** Handles nym-api's information on whether it lists the gateway. */
  handleGatewayListing(isListed: boolean): void {
    if (isListed === this.#isListed) return
    if (this.#isReachable) this.#sinceMs = this.#deps.timers.now()
    this.#isListed = isListed
    this.#logStateChangeOnce()
  }

  /** Consumes a frame if it is a loop probe. Returns whether it was one, in which case it needs no further handling. */
  take(frame: Frame): boolean {
    return this.#probes.take(frame)
  }

  /**
   * Sends an extra probe outside the schedule.
   * @param onBack Called when the probe returns, if it does.
   */
  sendExtraProbe(onBack: () => void): void {
    if (this.#transport !== undefined) this.#probes.send(this.#transport, onBack)
  }

  stop(): void {
    this.#transport = undefined
    this.#cancelNextProbe()
    this.#probes.stop()
  }

  #resetAndSendFirstProbe(): void {
    this.#probesCountFromMs = this.#deps.elapsedMs()
    this.#unanswered = 0
    this.#lost = 0
    this.#silentSinceMs = undefined
    this.#sendScheduledProbe()
  }

  #sendScheduledProbe(): void {
    if (this.#transport === undefined) return
    this.#probes.send(this.#transport)
    this.#unanswered += 1
    const isHealthy = this.#isReachable && this.#lost === 0
    const { loopProbeMs } = this.#deps.settings
    const repeatDelays = { firstMs: probeFirstRepeatMs, longestMs: loopProbeMs }
    this.#scheduleProbe(isHealthy ? loopProbeMs : retryDelayMs(this.#unanswered - 1, repeatDelays))
    this.#logStateChangeOnce()
  }

  #scheduleProbe(delayMs: number): void {
    const { settings, timers } = this.#deps
    this.#cancelNextProbe()
    const atMostMs = Math.min(settings.loopProbeMs, delayMs)
    this.#cancelNextProbe = timers.after(atMostMs, () => this.#sendScheduledProbe())
  }

  #isCurrentProbe(sentAtMs: number): boolean {
    return this.#transportState === 'connected' && sentAtMs >= this.#probesCountFromMs
  }

  #handleProbeReturned(sentAtMs: number): void {
    this.#roundTripMs = this.#deps.elapsedMs() - sentAtMs
    if (!this.#isCurrentProbe(sentAtMs)) return
    this.#probesCountFromMs = sentAtMs
    this.#unanswered = 0
    this.#lost = 0
    this.#silentSinceMs = undefined
    this.#restarts = 0
    this.#transportReason = undefined
    if (!this.#isReachable) this.#sinceMs = this.#deps.timers.now()
    this.#isReachable = true
    this.#wasReachable = true
    this.#scheduleProbe(this.#deps.settings.loopProbeMs)
    this.#onReached()
    this.#logStateChangeOnce()
  }

  #handleProbeLost(sentAtMs: number): void {
    if (!this.#isCurrentProbe(sentAtMs)) return
    this.#lost += 1
    this.#silentSinceMs ??= sentAtMs
    if (this.#lost === 1) this.#firstLostMs = sentAtMs
    if (this.#isReachable && this.#lost === 1) this.#scheduleProbe(probeFirstRepeatMs)
    if (this.#lost >= lostProbesMax) {
      const { timers, elapsedMs } = this.#deps
      this.#markUnreachable(timers.now() - (elapsedMs() - this.#firstLostMs))
    }
    this.#logStateChangeOnce()
    this.#restartIfStuck()
  }

  #markUnreachable(sinceMs: number): void {
    if (!this.#isReachable) return
    this.#isReachable = false
    this.#sinceMs = sinceMs
  }

  /**
   * Restarts the mixnet client if its gateway answers but no message gets through. The transport cannot detect that.
   */
  #restartIfStuck(): void {
    const { elapsedMs, log } = this.#deps
    const transport = this.#transport
    const nowMs = elapsedMs()
    const silentMs = nowMs - (this.#silentSinceMs ?? nowMs)
    const isDue = silentMs >= mixnetSilentMsMax && nowMs >= this.#nextRestartAllowedMs
    if (!isDue || transport?.renew === undefined) return
    this.#nextRestartAllowedMs = nowMs + retryDelayMs(this.#restarts, restartDelays)
    this.#restarts += 1
    this.#silentSinceMs = undefined
    log.warn({ lostInRow: this.#lost }, 'messages do not arrive: restarting the mixnet client')
    transport.renew()
  }

  /** Logs each change of state once, however often the transport retries. */
  #logStateChangeOnce(): void {
    const { state, reason } = this
    const summary = `${state} ${reason ?? ''}`
    const isStarting = state === 'connecting' && reason === undefined
    if (isStarting || summary === this.#logged) return
    this.#logged = summary
    const { log } = this.#deps
    const fields = {
      state,
      reason,
      gateway: this.#transport && gatewayPartOf(this.#transport.address),
    }
    const isTrouble = state === 'reconnecting' || state === 'failed'
    if (isTrouble) log.warn(fields, 'the mixnet cannot be reached')
    else log.info(fields, 'mixnet')
  }
}
