/** The table of connected peers, with the state that is kept for each. */
import type { Connection, PeerId } from '@libp2p/interface'
import type { NodeId } from '../ports.js'
import { type CloseContentJoiner, createCloseContentJoiner } from '../wire/close-content-parts.js'
import { nodeIdOf } from './identity.js'
import { createTokenBucket, strangerRate, type TokenBucket } from './stranger-rate-limits.js'

export interface Peer {
  readonly node: NodeId
  readonly peerId: PeerId
  /** The connections to this peer, newest first. */
  connections: readonly Connection[]
  /**
   * When the connection became usable in both directions, in milliseconds since 1970. Undefined if it is not usable
   * yet.
   */
  usableSinceMs: number | undefined
  /**
   * Whether a timer is polling for the peer to become usable. It prevents a second poll loop when the peer subscribes
   * again.
   */
  isAwaited: boolean
  readonly received: { frames: number; messages: number; bytes: number }
  readonly allowance: TokenBucket
  readonly joiner: CloseContentJoiner
}

export interface PeerTable {
  get(node: NodeId): Peer | undefined
  /** Finds a peer by its peer id string, which is how gossipsub identifies it. */
  named(peerId: string): Peer | undefined
  readonly all: Iterable<Peer>
  /** Records a new connection and returns its peer, or undefined if the remote identity is not a node key. */
  opened(connection: Connection): Peer | undefined
  /**
   * Removes a closed connection.
   * @returns The peer, if that was its last connection.
   */
  closed(connection: Connection): Peer | undefined
}

export function createPeerTable(now: () => number): PeerTable {
  const byNode = new Map<NodeId, Peer>()
  const byPeerId = new Map<string, Peer>()
  return {
    get: (node) => byNode.get(node),
    named: (peerId) => byPeerId.get(peerId),
    get all() {
      return byNode.values()
    },
    opened(connection) {
      const { remotePeer: peerId } = connection
      const node = nodeIdOf(peerId)
      if (node === undefined) return undefined
      const peer = byNode.get(node) ?? newPeer(node, peerId, now)
      byNode.set(node, peer)
      byPeerId.set(peerId.toString(), peer)
      peer.connections = [connection, ...peer.connections]
      return peer
    },
    closed(connection) {
      const peer = byPeerId.get(connection.remotePeer.toString())
      if (peer === undefined) return undefined
      peer.connections = peer.connections.filter((one) => one !== connection)
      if (peer.connections.length > 0) return undefined
      byNode.delete(peer.node)
      byPeerId.delete(connection.remotePeer.toString())
      return peer
    },
  }
}

function newPeer(node: NodeId, peerId: PeerId, now: () => number): Peer {
  return {
    node,
    peerId,
    connections: [],
    usableSinceMs: undefined,
    isAwaited: false,
    received: { frames: 0, messages: 0, bytes: 0 },
    allowance: createTokenBucket(now, strangerRate),
    joiner: createCloseContentJoiner(),
  }
}
