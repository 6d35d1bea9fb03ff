/** The options of `openOverlay`, and the interface of an open overlay. */
import type { CertifiedManifest } from '../../proto/members/manifest.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import type { PeerMessage } from '../messages.js'
import type { NodeId, Overlay } from '../ports.js'

export interface KnownNode {
  /** The node's 32-byte Ed25519 public key, which is also its libp2p identity. */
  readonly nodeKey: Uint8Array
  /** The node's addresses, with or without a /p2p/ suffix. Addresses that name another identity are skipped. */
  readonly multiaddrs: readonly string[]
}

/** A logger such as pino's. */
export interface OverlayLog {
  debug(fields: object, text: string): void
  info(fields: object, text: string): void
  warn(fields: object, text: string): void
}

export interface RelayHandler {
  /**
   * Handles a client message that a peer relayed, and resolves to its outcome. It rejects if this node is at fault; the
   * peer then sends the message again.
   */
  take(from: NodeId, message: RelayedMessage): Promise<RelayOutcome>
  /** How long a peer may leave all messages that were relayed to it unanswered before they fail. */
  readonly silenceMs?: number | undefined
}

/** A recovery, as it is announced to the nodes that took no part in it. */
export interface RecoveryNotice {
  /** The id of the recovery before this one, if any, which those nodes use in their handshake. */
  readonly previousRecoveryId: Uint8Array | undefined
  /** Consecutive manifests that end with the recovery. */
  readonly manifests: readonly CertifiedManifest[]
}

export interface OverlayOptions {
  readonly federationId: Uint8Array
  /** The id of the newest recovery record, if any. Only nodes with the same one can connect to each other. */
  readonly recoveryId?: Uint8Array | undefined
  /** Handles the unverified manifests of a recovery notice. Must not throw. */
  readonly onRecoveryNotice?: ((manifests: readonly CertifiedManifest[]) => void) | undefined
  /** The 32-byte Ed25519 seed of the node key. */
  readonly nodeSeed: Uint8Array
  /** The multiaddrs to listen on. If there are none, this node only dials out. */
  readonly listen: readonly string[]
  /** The multiaddrs that other nodes should dial instead of those in `listen`. */
  readonly announce?: readonly string[] | undefined
  /**
   * Returns the nodes to dial and stay connected to: the members of the newest manifest, and nodes known by their
   * presence.
   */
  readonly known: () => readonly KnownNode[]
  /** Whether a node is a member of the current or the previous epoch. */
  readonly isMember: (node: NodeId) => boolean
  /**
   * Handles a decoded message from gossip or a stream. `from` is the peer that delivered it, which need not be its
   * author. Returning `ignore` stops the message from being forwarded; `reject` also counts against the peer. Must not
   * throw.
   */
  // biome-ignore lint/suspicious/noConfusingVoidType: a driver's `receive` fits as it is.
  readonly receive: (from: NodeId, message: PeerMessage) => void | 'ignore' | 'reject'
  /** Called when the connection to a peer has become usable in both directions. */
  readonly connected: (peer: NodeId) => void
  /** The handler for client messages that other nodes relay. Undefined if this node accepts none. */
  readonly relay?: RelayHandler | undefined
  /**
   * Handles a peer's request to send a push notification; `number` is the push token. Undefined if this node accepts
   * none.
   */
  readonly ring?: ((from: NodeId, number: Uint8Array) => void) | undefined
  readonly log: OverlayLog
  /** Whether `setBlocked` may be called. */
  readonly faultInjection?: boolean | undefined
}

export interface PeerStats {
  readonly nodeKey: NodeId
  readonly isMember: boolean
  /**
   * When the connection became usable in both directions, in milliseconds since 1970. Undefined if it is not usable.
   */
  readonly connectedSinceMs: number | undefined
  readonly framesReceived: number
  readonly messagesReceived: number
  readonly bytesReceived: number
  /** The number of frames that were refused since the peer was last banned. */
  readonly faults: number
  /** The peer's gossipsub score. */
  readonly score: number
  /** The number of messages sent to this peer by stream. Gossip is counted for all peers together. */
  readonly messagesSent: number
  /** The number of messages for this peer that were dropped because it does not read or could not be reached. */
  readonly messagesDropped: number
  readonly bytesWaiting: number
}

export interface OverlayStats {
  readonly peers: readonly PeerStats[]
  readonly connections: number
  readonly gossipFramesSent: number
  readonly gossipMessagesSent: number
  readonly gossipBytesSent: number
  /** The known nodes at whose address a node with a different identity answers. */
  readonly wrongIdentity: readonly NodeId[]
}

export interface OpenOverlay extends Overlay {
  /**
   * Relays a client's message to a peer.
   * @returns The outcome that the peer reported.
   * @throws RelayError if the outcome is unknown. The message may then be relayed again, to the same node or another.
   */
  relay(to: NodeId, message: RelayedMessage): Promise<RelayOutcome>
  /**
   * Asks a peer to send a push notification to the browser that registered the push token `number` there.
   * @returns False if the peer cannot be asked at the moment.
   */
  requestPush(to: NodeId, number: Uint8Array): Promise<boolean>
  /** Sends a notice to nodes that have not installed the recovery, without a delivery guarantee. */
  sendRecoveryNotice?(notice: RecoveryNotice, to: readonly KnownNode[]): void
  /** Returns whether a connected peer's version understands this kind of message. Without this method, all peers do. */
  understands?(peer: NodeId, kind: PeerMessage['kind']): boolean
  /** The addresses at which this node can be dialled, with their /p2p/ suffix. */
  readonly multiaddrs: readonly string[]
  readonly stats: () => OverlayStats
  /** Notifies the overlay that `known` may return different nodes or addresses. They are dialled soon. */
  onKnownNodesChanged(): void
  /**
   * Replaces the set of blocked nodes, whose connections are closed and refused.
   * @throws Error unless `faultInjection` is enabled.
   */
  setBlocked(nodes: readonly NodeId[]): void
  close(): Promise<void>
}
