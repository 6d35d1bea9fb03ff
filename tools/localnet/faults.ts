import type { EpochSchedule } from './network/epochs.js'
import type { GatewayNode, RunningNode } from './running-node.js'
import type { NetworkStorage } from './store/storage.js'

/**
 * Injects the failures that occur in a real network.
 * @throws RangeError if a gateway index does not exist
 */
export interface LocalnetFaults {
  /** Expires the bandwidth of all clients of this gateway, as happens at midnight. */
  endBandwidth(gateway: number): void
  /** Sets whether the gateway accepts only paid credentials and refuses free bandwidth. */
  charge(gateway: number, isOn: boolean): void
  /**
   * Simulates the loss of the gateway's database: deletes its clients and their queued messages, and closes their
   * connections.
   */
  forgetClients(gateway: number): Promise<void>
  /** Sets the gateway's clock ahead by this many seconds, or behind if negative. */
  setClock(gateway: number, aheadSeconds: number): void
  /**
   * Moves the gateway to another port, which the API lists from then on, and closes its connections. A stopped gateway
   * is restarted at the new port. Resolves with the new URL.
   * @throws ListenError
   */
  moveGateway(gateway: number, port?: number): Promise<string>
  /** Removes the gateway from the API's lists and the rewarded set, or restores it. It keeps running meanwhile. */
  hideGateway(gateway: number, isHidden: boolean): void
  /** Sets the performance score that the API reports for the gateway, from 0 to 1. */
  ratePerformance(gateway: number, performance: number): void
  /** Cuts the gateway off from the mixes, or connects it again. It still accepts logins and packets. */
  isolateGateway(gateway: number, isOn: boolean): void
  /** Limits the uplink of each of the gateway's clients to this many kbit/s. 0 lifts the limit. */
  limitUplink(gateway: number, kbits: number): void
  /** Lets the gateway's present connections die without notice, as when a client changes its network. */
  freezeConnections(gateway: number): void
  /** Starts the next key rotation immediately. The keys of the previous rotation stay valid for one more epoch. */
  rotateKeys(): void
  /** Keeps the current epoch schedule, and ignores the one that an external nym-api reports. */
  keepEpochs(): void
  /** Sets the fraction of packets that each link loses, from 0 to below 1. */
  losePackets(fraction: number): void
  /**
   * Drops selected packets among the next ones for this gateway's clients. Positions count from 0, and acks are not
   * counted. For tests.
   */
  loseDeliveries(gateway: number, positions: readonly number[]): void
  /**
   * Stops a mix, as if its machine were down, or restarts it.
   * @throws RangeError if the mix does not exist
   */
  powerMix(mix: number, isOn: boolean): void
  /** Makes nym-api unreachable. `startApi` brings it back at the same port. */
  stopApi(): Promise<void>
  startApi(): Promise<void>
  /** Sets whether nym-api leaves all requests unanswered, as if a firewall dropped them. */
  silenceApi(isOn: boolean): void
}

export interface FaultDeps {
  /**
   * Returns the gateway with this index.
   * @throws RangeError if it does not exist
   */
  gatewayAt(index: number): GatewayNode
  readonly mixes: readonly RunningNode[]
  urlOf(node: RunningNode): string
  readonly epochs: EpochSchedule
  readonly router: { loss: number }
  readonly api: { isAway: boolean; isSilent: boolean }
  readonly storage: NetworkStorage
  /** Whether another program provides nym-api. Faults of nym-api cannot be injected then. */
  readonly isApiExternal: boolean
}

export function createFaultInjectors(deps: FaultDeps): LocalnetFaults {
  const { gatewayAt, mixes, urlOf, epochs, router, api, storage } = deps
  const assertOwnApi = () => {
    if (deps.isApiExternal) throw new RangeError('the nym-api of this mixnet is another program')
  }
  return {
    endBandwidth: (index) => gatewayAt(index).gateway.door.expireAllBandwidth(),
    charge: (index, isOn) => gatewayAt(index).gateway.door.setPaymentRequired(isOn),
    forgetClients: (index) => gatewayAt(index).gateway.door.wipeClientsAndMessages(),
    setClock(index, aheadSeconds) {
      if (!Number.isFinite(aheadSeconds)) throw new RangeError('aheadSeconds must be a number')
      gatewayAt(index).gateway.clock.aheadMs = aheadSeconds * 1000
    },
    async moveGateway(index, port = 0) {
      const node = gatewayAt(index)
      if (!(Number.isInteger(port) && port >= 0 && port <= 65_535)) {
        throw new RangeError('port must be a whole number from 0 to 65535')
      }
      const { ws, wss } = await node.gateway.door.moveToPorts({ ws: port, wss: 0 })
      node.state.gatewayPort = ws
      if (wss > 0) node.state.gatewayTlsPort = wss
      await storage.saveState()
      return urlOf(node)
    },
    hideGateway(index, isHidden) {
      gatewayAt(index).listing.isHidden = isHidden
    },
    ratePerformance(index, performance) {
      assertOwnApi()
      if (!(performance >= 0 && performance <= 1)) {
        throw new RangeError('performance must be a number from 0 to 1')
      }
      // Round to four decimals, because the API must write a plain decimal number without an exponent.
      gatewayAt(index).listing.performance = Math.round(performance * 10_000) / 10_000
    },
    isolateGateway(index, isOn) {
      gatewayAt(index).gateway.door.mixLink.isBlocked = isOn
    },
    limitUplink(index, kbits) {
      if (!(kbits === 0 || kbits >= 1)) throw new RangeError('kbits must be 0, or at least 1')
      gatewayAt(index).gateway.door.access.uplinkKbits = kbits
    },
    freezeConnections: (index) => gatewayAt(index).gateway.door.freezeConnections(),
    rotateKeys() {
      assertOwnApi()
      epochs.rotate()
      storage.state.epochs = epochs.origin
      // If saving fails, a restart merely returns to the previous rotation.
      storage.saveState().catch(() => {})
    },
    keepEpochs() {
      epochs.isKept = true
    },
    losePackets(fraction) {
      if (!(fraction >= 0 && fraction < 1))
        throw new RangeError('part must be a number from 0 to below 1')
      router.loss = fraction
    },
    loseDeliveries(index, positions) {
      const { deliveries } = gatewayAt(index).gateway
      deliveries.toLose = positions.map((position) => deliveries.count + position)
    },
    powerMix(index, isOn) {
      const power = mixes[index]?.power
      if (power === undefined) {
        throw new RangeError(`there is no mix ${index}, only 0 to ${mixes.length - 1}`)
      }
      power.isOn = isOn
    },
    async stopApi() {
      assertOwnApi()
      api.isAway = true
    },
    silenceApi(isOn) {
      api.isSilent = isOn
    },
    async startApi() {
      api.isAway = false
    },
  }
}
