/**
 * The overlay on libp2p. It connects the components of this folder, routes outgoing messages, and tracks which peers
 * are usable.
 */
import type { GossipSub } from '@chainsafe/libp2p-gossipsub'
import type { Connection, IdentifyResult, Libp2p } from '@libp2p/interface'
import { multiaddr } from '@multiformats/multiaddr'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import type { PeerMessage } from '../messages.js'
import type { NodeId } from '../ports.js'
import { gossipTopicOf, requiredSubscriptions, type Topic } from '../wire/topics.js'
import { Dialer } from './dialer.js'
import {
  type BatchingPublisher,
  createBatchingPublisher,
  subscribeToTopics,
  topicName,
  updateCertificateSubscription,
} from './gossip.js'
import { peerIdOf } from './identity.js'
import { createInboundFrames, type InboundFrames } from './inbound-frames.js'
import {
  connectionStableAfterMs,
  connectionStaleAfterMs,
  connectionUnusableTimeoutMs,
  dialTimeoutMs,
  foreignBanMs,
  strangerWaitingBytesMax,
} from './limits.js'
import type {
  KnownNode,
  OpenOverlay,
  OverlayOptions,
  OverlayStats,
  PeerStats,
  RecoveryNotice,
} from './options.js'
import { type OutboundMessage, splitIntoOutboundMessages } from './outbound-messages.js'
import type { PeerScores } from './peer-scores.js'
import { createPeerTable, type Peer } from './peer-table.js'
import { PushStreams } from './push-streams.js'
import { acceptRecoveryNotices, sendRecoveryNotice } from './recovery-notices.js'
import { RelayStreams } from './relay-streams.js'
import { SyncStreams, syncProtocolId } from './sync-streams.js'

export type LibP2P = Libp2p<{ gossip: GossipSub }>

const housekeepingMs = 1_000
/** The interval for polling whether gossipsub has opened its outbound stream, for which it emits no event. */
const readyPollMs = 5
const readyPollsMax = 200
/** The application score that members get in gossipsub, so that they are kept even if their gossip score is poor. */
const memberScore = 50
export class Libp2pOverlay implements OpenOverlay {
  readonly #options: OverlayOptions
  readonly #self: NodeId
  readonly #scores: PeerScores
  readonly #dialer: Dialer
  readonly #streams: SyncStreams
  readonly #relays: RelayStreams
  readonly #pushStreams: PushStreams
  readonly #inboundFrames: InboundFrames
  readonly #table = createPeerTable(() => performance.now())
  #libp2p: LibP2P | undefined
  #publisher: BatchingPublisher | undefined
  #blocked: ReadonlySet<NodeId> = new Set()
  readonly #wrongIdentity = new Set<NodeId>()
  #housekeeping: NodeJS.Timeout | undefined
  #isClosed = false
  readonly #closed = new AbortController()

  constructor(options: OverlayOptions, self: NodeId, scores: PeerScores) {
    this.#options = options
    this.#self = self
    this.#scores = scores
    const { federationId, known, log } = options
    this.#dialer = new Dialer({
      self,
      known,
      log,
      random: Math.random,
      isDialled: options.listen.length > 0 || (options.announce ?? []).length > 0,
      isConnected: (node) => this.#openConnectionsOf(this.#table.get(node)).length > 0,
      isBlockedOrBanned: (node) => this.isBlockedOrBanned(node),
      dial: (node, multiaddrs) => this.#dial(node, multiaddrs),
    })
    this.#inboundFrames = createInboundFrames({
      ...options,
      scores,
      now: () => performance.now(),
      isMemberOrDialTarget: (node) => this.isMemberOrDialTarget(node),
      cutOff: (peer) => {
        log.warn({ node: peer.node }, 'disconnected a node that sent invalid messages')
        this.#disconnect(peer, 'Cut off')
      },
    })
    this.#streams = new SyncStreams({
      federationId,
      connectionTo: (node) => this.#openConnectionsOf(this.#table.get(node))[0],
      peerOf: ({ remotePeer }) => this.#table.named(remotePeer.toString()),
      take: (peer, frame) => {
        if (this.#isClosed) return undefined
        this.#inboundFrames.handlePeerFrame(undefined, peer, frame)
        return this.isBlockedOrBanned(peer.node)
          ? undefined
          : this.#inboundFrames.rateLimitPauseMs(peer)
      },
      broken: (peer, error) => {
        log.info({ node: peer.node, error }, 'a stream was interrupted')
        this.#inboundFrames.recordPeerFault(peer)
      },
      unreachable: (node, error) => log.debug({ node, error }, 'could not open a stream'),
    })
    this.#relays = this.#createRelayStreams()
    this.#pushStreams = new PushStreams({
      federationId,
      connectionTo: (node) => this.#openConnectionsOf(this.#table.get(node))[0],
      peerOf: ({ remotePeer }) => this.#table.named(remotePeer.toString()),
      take: options.ring,
      open: (peer, frame) => this.#inboundFrames.decodePushTokenFrom(peer, frame),
      waitMs: (peer) => this.#readPauseMs(peer),
      fault: (peer, error) => {
        log.info({ node: peer.node, error }, 'a ring stream was misused')
        this.#inboundFrames.recordPeerFault(peer)
      },
    })
  }

  #createRelayStreams(): RelayStreams {
    const { federationId, relay, log } = this.#options
    return new RelayStreams({
      federationId,
      connectionTo: (node) => this.#openConnectionsOf(this.#table.get(node))[0],
      peerOf: ({ remotePeer }) => this.#table.named(remotePeer.toString()),
      take: relay && ((from, message) => relay.take(from, message)),
      silenceMs: relay?.silenceMs,
      openMessage: (peer, frame) =>
        this.#inboundFrames.decodeRelayFrameFrom('message', peer, frame)?.message,
      openOutcome: (peer, frame) =>
        this.#inboundFrames.decodeRelayFrameFrom('outcome', peer, frame)?.outcome,
      waitMs: (peer) => this.#readPauseMs(peer),
      fault: (peer, error) => {
        log.info({ node: peer.node, error }, 'a relay stream was misused')
        this.#inboundFrames.recordPeerFault(peer)
      },
      failed: (peer, error) => log.warn({ node: peer.node, error }, 'could not accept a message'),
    })
  }

  /**
   * Returns how long to wait before reading more from a peer, or undefined if it is refused or the overlay is closed.
   */
  #readPauseMs(peer: Peer): number | undefined {
    if (this.#isClosed || this.isBlockedOrBanned(peer.node)) return undefined
    return this.#inboundFrames.rateLimitPauseMs(peer)
  }

  /**
   * Starts libp2p, the stream protocols, gossip and the dialer.
   * @param firstFrameNumber The start of the numbering of gossip frames. Two runs should not start near each other.
   */
  async start(libp2p: LibP2P, firstFrameNumber: number): Promise<void> {
    this.#libp2p = libp2p
    const { gossip } = libp2p.services
    const { federationId, log } = this.#options
    this.#publisher = createBatchingPublisher(federationId, firstFrameNumber, (topic, frame) => {
      gossip.publish(topic, frame).catch((error: unknown) => {
        if (!this.#isClosed) log.warn({ topic, error }, 'could not publish to gossip')
      })
    })
    libp2p.addEventListener('connection:open', ({ detail }) => this.#onConnectionOpened(detail))
    libp2p.addEventListener('connection:close', ({ detail }) => this.#onConnectionClosed(detail))
    libp2p.addEventListener('peer:identify', ({ detail }) =>
      this.#rejectPeerWithoutSyncProtocol(detail),
    )
    gossip.addEventListener('subscription-change', ({ detail }) => {
      const peer = this.#table.named(detail.peerId.toString())
      if (peer !== undefined && !peer.isAwaited) this.#pollUntilGossipReady(peer, 0)
    })
    await this.#streams.listen(libp2p)
    await this.#relays.listen(libp2p)
    await this.#pushStreams.listen(libp2p)
    await acceptRecoveryNotices(libp2p, this.#options)
    await libp2p.start()
    subscribeToTopics(gossip, federationId, (topic, from, frame) => {
      const peer = this.#table.named(from.toString())
      if (peer === undefined || this.#isClosed) return 'undecided'
      const verdict = this.#inboundFrames.handlePeerFrame(topic, peer, frame)
      // Do not mark a stranger's ignored frame as seen. Otherwise a stranger could suppress members' frames by
      // delivering them first.
      return verdict === 'ignore' && !this.isMemberOrDialTarget(peer.node) ? 'undecided' : verdict
    })
    this.#updateCertificateSubscription()
    this.#dialer.refreshTargets()
    this.#housekeeping = setInterval(() => this.#dropUnusablePeers(), housekeepingMs)
  }

  get multiaddrs(): readonly string[] {
    return this.#libp2p?.getMultiaddrs().map(String) ?? []
  }

  // ---------------------------------------------------------------- sending

  broadcast(message: PeerMessage): void {
    if (message.kind === 'status-report') {
      for (const node of this.peers()) this.send(node, message)
      return
    }
    const topic = gossipTopicOf(message)
    if (topic === undefined) {
      for (const outbound of this.#splitIntoOutboundMessages(message)) {
        for (const node of this.peers()) this.#streams.send(node, outbound)
      }
      return
    }
    // Strip the stored time of a certificate: it holds only for this sender, and other nodes forward gossip.
    const withoutStoredTime =
      message.kind === 'certificate'
        ? { kind: message.kind, certificate: message.certificate }
        : message
    for (const { encode } of this.#splitIntoOutboundMessages(withoutStoredTime))
      this.#publisher?.publish(topic, encode())
  }

  send(to: NodeId, message: PeerMessage): void {
    if (!this.understands(to, message.kind)) return
    if (message.kind === 'want-cover') {
      this.#table.get(to)?.joiner.ask(message.epoch, message.member)
    }
    for (const outbound of this.#splitIntoOutboundMessages(message))
      this.#streams.send(to, outbound)
  }

  understands(peer: NodeId, kind: PeerMessage['kind']): boolean {
    const required = requiredSubscriptions[kind]
    return required === undefined || this.#isSubscribed(required, peer)
  }

  /**
   * Whether a peer subscribes to a topic. Nodes of older versions refuse a whole frame if it has a message that they do
   * not know.
   */
  #isSubscribed(topic: Topic, node: NodeId): boolean {
    const name = topicName(this.#options.federationId, topic)
    const subscribers = this.#libp2p?.services.gossip.getSubscribers(name) ?? []
    const peerId = this.#table.get(node)?.peerId
    return peerId !== undefined && subscribers.some((one) => one.equals(peerId))
  }

  relay(to: NodeId, message: RelayedMessage): Promise<RelayOutcome> {
    return this.#relays.relay(to, message)
  }

  requestPush(to: NodeId, pushToken: Uint8Array): Promise<boolean> {
    return this.#pushStreams.sendPushRequest(to, pushToken)
  }

  sendRecoveryNotice(notice: RecoveryNotice, to: readonly KnownNode[]): void {
    const { federationId, log } = this.#options
    sendRecoveryNotice(federationId, notice, to, this.#closed.signal).catch((error: unknown) => {
      log.debug({ error }, 'could not send a recovery notice')
    })
  }

  #splitIntoOutboundMessages(message: PeerMessage): readonly OutboundMessage[] {
    try {
      return splitIntoOutboundMessages(message)
    } catch (error) {
      if (!(error instanceof RangeError)) throw error
      this.#options.log.warn({ kind: message.kind }, `could not publish: ${error.message}`)
      return []
    }
  }

  // ---------------------------------------------------------------- peers and connections

  peers(): readonly NodeId[] {
    return [...this.#table.all].flatMap(({ node, usableSinceMs }) =>
      usableSinceMs === undefined ? [] : [node],
    )
  }

  isMemberOrDialTarget(node: NodeId): boolean {
    return this.#options.isMember(node) || this.#dialer.isTarget(node)
  }

  isBlockedOrBanned(node: NodeId): boolean {
    return this.#blocked.has(node) || this.#scores.isBanned(node)
  }

  connections(): readonly Connection[] {
    return this.#libp2p?.getConnections() ?? []
  }

  /** Returns the application score that gossipsub requests for a peer id. */
  gossipAppScoreOf(peerId: string): number {
    const peer = this.#table.named(peerId)
    return peer !== undefined && this.#options.isMember(peer.node) ? memberScore : 0
  }

  onKnownNodesChanged(): void {
    this.#dialer.refreshTargets()
    this.#updateCertificateSubscription()
  }

  #updateCertificateSubscription(): void {
    const { federationId, isMember } = this.#options
    const gossip = this.#libp2p?.services.gossip
    if (gossip !== undefined)
      updateCertificateSubscription(gossip, federationId, isMember(this.#self))
  }

  setBlocked(nodes: readonly NodeId[]): void {
    if (this.#options.faultInjection !== true) throw new Error('Faults are not to be injected here')
    const before = this.#blocked
    this.#blocked = new Set(nodes)
    for (const node of nodes) {
      const peer = this.#table.get(node)
      if (peer !== undefined) this.#disconnect(peer, 'Blocked')
    }
    for (const node of before)
      if (!this.#blocked.has(node)) this.#dialer.redialAfterLostConnection(node, { wasOfUse: true })
  }

  #openConnectionsOf(peer: Peer | undefined): readonly Connection[] {
    return peer?.connections.filter(({ status }) => status === 'open') ?? []
  }

  async #dial(node: NodeId, multiaddrs: readonly string[]): Promise<void> {
    const suffix = `/p2p/${peerIdOf(node)}`
    const own = multiaddrs.filter((text) => !text.includes('/p2p/') || text.endsWith(suffix))
    if (own.length < multiaddrs.length) {
      this.#options.log.warn({ node, multiaddrs }, 'ignored addresses of another node')
    }
    if (own.length === 0) throw new Error('No address of its own')
    const addresses = own.map((text) => multiaddr(text.endsWith(suffix) ? text : text + suffix))
    try {
      await this.#libp2p?.dial(addresses, { signal: AbortSignal.timeout(dialTimeoutMs) })
      this.#wrongIdentity.delete(node)
    } catch (error) {
      if (isWrongIdentity(error) && !this.#wrongIdentity.has(node)) {
        this.#wrongIdentity.add(node)
        this.#options.log.warn({ node, multiaddrs: own }, 'another node answers at this address')
      }
      throw error
    }
  }

  #onConnectionOpened(connection: Connection): void {
    const peer = this.#table.opened(connection)
    if (peer === undefined) {
      connection.abort(new Error('Not a node'))
      return
    }
    const stale = peer.connections.filter(
      ({ timeline }) => timeline.open + connectionStaleAfterMs < connection.timeline.open,
    )
    if (stale.length === 0) return
    // The peer has restarted or lost its connection to us, so messages sent to it may not have arrived.
    this.#clearPeerConnectionState(peer)
    for (const old of stale) old.abort(new Error('A newer connection has come'))
  }

  #onConnectionClosed(connection: Connection): void {
    const peer = this.#table.closed(connection)
    if (peer === undefined) return
    const { usableSinceMs } = peer
    this.#clearPeerConnectionState(peer)
    if (this.#isClosed) return
    const wasOfUse =
      usableSinceMs !== undefined && Date.now() - usableSinceMs >= connectionStableAfterMs
    this.#dialer.redialAfterLostConnection(peer.node, { wasOfUse })
  }

  #clearPeerConnectionState(peer: Peer): void {
    if (peer.usableSinceMs !== undefined) {
      this.#options.log.info({ node: peer.node }, 'disconnected')
    }
    peer.usableSinceMs = undefined
    this.#streams.dropQueueOf(peer.node)
    this.#relays.failMessagesInFlightTo(peer.node)
    this.#pushStreams.dropStreamTo(peer.node)
  }

  #rejectPeerWithoutSyncProtocol({ peerId, protocols }: IdentifyResult): void {
    const peer = this.#table.named(peerId.toString())
    const { federationId, log } = this.#options
    if (peer === undefined || protocols.includes(syncProtocolId(federationId))) return
    log.info({ node: peer.node }, 'not a node of this federation')
    this.#scores.cutOff(peer.node, foreignBanMs)
    this.#disconnect(peer, 'Not of this federation')
  }

  /**
   * Polls a peer whose gossip subscriptions have arrived. It becomes usable once our own gossip stream to it is open
   * too.
   */
  #pollUntilGossipReady(peer: Peer, polls: number): void {
    peer.isAwaited = false
    const isGone =
      this.#isClosed ||
      this.#openConnectionsOf(peer).length === 0 ||
      this.isBlockedOrBanned(peer.node)
    if (isGone || peer.usableSinceMs !== undefined) return
    if (this.#isGossipReady(peer)) {
      peer.usableSinceMs = Date.now()
      this.#options.log.info({ node: peer.node }, 'connected')
      this.#options.connected(peer.node)
    } else if (polls < readyPollsMax) {
      peer.isAwaited = true
      setTimeout(() => this.#pollUntilGossipReady(peer, polls + 1), readyPollMs).unref()
    }
  }

  #isGossipReady(peer: Peer): boolean {
    const name = topicName(this.#options.federationId, 'votes')
    const subscribers = this.#libp2p?.services.gossip.getSubscribers(name) ?? []
    return (
      subscribers.some((one) => one.equals(peer.peerId)) &&
      this.#openConnectionsOf(peer).some(
        (connection) => outboundGossipStreamOf(connection) !== undefined,
      )
    )
  }

  /**
   * Closes connections that libp2p would leave open: those that are not usable, and those of non-members that do not
   * read.
   */
  #dropUnusablePeers(): void {
    for (const peer of [...this.#table.all]) {
      const connections = this.#openConnectionsOf(peer)
      const waiting = connections.map((one) => outboundGossipStreamOf(one)?.writeBufferLength ?? 0)
      const age = Date.now() - Math.max(0, ...connections.map(({ timeline }) => timeline.open))
      if (peer.usableSinceMs === undefined) {
        if (age > connectionUnusableTimeoutMs) this.#disconnect(peer, 'Of no use')
        else if (!peer.isAwaited) this.#pollUntilGossipReady(peer, readyPollsMax)
      } else if (!this.#isGossipReady(peer)) {
        this.#disconnect(peer, 'Its gossip has ended')
      } else if (
        Math.max(...waiting) > strangerWaitingBytesMax &&
        !this.#options.isMember(peer.node)
      ) {
        this.#disconnect(peer, 'It does not read')
      }
    }
  }

  #disconnect(peer: Peer, reason: string): void {
    this.#options.log.debug({ node: peer.node, why: reason }, 'dropped')
    for (const connection of peer.connections) connection.abort(new Error(reason))
  }

  // ---------------------------------------------------------------- statistics and shutdown

  readonly stats = (): OverlayStats => {
    const counts = this.#publisher?.counts
    return {
      peers: [...this.#table.all].map((peer) => this.#statsOf(peer)),
      connections: this.connections().length,
      gossipFramesSent: counts?.framesSent ?? 0,
      gossipMessagesSent: counts?.messagesSent ?? 0,
      gossipBytesSent: counts?.bytesSent ?? 0,
      wrongIdentity: [...this.#wrongIdentity],
    }
  }

  #statsOf({ node, peerId, received, usableSinceMs }: Peer): PeerStats {
    const { sent, dropped, bytesWaiting } = this.#streams.sendCountersOf(node)
    // `getScore` exists on gossipsub's class, but not in its public interface.
    const gossip = this.#libp2p?.services.gossip as
      | (GossipSub & { getScore?: (peer: string) => number })
      | undefined
    return {
      nodeKey: node,
      isMember: this.#options.isMember(node),
      connectedSinceMs: usableSinceMs,
      framesReceived: received.frames,
      messagesReceived: received.messages,
      bytesReceived: received.bytes,
      faults: this.#scores.faults(node),
      score: gossip?.getScore?.(peerId.toString()) ?? 0,
      messagesSent: sent,
      messagesDropped: dropped,
      bytesWaiting,
    }
  }

  async close(): Promise<void> {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#closed.abort()
    clearInterval(this.#housekeeping)
    this.#dialer.close()
    await this.#libp2p?.stop()
  }
}

/** Returns our outbound gossip stream on a connection. The peer's own stream is evident from its subscriptions. */
function outboundGossipStreamOf({ streams }: Connection) {
  return streams.find(
    ({ protocol, direction, status }) =>
      protocol.startsWith('/meshsub/') && direction === 'outbound' && status === 'open',
  )
}

/**
 * Whether a dial failed because another identity answered. libp2p keeps only the text of noise's error, so this matches
 * the text; a test would fail if it changed.
 */
function isWrongIdentity(error: unknown): boolean {
  if (error instanceof AggregateError) return error.errors.some(isWrongIdentity)
  return error instanceof Error && /does not match expected remote peer/.test(error.message)
}
