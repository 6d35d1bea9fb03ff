/**
 * Sends this node's presence and status report to its peers: every few seconds, whenever they change, and to each peer
 * that connects.
 */
import type { NodeId, Overlay } from '../../cluster/ports.js'
import type { Presence } from '../../proto/members/presence.js'
import type { OwnPresence } from './own-presence.js'
import type { StatusReport } from './peer-reports.js'

/** The interval at which the presence is checked for changes. */
const checkIntervalMs = 500

export interface HeartbeatDeps {
  readonly presence: OwnPresence
  readonly report: () => StatusReport
  readonly overlay: Overlay
  readonly onFault: (fault: unknown) => void
}

export interface PresenceHeartbeat {
  /** Sends the presence and the report to one newly connected peer. */
  greet(peer: NodeId): void
  /** Broadcasts the current presence and report at once, unless they were already broadcast. */
  publish(): void
  stop(): void
}

export function startHeartbeat(deps: HeartbeatDeps): PresenceHeartbeat {
  const { presence, report, overlay, onFault } = deps
  let published: Presence | undefined
  let publishedVoting: StatusReport['voting'] | undefined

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
      const currentReport = report()
      if (current === published && currentReport.voting === publishedVoting) return
      if (current !== published) overlay.broadcast({ kind: 'presence', presence: current })
      overlay.broadcast(currentReport)
      published = current
      publishedVoting = currentReport.voting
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
      withCurrentPresence((current) => {
        const currentReport = report()
        overlay.send(peer, { kind: 'presence', presence: current })
        overlay.send(peer, currentReport)
        // This peer has now seen a state that the others have not, so the next check must broadcast in any case.
        if (currentReport.voting !== publishedVoting) publishedVoting = undefined
      })
    },
  }
}
