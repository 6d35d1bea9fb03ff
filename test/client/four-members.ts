/** Starts four real member nodes and their clients in this process, on an in-memory mixnet and overlay. */
import { join } from 'node:path'
import { type ConnectOptions, connect } from '../../client/core/connect.js'
import { createInMemoryKeys, createInMemoryStore } from '../../client/core/store-in-memory.js'
import { createMemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { foundFederationIfMissing } from '../../node/membership/found-locally.js'
import type { NodeSettings } from '../../node/settings.js'
import { type RunningNode, startNode } from '../../node/start-node.js'
import { createMemoryOverlay } from '../../tools/year/memory-overlay.js'
import {
  inviteToOnly,
  memoryIdentity,
  nodeOptions,
  unthrottledSettings,
} from '../node/support/node.js'
import { freePolicy, inProcessTimings as hastyNode } from '../node/support/nodes-in-process.js'
import { until } from '../support/until.js'
import { temporaryFolder } from './local-federation.js'
import { fastRetransmission } from './rig.js'

/**
 * Waits until each node can give clients the addresses of all the others. A node announces that it serves up to half a
 * second after it has started, and a name that is registered before then gets fewer home nodes.
 */
export function untilAllKnowEachOther(nodes: readonly RunningNode[]): Promise<void> {
  // A node that has just stopped or moved may still be listed, at an address that is not among these.
  const isCurrent = (address: unknown) => nodes.some((node) => node.address === address)
  const servingPeers = (node: RunningNode) =>
    node
      .status()
      .peers.filter(({ state, mixnetAddress }) => state === 'serving' && isCurrent(mixnetAddress))
  return until(
    () => nodes.every((node) => servingPeers(node).length === nodes.length - 1),
    'all nodes know each other',
  )
}

/**
 * @param clock The clock of the nodes.
 * @param settingsOf Returns the settings in which one node differs from the others.
 */
export async function fourMembers(
  t: { teardown(run: () => unknown): void },
  clock = Date.now,
  settingsOf: (index: number) => Partial<NodeSettings> = () => ({}),
) {
  const folder = temporaryFolder('rookery-four-')
  t.teardown(folder.remove)
  const directories = [0, 1, 2, 3].map((i) => join(folder.path, `n${i}`))
  const addresses = directories.map((_, i) => [`/ip4/127.0.0.1/tcp/${7_001 + i}`])
  foundFederationIfMissing({ directories, addresses, policy: freePolicy })
  const wire = createMemoryOverlay()
  const network = createMemoryNetwork()
  const nodes: RunningNode[] = []
  for (const [index, directory] of directories.entries()) {
    const settings = { ...unthrottledSettings, ...hastyNode, ...settingsOf(index) }
    const options = { network, identity: memoryIdentity(), settings, clock }
    const overlay = { open: wire.open, listen: ['/ip4/127.0.0.1/tcp/1'] }
    const node = await startNode({ ...nodeOptions(directory, options), overlay })
    t.teardown(() => node.close())
    nodes.push(node)
  }
  await untilAllKnowEachOther(nodes)
  const at = (index: number) => {
    const node = nodes[index]
    if (node === undefined) throw new RangeError(`No node ${index}`)
    return node
  }
  const enter = async (index: number, more: Partial<ConnectOptions> = {}) => {
    const { memory = createInMemoryStore() } = more
    const client = await connect({
      invite: inviteToOnly(at(index)),
      openCarrier: (events) => network.open(events),
      keys: createInMemoryKeys(),
      signatures: nodeSignatures,
      patience: fastRetransmission,
      nodeShareMs: 2_500,
      ...more,
      memory,
    })
    t.teardown(() => client.close())
    while ((await memory.loadNodes()).length < 4) {
      await client.nodes()
      await new Promise((resolve) => setTimeout(resolve, 20))
    }
    return client
  }
  return { wire, network, at, enter }
}
