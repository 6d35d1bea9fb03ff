import { createServer } from 'node:http'
import { join } from 'node:path'
import { WebSocketServer } from 'ws'
import { fileIdentityStore } from '../../client/mixnet/file-identity-store.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import type { ServerTransport, TransportState } from '../../client/mixnet/transport.js'
import { listenAndGetPort } from '../localnet/network/listen.js'
import { type ApplicationConnection, serveApplicationSocket } from './application.js'
import { type DroppedCounts, IncomingQueue } from './incoming-queue.js'
import { incomingBytesMax, messageBytesMax } from './limits.js'

export interface NymClientWebsocketOptions {
  /** The base URL of nym-api. */
  readonly apiUrl: string
  /** The port to listen on, or 0 for any free one. The default is 1977, as in the native client. */
  readonly port?: number
  /** The address to listen on. The default is 127.0.0.1. */
  readonly host?: string
  /** The directory that stores the identity, and so the mixnet address. Without it, each start creates a new one. */
  readonly dataDirectory?: string
  readonly preferredGateway?: string
  /** Enables Nym's cover traffic and delays, as on the public network. Leave it off for a local mixnet. */
  readonly coverTraffic?: boolean
  readonly connectTimeoutMs?: number
  readonly onState?: (state: TransportState) => void
}

export interface NymClientWebsocket {
  /** The websocket's URL, `ws://host:port`. */
  readonly url: string
  readonly address: string
  /**
   * The numbers of messages that were dropped because the application did not read them, or because they did not fit
   * into a frame.
   */
  readonly dropped: DroppedCounts
  /** Closes the websocket server and the mixnet connection. It is safe to call twice. */
  close(): Promise<void>
}

const defaultPort = 1977
/** The time after which a connection that has not upgraded to a websocket is closed. */
const handshakeMsMax = 10_000

/**
 * Starts a drop-in replacement for the native nym-client: the same websocket interface, on top of the WASM client.
 * @throws CarrierError as `openNymWasmTransport` does, or ListenError if the port cannot be used
 */
export async function startNymClientWebsocket(
  options: NymClientWebsocketOptions,
): Promise<NymClientWebsocket> {
  const queue = new IncomingQueue()
  const carrier = await openCarrier(options, queue)
  const host = options.host ?? '127.0.0.1'
  const listener = createWebsocketServer(carrier, queue)
  let port: number
  try {
    port = await listenAndGetPort(
      listener.server,
      host,
      options.port ?? defaultPort,
      'the nym-client',
    )
  } catch (error) {
    await carrier.close()
    throw error
  }
  let closing: Promise<void> | undefined
  return {
    url: `ws://${host}:${port}`,
    address: carrier.address,
    dropped: queue.dropped,
    close() {
      closing ??= listener.close().then(() => carrier.close())
      return closing
    },
  }
}

function openCarrier(
  options: NymClientWebsocketOptions,
  queue: IncomingQueue,
): Promise<ServerTransport> {
  const { apiUrl, dataDirectory, preferredGateway, connectTimeoutMs, onState } = options
  return openNymWasmTransport(
    {
      apiUrl,
      messageBytesMax,
      ...(options.coverTraffic !== true && { coverTraffic: false, averageHopDelayMs: 0 }),
      ...(dataDirectory !== undefined && {
        identityStore: fileIdentityStore(join(dataDirectory, 'identity')),
      }),
      ...(preferredGateway !== undefined && { preferredGateway }),
      ...(connectTimeoutMs !== undefined && { connectTimeoutMs }),
    },
    { onFrame: (frame) => queue.enqueueDroppingOldest(frame), ...(onState && { onState }) },
  )
}

/**
 * Creates the websocket server. Like the native client, it accepts one application at a time and drops other
 * connections.
 */
function createWebsocketServer(carrier: ServerTransport, queue: IncomingQueue) {
  let application: ApplicationConnection | undefined
  const websockets = new WebSocketServer({
    noServer: true,
    maxPayload: incomingBytesMax,
    perMessageDeflate: false,
  })
  const server = createServer((_request, response) => {
    response.writeHead(426, { connection: 'close', 'content-type': 'text/plain' })
    response.end('This is a nym-client; speak websocket.\n')
  })
  server.headersTimeout = handshakeMsMax
  server.requestTimeout = handshakeMsMax
  server.on('upgrade', (request, socket, head) => {
    if (application !== undefined) {
      socket.destroy()
      return
    }
    websockets.handleUpgrade(request, socket, head, (websocket) => {
      const connected = serveApplicationSocket(websocket, carrier, queue)
      application = connected
      void connected.left.then(() => {
        if (application === connected) application = undefined
      })
    })
  })
  return {
    server,
    async close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()))
      application?.cutOff()
      server.closeAllConnections()
      await closed
    },
  }
}
