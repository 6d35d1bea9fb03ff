import { base58 } from '@scure/base'
import { packetBytes } from '../../client/mixnet/wire/sphinx/constants.js'
import type { FinalHop } from '../../client/mixnet/wire/sphinx/hop.js'
import type { ListedNode } from '../../proto/nym-api/documents.js'
import type { NymEpoch } from '../../proto/nym-api/epochs.js'
import type { AdvertisedAddress } from './api/advertised-address.js'
import type { CheckedOptions } from './checked-options.js'
import { Gateway } from './gateway/gateway.js'
import type { GatewayStore } from './gateway/gateway-store.js'
import type { GatewayTraffic } from './gateway/traffic-meter.js'
import {
  type Clock,
  createCounters,
  type NodeCounters,
  type NodeCounts,
} from './network/counters.js'
import type { EpochSchedule } from './network/epochs.js'
import { MixKeys } from './network/mix-keys.js'
import { createMixNode } from './network/mix-node.js'
import type { PacketInTransit, Router } from './network/router.js'
import type { NodeState } from './store/network-state.js'
import type { NetworkStorage } from './store/storage.js'

export interface NodeReport extends NodeCounts {
  readonly id: number
  readonly role: 'mix' | 'gateway'
  /** The layer of a mix. Absent for gateways. */
  readonly layer?: number
  readonly identity: string
  /** Whether a gateway is running. This and the following fields are absent for mixes. */
  readonly running?: boolean
  readonly traffic?: GatewayTraffic
  readonly clients?: {
    readonly registered: number
    readonly connected: number
    readonly waitingMessages: number
    readonly waitingBytes: number
  }
}

/** A mix or gateway with its runtime state. */
export interface RunningNode {
  readonly state: NodeState
  readonly counters: NodeCounters
  readonly keys: MixKeys
  /** How the API lists the node. */
  readonly listing: { isHidden: boolean; performance: number }
  /** Whether the node is running. A stopped node drops all packets that reach it. */
  isRunning(): boolean
  /** Whether a mix is switched on. Absent for gateways. */
  readonly power?: { isOn: boolean }
  readonly gateway: RunningGateway | undefined
}

export interface RunningGateway {
  readonly door: Gateway
  readonly store: GatewayStore
  /** The offset of the gateway's clock from the real time. */
  readonly clock: { aheadMs: number }
  /**
   * The number of packets for the gateway's clients so far, excluding acks, and the positions of those that a fault
   * drops.
   */
  readonly deliveries: { count: number; toLose: readonly number[] }
}

export type GatewayNode = RunningNode & { readonly gateway: RunningGateway }

export interface NodeEnvironment {
  readonly router: Router
  readonly storage: NetworkStorage
  readonly options: CheckedOptions
  readonly epochs: EpochSchedule
  readonly clock: Clock
}

/** Creates a node and attaches it to the router. A gateway does not listen for clients yet. */
export async function createAndAttachNode(
  state: NodeState,
  environment: NodeEnvironment,
): Promise<RunningNode> {
  const { router, epochs, clock } = environment
  const counters = createCounters(clock)
  const keys = new MixKeys(state.encryption, epochs)
  const listing = { isHidden: false, performance: 1 }
  const parts = {
    counters,
    router,
    openers: (keyRotation: number) => keys.candidatePrivateKeys(keyRotation),
  }
  if (state.kind === 'mix') {
    const power = { isOn: true }
    const isRunning = () => power.isOn
    router.registerReceiver(state.mixPort, createMixNode({ ...parts, isRunning }))
    return { state, counters, keys, listing, isRunning, power, gateway: undefined }
  }
  const gateway = await createGateway(state, counters, environment)
  const { door: server, deliveries } = gateway
  const isRunning = () => server.isRunning()
  const deliver = (final: FinalHop, transit: PacketInTransit) => {
    const isAck = transit.packet.length === packetBytes.ack
    const isLost = !isAck && deliveries.toLose.includes(deliveries.count++)
    if (isLost || server.mixLink.isBlocked) counters.dropped('lost')
    else server.deliverOrQueueAndAck(final, transit)
  }
  router.registerReceiver(state.mixPort, createMixNode({ ...parts, isRunning, deliver }))
  return { state, counters, keys, listing, isRunning, gateway }
}

async function createGateway(
  state: NodeState,
  counters: NodeCounters,
  { router, storage, options, clock }: NodeEnvironment,
): Promise<RunningGateway> {
  const clockOffset = { aheadMs: 0 }
  const ownClock = () => clock() + clockOffset.aheadMs
  const onFault = () => counters.dropped('queue-fault')
  const store = await storage.openGatewayStore(state.id, ownClock, onFault)
  const { limits, host, bandwidthMs, accessMs, tls } = options
  const server = new Gateway({
    identity: state.signing,
    store,
    router,
    counters,
    clock: ownClock,
    limits,
    host,
    tls: tls?.context,
    bandwidthMs,
    accessMs,
  })
  return { door: server, store, clock: clockOffset, deliveries: { count: 0, toLose: [] } }
}

export function buildNodeReport({ state, counters, gateway }: RunningNode): NodeReport {
  const identity = base58.encode(state.signing.rawPublicKey)
  const common = { id: state.id, role: state.kind, identity, ...counters.snapshot() }
  if (gateway === undefined) return { ...common, layer: state.layer }
  const { messages, bytes } = gateway.store.totals()
  return {
    ...common,
    running: gateway.door.isRunning(),
    traffic: gateway.door.traffic.total(),
    clients: {
      registered: gateway.store.clientCount(),
      connected: gateway.door.connectedClientCount(),
      waitingMessages: messages,
      waitingBytes: bytes,
    },
  }
}

/**
 * Returns a node's entry in the lists of nym-api.
 * @param tlsHostname The host name of the TLS certificate, if there is one.
 */
export function nymApiEntryOf(
  { state, keys, listing }: RunningNode,
  epoch: NymEpoch,
  { ip, hostname }: AdvertisedAddress,
  tlsHostname: string | undefined,
): ListedNode {
  const { id, kind, layer, signing, mixPort, gatewayPort, gatewayTlsPort } = state
  const tlsPort = tlsHostname === undefined ? null : gatewayTlsPort
  const entry = { hostname: tlsHostname ?? hostname, port: gatewayPort, tlsPort }
  return {
    id,
    mixPort,
    identity: signing.rawPublicKey,
    sphinxKey: keys.publicKey(epoch),
    ipAddresses: [ip],
    performance: listing.performance,
    ...(kind === 'mix' ? { role: { mixLayer: layer } } : { role: 'gateway', entry }),
  }
}
