/** Sends this node's presence to its peers: every few seconds, whenever it changes, and to each peer that connects. */
import type { NodeId, Overlay } from '../../cluster/ports.js'
import type { Presence } from '../../proto/members/presence.js'
import type { OwnPresence } from './own-presence.js'

/** The interval at which the presence is checked for changes. */
const checkIntervalMs = 500

export interface HeartbeatDeps {
  readonly presence: OwnPresence
  readonly overlay: Overlay
  readonly onFault: (fault: unknown) => void
}

export interface PresenceHeartbeat {
  /** Sends the presence to one newly connected peer. */
  greet(peer: NodeId): void
  /** Broadcasts the current presence at once, unless it was already broadcast. */
  publish(): void
  stop(): void
}

export function startHeartbeat({ presence, overlay, onFault }: HeartbeatDeps): PresenceHeartbeat {
  let published: Presence | undefined

  /**
   * Calls `send` with the current presence. Building it counts names in the store, which may fail. That fault goes to
   * `onFault`, not to the caller.
   */
  function withCurrentPresence(send: (current: Presence) => void): void {
    try {
      send(presence())
    } catch (fault) {
      stop()
      onFault(fault)
    }
  }

  function broadcastPresenceIfChanged(): void {
    withCurrentPresence((current) => {
      if (current === published) return
      published = current
      overlay.broadcast({ kind: 'presence', presence: current })
    })
  }

  function stop(): void {
    clearInterval(timer)
  }

  const timer = setInterval(broadcastPresenceIfChanged, checkIntervalMs)
  timer.unref()
  return {
    publish: broadcastPresenceIfChanged,
    stop,
    greet(peer) {
      withCurrentPresence((current) => overlay.send(peer, { kind: 'presence', presence: current }))
    },
  }
}
