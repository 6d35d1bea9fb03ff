/** Opens a real client on a modelled connection, and records when its messages are shown and stored. */
import type { Rookery } from '../../../../client/library/rookery.js'
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import type { Build } from './build.js'
import { PacedConnection } from './paced-connection.js'
import type { PacketNetwork } from './packet-network.js'

export interface Device {
  readonly name: string
  readonly app: Rookery
  readonly connection: PacedConnection
  /** The time at which each text was shown. */
  readonly shownAtMs: ReadonlyMap<string, number>
  /** The time at which each own text was stored for all its recipients. */
  readonly storedAtMs: ReadonlyMap<string, number>
  /** Returns the key, in hex, of the home node that senders try first. */
  readonly firstHomeNode: () => string
}

export async function openDevice(
  build: Build,
  network: PacketNetwork,
  invite: string,
  name: string,
): Promise<Device> {
  const trafficControl = new build.TrafficControl('balanced')
  const connection = new PacedConnection(build, network, trafficControl)
  const shownAtMs = new Map<string, number>()
  const storedAtMs = new Map<string, number>()
  let homeNode = ''
  const app = await build.openInPlace({
    place: build.createInMemoryStorage(build.portableCipher),
    invite: build.readInvite(invite),
    ways: { openCarrier: connection.openLane, openSeparateCarrier: connection.openLane },
    trafficControl,
    settings: {},
    options: {
      onEvent(event) {
        if (event.kind === 'home-state' && event.homes[0])
          homeNode = bytesToHex(event.homes[0].node)
        if (event.kind === 'message') shownAtMs.set(event.message.text, performance.now())
        if (event.kind !== 'state-change' || storedAtMs.has(event.message.text)) return
        const { text, deliveries = {} } = event.message
        if (
          Object.values(deliveries).every(
            ({ state }) => state === 'stored' || state === 'delivered',
          )
        )
          storedAtMs.set(text, performance.now())
      },
    },
  })
  return { name, app, connection, shownAtMs, storedAtMs, firstHomeNode: () => homeNode }
}
