/** One real node and its users in this process, on the in-memory mixnet. No Nym client is started. */
import type { TransportFactories } from '../../client/library/homes/mixnet.js'
import { openInPlace } from '../../client/library/homes/open-in-place.js'
import {
  createInMemoryStorage,
  type HomeStorage,
} from '../../client/library/homes/storage-location.js'
import type { CommonOptions, Rookery } from '../../client/library/rookery.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { TransportEvents } from '../../client/mixnet/transport.js'
import { openHome } from '../../client/store/home.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import type { RunningNode } from '../../node/start-node.js'
import { parseInvite } from '../../proto/invites/invite.js'
import { startMemoryNode } from '../../tools/testing/memory-node.js'
import { scryptCost } from './cheap-home.js'

export interface MemoryFederation {
  readonly node: RunningNode
  /** The transports of the in-memory mixnet. */
  readonly ways: TransportFactories
  /**
   * The settings of a data directory that has joined this federation. A program that opens it without `ways` reaches no
   * mixnet.
   */
  readonly settings: Readonly<Record<string, string>>
  /** Opens a device, by default a new one that stores nothing on disk. It is closed when the test ends. */
  open(place?: HomeStorage, options?: CommonOptions): Promise<Rookery>
  /** Opens a device with this folder as its data directory, which is created if it does not exist. */
  openFolder(folder: string, passphrase: string, options?: CommonOptions): Promise<Rookery>
  /** Opens a new device and registers the name on it. */
  register(name: string): Promise<Rookery>
}

/** Nothing listens on this port. */
const unreachableMixnet = { kind: 'local', apiUrl: 'http://127.0.0.1:9/api' }

/** `startCluster` uses the same delay. */
const receiptDelayMs = 60_000

export async function startMemoryFederation(t: {
  teardown(run: () => unknown): void
}): Promise<MemoryFederation> {
  const network = createMemoryNetwork()
  const openCarrier = (events: TransportEvents) => network.open(events)
  const { node, close } = await startMemoryNode(openCarrier)
  const opened: Rookery[] = []
  t.teardown(() => Promise.all(opened.map((rookery) => rookery.close())).finally(close))
  const { invite } = node
  const ways = { openCarrier, openSeparateCarrier: openCarrier }
  const settings = { invite, mixnet: JSON.stringify(unreachableMixnet) }

  async function open(
    place = createInMemoryStorage(),
    options: CommonOptions = {},
  ): Promise<Rookery> {
    const rookery = await openInPlace({
      place,
      invite: parseInvite(invite),
      ways,
      settings,
      signatures: nodeSignatures,
      options: { receiptDelayMs, ...options },
    })
    opened.push(rookery)
    return rookery
  }

  return {
    node,
    ways,
    settings,
    open,
    openFolder: (folder, passphrase, options) =>
      open(
        openHome({ folder, create: true, passphrase: async () => passphrase, scryptCost }),
        options,
      ),
    async register(name) {
      const rookery = await open()
      await rookery.register(name)
      return rookery
    },
  }
}
