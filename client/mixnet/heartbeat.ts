import WebSocket from 'ws'

/**
 * Detects a connection that died silently. A peer that has sent nothing for one interval is pinged, and the socket is
 * terminated if nothing arrives within the next interval.
 */
export function watchHeartbeat(socket: WebSocket, turnMs: number): void {
  let receivedSinceTurn = true
  let askedLastTurn = false
  // Some gateways never answer pings, so a missing pong counts only if this peer has answered one before.
  let answersPings = false
  const turn = () => {
    if (askedLastTurn && answersPings && !receivedSinceTurn) return socket.terminate()
    askedLastTurn = !receivedSinceTurn || !answersPings
    receivedSinceTurn = false
    if (askedLastTurn && socket.readyState === WebSocket.OPEN) socket.ping()
  }
  const heartbeat = setInterval(turn, turnMs)
  // Ping immediately, so that a peer which dies within the first interval is detected too.
  if (socket.readyState === WebSocket.OPEN) socket.ping()
  else socket.once('open', () => socket.ping())
  socket.on('message', () => {
    receivedSinceTurn = true
  })
  socket.on('pong', () => {
    answersPings = true
    receivedSinceTurn = true
  })
  socket.on('close', () => clearInterval(heartbeat))
}
