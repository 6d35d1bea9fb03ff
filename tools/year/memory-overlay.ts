/**
 * An in-memory overlay network for several nodes in one process. A message that one node sends reaches the others in a
 * later turn of the event loop.
 */
import type { PeerMessage } from '../../cluster/messages.js'
import type { OpenOverlay, OverlayOptions } from '../../cluster/overlay/options.js'
import { RelayError } from '../../cluster/overlay/relay-streams.js'
import type { NodeId } from '../../cluster/ports.js'
import { nodeEd25519Signer } from '../../node/keys/signatures.js'
import { bytesToHex } from '../../proto/basics/bytes.js'

interface ConnectedNode {
  readonly options: OverlayOptions
  readonly id: NodeId
  blocked: ReadonlySet<NodeId>
}

export interface MemoryOverlay {
  open(options: OverlayOptions): Promise<OpenOverlay>
  /** Splits the network into the given partitions. Nodes that are in none of them can still reach each other. */
  partition(...parts: readonly (readonly NodeId[])[]): void
}

/**
 * Creates an in-memory overlay network. Messages arrive in order, each in its own turn of the event loop, and none are
 * lost.
 */
export function createMemoryOverlay(): MemoryOverlay {
  const nodes = new Map<NodeId, ConnectedNode>()
  let parts: readonly (readonly NodeId[])[] = []

  const partOf = (id: NodeId) => parts.findIndex((part) => part.includes(id))

  function canReach(from: ConnectedNode, to: ConnectedNode): boolean {
    if (from === to || partOf(from.id) !== partOf(to.id)) return false
    return !from.blocked.has(to.id) && !to.blocked.has(from.id)
  }

  function reachableFrom(one: ConnectedNode): ConnectedNode[] {
    return [...nodes.values()].filter((other) => canReach(one, other))
  }

  function deliver(from: ConnectedNode, to: ConnectedNode, message: PeerMessage): void {
    setImmediate(() => {
      if (nodes.get(to.id) === to && canReach(from, to)) {
        to.options.receive(from.id, message)
      }
    })
  }

  function emitConnectedOnBothSides(one: ConnectedNode): void {
    for (const other of reachableFrom(one)) {
      other.options.connected(one.id)
      one.options.connected(other.id)
    }
  }

  return {
    async open(options) {
      const id = bytesToHex(nodeEd25519Signer(options.nodeSeed).publicKey)
      const self: ConnectedNode = { options, id, blocked: new Set() }
      nodes.set(id, self)
      setImmediate(() => emitConnectedOnBothSides(self))
      return {
        multiaddrs: [...(options.announce ?? options.listen)],
        broadcast(message) {
          for (const other of reachableFrom(self)) deliver(self, other, message)
        },
        send(to, message) {
          const other = nodes.get(to)
          if (other !== undefined) deliver(self, other, message)
        },
        async relay(to, message) {
          const other = nodes.get(to)
          const relay = other !== undefined && canReach(self, other) && other.options.relay
          if (!relay) throw new RelayError('not-connected', 'There is no connection to this node.')
          const outcome = await relay.take(id, message)
          if (nodes.get(to) === other && canReach(self, other)) return outcome
          throw new RelayError('cut', 'The connection has ended.')
        },
        async requestPush(to, number) {
          const other = nodes.get(to)
          if (other?.options.ring === undefined || !canReach(self, other)) return false
          other.options.ring(id, number)
          return true
        },
        peers: () => reachableFrom(self).map((one) => one.id),
        onKnownNodesChanged: () => undefined,
        stats: () => ({
          peers: [],
          connections: 0,
          wrongIdentity: [],
          gossipFramesSent: 0,
          gossipMessagesSent: 0,
          gossipBytesSent: 0,
        }),
        setBlocked(blocked) {
          self.blocked = new Set(blocked)
          emitConnectedOnBothSides(self)
        },
        async close() {
          if (nodes.get(id) === self) nodes.delete(id)
        },
      }
    },
    partition(...now) {
      parts = now
      for (const one of nodes.values()) emitConnectedOnBothSides(one)
    },
  }
}
