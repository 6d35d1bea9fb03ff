/** Serves the chat page to browsers on this machine. */
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { isLoopback } from '../../proto/basics/loopback.js'
import {
  describePortError,
  type ListenAddress,
  localServerUrl,
} from '../platform/files/listen-address.js'
import { commonHeaders } from './policies.js'
import { pageFile, type SiteFile, type SiteFiles } from './site-files.js'

export interface SiteServer {
  /** The URL of the page. */
  readonly url: string
  close(): Promise<void>
}

export interface ServingOptions {
  /** The port to listen on, or 0 for any free port. */
  readonly port: number
  /** The address to listen on. It defaults to loopback. */
  readonly host?: string
}

/** Thrown if the server cannot listen on the port. `code` is the system's error code. */
export class PortError extends Error {
  override readonly name = 'PortError'
  constructor(
    readonly code: string,
    errorMessage: string,
    options?: ErrorOptions,
  ) {
    super(errorMessage, options)
  }
}

/** Creates an HTTP server for the site's files, which does not listen yet. It looks up `files` for every request. */
export function createSiteServer(files: SiteFiles): Server {
  return createServer((request, response) => handleRequest(files, request, response))
}

/**
 * Starts an HTTP server for the site's files.
 * @throws PortError if it cannot listen.
 */
export async function serveSite(
  files: SiteFiles,
  { port, host = '127.0.0.1' }: ServingOptions,
): Promise<SiteServer> {
  const server = createSiteServer(files)
  try {
    server.listen(port, host)
    await once(server, 'listening')
  } catch (cause) {
    throw explainListenError(cause, { port, host })
  }
  const { port: found } = server.address() as AddressInfo
  return {
    url: localServerUrl({ host, port: found }),
    async close() {
      const closed = once(server, 'close')
      server.close()
      server.closeAllConnections()
      await closed
    },
  }
}

function explainListenError(cause: unknown, address: ListenAddress): unknown {
  if (!(cause instanceof Error && 'code' in cause)) return cause
  const code = String(cause.code)
  const errorMessage = describePortError(code, address) ?? `Nobody can be served: ${cause.message}.`
  return new PortError(code, errorMessage, { cause })
}

function handleRequest(files: SiteFiles, request: IncomingMessage, response: ServerResponse): void {
  const { method, headers, url = '' } = request
  const [path = ''] = url.split('?')
  const file = files.get(path === '/' ? pageFile : path.slice(1))
  // Guards against DNS rebinding: a web site could point its own host name at this address, and then read the
  // responses.
  if (!isLoopback(headers.host ?? '')) {
    const errorMessage =
      'This page is served to its own machine only: http://127.0.0.1, with the port.'
    sendError(response, 421, errorMessage)
  } else if (method !== 'GET' && method !== 'HEAD') {
    response.setHeader('allow', 'GET, HEAD')
    sendError(response, 405, 'This server only gives files.')
  } else if (file === undefined) sendError(response, 404, 'There is no such file.')
  else sendFile(file, request, response)
}

function sendFile(file: SiteFile, { method, headers }: IncomingMessage, response: ServerResponse) {
  const responseHeaders = responseHeadersOf(file)
  const tag = etagOf(file, responseHeaders)
  for (const [name, value] of Object.entries(responseHeaders)) response.setHeader(name, value)
  response.setHeader('etag', tag)
  if (headers['if-none-match']?.includes(tag)) {
    response.writeHead(304).end()
    return
  }
  response.setHeader('content-length', file.content.length)
  response.end(method === 'HEAD' ? undefined : file.content)
}

type Headers = Readonly<Record<string, string>>

function responseHeadersOf({ type, policy }: SiteFile): Headers {
  return { ...commonHeaders, 'content-security-policy': policy, 'content-type': type }
}

/**
 * Returns the ETag of a file. It covers the headers too, because a browser may keep the old headers of a file that has
 * not changed.
 */
function etagOf({ sha256 }: SiteFile, headers: Headers): string {
  const version = createHash('sha256').update(sha256).update(JSON.stringify(headers))
  return `"${version.digest('hex').slice(0, 32)}"`
}

function sendError(response: ServerResponse, status: number, errorMessage: string): void {
  const type = 'text/plain; charset=utf-8'
  response.writeHead(status, { 'content-type': type, 'x-content-type-options': 'nosniff' })
  response.end(`${errorMessage}\n`)
}
