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
  /** The id of the node's newest recovery in hex, or the empty string. */
  readonly history: string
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
  /** The running nodes by history and id. An old disk may run beside the node that was restored in its place. */
  const nodes = new Map<string, ConnectedNode>()
  let parts: readonly (readonly NodeId[])[] = []

  const partOf = (id: NodeId) => parts.findIndex((part) => part.includes(id))

  function canReach(from: ConnectedNode, to: ConnectedNode): boolean {
    if (from === to || from.history !== to.history) return false
    if (partOf(from.id) !== partOf(to.id)) return false
    return !from.blocked.has(to.id) && !to.blocked.has(from.id)
  }

  function reachableFrom(one: ConnectedNode): ConnectedNode[] {
    return [...nodes.values()].filter((other) => canReach(one, other))
  }

  function deliver(from: ConnectedNode, to: ConnectedNode, message: PeerMessage): void {
    setImmediate(() => {
      if (nodes.get(to.history + to.id) === to && canReach(from, to)) {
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
      const history = bytesToHex(options.recoveryId ?? new Uint8Array())
      const self: ConnectedNode = { options, id, history, blocked: new Set() }
      nodes.set(history + id, self)
      setImmediate(() => emitConnectedOnBothSides(self))
      return {
        multiaddrs: [...(options.announce ?? options.listen)],
        broadcast(message) {
          for (const other of reachableFrom(self)) deliver(self, other, message)
        },
        send(to, message) {
          const other = nodes.get(history + to)
          if (other !== undefined) deliver(self, other, message)
        },
        async relay(to, message) {
          const other = nodes.get(history + to)
          const relay = other !== undefined && canReach(self, other) && other.options.relay
          if (!relay) throw new RelayError('not-connected', 'There is no connection to this node.')
          const outcome = await relay.take(id, message)
          if (nodes.get(history + to) === other && canReach(self, other)) return outcome
          throw new RelayError('cut', 'The connection has ended.')
        },
        async requestPush(to, number) {
          const other = nodes.get(history + to)
          if (other?.options.ring === undefined || !canReach(self, other)) return false
          other.options.ring(id, number)
          return true
        },
        sendRecoveryNotice({ previousRecoveryId = new Uint8Array(), manifests }, to) {
          for (const { nodeKey } of to) {
            const other = nodes.get(bytesToHex(previousRecoveryId) + bytesToHex(nodeKey))
            other?.options.onRecoveryNotice?.(manifests)
          }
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
          if (nodes.get(history + id) === self) nodes.delete(history + id)
        },
      }
    },
    partition(...now) {
      parts = now
      for (const one of nodes.values()) emitConnectedOnBothSides(one)
    },
  }
}
