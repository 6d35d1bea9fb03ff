import WebSocket from 'ws'

/**
 * Detects a connection that died silently. A peer that has sent nothing for one interval is pinged, and the socket is
 * terminated if nothing arrives within the next interval.
 */
export function pingAndTerminateIfSilent(socket: WebSocket, intervalMs: number): void {
  let receivedSinceTick = true
  let pingedLastTick = false
  // Some gateways never answer pings, so a missing pong counts only if this peer has answered one before.
  let answersPings = false
  const tick = () => {
    if (pingedLastTick && answersPings && !receivedSinceTick) return socket.terminate()
    pingedLastTick = !receivedSinceTick || !answersPings
    receivedSinceTick = false
    if (pingedLastTick && socket.readyState === WebSocket.OPEN) socket.ping()
  }
  const heartbeat = setInterval(tick, intervalMs)
  // Ping immediately, so that a peer which dies within the first interval is detected too.
  if (socket.readyState === WebSocket.OPEN) socket.ping()
  else socket.once('open', () => socket.ping())
  socket.on('message', () => {
    receivedSinceTick = true
  })
  socket.on('pong', () => {
    answersPings = true
    receivedSinceTick = true
  })
  socket.on('close', () => clearInterval(heartbeat))
}
