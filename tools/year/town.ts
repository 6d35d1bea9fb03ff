/**
 * A federation inside this process, called the town: real nodes with data on disk, an in-memory overlay and mixnet, and
 * the users' devices.
 */

import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import type { MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import type { IdentityStore } from '../../client/mixnet/transport.js'
import { createLoggers } from '../../node/loggers.js'
import { foundFederationIfMissing } from '../../node/membership/found-locally.js'
import { buildInitialPolicy } from '../../node/membership/new-data-directory.js'
import { defaultSettings, type NodeSettings } from '../../node/settings.js'
import { type NodeOptions, type RunningNode, startNode } from '../../node/start-node.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import { formatInvite } from '../../proto/invites/invite.js'
import { Device, type StoreKind } from './device.js'
import { createMemoryOverlay } from './memory-overlay.js'
import { createMixnet } from './mixnet.js'
import type { SimulatedTime } from './simulated-time.js'

export interface SimulatedFederation {
  readonly time: SimulatedTime
  readonly network: MemoryNetwork
  readonly nodes: readonly SimulatedNode[]
  readonly invite: string
  /** Whether the mixnet works. `network.interrupt` and `network.restore` change that. */
  readonly isReachable: boolean
  /** Creates a device for a name, without opening it. */
  device(name: string, store: StoreKind): Device
}

/** A node that can be stopped, and whose clock can be set wrong. */
export interface SimulatedNode {
  readonly number: number
  readonly isOn: boolean
  /** The simulated time at which the node was last stopped. */
  stoppedAtMs: number
  /** The simulated time at which the node was last started. */
  startedAtMs: number
  readonly running: RunningNode | undefined
  /** The node's public key, in hex. */
  readonly key: string
  readonly directory: string
  /** The offset of the node's clock in milliseconds, positive if the clock is ahead. */
  aheadMs: number
  /** When a wrong clock was last corrected. */
  clockSetAtMs?: number
  /** Whether the node is gone for good and will never be restarted. */
  isGone: boolean
  start(): Promise<void>
  stop(): Promise<void>
}

/**
 * The node settings of the simulation. No packets are lost and latency does not matter here, so periodic work, which
 * only slows the run down, happens rarely.
 */
const settings: NodeSettings = {
  ...defaultSettings,
  requestsPerMinute: 60_000_000,
  requestBurst: 1_000_000,
  nodeRequestsPerSecond: 1_000_000,
  nodeRequestBurst: 1_000_000,
  pendingMs: 60_000,
  sweepMs: 5 * 60_000,
  namesRootMs: 10_000,
  mailboxes: { ...defaultSettings.mailboxes, sweepMs: 10_000 },
  deciding: {
    ...defaultSettings.deciding,
    timeouts: { firstMs: 1_000, growthMs: 500 },
    reconcileMs: 60_000,
    firstQuorumMs: 50,
  },
}

/**
 * Founds a federation of `members` nodes and starts them.
 * @param directory An empty directory for the data of nodes and devices. The caller removes it.
 * @param adjustOptions Modifies the options with which a node is started, given the node's number.
 * @param delayMs The time that the mixnet takes for one round of deliveries. With 0, packets arrive at once and in order.
 */
export async function startSimulatedFederation(
  directory: string,
  members: number,
  clock: SimulatedTime,
  adjustOptions: (options: NodeOptions, number: number) => NodeOptions = (options) => options,
  delayMs = 0,
): Promise<SimulatedFederation> {
  const directories = Array.from({ length: members }, (_, i) => join(directory, `node-${i + 1}`))
  const founded = foundFederationIfMissing({
    directories,
    addresses: directories.map((_, i) => [`/ip4/127.0.0.1/tcp/${7_001 + i}`]),
    policy: buildInitialPolicy({ admissionBits: 0, quarantineMs: 0 }),
  })
  const { network, time } = createMixnet(clock, delayMs)
  const wire = createMemoryOverlay()
  const nodes = directories.map((path, i) =>
    createSimulatedNode(path, i + 1, { time, network, wire, watch: adjustOptions }),
  )
  for (const node of nodes) await node.start()
  await time.pass(5_000)
  const running = nodes.flatMap((node) => node.running ?? [])
  const addresses = running.map(({ address }) => address)
  const invite = formatInvite({ federationId: founded.genesis.manifest.federationId, addresses })
  const dataDirectories = join(directory, 'homes')
  mkdirSync(dataDirectories, { mode: 0o700 })
  let devices = 0
  return {
    time,
    network,
    nodes,
    invite,
    get isReachable() {
      return network.reachable
    },
    device(name, store) {
      const id = `${name}-${++devices}`
      return new Device(
        { time, network, invite, folder: join(dataDirectories, id) },
        { id, name, store },
      )
    },
  }
}

interface NodeDeps {
  readonly time: SimulatedTime
  readonly network: MemoryNetwork
  readonly wire: ReturnType<typeof createMemoryOverlay>
  readonly watch: (options: NodeOptions, number: number) => NodeOptions
}

function createSimulatedNode(
  directory: string,
  number: number,
  { time, network, wire, watch: adjustOptions }: NodeDeps,
): SimulatedNode {
  const identity = identityInMemory()
  const loggers = createLoggers('silent', { write: () => undefined })
  let running: RunningNode | undefined
  let key = ''
  const node: SimulatedNode = {
    number,
    directory,
    aheadMs: 0,
    stoppedAtMs: 0,
    startedAtMs: 0,
    isGone: false,
    get isOn() {
      return running !== undefined
    },
    get running() {
      return running
    },
    get key() {
      return key
    },
    async start() {
      const options: NodeOptions = {
        dataDirectory: directory,
        settings,
        loggers,
        http: undefined,
        nymApi: undefined,
        clock: () => Date.now() + node.aheadMs,
        elapsedMs: undefined,
        openCarrier: (events) => network.open(events, identity),
        overlay: { open: wire.open, listen: ['/ip4/127.0.0.1/tcp/1'], faultInjection: false },
      }
      running = await time.outcome(startNode(adjustOptions(options, number)))
      key = bytesToHex(running.nodeKey)
      node.startedAtMs = time.elapsedMs
    },
    async stop() {
      const stopping = running
      running = undefined
      node.stoppedAtMs = time.elapsedMs
      if (stopping !== undefined) await time.outcome(stopping.close())
    },
  }
  return node
}

function identityInMemory(): IdentityStore {
  let kept: Uint8Array | undefined
  return {
    load: async () => kept,
    save: async (identity) => {
      kept = identity
    },
  }
}
