import WebSocket from 'ws'
import type { PlainSocket } from './gateway-websocket.js'
import { watchHeartbeat } from './heartbeat.js'

/** The default interval of `watchHeartbeat`. */
const heartbeatMsDefault = 15_000
const handshakeTimeoutMs = 10_000
/**
 * The maximum size of an incoming frame. The largest packet has 32 KiB, so a frame near this limit is not from a
 * gateway.
 */
const incomingBytesMax = 4 * 1024 * 1024

/**
 * Opens a websocket in Node.js whose `watch` method starts a heartbeat, which detects a connection that died silently.
 */
export function openNodeSocket(url: string, heartbeatMs = heartbeatMsDefault): PlainSocket {
  const socket = new WebSocket(url, {
    handshakeTimeout: handshakeTimeoutMs,
    maxPayload: incomingBytesMax,
    perMessageDeflate: false,
  })
  const watch = () => watchHeartbeat(socket, heartbeatMs)
  return Object.assign(socket as unknown as PlainSocket, { watch })
}
