/**
 * An HTTP proxy for npm and its child processes, which lets them reach only one registry and records each host that
 * they request.
 */
import { createServer, type IncomingMessage, request, type ServerResponse } from 'node:http'
import { request as requestTls } from 'node:https'
import { type AddressInfo, connect } from 'node:net'
import type { Duplex } from 'node:stream'

export interface RegistryProxy {
  readonly url: string
  /** The requested hosts, as `host:port`. */
  readonly asked: ReadonlySet<string>
  /** The errors that occurred while connecting to the registry. */
  readonly faults: readonly string[]
  close(): void
}

export function hostOf(url: URL): string {
  return `${url.hostname}:${url.port || (url.protocol === 'https:' ? 443 : 80)}`
}

export async function openRegistryProxy(registry: URL): Promise<RegistryProxy> {
  const asked = new Set<string>()
  const faults: string[] = []
  const sockets = new Set<Duplex>()
  const isRegistry = (host: string) => {
    asked.add(host)
    return host === hostOf(registry)
  }

  /** Handles a plain HTTP request, which names the full URL. */
  function pass(from: IncomingMessage, to: ServerResponse): void {
    const url = URL.parse(from.url ?? '')
    if (url === null || !isRegistry(hostOf(url))) {
      to.writeHead(403).end()
      return
    }
    const { method, headers } = from
    const open = url.protocol === 'https:' ? requestTls : request
    const onward = open(url, { method, headers }, (answer) => {
      to.writeHead(answer.statusCode ?? 502, answer.headers)
      answer.pipe(to)
    })
    onward.on('error', ({ message }) => {
      faults.push(message)
      to.destroy()
    })
    from.pipe(onward)
  }

  /** Handles a CONNECT request for TLS. The tunnelled data is not read. */
  function tunnel(from: IncomingMessage, client: Duplex, head: Buffer): void {
    sockets.add(client)
    client.on('error', () => client.destroy())
    if (!isRegistry(from.url ?? '')) {
      client.end('HTTP/1.1 403 Forbidden\r\n\r\n')
      return
    }
    const { hostname, port } = new URL(`http://${from.url}`)
    const onward = connect(Number(port || 80), hostname.replace(/^\[|\]$/g, ''), () => {
      client.write('HTTP/1.1 200 Connection established\r\n\r\n')
      onward.write(head)
      onward.pipe(client).pipe(onward)
    })
    sockets.add(onward)
    onward.on('error', ({ message }) => {
      faults.push(message)
      client.destroy()
    })
  }

  const server = createServer(pass).on('connect', tunnel)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  const { port } = server.address() as AddressInfo
  return {
    url: `http://127.0.0.1:${port}`,
    asked,
    faults,
    close() {
      for (const socket of sockets) socket.destroy()
      server.close()
      server.closeAllConnections()
    },
  }
}
