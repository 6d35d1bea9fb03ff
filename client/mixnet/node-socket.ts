import WebSocket from 'ws'
import type { PlainSocket } from './gateway-websocket.js'
import { pingAndTerminateIfSilent } from './heartbeat.js'
import { socketHandshakeTimeoutMs, socketIncomingBytesMax } from './settings.js'

/** The default interval of `pingAndTerminateIfSilent`. */
const heartbeatMsDefault = 15_000

/**
 * Opens a websocket in Node.js whose `watch` method starts a heartbeat, which detects a connection that died silently.
 */
export function openNodeSocket(url: string, heartbeatMs = heartbeatMsDefault): PlainSocket {
  const socket = new WebSocket(url, {
    handshakeTimeout: socketHandshakeTimeoutMs,
    maxPayload: socketIncomingBytesMax,
    perMessageDeflate: false,
  })
  const watch = () => pingAndTerminateIfSilent(socket, heartbeatMs)
  return Object.assign(socket as unknown as PlainSocket, { watch })
}
