import type { Server } from 'node:http'
import type { Socket } from 'node:net'

export interface GuardLimits {
  /** The maximum number of connections that have not been admitted yet ("strangers"). */
  readonly strangersMax: number
  /** How long such a connection may take to send its first request. */
  readonly strangerMsMax: number
  /** The maximum number of connections in total. */
  readonly connectionsMax: number
}

export interface ConnectionGuard {
  /**
   * Cancels the connection's timeout, because it has sent the expected request and other code times it from here on.
   */
  stopTimer(socket: Socket): void
  /** Admits a connection that has proved legitimate. It may stay, and no longer counts towards `strangersMax`. */
  admit(socket: Socket): void
  closeAll(): void
}

export interface GuardEvents {
  onTimeout(): void
  onEvicted(): void
}

/**
 * Limits the number and lifetime of connections that are not admitted yet, so that half-open connections hurt only the
 * client that opens them. When there are too many, the oldest is evicted: a legitimate client is admitted within
 * milliseconds, so the newest is more likely to be one.
 */
export function limitUnadmittedConnections(
  server: Server,
  limits: GuardLimits,
  events: GuardEvents,
): ConnectionGuard {
  const all = new Set<Socket>()
  /** The connections that are not admitted yet, with their timeouts, in order of arrival. */
  const unadmitted = new Map<Socket, NodeJS.Timeout>()

  const admit = (socket: Socket): void => {
    clearTimeout(unadmitted.get(socket))
    unadmitted.delete(socket)
  }

  const evictOldest = (): void => {
    const [oldest] = unadmitted.keys()
    if (oldest === undefined) return
    events.onEvicted()
    oldest.destroy()
  }

  server.on('connection', (socket: Socket) => {
    if (all.size >= limits.connectionsMax && unadmitted.size === 0) {
      events.onEvicted()
      socket.destroy()
      return
    }
    if (all.size >= limits.connectionsMax || unadmitted.size >= limits.strangersMax) evictOldest()
    const timer = setTimeout(() => {
      events.onTimeout()
      socket.destroy()
    }, limits.strangerMsMax)
    timer.unref()
    all.add(socket)
    unadmitted.set(socket, timer)
    socket.on('close', () => {
      admit(socket)
      all.delete(socket)
    })
  })

  return {
    stopTimer: (socket) => clearTimeout(unadmitted.get(socket)),
    admit,
    closeAll() {
      for (const socket of all) socket.destroy()
    },
  }
}
