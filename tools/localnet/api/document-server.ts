import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import {
  type ConnectionGuard,
  type GuardLimits,
  limitUnadmittedConnections,
} from '../network/connection-guard.js'

export interface DocumentServer {
  readonly server: Server
  close(): Promise<void>
}

export interface DocumentServerDeps {
  readonly limits: GuardLimits
  /** Whether requests for this path have their connection closed without a response, as if the machine were down. */
  isAway(path: string): boolean
  answer(request: IncomingMessage, response: ServerResponse, path: string): void
}

/** Creates an HTTP server that drops clients which take too long to send their request. */
export function createDocumentServer({
  limits,
  isAway,
  answer,
}: DocumentServerDeps): DocumentServer {
  const timeouts = { requestTimeout: 10_000, headersTimeout: 10_000, keepAliveTimeout: 5_000 }
  const server = createServer(
    { maxHeaderSize: 8_192, connectionsCheckingInterval: 2_000, ...timeouts },
    (request, response) => {
      const [path = ''] = (request.url ?? '').split('?', 1)
      if (isAway(path)) {
        request.socket.destroy()
        return
      }
      // From here on, the HTTP server's own timeouts apply to the connection.
      guard.admit(request.socket as Socket)
      answer(request, response, path)
    },
  )
  server.on('clientError', (_error, socket) => socket.destroy())
  const ignore = () => {}
  const events = { onTimeout: ignore, onEvicted: ignore }
  const guard: ConnectionGuard = limitUnadmittedConnections(server, limits, events)
  return {
    server,
    async close() {
      const closed = new Promise<void>((resolve) => server.close(() => resolve()))
      guard.closeAll()
      await closed
    },
  }
}

export function sendJson(
  response: ServerResponse,
  status: number,
  value: unknown,
  headers: Readonly<Record<string, string>> = {},
): void {
  const body = Buffer.from(JSON.stringify(value))
  response.writeHead(status, {
    ...headers,
    'content-type': 'application/json',
    'content-length': body.length,
    'cache-control': 'no-store',
  })
  response.end(body)
}

const bodyBytesMax = 4_096

/**
 * Reads the request body as a JSON object.
 * @throws RangeError if the body is longer than `bodyBytesMax` or is not a JSON object
 */
export async function readJsonBody(
  request: IncomingMessage,
): Promise<Readonly<Record<string, unknown>>> {
  const chunks: Buffer[] = []
  let bytes = 0
  for await (const chunk of request as AsyncIterable<Buffer>) {
    bytes += chunk.length
    if (bytes > bodyBytesMax) throw new RangeError('the request is too long')
    chunks.push(chunk)
  }
  try {
    const value: unknown = JSON.parse(Buffer.concat(chunks).toString('utf8'))
    if (typeof value === 'object' && value !== null) return value as Record<string, unknown>
  } catch {
    // Invalid JSON gets the same error as any other value that is not an object.
  }
  throw new RangeError('the request is not a JSON object')
}
