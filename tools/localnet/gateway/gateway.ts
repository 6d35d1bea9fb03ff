import type { SecureContext } from 'node:tls'
import { splitFinalMessage } from '../../../client/mixnet/wire/final-message.js'
import { NodeAddressError } from '../../../client/mixnet/wire/node-address.js'
import { pushedMessageKind, sealFrame } from '../../../client/mixnet/wire/sealed-frame.js'
import { SphinxError } from '../../../client/mixnet/wire/sphinx/errors.js'
import { type FinalHop, removePayloadPadding } from '../../../client/mixnet/wire/sphinx/hop.js'
import type { Clock, NodeCounters } from '../network/counters.js'
import type { PacketInTransit, Router } from '../network/router.js'
import { openingRoundTrips } from '../profiles.js'
import type { SigningKeyPair } from '../protocol/signing-keys.js'
import { type AccessConditions, AccessLine } from './access-line.js'
import { ActiveClients } from './active-clients.js'
import { BandwidthMeter } from './bandwidth.js'
import { Connection } from './connection.js'
import { publishGatewayEvent } from './gateway-events.js'
import type { GatewayStore } from './gateway-store.js'
import { serveSession } from './session.js'
import type { SessionDeps, SessionLimits } from './session-deps.js'
import { TrafficMeter } from './traffic-meter.js'
import {
  type GatewayPorts,
  type GatewayServer,
  type GatewayServerLimits,
  startGatewayServer,
} from './websocket-server.js'

export interface GatewayLimits extends SessionLimits, GatewayServerLimits {}

export interface GatewayOptions {
  readonly identity: SigningKeyPair
  readonly store: GatewayStore
  readonly router: Router
  readonly counters: NodeCounters
  readonly clock: Clock
  readonly limits: GatewayLimits
  readonly host: string
  /** The TLS context for wss. Undefined if only ws is offered. */
  readonly tls: SecureContext | undefined
  /** How long claimed bandwidth is valid. Undefined if it lasts until midnight UTC. */
  readonly bandwidthMs: number | undefined
  /** The simulated round-trip time to a client. */
  readonly accessMs: number
}

const housekeepingMs = 2_000

/**
 * A Nym gateway: the websocket server through which clients enter the mixnet, and the last hop of the packets addressed
 * to them.
 */
export class Gateway {
  readonly traffic = new TrafficMeter()
  readonly access: AccessConditions
  readonly mixLink = { isBlocked: false }
  readonly #deps: SessionDeps
  readonly #limits: GatewayLimits
  readonly #host: string
  readonly #tls: SecureContext | undefined
  #server: GatewayServer | undefined
  #housekeeping: NodeJS.Timeout | undefined

  constructor({ host, tls, bandwidthMs, accessMs, ...parts }: GatewayOptions) {
    const { store, clock, limits } = parts
    const bandwidth = new BandwidthMeter(store, clock, bandwidthMs)
    this.#deps = { ...parts, clients: new ActiveClients(), bandwidth, mixLink: this.mixLink }
    this.#limits = limits
    this.#host = host
    this.#tls = tls
    this.access = { accessMs, uplinkKbits: 0 }
  }

  isRunning(): boolean {
    return this.#server !== undefined
  }

  connectedClientCount(): number {
    return this.#deps.clients.size()
  }

  /**
   * Starts listening.
   * @returns the actual ports
   * @throws ListenError
   */
  async start(ports: GatewayPorts): Promise<GatewayPorts> {
    if (this.#server !== undefined) throw new Error('the gateway is running')
    return this.#listen(ports)
  }

  /** Stops listening and closes all connections. Pushed messages that clients have not received yet are lost. */
  async stop(): Promise<void> {
    const server = this.#server
    this.#server = undefined
    clearInterval(this.#housekeeping)
    await server?.close()
  }

  /**
   * Starts listening at other ports, then closes the previous server.
   * @returns the actual ports
   * @throws ListenError
   */
  async moveToPorts(ports: GatewayPorts): Promise<GatewayPorts> {
    const before = this.#server
    const actual = await this.#listen(ports)
    await before?.close()
    return actual
  }

  /** Expires the bandwidth of all clients, as happens at midnight. */
  expireAllBandwidth(): void {
    this.#deps.bandwidth.expireAllBandwidth()
  }

  freezeConnections(): void {
    for (const { connection } of this.#deps.clients.all()) connection.freeze()
  }

  setPaymentRequired(isOn: boolean): void {
    this.#deps.bandwidth.isCharging = isOn
  }

  /** Simulates the loss of the database: closes all connections, and deletes all clients and queued messages. */
  async wipeClientsAndMessages(): Promise<void> {
    this.#server?.endConnections()
    this.#deps.clients.clear()
    await this.#deps.store.forgetAll()
  }

  /**
   * Handles a packet's last hop. The ack is sent as soon as the message has been pushed to the client or queued
   * durably.
   */
  deliverOrQueueAndAck(final: FinalHop, transit: PacketInTransit): void {
    const { clients, store, router, counters } = this.#deps
    const parsed = parseFinalPayload(final, transit, counters)
    if (parsed === undefined) return
    const { message, ack } = parsed
    const acknowledge = (): void => {
      if (ack === undefined) return
      router.sendAckToFirstHop(counters, ack.firstHop.port, { ...transit, packet: ack.packet })
    }
    const id = final.destination.toString('hex')
    publishGatewayEvent({ kind: 'received', client: id, version: final.version, message })
    const client = clients.get(id)
    if (client === undefined) {
      if (!store.enqueue(id, message, acknowledge)) counters.dropped('queue-full')
      return
    }
    if (!client.connection.canAcceptMessage()) {
      counters.dropped('queue-full')
      return
    }
    client.connection.pushMessageFrame(sealFrame(client.key, pushedMessageKind, message))
    counters.sent()
    acknowledge()
  }

  async #listen(ports: GatewayPorts): Promise<GatewayPorts> {
    const deps = this.#deps
    const { counters, limits } = deps
    const server = await startGatewayServer(
      {
        host: this.#host,
        tls: this.#tls,
        limits: this.#limits,
        counters,
        openingMs: openingRoundTrips * this.access.accessMs,
        onConnection: (webSocket, socket, onAdmitted) => {
          this.traffic.trackSocket(socket)
          webSocket.on('error', () => counters.dropped('bad-frame'))
          const connection = new Connection(webSocket, socket, limits, new AccessLine(this.access))
          void serveSession(connection, deps, onAdmitted)
        },
      },
      ports,
    )
    this.#server = server
    clearInterval(this.#housekeeping)
    this.#housekeeping = setInterval(() => this.#runHousekeeping(), housekeepingMs)
    this.#housekeeping.unref()
    return server.ports
  }

  #runHousekeeping(): void {
    const { clients, store, counters } = this.#deps
    for (const { connection } of clients.all()) {
      if (!connection.arePushesStalled()) continue
      counters.dropped('slow-client')
      connection.closeImmediately()
    }
    const expired = store.expire()
    for (let i = 0; i < expired; i++) counters.dropped('queue-expired')
  }
}

function parseFinalPayload(final: FinalHop, transit: PacketInTransit, counters: NodeCounters) {
  try {
    return splitFinalMessage(removePayloadPadding(final.payload), transit.packet.length)
  } catch (error) {
    if (error instanceof SphinxError) counters.dropped(error.kind)
    else if (error instanceof NodeAddressError || error instanceof RangeError) {
      counters.dropped('malformed-message')
    } else throw error
    return undefined
  }
}
