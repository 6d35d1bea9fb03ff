import type { Epochs } from './network/epochs.js'
import type { GatewayNode, RunningNode } from './running-node.js'
import type { NetworkStorage } from './store/storage.js'

/** What goes wrong in a real network, on demand. @throws RangeError for a gateway that is not there */
export interface LocalnetFaults {
  /** Midnight at this gateway: all bandwidth of its clients is gone. */
  endBandwidth(gateway: number): void
  /** Takes paid credentials only from now on, or no longer. */
  charge(gateway: number, isOn: boolean): void
  /** Its database is lost: clients, and what waited for them; their connections end. */
  forgetClients(gateway: number): Promise<void>
  /** Its clock is so many seconds ahead; negative: behind. */
  setClock(gateway: number, aheadSeconds: number): void
  /**
   * Takes another port, which the API tells from then on; connections end. Resolves with the new URL. A stopped
   * gateway comes back there.
   * @throws ListenError
   */
  moveGateway(gateway: number, port?: number): Promise<string>
  /** Leaves the API's lists and the rewarded set, or comes back; it runs on meanwhile. */
  hideGateway(gateway: number, isHidden: boolean): void
  /** What the API says about its performance, 0 to 1. */
  ratePerformance(gateway: number, performance: number): void
  /** The next rotation begins now; keys of the one before serve for one more epoch. */
  rotateKeys(): void
  /** Epochs are counted on as before, whatever another program that is nym-api says. */
  keepEpochs(): void
  /** The part of the packets that each link loses from now on, 0 to below 1. */
  losePackets(part: number): void
  /** Loses certain ones of the next packets for this gateway's clients, counted from 0 and without acks. For tests. */
  loseDeliveries(gateway: number, positions: readonly number[]): void
  /** A mix goes away, as if its machine were down, or comes back. @throws RangeError for one that is not there */
  powerMix(mix: number, isOn: boolean): void
  /** nym-api is out of reach, and comes back at the same port. */
  stopApi(): Promise<void>
  startApi(): Promise<void>
}

export interface FaultParts {
  /** @throws RangeError */
  gatewayAt(index: number): GatewayNode
  readonly mixes: readonly RunningNode[]
  urlOf(node: RunningNode): string
  readonly epochs: Epochs
  readonly router: { loss: number }
  readonly api: { isAway: boolean }
  readonly storage: NetworkStorage
  /** Whether nym-api is another program: then nothing can be done to it here. */
  readonly isApiElsewhere: boolean
}

export function createFaults(parts: FaultParts): LocalnetFaults {
  const { gatewayAt, mixes, urlOf, epochs, router, api, storage } = parts
  const expectOwnApi = () => {
    if (parts.isApiElsewhere) throw new RangeError('the nym-api of this mixnet is another program')
  }
  return {
    endBandwidth: (index) => gatewayAt(index).gateway.door.endBandwidth(),
    charge: (index, isOn) => gatewayAt(index).gateway.door.charge(isOn),
    forgetClients: (index) => gatewayAt(index).gateway.door.forgetClients(),
    setClock(index, aheadSeconds) {
      if (!Number.isFinite(aheadSeconds)) throw new RangeError('aheadSeconds must be a number')
      gatewayAt(index).gateway.clock.aheadMs = aheadSeconds * 1000
    },
    async moveGateway(index, port = 0) {
      const node = gatewayAt(index)
      if (!(Number.isInteger(port) && port >= 0 && port <= 65_535)) {
        throw new RangeError('port must be a whole number from 0 to 65535')
      }
      const { ws, wss } = await node.gateway.door.move({ ws: port, wss: 0 })
      node.state.gatewayPort = ws
      if (wss > 0) node.state.gatewayTlsPort = wss
      await storage.saveState()
      return urlOf(node)
    },
    hideGateway(index, isHidden) {
      gatewayAt(index).listing.isHidden = isHidden
    },
    ratePerformance(index, performance) {
      expectOwnApi()
      if (!(performance >= 0 && performance <= 1)) {
        throw new RangeError('performance must be a number from 0 to 1')
      }
      // Few digits, because the API writes a plain decimal number, without an exponent.
      gatewayAt(index).listing.performance = Math.round(performance * 10_000) / 10_000
    },
    rotateKeys() {
      expectOwnApi()
      epochs.rotate()
      storage.state.epochs = epochs.origin
      // When the disk fails, a restart goes back to the rotation before.
      storage.saveState().catch(() => {})
    },
    keepEpochs() {
      epochs.isKept = true
    },
    losePackets(part) {
      if (!(part >= 0 && part < 1)) throw new RangeError('part must be a number from 0 to below 1')
      router.loss = part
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
      expectOwnApi()
      api.isAway = true
    },
    async startApi() {
      api.isAway = false
    },
  }
}
