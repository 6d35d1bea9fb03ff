/**
 * Connects this node to other nodes: opens the libp2p overlay, gives it the nodes to dial, and routes incoming messages
 * to their handlers. The consensus driver exists before the overlay is open, and reaches no peer until then.
 */

import {
  type CheckpointService,
  isAboutCheckpoints,
} from '../../cluster/checkpoints/checkpoint-service.js'
import type { PeerMessage } from '../../cluster/messages.js'
import { isAboutOrders, type OrderService } from '../../cluster/orders/order-service.js'
import type {
  KnownNode,
  OpenOverlay,
  OverlayLog,
  OverlayOptions,
} from '../../cluster/overlay/options.js'
import { RelayError } from '../../cluster/overlay/relay-streams.js'
import type { Driver, NodeId, Overlay } from '../../cluster/ports.js'
import { bytesToHex, equalBytes } from '../../proto/basics/bytes.js'
import type { Manifest, ManifestChain } from '../../proto/members/manifest.js'
import type { Presence } from '../../proto/members/presence.js'
import { newestRecoveryOf } from '../../proto/members/recovery.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import type { ProposalExchange } from '../membership/proposal-exchange.js'
import type { MixnetService } from '../nym-api/mixnet-service.js'
import type { QualityTable, Verdict } from '../quality/quality-table.js'
import type { Relay } from '../relay/relay.js'
import { defaultListen } from '../settings.js'
import type { PresenceHeartbeat } from './heartbeat.js'
import { mergeKnownNodes } from './multiaddrs.js'
import type { PeerReports } from './peer-reports.js'
import type { PresenceTable } from './presences.js'

/** The operator's configuration of how this node connects to other nodes. */
export interface OverlayConfig {
  readonly open: (options: OverlayOptions) => Promise<OpenOverlay>
  /**
   * The multiaddrs to listen on. With an empty list, the node only dials. If undefined, the default for its federation
   * applies.
   */
  readonly listen?: readonly string[] | undefined
  /** The multiaddrs that other nodes should dial instead of those in `listen`. */
  readonly announce?: readonly string[] | undefined
  /** Nodes to dial in addition to those that the manifest lists. */
  readonly peers?: readonly KnownNode[] | undefined
  /** Whether the operator may cut connections, for testing. */
  readonly faultInjection?: boolean | undefined
}

const closeDelayMs = 50

/**
 * Returns whether the node needs an overlay: its federation has other members, or it was given peers or a listen
 * address.
 */
export function needsOverlay(
  { listen, peers = [] }: OverlayConfig,
  { members }: Manifest,
  nodeKey: Uint8Array,
): boolean {
  if (listen !== undefined || peers.length > 0) return true
  return members.some((one) => !equalBytes(one.nodeKey, nodeKey))
}

/**
 * An overlay that delegates to the real one while that is open, and does nothing before and after. The driver gets this
 * one.
 */
export class DeferredOverlay implements Overlay {
  #overlay: OpenOverlay | undefined

  attachOpenedOverlay(overlay: OpenOverlay): void {
    this.#overlay = overlay
  }

  /** The real overlay, or undefined while it is not open. */
  get opened(): OpenOverlay | undefined {
    return this.#overlay
  }

  /**
   * Closes the overlay after a short delay. Messages are sent at the end of an event-loop turn, so the last ones need a
   * moment.
   */
  async close(): Promise<void> {
    const overlay = this.#overlay
    this.#overlay = undefined
    if (overlay === undefined) return
    await new Promise((resolve) => setTimeout(resolve, closeDelayMs))
    await overlay.close()
  }

  broadcast(message: PeerMessage): void {
    this.#overlay?.broadcast(message)
  }

  send(to: NodeId, message: PeerMessage): void {
    this.#overlay?.send(to, message)
  }

  peers(): readonly NodeId[] {
    return this.#overlay?.peers() ?? []
  }

  /**
   * Relays a client's message to a connected node, and returns that node's outcome.
   * @throws RelayError
   */
  async relay(to: NodeId, message: RelayedMessage): Promise<RelayOutcome> {
    if (this.#overlay !== undefined) return this.#overlay.relay(to, message)
    throw new RelayError('not-connected', 'This node has no connections.')
  }

  /**
   * Asks a node to send a push notification for a push token. Returns false if that node cannot be reached at the
   * moment.
   */
  async requestPush(to: NodeId, token: Uint8Array): Promise<boolean> {
    return (await this.#overlay?.requestPush(to, token)) ?? false
  }
}

export interface PeeringDeps {
  readonly choice: OverlayConfig
  /** The placeholder overlay, into which `openOverlayWithHandlers` puts the real one. */
  readonly late: DeferredOverlay
  readonly federationId: Uint8Array
  readonly nodeKey: Uint8Array
  readonly nodeSeed: Uint8Array
  readonly driver: Pick<Driver, 'chain' | 'receive' | 'connected'>
  readonly presences: PresenceTable
  readonly reports: Pick<PeerReports, 'record'>
  readonly quality: Pick<QualityTable, 'take'>
  readonly ownMixnet: Pick<MixnetService, 'take' | 'connected'>
  readonly proposals: Pick<ProposalExchange, 'receive' | 'connected'>
  readonly orders: Pick<OrderService, 'receive' | 'connected'>
  readonly checkpoints: Pick<CheckpointService, 'receive' | 'connected'>
  readonly recovery: { readonly receiveNotice: NonNullable<OverlayOptions['onRecoveryNotice']> }
  readonly heartbeat: Pick<PresenceHeartbeat, 'greet'>
  readonly relay: Pick<Relay, 'takeFromNode' | 'connected'>
  /** Handles other nodes' requests to send a push notification for a push token. */
  readonly rings: { readonly ring: NonNullable<OverlayOptions['ring']> }
  readonly log: OverlayLog
}

/** The node cannot listen on the configured address. */
export class ListenError extends Error {
  override readonly name = 'ListenError'
}

/**
 * Opens the overlay and connects it to the handlers.
 * @throws ListenError
 */
export async function openOverlayWithHandlers(deps: PeeringDeps): Promise<void> {
  const { choice, late, federationId, nodeSeed, driver, heartbeat, relay } = deps
  const listen = choice.listen ?? [defaultListen]
  const opening = choice.open({
    federationId,
    recoveryId: newestRecoveryOf(driver.chain)?.recovery.id,
    onRecoveryNotice: (manifests) => deps.recovery.receiveNotice(manifests),
    nodeSeed,
    announce: choice.announce,
    log: deps.log,
    listen,
    known: () => nodesToDial(deps),
    isMember: createMembershipTest(driver),
    receive: (from, message) => {
      if (message.kind === 'presence') return handlePresence(deps, from, message.presence)
      if (message.kind === 'status-report') return deps.reports.record(from, message)
      if (message.kind === 'quality') return verdictOf(deps.quality.take(message.report))
      if (message.kind === 'nym-nodes') return verdictOf(deps.ownMixnet.take(message.list))
      if (isAboutCheckpoints(message)) return deps.checkpoints.receive(from, message)
      if (isAboutOrders(message)) return deps.orders.receive(from, message)
      if (message.kind === 'approval-notice')
        return verdictOf(deps.proposals.receive(message.notice))
      return driver.receive(from, message)
    },
    connected: handlePeerConnected,
    relay: { take: relay.takeFromNode },
    ring: deps.rings.ring,
    faultInjection: choice.faultInjection,
  })
  const overlay = await opening.catch((cause: Error) => {
    throw toConciseListenError(cause, listen)
  })
  late.attachOpenedOverlay(overlay)
  // Nodes that connected while the overlay was opening have not been greeted yet.
  for (const peer of overlay.peers()) handlePeerConnected(peer)

  function handlePeerConnected(peer: NodeId): void {
    heartbeat.greet(peer)
    driver.connected(peer)
    relay.connected(peer)
    deps.ownMixnet.connected()
    deps.proposals.connected(peer)
    deps.orders.connected(peer)
    deps.checkpoints.connected(peer)
  }
}

/** Extracts the operating system's one-line reason from libp2p's long error, which includes stack traces. */
function toConciseListenError(cause: Error, listen: readonly string[]): Error {
  const reason = /\blisten E[A-Z]+: ([^\n]+)/.exec(cause.message)?.[1]
  if (reason === undefined) return cause
  const message = `Cannot listen on ${listen.join(', ')}: ${reason}. Choose another address with --listen.`
  return new ListenError(message, { cause })
}

/** Converts a verdict to the overlay's convention, in which undefined means accepted. */
const verdictOf = (verdict: Verdict) => (verdict === 'accept' ? undefined : verdict)

function handlePresence({ presences, late }: PeeringDeps, from: NodeId, presence: Presence) {
  const before = presences.of(presence.nodeKey)?.presence.multiaddrs
  const verdict = presences.take(presence, from)
  if (verdict !== 'accept') return verdict
  if (before?.join() !== presence.multiaddrs.join()) late.opened?.onKnownNodesChanged()
  return undefined
}

/** Returns the last two manifests. Members of the previous one keep serving until the newest epoch works. */
function lastTwoManifests(chain: ManifestChain): Manifest[] {
  return chain.slice(-2).map(({ manifest }) => manifest)
}

/**
 * Returns a test for membership. It runs for every incoming message, so the set of members is computed once for each
 * chain.
 */
function createMembershipTest(driver: Pick<Driver, 'chain'>): (node: NodeId) => boolean {
  let chain: ManifestChain | undefined
  let ids: ReadonlySet<NodeId> = new Set()
  return (node) => {
    if (chain !== driver.chain) {
      chain = driver.chain
      const members = lastTwoManifests(chain).flatMap((manifest) => manifest.members)
      ids = new Set(members.map(({ nodeKey }) => bytesToHex(nodeKey)))
    }
    return ids.has(node)
  }
}

/**
 * Returns the nodes to dial: the configured peers, and the members at the addresses in the manifest and in their
 * presence. Other nodes must dial in, because this node never dials an address that a non-member announces.
 */
function nodesToDial({ choice, driver, nodeKey, presences }: PeeringDeps): KnownNode[] {
  const members = lastTwoManifests(driver.chain).flatMap((manifest) => manifest.members)
  const present = members.flatMap((member) => presences.of(member.nodeKey)?.presence ?? [])
  const known = mergeKnownNodes([...present, ...members, ...(choice.peers ?? [])])
  return known.filter((one) => one.multiaddrs.length > 0 && !equalBytes(one.nodeKey, nodeKey))
}
