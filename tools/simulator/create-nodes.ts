/** Creates the nodes of a world and the network between them. */
import type { PeerMessage } from '../../cluster/messages.js'
import type { DriverSettings, NodeId, Overlay } from '../../cluster/ports.js'
import { bytesToHex } from '../../proto/basics/bytes.js'
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import { createLiarTrafficHooks, type LiarTrafficHooks } from './adversary.js'
import { describeMessage } from './describe.js'
import type { DoubleVoteChecker } from './double-vote-checker.js'
import type { PlantedFault } from './faults/fault-names.js'
import { scheduleKeyTheft } from './key-thief.js'
import { createMemberNode } from './member-node.js'
import { createNetwork, type SimulatedNetwork } from './network.js'
import { keyOfNode } from './node-identity.js'
import type { WorldEventCounters } from './tally.js'
import type { MemberNode } from './world-context.js'
import { randomStreamOf, type WorldContext } from './world-context.js'

const settings: DriverSettings = {
  timeouts: { firstMs: 250, growthMs: 120 },
  resendMs: 350,
  reconcileMs: 900,
  firstQuorumMs: 40,
  queueMax: 1_000,
  slotsMax: 1_000,
}

/**
 * Returns the driver settings for a seed. A world has few names, so two worlds in three lower the number of names per
 * turn. An epoch change then takes several turns, and other events can happen between them.
 */
function driverSettingsForSeed(seed: number): DriverSettings {
  const namesOfTurn = seed % 3
  return namesOfTurn === 0 ? settings : { ...settings, namesOfTurn, namesOfPage: 2 }
}

/** The delay until two nodes that can reach each other are notified of the connection. */
const connectMs = 5

export interface WorldNodes {
  readonly network: SimulatedNetwork
  start(node: MemberNode): void
  /** Notifies two nodes that they are connected, in each direction that works. */
  introduce(one: MemberNode, other: MemberNode): void
}

export interface PopulationDeps {
  readonly stage: WorldContext
  /** The array behind the world's `nodes`, to which the created nodes are added. */
  readonly nodes: MemberNode[]
  readonly genesis: CertifiedManifest
  readonly witness: DoubleVoteChecker
  readonly planted: PlantedFault | undefined
}

export function createNodes(deps: PopulationDeps): WorldNodes {
  const { stage: world, nodes, witness } = deps
  const { scenario, time, tally } = world
  const liars = new Map<number, LiarTrafficHooks>()
  const ids = scenario.nodes.map((_, index) => bytesToHex(keyOfNode(index).publicKey))
  const network = createNetwork(
    {
      time,
      tally,
      deliver,
      nodes: ids.length,
      chance: randomStreamOf(world, 'network'),
      isUp: (node) => nodes[node]?.driver !== undefined,
    },
    scenario.quality,
  )

  function deliver(from: number, to: number, message: PeerMessage): void {
    const [sender, receiver] = [nodes[from], nodes[to]]
    if (sender === undefined || receiver?.driver === undefined) return
    world.trace(() => `${from} -> ${to}  ${describeMessage(message)}`)
    if (!receiver.liar && !receiver.restored) witness.recordReceivedMessage(receiver, message)
    if (liars.get(to)?.hear(sender.id, message) === false) return
    receiver.driver.receive(sender.id, message)
  }

  function scheduleMutualConnect(one: MemberNode, other: MemberNode): void {
    if (one === other) return
    time.after(connectMs, () => {
      if (network.canReach(one.index, other.index)) one.driver?.connected(other.id)
      if (network.canReach(other.index, one.index)) other.driver?.connected(one.id)
    })
  }

  for (const [index, plan] of scenario.nodes.entries()) {
    const liar = plan.lies && createLiarTrafficHooks(world, index, plan.lies)
    if (liar !== undefined) liars.set(index, liar)
    const node = createMemberNode({
      stage: world,
      index,
      plan,
      settings: driverSettingsForSeed(scenario.seed),
      genesis: deps.genesis,
      overlay: createOverlayForNode({ network, ids, tally }, index),
      wrapOverlay: (overlay, self) => liar?.wrapOverlay(overlay, self) ?? overlay,
      onClosing: (closer) => {
        // With this planted fault the member keeps its key to go on voting. The fault must be detected by those votes,
        // not by theft.
        if (deps.planted !== 'votes-after-close') scheduleKeyTheft(world, closer)
      },
    })
    nodes.push(node)
    if (index < scenario.members) node.keys.announce(0)
    if (node.liar) world.promises.census.markFaulty(node.id, 0)
  }

  return {
    network,
    introduce: scheduleMutualConnect,
    start(node) {
      node.start()
      for (const other of nodes) scheduleMutualConnect(node, other)
      // A node that crashed between its CLOSE and erasing its key must erase the key when it restarts.
      if (deps.planted !== 'votes-after-close') scheduleKeyTheft(world, node)
    },
  }
}

/** Returns one node's overlay: its connection to the others. */
function createOverlayForNode(
  {
    network,
    ids,
    tally,
  }: { network: SimulatedNetwork; ids: readonly NodeId[]; tally: WorldEventCounters },
  index: number,
): Overlay {
  const others = [...ids.keys()].filter((other) => other !== index)
  const indexes = new Map(ids.map((id, i) => [id, i]))
  return {
    broadcast(message) {
      Object.freeze(message)
      for (const other of others) network.send(index, other, message)
    },
    send(to, message) {
      if (message.kind === 'claim' && message.isDirect === true) tally.countDirectClaim()
      const other = indexes.get(to)
      if (other !== undefined) network.send(index, other, Object.freeze(message))
    },
    peers: () =>
      others.filter((other) => network.canReach(index, other)).flatMap((other) => ids[other] ?? []),
  }
}
