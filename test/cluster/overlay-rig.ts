/** A test rig with overlays on real libp2p over loopback, and drivers that communicate through them. */
import { sha256 } from '@noble/hashes/sha2.js'
import { createDriver } from '../../cluster/driver.js'
import type { PeerMessage } from '../../cluster/messages.js'
import {
  type KnownNode,
  type OpenOverlay,
  type OverlayLog,
  type OverlayOptions,
  openOverlay,
} from '../../cluster/overlay/open-overlay.js'
import type {
  ClaimOutcome,
  Driver,
  DriverSettings,
  MemberStore,
  NodeId,
  VotingKeys,
} from '../../cluster/ports.js'
import { expectValidRegistration } from '../../cluster/rules/validity.js'
import { nodeEd25519Signer, nodeSignatures } from '../../node/keys/signatures.js'
import { realTimers } from '../../node/timers.js'
import { asciiBytes, bytesToHex } from '../../proto/basics/bytes.js'
import { newestManifestOf } from '../../proto/members/manifest.js'
import { type Registration, signRegistration } from '../../proto/names/registration.js'
import { markAsVerified, type Signer } from '../../proto/signatures/signatures.js'
import { createDisk, type SimulatedDisk } from '../../tools/simulator/disk.js'
import {
  claimContent,
  labelBytes,
  type TestFederation,
  type TestMember,
  testFederation,
  testOwner,
  testSigner,
} from '../support/federation.js'
import { until } from '../support/until.js'

export interface CleanUp {
  teardown(run: () => unknown): void
}

export const loopback = '/ip4/127.0.0.1/tcp/0'

export interface Received {
  readonly from: NodeId
  readonly message: PeerMessage
}

export interface RigNode {
  readonly nodeKey: Uint8Array
  readonly id: NodeId
  readonly overlay: OpenOverlay
  readonly received: readonly Received[]
  readonly connected: readonly NodeId[]
  readonly logged: readonly string[]
}

/** Derives the seed of a node key in the same way as `testMember`. */
export function seedOf(label: string): Uint8Array {
  return sha256(asciiBytes(`${label} node`))
}

export function idOf(label: string): NodeId {
  return bytesToHex(testSigner(`${label} node`).publicKey)
}

export function knownAs(node: Pick<RigNode, 'nodeKey' | 'overlay'>): KnownNode {
  return { nodeKey: node.nodeKey, multiaddrs: node.overlay.multiaddrs }
}

/** Opens an overlay on loopback that records the messages it receives. */
export async function openNode(
  t: CleanUp,
  federationId: Uint8Array,
  label: string,
  changes: Partial<OverlayOptions> = {},
): Promise<RigNode> {
  const received: Received[] = []
  const connected: NodeId[] = []
  const logged: string[] = []
  const note = (_: object, text: string) => logged.push(text)
  const log: OverlayLog = { debug: note, info: note, warn: note }
  const overlay = await openOverlay({
    federationId,
    nodeSeed: seedOf(label),
    listen: [loopback],
    known: () => [],
    isMember: () => false,
    receive: (from, message) => {
      received.push({ from, message })
    },
    connected: (peer) => connected.push(peer),
    log,
    ...changes,
  })
  t.teardown(() => overlay.close())
  const nodeKey = testSigner(`${label} node`).publicKey
  return { nodeKey, id: bytesToHex(nodeKey), overlay, received, connected, logged }
}

// ---------------------------------------------------------------- members with drivers

export interface RigMember extends RigNode {
  readonly driver: Driver
  readonly disk: MemberStore
  register(registration: Registration): Promise<ClaimOutcome>
  stop(): Promise<void>
}

export const fastDriverSettings: DriverSettings = {
  timeouts: { firstMs: 500, growthMs: 500 },
  resendMs: 500,
  reconcileMs: 1_000,
  firstQuorumMs: 50,
  queueMax: 4_096,
  slotsMax: 16_384,
}

export interface RigNetwork {
  readonly federation: TestFederation
  /** The current address of each node. Members and mirrors use this map as their known nodes. */
  readonly places: Map<string, KnownNode>
}

export function createRigNetwork(count: number, label: string): RigNetwork {
  return { federation: testFederation(count, undefined, label), places: new Map() }
}

function newDisk({ federation }: RigNetwork, nodeKey: Uint8Array): SimulatedDisk {
  return createDisk({
    nodeKey,
    genesis: federation.chain[0],
    after: () => () => undefined,
    syncMs: () => undefined,
    onDurable: () => undefined,
  })
}

/** Returns the voting keys of a `testMember`, backed by the faster native signer. */
function votingKeysOf({ label }: TestMember): VotingKeys {
  const signers = new Map<number, Signer>()
  return {
    signer(epoch) {
      const seed = sha256(asciiBytes(`${label} voting ${epoch}`))
      const signer = signers.get(epoch) ?? nodeEd25519Signer(seed)
      signers.set(epoch, signer)
      return signer
    },
    erase: () => undefined,
  }
}

export interface MemberChanges {
  readonly disk?: MemberStore
  readonly options?: Partial<OverlayOptions>
  readonly settings?: DriverSettings
}

/** Starts a driver on a libp2p overlay. It acts as a mirror if the manifest does not list it. */
export async function openMember(
  t: CleanUp,
  meeting: RigNetwork,
  member: TestMember,
  changes: MemberChanges = {},
): Promise<RigMember> {
  const { federation, places } = meeting
  const { members } = newestManifestOf(federation.chain).manifest
  const memberIds = new Set(members.map(({ nodeKey }) => bytesToHex(nodeKey)))
  const nodeKey = member.node.publicKey
  const disk = changes.disk ?? newDisk(meeting, nodeKey)
  // The overlay is created before the driver that it delivers to. No peer is connected until then.
  const late: { driver?: Driver } = {}
  const received: Received[] = []
  const connected: NodeId[] = []
  const node = await openNode(t, federation.federationId, member.label, {
    known: () => [...places.values()],
    isMember: (id) => memberIds.has(id),
    receive(from, message) {
      received.push({ from, message })
      return late.driver?.receive(from, message)
    },
    connected(peer) {
      connected.push(peer)
      late.driver?.connected(peer)
    },
    ...changes.options,
  })
  const driver = createDriver({
    store: disk,
    overlay: node.overlay,
    timers: realTimers(Date.now),
    keys: votingKeysOf(member),
    signatures: nodeSignatures,
    nodeKey,
    settings: changes.settings ?? fastDriverSettings,
    onFault: (fault) => {
      throw fault
    },
  })
  late.driver = driver
  for (const peer of node.overlay.peers()) driver.connected(peer)
  places.set(node.id, knownAs(node))
  let stopped: Promise<void> | undefined
  const stop = () => {
    stopped ??= new Promise<void>((resolve) => driver.close(resolve)).then(() =>
      node.overlay.close(),
    )
    return stopped
  }
  t.teardown(stop)
  const register = (registration: Registration) =>
    new Promise<ClaimOutcome>((resolve) => {
      const { manifest } = newestManifestOf(federation.chain)
      expectValidRegistration(registration, manifest, undefined, nodeSignatures)
      driver.submit(markAsVerified({ kind: 'registration', registration }), resolve)
    })
  return { ...node, received, connected, driver, disk, register, stop }
}

/** Starts all members of a new federation, each knowing the addresses of the others. */
export async function openFederation(
  t: CleanUp,
  count: number,
  label: string,
  options: Partial<OverlayOptions> = {},
  settings: DriverSettings = fastDriverSettings,
): Promise<{ readonly meeting: RigNetwork; readonly members: RigMember[] }> {
  const meeting = createRigNetwork(count, label)
  const members: RigMember[] = []
  for (const member of meeting.federation.members) {
    members.push(await openMember(t, meeting, member, { options, settings }))
  }
  for (const { overlay } of members) overlay.onKnownNodesChanged()
  await until(() => members.every(({ overlay }) => overlay.peers().length === count - 1))
  return { meeting, members }
}

export function claimOf({ federation }: RigNetwork, name: string): Registration {
  const owner = testOwner(`owner of ${name}`)
  const content = claimContent(federation, name, {
    ownerKey: owner.publicKey,
    nonce: labelBytes(name, 16),
  })
  return signRegistration(content, owner, 0)
}
