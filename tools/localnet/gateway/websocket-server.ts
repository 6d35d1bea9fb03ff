import { createServer, type Server } from 'node:http'
import { createServer as createTcpServer, type Socket } from 'node:net'
import { type SecureContext, TLSSocket } from 'node:tls'
import { type WebSocket, WebSocketServer } from 'ws'
import { type GuardLimits, limitUnadmittedConnections } from '../network/connection-guard.js'
import type { NodeCounters } from '../network/counters.js'
import { listenAndGetPort } from '../network/listen.js'

export interface GatewayServerLimits extends GuardLimits {
  /** The maximum size of a websocket frame. The frame of the largest packet has 33,182 bytes. */
  readonly frameBytesMax: number
}

export interface GatewayServerOptions {
  readonly host: string
  /** The TLS context for wss. Undefined if only ws is offered. */
  readonly tls: SecureContext | undefined
  readonly limits: GatewayServerLimits
  readonly counters: NodeCounters
  /** The simulated time that it takes to open a websocket. */
  readonly openingMs: number
  /**
   * Handles a new websocket connection.
   * @param onAdmitted Must be called once the client has logged in.
   */
  onConnection(webSocket: WebSocket, socket: Socket, onAdmitted: () => void): void
}

/** The ports on which a gateway listens. 0 selects any free port. */
export interface GatewayPorts {
  readonly ws: number
  /** The wss port, which is 0 if there is no TLS. */
  readonly wss: number
}

/** The websocket server at which clients connect to a gateway. */
export interface GatewayServer {
  readonly ports: GatewayPorts
  /** Closes all connections, but keeps listening. */
  endConnections(): void
  /** Closes all connections and stops listening. */
  close(): Promise<void>
}

/**
 * Starts a gateway's websocket server.
 * @throws ListenError, in which case nothing is left open
 */
export async function startGatewayServer(
  options: GatewayServerOptions,
  ports: GatewayPorts,
): Promise<GatewayServer> {
  const { host, tls, limits, counters, openingMs, onConnection } = options
  const server = createServer({ maxHeaderSize: 8_192 }, (_request, response) => {
    response.writeHead(426, { connection: 'close', upgrade: 'websocket' })
    response.end('This is the websocket of a gateway.\n')
  })
  const guard = limitUnadmittedConnections(server, limits, {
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

  const secure = tls === undefined ? undefined : createTlsListener(server, tls)
  const ws = await listenAndGetPort(server, host, ports.ws, 'a gateway')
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
      : await listenAndGetPort(secure, host, ports.wss, 'a gateway').catch(
          async (error: unknown) => {
            await close()
            throw error
          },
        )
  return { ports: { ws, wss }, endConnections: guard.closeAll, close }
}

/**
 * Creates a TLS listener that passes its connections to `server`, so that they get the same handling and limits as
 * plain ones.
 */
function createTlsListener(server: Server, secureContext: SecureContext) {
  return createTcpServer((socket) => {
    const secured = new TLSSocket(socket, { isServer: true, secureContext })
    secured.on('error', () => secured.destroy())
    server.emit('connection', secured)
  })
}
