/** Sends this node's presence to its peers: every few seconds, whenever it changes, and to each peer that connects. */
import type { NodeId, Overlay } from '../../cluster/ports.js'
import type { Presence } from '../../proto/members/presence.js'
import type { OwnPresence } from './own-presence.js'

/** The interval at which the presence is checked for changes. */
const lookMs = 500

export interface HeartbeatParts {
  readonly presence: OwnPresence
  readonly overlay: Overlay
  readonly onFault: (fault: unknown) => void
}

export interface Heartbeat {
  /** Sends the presence to one newly connected peer. */
  greet(peer: NodeId): void
  /** Broadcasts the current presence at once, unless it was already broadcast. */
  publish(): void
  stop(): void
}

export function startHeartbeat({ presence, overlay, onFault }: HeartbeatParts): Heartbeat {
  let published: Presence | undefined

  /**
   * Calls `send` with the current presence. Building it counts names in the store, which may fail. That fault goes to
   * `onFault`, not to the caller.
   */
  function withPresence(tell: (now: Presence) => void): void {
    try {
      tell(presence())
    } catch (fault) {
      stop()
      onFault(fault)
    }
  }

  function publish(): void {
    withPresence((now) => {
      if (now === published) return
      published = now
      overlay.broadcast({ kind: 'presence', presence: now })
    })
  }

  function stop(): void {
    clearInterval(looking)
  }

  const looking = setInterval(publish, lookMs)
  looking.unref()
  return {
    publish,
    stop,
    greet(peer) {
      withPresence((now) => overlay.send(peer, { kind: 'presence', presence: now }))
    },
  }
}
