/** Models a device's connection to its gateway: lanes that share the product's pacer. */
import { randomBytes } from 'node:crypto'
import { senderTagFromBytes } from '../../../../client/mixnet/address.js'
import type { Pacer, PacketKind } from '../../../../client/mixnet/stream/pacer.js'
import type { TrafficControl } from '../../../../client/mixnet/traffic-modes.js'
import type {
  ClientTransport,
  TransportEvents,
  TransportState,
} from '../../../../client/mixnet/transport.js'
import { decodeRequest } from '../../../../proto/requests/requests.js'
import type { Build } from './build.js'
import { afterCalls, type PacketNetwork, randomAddress, type Sender } from './packet-network.js'

const payloadBytes = 1_604
const replyBlockBytes = 460
const headerBytes = 23
/** A burst is over this long after the last real packet. */
const burstMsMax = 3_500

interface Lane {
  readonly id: number
  readonly events: TransportEvents
  /** The lane's identity at each node, by the node's address. */
  readonly senders: Map<string, Sender>
}

export class PacedConnection {
  readonly #network: PacketNetwork
  readonly #control: TrafficControl
  readonly #pacer: Pacer
  readonly #lanes = new Set<Lane>()
  /** The pacer queues empty stand-ins for packets. This map has the function that sends each. */
  readonly #queued = new Map<Uint8Array, () => void>()
  readonly #onReconnected: (() => void)[] = []
  #address = randomAddress()
  #state: TransportState = 'connected'
  #isSkippingSlots = false
  #lanesOpened = 0
  #sentAtMs = performance.now()

  constructor(build: Build, network: PacketNetwork, control: TrafficControl) {
    this.#network = network
    this.#control = control
    this.#pacer = new build.Pacer({
      send: (packet) => {
        this.#sentAtMs = performance.now()
        this.#queued.get(packet)?.()
        this.#queued.delete(packet)
      },
      onLeft: () => {},
      nowMs: () => performance.now(),
      random: Math.random,
      // Empty slots are skipped to save processor time. An exponential wait can be drawn anew, so no timing changes.
      startTimer: (ms, call) => {
        this.#isSkippingSlots =
          this.#queued.size === 0 && performance.now() - this.#sentAtMs > burstMsMax
        const timer = this.#isSkippingSlots ? undefined : setTimeout(call, ms)
        return () => clearTimeout(timer)
      },
    })
    this.#pacer.setPace(control.pace)
    this.#pacer.setLoggedIn(true)
    control.subscribe((change) => {
      if (change === 'activity') this.#pacer.recordUserActivity()
    })
  }

  /** Loses the gateway, and with it the address, the sender tags and all reply blocks. */
  disconnect(): void {
    for (const { senders } of this.#lanes) senders.clear()
    this.#setState('reconnecting')
  }

  reconnect(): void {
    this.#address = randomAddress()
    this.#pacer.setLoggedIn(true)
    this.#setState('connected')
    for (const resume of this.#onReconnected.splice(0)) resume()
  }

  readonly openLane = async (events: TransportEvents): Promise<ClientTransport> => {
    const lane: Lane = { id: this.#lanesOpened++, events, senders: new Map() }
    const connection = this
    this.#lanes.add(lane)
    events.onState?.(this.#state)
    return {
      get address() {
        return connection.#address
      },
      get state() {
        return connection.#state
      },
      send: async (to, bytes, blocks, options) => {
        if (this.#state !== 'connected')
          await new Promise<void>((resume) => this.#onReconnected.push(resume))
        if (options?.signal?.aborted) return
        await this.#post(
          lane,
          to,
          Uint8Array.from(bytes),
          blocks,
          options?.isBulk ? 'bulk' : 'message',
        )
      },
      close: async () => {
        lane.senders.clear()
        this.#lanes.delete(lane)
      },
    }
  }

  #setState(state: TransportState): void {
    this.#state = state
    for (const { events } of this.#lanes) events.onState?.(state)
  }

  #senderAt(lane: Lane, to: string): Sender {
    const sender: Sender = lane.senders.get(to) ?? {
      tag: senderTagFromBytes(randomBytes(16)),
      receive: (bytes) => {
        if (lane.senders.get(to) === sender) lane.events.onFrame({ bytes })
      },
      supplyBlocks: (count) => {
        if (lane.senders.get(to) === sender) void this.#post(lane, to, undefined, count, 'unasked')
      },
    }
    lane.senders.set(to, sender)
    return sender
  }

  /** Sends a message, and resolves when all its packets have left. */
  async #post(
    lane: Lane,
    to: string,
    bytes: Uint8Array | undefined,
    blocks: number,
    packetKind: PacketKind,
  ): Promise<void> {
    const sender = this.#senderAt(lane, to)
    const kind = bytes ? decodeRequest(bytes).body.kind : 'blocks'
    const packets = Math.ceil(
      ((bytes?.length ?? 0) + replyBlockBytes * blocks + headerBytes) / payloadBytes,
    )
    const arrive = afterCalls(packets, () => this.#network.deliver(to, { sender, blocks, bytes }))
    const transmit = async (as: PacketKind): Promise<void> => {
      await this.#waitForSlot(lane, as)
      if (lane.senders.get(to) !== sender) return
      this.#network.count('fromClients', kind)
      this.#network.carry(arrive, () => void transmit('unasked'))
    }
    await Promise.all(Array.from({ length: packets }, () => transmit(packetKind)))
  }

  async #waitForSlot(lane: Lane, kind: PacketKind): Promise<void> {
    if (this.#network.isInstant) return
    await new Promise<void>((resolve) => {
      const packet = new Uint8Array()
      this.#queued.set(packet, resolve)
      // This restarts the slots that were skipped.
      if (this.#isSkippingSlots) this.#pacer.setPace(this.#control.pace)
      this.#pacer.enqueue(lane.id, packet, kind)
    })
  }
}
