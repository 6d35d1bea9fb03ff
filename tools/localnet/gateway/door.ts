import { createServer, type Server } from 'node:http'
import { createServer as createTcpServer, type Socket } from 'node:net'
import { type SecureContext, TLSSocket } from 'node:tls'
import { type WebSocket, WebSocketServer } from 'ws'
import { type GuardLimits, guardConnections } from '../network/connection-guard.js'
import type { NodeCounters } from '../network/counters.js'
import { listen } from '../network/listen.js'

export interface DoorLimits extends GuardLimits {
  /** A websocket frame; the largest packet in its frame takes 33,182. */
  readonly frameBytesMax: number
}

export interface DoorOptions {
  readonly host: string
  /** Undefined: only ws is offered. */
  readonly tls: SecureContext | undefined
  readonly limits: DoorLimits
  readonly counters: NodeCounters
  /** How long a client waits for its websocket. */
  readonly openingMs: number
  /** @param onAdmitted to be called when the client proved who it is */
  onConnection(webSocket: WebSocket, socket: Socket, onAdmitted: () => void): void
}

/** Where a gateway listens; 0 takes any free port. */
export interface DoorPorts {
  readonly ws: number
  /** 0 also when there is no TLS. */
  readonly wss: number
}

/** Where clients come in. */
export interface Door {
  readonly ports: DoorPorts
  /** Ends all connections; the door stays open. */
  endConnections(): void
  /** Ends all connections, and takes no more. */
  close(): Promise<void>
}

/** @throws ListenError; then nothing is left open */
export async function openDoor(options: DoorOptions, ports: DoorPorts): Promise<Door> {
  const { host, tls, limits, counters, openingMs, onConnection } = options
  const server = createServer({ maxHeaderSize: 8_192 }, (_request, response) => {
    response.writeHead(426, { connection: 'close', upgrade: 'websocket' })
    response.end('This is the websocket of a gateway.\n')
  })
  const guard = guardConnections(server, limits, {
    onTimeout: () => counters.dropped('handshake-timeout'),
    onEvicted: () => counters.dropped('evicted-connection'),
  })
  const webSockets = new WebSocketServer({
    noServer: true,
    maxPayload: limits.frameBytesMax,
    autoPong: false,
    clientTracking: false,
    ...(openingMs > 0 && {
      verifyClient: (_: unknown, accept: (isAccepted: boolean) => void) =>
        void setTimeout(accept, openingMs, true),
    }),
  })
  server.on('upgrade', (request, socket: Socket, head) => {
    socket.on('error', () => socket.destroy())
    webSockets.handleUpgrade(request, socket, head, (webSocket: WebSocket) => {
      guard.stopTimer(socket)
      onConnection(webSocket, socket, () => guard.admit(socket))
    })
  })
  webSockets.on('wsClientError', (_error, socket) => socket.destroy())
  server.on('clientError', (_error, socket) => socket.destroy())

  const secure = tls === undefined ? undefined : secureEntrance(server, tls)
  const ws = await listen(server, host, ports.ws, 'a gateway')
  const close = async (): Promise<void> => {
    const closed = [server, secure].map(
      (one) => new Promise<void>((resolve) => (one ? one.close(() => resolve()) : resolve())),
    )
    guard.closeAll()
    await Promise.all(closed)
  }
  const wss =
    secure === undefined
      ? 0
      : await listen(secure, host, ports.wss, 'a gateway').catch(async (error: unknown) => {
          await close()
          throw error
        })
  return { ports: { ws, wss }, endConnections: guard.closeAll, close }
}

/** What comes in through TLS is served, and watched, like everybody else. */
function secureEntrance(server: Server, secureContext: SecureContext) {
  return createTcpServer((socket) => {
    const secured = new TLSSocket(socket, { isServer: true, secureContext })
    secured.on('error', () => secured.destroy())
    server.emit('connection', secured)
  })
}
