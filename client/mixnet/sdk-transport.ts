/** Starts the threads that run Nym's SDK, replaces them when they fail, and shares their connection among lanes. */

import { retryDelayMs } from '../../proto/basics/exponential-delay.js'
import { gatewayKeyOf } from './address.js'
import { transportClosedError } from './checks.js'
import { buildNymConfigOverride } from './client-override.js'
import { nextAttemptNumber, ownGatewayAttempts, SilentGatewayError } from './gateway-choice.js'
import type { GatewayMove } from './gateway-outage.js'
import { explainStartFailure } from './gateway-refusal.js'
import type { DirectoryHistory, KeyRotations } from './network-directory.js'
import type { SdkTransportOptions, TransportPlatform } from './sdk-transport-options.js'
import {
  closeGraceMsDefault,
  connectTimeoutMsDefault,
  gatewayOutageMsMax,
  messageBytesMaxDefault,
  replyBlockMsMax,
  sdkRestartsMax,
  sdkRestartWindowMs,
  sdkStartTimeoutMsMax,
  sdkStartTimeoutMsMin,
  timerMsMax,
  waitMsMaxDefault,
} from './settings.js'
import {
  type PoissonSendRate,
  type TrafficChange,
  TrafficControl,
  trafficModeOf,
} from './traffic-modes.js'
import {
  CarrierError,
  type ClientTransport,
  type SenderTag,
  type SendOptions,
  type ServerTransport,
  type TransportEvents,
  type TransportState,
  type TransportTraffic,
} from './transport.js'
import { TransportLane } from './transport-lane.js'
import {
  type ClientThreadsHandle,
  type FromWorker,
  mainLane,
  type ToWorker,
  type WorkerStart,
} from './worker-messages.js'

type Ready = Extract<FromWorker, { kind: 'ready' }>

const retryDelays = { firstMs: 250, longestMs: 15_000 }
/** The minimum interval between reports of user activity to the pacer. */
const activityIntervalMs = 1_000
/** For this long, a move counts towards the limit on moves, and the gateway that was left is avoided. */
const moveMemoryMs = 6 * 3_600_000

const openTransports = new Set<SdkTransport>()

/**
 * Opens an additional lane of the transport that has this address. Returns undefined if this program has no such
 * transport.
 */
export function openLaneAt(address: string, events: TransportEvents): ServerTransport | undefined {
  return [...openTransports].find((transport) => transport.address === address)?.openLane(events)
}

export class SdkTransport implements ServerTransport {
  readonly #options: SdkTransportOptions
  readonly #platform: TransportPlatform
  readonly #events: TransportEvents
  readonly #control: TrafficControl
  readonly #unsubscribe: () => void
  readonly #lanes = new Map<number, TransportLane>()
  readonly #main: TransportLane
  readonly #aborted = new AbortController()
  readonly #failedBefore: readonly string[]
  readonly #directoryHistory: DirectoryHistory
  #moves: GatewayMove[] = []
  #nextLane = mainLane
  #identity: Uint8Array | undefined
  /** True if the gateway no longer knows the identity, so that the next client must register again. */
  #isForgotten = false
  #address = ''
  /**
   * The last reported reason why the starting client cannot connect. It is more informative than the client's own
   * error.
   */
  #startProblem: string | undefined
  #connectedAtMs = 0
  #activityAtMs = Number.NEGATIVE_INFINITY
  #rotations: KeyRotations | undefined
  #traffic: TransportTraffic = { sentBytes: 0, receivedBytes: 0 }
  #threads: ClientThreadsHandle | undefined
  /** True while the client in `#threads` is connected and accepts messages. */
  #isServing = false
  /** Resolves when all abandoned threads have ended. */
  #ended: Promise<void> | undefined
  #onClosed: (() => void) | undefined
  #restarts: number[] = []
  /** The gateways that were tried without success since the last connection. */
  readonly #tried = new Set<string>()
  /**
   * The source location of the client's panic, for the error message. The worker reports it just before its thread
   * ends.
   */
  #panic = ''
  #closing: Promise<void> | undefined

  constructor(options: SdkTransportOptions, platform: TransportPlatform, events: TransportEvents) {
    this.#options = options
    this.#platform = platform
    this.#events = events
    this.#identity = platform.identity?.stored
    this.#failedBefore = [...(platform.failedGateways ?? [])]
    this.#control = options.trafficControl ?? new TrafficControl(trafficModeOf(options, 'balanced'))
    this.#unsubscribe = this.#control.subscribe((change) => this.#handleTrafficChange(change))
    this.#main = this.#addLane(events).lane
    this.#directoryHistory = platform.directoryHistory ?? {}
    platform.watchNetwork?.(
      () => this.#postToWorkerIfServing({ kind: 'check' }),
      this.#aborted.signal,
    )
  }

  get address(): string {
    return this.#address
  }

  get state(): TransportState {
    return this.#main.state
  }

  get traffic(): TransportTraffic {
    return this.#traffic
  }

  get replyBlocksEndMs(): number | undefined {
    if (this.#rotations === undefined) return undefined
    const { startMs, lengthMs } = this.#rotations
    const nowMs = Date.now()
    const nextRotationMs = startMs + (Math.floor((nowMs - startMs) / lengthMs) + 1) * lengthMs
    return Math.min(nextRotationMs, nowMs + replyBlockMsMax)
  }

  async connect(): Promise<void> {
    const deadline = performance.now() + (this.#options.connectTimeoutMs ?? connectTimeoutMsDefault)
    await this.#retryStartUntilDeadline(deadline, 0)
    if (!this.#main.isOver) openTransports.add(this)
    this.#handleConnected()
  }

  renew(): void {
    this.#restartClient('nothing came back through the mixnet')
  }

  send(
    address: string,
    bytes: Uint8Array,
    replySurbs: number,
    options?: SendOptions,
  ): Promise<void> {
    return this.#main.send(address, bytes, replySurbs, options)
  }

  reply(senderTag: SenderTag, bytes: Uint8Array): Promise<void> {
    return this.#main.reply(senderTag, bytes)
  }

  /**
   * Returns a transport with the same address and connection, but different sender tags. It receives only the replies
   * to its own messages.
   */
  openLane(events: TransportEvents): ServerTransport {
    const { id, lane } = this.#addLane(events)
    const main: ClientTransport = this
    lane.setState(this.state, this.#main.reason)
    return {
      get address() {
        return main.address
      },
      get state() {
        return lane.state
      },
      send: (...message) => lane.send(...message),
      reply: (...message) => lane.reply(...message),
      close: async () => {
        lane.setState('closed', undefined, transportClosedError())
        if (this.#lanes.delete(id))
          this.#postToWorkerIfServing({ kind: 'close-lane', lane: id, graceMs: this.#graceMs })
      },
    }
  }

  close(): Promise<void> {
    this.#closing ??= this.#closeGracefully()
    return this.#closing
  }

  async #closeGracefully(): Promise<void> {
    this.#enterFinalState('closed', undefined, transportClosedError())
    // A client that is still starting has none of our messages to send, so it needs no grace period.
    if (this.#isServing && this.#graceMs > 0) {
      await new Promise<void>((resolve) => {
        const timer = setTimeout(resolve, this.#graceMs + 1_000)
        this.#onClosed = () => resolve(clearTimeout(timer))
        this.#postToWorkerIfServing({ kind: 'close', graceMs: this.#graceMs })
      })
    }
    await this.#terminateThreads()
    this.#platform.onClosed?.()
  }

  get #graceMs(): number {
    return this.#options.closeGraceMs ?? closeGraceMsDefault
  }

  #addLane(events: TransportEvents): { readonly id: number; readonly lane: TransportLane } {
    const {
      waitMsMax = waitMsMaxDefault,
      messageBytesMax = messageBytesMaxDefault,
      trafficControl,
    } = this.#options
    const id = this.#nextLane++
    const post = (message: ToWorker): void => {
      if (message.kind === 'job' && trafficControl === undefined) this.#control.noteActivity()
      this.#postToWorkerIfServing(message)
    }
    const lane = new TransportLane({ id, events, post, waitMsMax, messageBytesMax })
    this.#lanes.set(id, lane)
    return { id, lane }
  }

  #postToWorkerIfServing(message: ToWorker): void {
    if (this.#isServing) this.#threads?.post(message)
  }

  #handleTrafficChange(change: TrafficChange): void {
    if (change === 'pace')
      this.#postToWorkerIfServing({ kind: 'pace', pace: this.#effectivePace() })
    if (change !== 'activity' || performance.now() - this.#activityAtMs < activityIntervalMs) return
    this.#activityAtMs = performance.now()
    this.#postToWorkerIfServing({ kind: 'activity' })
  }

  #effectivePace(): PoissonSendRate | undefined {
    const { pace } = this.#control
    return pace && { ...pace, slotMs: pace.slotMs * (this.#options.slowMotion ?? 1) }
  }

  /** Retries starting the client until the deadline, because the network may come up later than this program. */
  async #retryStartUntilDeadline(deadline: number, firstAttempt: number): Promise<void> {
    let timeoutMs = sdkStartTimeoutMsMin
    // A gateway accepts only one login per second from a client.
    const nextLoginMs = (Math.floor(this.#connectedAtMs / 1_000) + 1) * 1_000
    await this.#sleep(Math.min(1_000, nextLoginMs - Date.now()))
    for (let attempt = firstAttempt; ;) {
      const delayMs = retryDelayMs(attempt, retryDelays)
      try {
        await this.#adoptIdentity(await this.#startClientThreads(attempt, deadline, timeoutMs))
        return
      } catch (error) {
        if (!(error instanceof CarrierError) || error.code !== 'disconnected') throw error
        this.#directoryHistory.failingSinceMs ??= Date.now()
        for (const gateway of this.#tried) this.#platform.failedGateways?.add(gateway)
        if (deadline - performance.now() < delayMs) throw error
        this.#reportDisconnectedReason(error.message)
        attempt = nextAttemptNumber(attempt, error, this.#platform.wish)
      }
      await this.#sleep(delayMs)
      timeoutMs = Math.min(sdkStartTimeoutMsMax, timeoutMs * 2)
    }
  }

  /**
   * Waits for `ms`.
   * @throws CarrierError `closed` if the transport is closed meanwhile
   */
  async #sleep(ms: number): Promise<void> {
    const { signal } = this.#aborted
    if (ms > 0 && !signal.aborted) {
      await new Promise<void>((resolve) => {
        const end = (): void => {
          clearTimeout(timer)
          signal.removeEventListener('abort', end)
          resolve()
        }
        const timer = setTimeout(end, ms)
        signal.addEventListener('abort', end)
      })
    }
    if (signal.aborted) throw transportClosedError()
  }

  /**
   * Adopts the identity of a started client. A new or newly registered identity is saved before its address is exposed.
   */
  async #adoptIdentity({ identity, address, isNew }: Ready): Promise<void> {
    if (isNew) await this.#platform.identity?.save(identity)
    this.#identity = identity
    this.#isForgotten = false
    this.#address = address
    this.#platform.failedGateways?.delete(gatewayKeyOf(address))
  }

  /**
   * Starts the threads and waits until their client is connected. The worker may wait for the network and the gateway
   * until `deadline`; `timeoutMs` limits only the start of the client itself.
   */
  #startClientThreads(attempt: number, deadline: number, timeoutMs: number): Promise<Ready> {
    const { signal } = this.#aborted
    if (signal.aborted) return Promise.reject(transportClosedError())
    return new Promise<Ready>((resolve, reject) => {
      let timer: ReturnType<typeof setTimeout> | undefined
      const limit = (ms: number): void => {
        clearTimeout(timer)
        const leftMs = Math.min(ms, deadline - performance.now())
        if (leftMs < timerMsMax)
          timer = setTimeout(() => abandon(this.#startTimeoutError()), leftMs)
      }
      const settle = (): void => {
        clearTimeout(timer)
        signal.removeEventListener('abort', onAbort)
      }
      const abandon = (error: CarrierError): void => {
        settle()
        void this.#terminateThreads()
        reject(error)
      }
      const onAbort = (): void => abandon(transportClosedError())
      const onEnd = (problem: string): void => {
        if (this.#threads !== threads) return
        if (this.#isServing) this.#handleCrash(problem)
        else abandon(disconnectedError(`the Nym client crashed: ${problem}${this.#panic}`))
      }
      const onMessage = (message: FromWorker): void => {
        if (this.#threads !== threads) return
        if (message.kind === 'starting') {
          this.#startProblem = undefined
          this.#tried.delete(message.gateway)
          this.#tried.add(message.gateway)
          limit(timeoutMs)
        } else if (message.kind === 'unready') abandon(this.#interpretStartFailure(message))
        else if (message.kind === 'silence') abandon(new SilentGatewayError())
        else if (message.kind === 'crashed') onEnd(message.problem)
        else if (message.kind !== 'ready') this.#handleWorkerMessage(message)
        else {
          settle()
          this.#isServing = true
          // The traffic mode may have changed during the start.
          if (JSON.stringify(this.#effectivePace()) !== JSON.stringify(start.pace))
            this.#handleTrafficChange('pace')
          resolve(message)
        }
      }
      const start = this.#buildWorkerStartOptions(attempt)
      const threads = this.#platform.startThreads(start, { onMessage, onEnd })
      this.#threads = threads
      signal.addEventListener('abort', onAbort)
      limit(Number.POSITIVE_INFINITY)
    })
  }

  #buildWorkerStartOptions(attempt: number): WorkerStart {
    const { apiUrl, forceTls = false, trafficControl } = this.#options
    const { clientId, wish, identity } = this.#platform
    const hasCover = this.#control.mode !== 'save-data'
    const isUser = hasCover || wish.mayMove
    this.#moves = this.#moves.filter(({ atMs }) => Date.now() - atMs < moveMemoryMs)
    const left = this.#moves.map(({ gateway }) => gateway)
    return {
      clientId,
      apiUrls: [apiUrl].flat(),
      wish: { ...wish, tried: [...this.#failedBefore, ...left, ...this.#tried], tls: forceTls },
      moves: this.#moves,
      directoryHistory: this.#directoryHistory,
      failedBefore: this.#connectedAtMs === 0 ? this.#failedBefore : [],
      clientOverride: buildNymConfigOverride(this.#options, { isUser }),
      identity: identity && this.#identity,
      isForgotten: this.#isForgotten,
      outageMsMax: this.#options.outageMsMax ?? gatewayOutageMsMax,
      attempt,
      pace: this.#effectivePace(),
      // A TrafficControl can turn dummy packets on later, so it needs the thread too. The exception is a local network
      // without hop delays, where no observer watches the timing.
      hasPacerThread:
        hasCover || (trafficControl !== undefined && this.#options.averageHopDelayMs !== 0),
      isUser,
    }
  }

  #startTimeoutError(): CarrierError {
    return disconnectedError(
      this.#startProblem ?? this.#main.reason ?? 'the gateway does not answer',
    )
  }

  #interpretStartFailure({
    reason,
    isFinal,
  }: Extract<FromWorker, { kind: 'unready' }>): CarrierError {
    if (isFinal) return new CarrierError('configuration', reason)
    const { isForgotten, reason: explained } = explainStartFailure(reason)
    this.#isForgotten ||= isForgotten
    return disconnectedError(this.#startProblem ?? explained)
  }

  async #terminateThreads(): Promise<void> {
    const threads = this.#threads
    this.#threads = undefined
    this.#isServing = false
    this.#ended = Promise.all([this.#ended, threads?.terminate()]).then(() => {})
    await this.#ended
  }

  #handleCrash(problem: string): void {
    this.#onClosed?.()
    const now = performance.now()
    this.#restarts = [...this.#restarts.filter((at) => now - at < sdkRestartWindowMs), now]
    if (this.#restarts.length <= sdkRestartsMax)
      this.#restartClient(`the Nym client crashed: ${problem}`)
    else
      this.#failPermanently(
        `the Nym client crashed ${sdkRestartsMax} times within a minute: ${problem}${this.#panic}`,
      )
  }

  /** Terminates a running client that has become unusable, and starts another with the same identity. */
  #restartClient(reason: string | undefined, firstAttempt = 0): void {
    if (this.#main.isOver || !this.#isServing) return
    void this.#terminateThreads()
    this.#setState('reconnecting', reason)
    for (const lane of this.#lanes.values()) lane.handleThreadLoss()
    this.#retryStartUntilDeadline(Number.POSITIVE_INFINITY, firstAttempt).then(
      () => this.#handleConnected(),
      (error: unknown) =>
        this.#failPermanently(error instanceof Error ? error.message : String(error)),
    )
  }

  #handleConnected(): void {
    if (!this.#isServing) return
    this.#connectedAtMs = Date.now()
    this.#tried.clear()
    this.#directoryHistory.failingSinceMs = undefined
    this.#setState('connected')
  }

  #handleWorkerMessage(message: FromWorker): void {
    switch (message.kind) {
      case 'accepted':
      case 'refused':
      case 'frame':
        this.#lanes.get(message.lane)?.handleLaneEvent(message)
        break
      case 'link':
        if (message.isUp) this.#handleConnected()
        else this.#setState('reconnecting', message.reason)
        break
      case 'waiting':
      case 'refusal':
        this.#startProblem = message.reason
        this.#reportDisconnectedReason(message.reason)
        break
      case 'identity':
        this.#identity = message.identity
        // If saving fails, the client simply registers again after a restart.
        this.#platform.identity?.save(message.identity).catch(() => {})
        break
      case 'useless':
        this.#restartClient(message.reason)
        break
      case 'gateway-gone':
        this.#moves.push({ gateway: gatewayKeyOf(this.#address), atMs: Date.now() })
        this.#restartClient(undefined, ownGatewayAttempts)
        break
      case 'listing':
        this.#events.onListing?.(message.isListed)
        break
      case 'traffic':
        this.#traffic = {
          sentBytes: this.#traffic.sentBytes + message.sentBytes,
          receivedBytes: this.#traffic.receivedBytes + message.receivedBytes,
        }
        this.#control.addBytes(message)
        break
      case 'directory':
        this.#directoryHistory.latest = message.download
        this.#rotations = message.rotations
        break
      case 'panicked':
        this.#panic = ` (panicked at ${message.place})`
        break
      case 'closed':
        this.#onClosed?.()
        break
    }
  }

  /** Reports a new reason why the transport is not connected, without changing its state. */
  #reportDisconnectedReason(reason: string): void {
    if (this.state !== 'connected') this.#setState(this.state, reason)
  }

  #failPermanently(reason: string): void {
    if (this.#main.isOver) return
    this.#enterFinalState(
      'failed',
      reason,
      new CarrierError('failed', `the connection to the mixnet failed permanently: ${reason}`),
    )
    void this.#terminateThreads()
  }

  #enterFinalState(
    state: 'closed' | 'failed',
    reason: string | undefined,
    error: CarrierError,
  ): void {
    openTransports.delete(this)
    this.#unsubscribe()
    for (const lane of this.#lanes.values()) lane.setState(state, reason, error)
    this.#aborted.abort()
  }

  #setState(state: TransportState, reason?: string): void {
    if (this.#main.isOver) return
    for (const lane of this.#lanes.values()) lane.setState(state, reason)
  }
}

function disconnectedError(text: string): CarrierError {
  return new CarrierError('disconnected', text)
}
