/** Decides which peers may connect. Members always have space, while strangers share a fixed number of connections. */
import type { Connection, ConnectionGater, PeerId } from '@libp2p/interface'
import { membersMax } from '../../proto/limits.js'
import type { NodeId } from '../ports.js'
import { nodeIdOf } from './identity.js'
import { connectionsPerNodeMax, pendingHandshakesMax, strangerConnectionsMax } from './limits.js'

export const connectionsMax =
  strangerConnectionsMax + connectionsPerNodeMax * membersMax + pendingHandshakesMax

export interface ConnectionLimitsDeps {
  /** Whether the node is a member, or one that this node dials itself. */
  readonly isMemberOrDialTarget: (node: NodeId) => boolean
  /** Whether the node is blocked, or banned for misbehaviour. */
  readonly isBlockedOrBanned: (node: NodeId) => boolean
  readonly connections: () => readonly Connection[]
}

export function createConnectionLimits(deps: ConnectionLimitsDeps): ConnectionGater {
  function isBlockedOrBanned(peer: PeerId): boolean {
    const node = nodeIdOf(peer)
    return node === undefined || deps.isBlockedOrBanned(node)
  }

  function isWithinLimits(peer: PeerId): boolean {
    const node = nodeIdOf(peer)
    if (node === undefined) return false
    const open = deps.connections()
    if (open.filter(({ remotePeer }) => remotePeer.equals(peer)).length >= connectionsPerNodeMax) {
      return false
    }
    if (deps.isMemberOrDialTarget(node)) return true
    const strangers = open.filter(({ remotePeer }) => {
      const other = nodeIdOf(remotePeer)
      return other === undefined || !deps.isMemberOrDialTarget(other)
    })
    return strangers.length < strangerConnectionsMax
  }

  return {
    denyDialPeer: isBlockedOrBanned,
    denyOutboundEncryptedConnection: isBlockedOrBanned,
    denyInboundEncryptedConnection: (peer) => isBlockedOrBanned(peer) || !isWithinLimits(peer),
    // Check the limit again, because many handshakes may have passed the first check at the same time.
    denyInboundUpgradedConnection: (peer) => !isWithinLimits(peer),
  }
}
