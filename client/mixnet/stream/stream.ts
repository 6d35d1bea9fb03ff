/**
 * Multiplexes several SDK clients over one gateway connection. Their packets go to the pacer, and each incoming frame
 * goes to the client that expects it.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { reencryptFrame } from '../gateway-authentication.js'
import { type GatewayHooks, GatewayWebSocket, type PlainSocket } from '../gateway-websocket.js'
import { type DatabaseContent, encryptionSecretKeyOf, identityKeysOf } from '../identity-content.js'
import { earlyFramesMax } from '../settings.js'
import type { PoissonSendRate } from '../traffic-modes.js'
import type { TransportTraffic } from '../transport.js'
import { mainLane } from '../worker-messages.js'
import { DummyGenerator, deriveSecretDummyPrefix } from './dummies.js'
import { ForwardingWatch, type ForwardingWatchDeps } from './forwarding-watch.js'
import { ackBytes, FrameRouter } from './frame-router.js'
import { Lane, type LaneJob } from './lane.js'
import { LaneSocket } from './lane-socket.js'
import { type PacketKind, replyDummies, supplyDummies } from './pacer.js'
import { PacerClient } from './pacer-client.js'
import { PausableClock } from './pausable-clock.js'
import { RetransmissionControl } from './retransmission-control.js'
import type { NymClient } from './sdk-bindings.js'
import { type SdkClientDeps, type SdkEnvironment, startSdkClient } from './sdk-client.js'

const dummyClient = -1
/** The lane of the probes, so that they wait behind no other packets. */
const probeLane = -3
const startingLanesMax = 2

export interface StreamDeps {
  readonly sdk: SdkEnvironment
  readonly pacer: MessagePort | ((url: string) => PlainSocket)
  readonly gateway: Pick<
    GatewayHooks,
    | 'gatewayUrl'
    | 'decryptFrame'
    | 'saveGatewayKey'
    | 'onLink'
    | 'onSilence'
    | 'onRefusal'
    | 'onUseless'
  >
  readonly loadIdentity: () => Promise<DatabaseContent>
  /** False for a node, which probes the mixnet and limits its backlog itself, and gives out no reply blocks. */
  readonly isUser: boolean
  readonly ackTimeoutMs: number
  /** How long the gateway may stay silent while a packet is unanswered. */
  readonly silenceMs: number
  readonly onForwarding: ForwardingWatchDeps['onVerdict']
  /** Called with each packet and ack from the gateway, before a client gets it. */
  readonly onIncoming?: ((plaintext: Uint8Array) => void) | undefined
  readonly onMessage: (lane: number, bytes: Uint8Array, senderTag: string | undefined) => void
  readonly onDone: (lane: number, id: number, refusal?: unknown) => void
}

interface RunningClient {
  readonly clock: PausableClock
  readonly retransmissions: RetransmissionControl
  readonly stop: AbortController
  socket?: { deliver(frame: Uint8Array): void }
  /**
   * The gateway key that the client read when it started. After a new registration, the connection has a different one.
   */
  key?: Uint8Array
}

export class PacedMixnetStream {
  readonly #deps: StreamDeps
  readonly #pacer: PacerClient
  readonly #routes = new FrameRouter()
  readonly #running = new Map<number, RunningClient>()
  readonly #lanes = new Map<number, Lane>()
  readonly #earlyPushes: ArrayBuffer[] = []
  readonly #forwarding: ForwardingWatch
  /** The job that sends a probe. Its message begins like a dummy, so the main lane ignores it. */
  #probe: LaneJob | undefined
  #connection: GatewayWebSocket | undefined
  #dummies: DummyGenerator | undefined
  #pace: PoissonSendRate | undefined
  #isUp = false
  #sentBytes = 0
  #receivedBytes = 0

  constructor(deps: StreamDeps) {
    this.#deps = deps
    this.#pacer = new PacerClient(deps.pacer, (queue, bytes) => this.#onPacketSent(queue, bytes))
    this.#forwarding = new ForwardingWatch({
      ackTimeoutMs: deps.ackTimeoutMs,
      sendProbe: () => this.#probe && this.lane(probeLane).submit(0, this.#probe),
      stopProbing: () => this.#stopClient(probeLane),
      onVerdict: deps.onForwarding,
    })
  }

  get bytes(): TransportTraffic {
    return { sentBytes: this.#sentBytes, receivedBytes: this.#receivedBytes }
  }

  /** Starts the main client, which registers if necessary and logs in. Returns our address. */
  async connect(): Promise<string> {
    const running = this.#createClientState(mainLane)
    const lane = this.#addLane(mainLane, running)
    // The gateway may deliver dummies from an earlier run, which must be filtered out. A new identity has none.
    const prefixOf = (identity: DatabaseContent): Uint8Array =>
      deriveSecretDummyPrefix(encryptionSecretKeyOf(identity))
    let prefix = await this.#deps
      .loadIdentity()
      .then(prefixOf)
      .catch(() => undefined)
    const client = await this.#startClient(mainLane, running, this.#deps.sdk, {
      openSocket: (url) => {
        this.#connection = new GatewayWebSocket(
          url,
          this.#gatewayHooksFor(lane),
          this.#deps.silenceMs,
        )
        running.socket = this.#connection
        return this.#connection
      },
      onMessage: (bytes, senderTag) => {
        const isDummy = prefix !== undefined && equalBytes(bytes.subarray(0, prefix.length), prefix)
        if (!isDummy) this.#deps.onMessage(mainLane, bytes, senderTag)
      },
    })
    const identity = await this.#deps.loadIdentity()
    running.key = identityKeysOf(identity).gatewayKey
    prefix = prefixOf(identity)
    lane.start(client)
    this.#setLinkUp(this.#connection?.isUp ?? false)
    for (const data of this.#earlyPushes.splice(0)) this.#connection?.receiveBinary(data)
    const address = client.selfAddress()
    this.#probe = {
      kind: 'send',
      address,
      bytes: prefix,
      replySurbs: 0,
      isBulk: false,
      isBackground: false,
    }
    return address
  }

  /** Returns a lane, and starts its client if this is its first use. */
  lane(id: number): Lane {
    const known = this.#lanes.get(id)
    if (known !== undefined) return known
    const running = this.#createClientState(id)
    const lane = this.#addLane(id, running)
    const onMessage = (bytes: Uint8Array): void => this.#deps.onMessage(id, bytes, undefined)
    this.#startAdditionalClient(
      id,
      running,
      id === probeLane ? dummyClientEnvironment(this.#deps.sdk) : this.#deps.sdk,
      (packet) => lane.enqueuePacket(packet),
      onMessage,
    ).then(
      ({ client }) => running.stop.signal.aborted || lane.start(client),
      (error: unknown) => {
        if (running.stop.signal.aborted) return
        lane.rejectWaitingJobs(error)
        this.#stopClient(id)
      },
    )
    return lane
  }

  /** Gives a lane's packets up to `graceMs` to leave, and then discards its client and its sender tags. */
  async closeLane(id: number, graceMs: number): Promise<void> {
    const lane = this.#lanes.get(id)
    lane?.rejectWaitingJobs('the lane is closed')
    await lane?.traffic.waitUntilAllAcked(graceMs)
    this.#stopClient(id)
  }

  async close(graceMs: number): Promise<void> {
    this.#forwarding.setLinkUp(false)
    await Promise.all([...this.#lanes.keys()].map((id) => this.closeLane(id, graceMs)))
    this.#setLinkUp(false)
    this.#connection?.close()
  }

  setPace(pace: PoissonSendRate | undefined): void {
    this.#pace = pace
    this.#pacer.post({ kind: 'pace', pace })
    this.#applyLinkAndPace()
  }

  noteActivity(): void {
    this.#pacer.post({ kind: 'activity' })
  }

  /** Checks a connection that may have died. A stream that is never idle does so with each packet. */
  checkConnection(): void {
    const isNeverIdle = this.#pace !== undefined && this.#pace.idle === undefined
    if (!(this.#isUp && isNeverIdle)) this.#connection?.check()
  }

  #setLinkUp(isUp: boolean): void {
    this.#forwarding.setLinkUp(isUp)
    this.#isUp = isUp
    this.#pacer.setLinkUp(isUp, this.#deps.isUser)
    this.#applyLinkAndPace()
  }

  /**
   * Starts or stops the dummies after a change of the link or the pace, and lets the lanes proceed. Dummies are never
   * kept over a pause, because the mixes may have rotated their keys by its end.
   */
  #applyLinkAndPace(): void {
    if (!this.#isUp || this.#pace === undefined) this.#stopDummies()
    else if (this.#dummies === undefined) this.#startDummies()
    for (const lane of this.#lanes.values()) lane.reportSentAndFeedClient()
  }

  #gatewayHooksFor(lane: Lane): GatewayHooks {
    const { gateway, loadIdentity } = this.#deps
    return {
      ...gateway,
      openSocket: this.#pacer.openSocket,
      loadKeys: async () => identityKeysOf(await loadIdentity()),
      saveGatewayKey: (key) => {
        // The waiting packets are encrypted with the previous key, so they are useless.
        this.#pacer.post({ kind: 'discard' })
        return gateway.saveGatewayKey(key)
      },
      onLink: (link) => {
        this.#setLinkUp(link.isUp)
        gateway.onLink(link)
      },
      onPacket: (packet) => lane.enqueuePacket(packet),
      onPush: (frame, plaintext) => this.#routeIncomingFrame(frame, plaintext),
      onEarlyPush: (data) => {
        if (this.#earlyPushes.length < earlyFramesMax) this.#earlyPushes.push(data)
      },
      onReceived: (bytes) => {
        this.#receivedBytes += bytes
      },
    }
  }

  #createClientState(id: number): RunningClient {
    const clock = new PausableClock()
    const { ackTimeoutMs } = this.#deps
    const retransmissions = new RetransmissionControl({ clock, ackTimeoutMs })
    const running = { clock, retransmissions, stop: new AbortController() }
    this.#running.set(id, running)
    return running
  }

  #stopClient(id: number): void {
    const running = this.#running.get(id)
    running?.clock.stopAndCancelTimers()
    running?.stop.abort()
    this.#running.delete(id)
    this.#lanes.delete(id)
    this.#routes.removeRoutesOfClient(id)
    this.#pacer.post({ kind: 'drop', queue: id })
  }

  #addLane(id: number, running: RunningClient): Lane {
    const lane = new Lane({
      enqueue: (packet, kind) => {
        running.retransmissions.recordQueued()
        this.#enqueueAtPacer(id, running, packet, kind)
      },
      awaitsDeparture: () => this.#deps.isUser || this.#pace !== undefined,
      onDone: (job, refusal) =>
        id === probeLane ? this.#onProbeSent() : this.#deps.onDone(id, job, refusal),
    })
    this.#lanes.set(id, lane)
    return lane
  }

  #startClient(
    id: number,
    { clock, retransmissions, stop }: RunningClient,
    sdk: SdkEnvironment,
    deps: Pick<SdkClientDeps, 'openSocket' | 'onMessage'>,
  ): Promise<NymClient> {
    const onRandom = (bytes: Uint8Array): void => {
      // Dummies are created long before they leave, so their acks say nothing about the round trip.
      if (id !== dummyClient) retransmissions.recordRandomBytes(bytes)
      // The main client receives every frame that no other client expects. It needs routes only to limit reply blocks,
      // which a node does not do.
      const isNeeded = id !== mainLane || this.#deps.isUser
      if (isNeeded && !stop.signal.aborted) this.#routes.addRouteFromRandomBytes(id, bytes)
    }
    return startSdkClient(sdk, { ...deps, clock, onRandom, stopped: stop.signal })
  }

  async #startAdditionalClient(
    id: number,
    running: RunningClient,
    sdk: SdkEnvironment,
    onPacket: (packet: Uint8Array) => void,
    onMessage: SdkClientDeps['onMessage'],
  ): Promise<{ readonly client: NymClient; readonly identity: DatabaseContent }> {
    const identity = await this.#deps.loadIdentity()
    const socket = new LaneSocket(onPacket)
    running.key = identityKeysOf(identity).gatewayKey
    running.socket = socket
    const client = await this.#startClient(id, running, sdk, {
      openSocket: () => socket,
      onMessage,
    })
    return { client, identity }
  }

  #startDummies(): void {
    const running = this.#createClientState(dummyClient)
    const restart = (): void => {
      if (running.stop.signal.aborted) return
      this.#stopDummies()
      this.#applyLinkAndPace()
    }
    const enqueue = (queue: number, packet: Uint8Array): void =>
      this.#enqueueAtPacer(queue, running, packet, 'message')
    const dummies = new DummyGenerator({
      enqueue,
      onStuck: restart,
      pauseMs: () => this.#dummyPauseMs(),
    })
    this.#dummies = dummies
    const write = (packet: Uint8Array): void => dummies.enqueueDummyPacket(packet)
    this.#startAdditionalClient(
      dummyClient,
      running,
      dummyClientEnvironment(this.#deps.sdk),
      write,
      (_, tag) => dummies.onDummyReturned(tag),
    ).then(
      ({ client, identity }) =>
        running.stop.signal.aborted || dummies.start(client, encryptionSecretKeyOf(identity)),
      () => setTimeout(restart, 1_000),
    )
  }

  /**
   * While several lanes wait to start, as for a large group on a slow device, dummies are made only for the regular
   * slots. Filling those of a burst would take most of the thread's time.
   */
  #dummyPauseMs(): number {
    const starting = [...this.#lanes.values()].filter(({ isStarting }) => isStarting)
    return this.#pace?.burst && starting.length > startingLanesMax ? this.#pace.slotMs / 2 : 0
  }

  #stopDummies(): void {
    if (this.#dummies === undefined) return
    this.#dummies.stop()
    this.#dummies = undefined
    this.#stopClient(dummyClient)
    for (const queue of [replyDummies, supplyDummies]) this.#pacer.post({ kind: 'drop', queue })
  }

  #enqueueAtPacer(
    queue: number,
    { key, stop }: RunningClient,
    packet: Uint8Array,
    packetKind: PacketKind,
  ): void {
    if (stop.signal.aborted) return
    this.#pacer.post({
      kind: 'packet',
      queue,
      packet: reencryptIfNeeded(packet, key, this.#connection?.key),
      packetKind,
    })
  }

  /** A probe's time starts when the gateway has answered it. Until then, acks may be waiting on a slow line. */
  #onProbeSent(): void {
    this.#connection?.afterPendingAnswers(() => this.#forwarding.recordProbeSent())
  }

  #onPacketSent(queue: number, bytes: number): void {
    this.#sentBytes += bytes
    const isDummy = queue === replyDummies || queue === supplyDummies
    const running = isDummy ? undefined : this.#running.get(queue)
    const onSettled = running?.retransmissions.recordSent() ?? ((): void => {})
    if (bytes > 0 && this.#isUp) {
      this.#connection?.recordPacketAwaitingAnswer(onSettled)
      if (this.#deps.isUser) this.#forwarding.recordPacketSent()
    } else onSettled()
    if (isDummy) this.#dummies?.onDummySent(queue)
    else this.#lanes.get(queue)?.onPacketSent()
  }

  /**
   * Delivers an incoming frame to the client that expects it, or else to the main client.
   * @param plaintext Undefined while the key is not known yet.
   */
  #routeIncomingFrame(frame: Uint8Array, plaintext: Uint8Array | undefined): void {
    if (plaintext) this.#deps.onIncoming?.(plaintext)
    const isAck = plaintext?.length === ackBytes
    const route = plaintext && this.#routes.takeMatchingRoute(plaintext)
    const isDummy =
      route === undefined && !isAck && plaintext && this.#dummies?.isOwnSupplyDummy(plaintext)
    const id = route?.client ?? (isDummy ? dummyClient : mainLane)
    const lane = this.#lanes.get(id)
    if (isAck) {
      lane?.traffic.countAck()
      this.#running.get(id)?.retransmissions.recordAck(plaintext)
      if (route !== undefined) this.#forwarding.recordAck()
    } else if (
      route &&
      lane?.blockRequests.admitReplyWithinCredit(plaintext, route.drawn) === false
    )
      return
    const running = this.#running.get(id)
    running?.socket?.deliver(reencryptIfNeeded(frame, this.#connection?.key, running.key))
  }
}

function reencryptIfNeeded(
  frame: Uint8Array,
  from: Uint8Array | undefined,
  to: Uint8Array | undefined,
): Uint8Array {
  return from === undefined || to === undefined || equalBytes(from, to)
    ? frame
    : reencryptFrame(frame, from, to)
}

/**
 * Returns the environment for a client that creates dummies or probes. It never retransmits, and never asks itself for more
 * reply blocks.
 */
function dummyClientEnvironment(sdk: SdkEnvironment): SdkEnvironment {
  const { traffic, replySurbs } = sdk.options.clientOverride
  const clientOverride = {
    ...sdk.options.clientOverride,
    traffic: { ...traffic, maximumNumberOfRetransmissions: 0 },
    replySurbs: { ...replySurbs, minimumReplySurbStorageThreshold: 0 },
  }
  return { ...sdk, options: { ...sdk.options, clientOverride } }
}
