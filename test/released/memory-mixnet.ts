/**
 * An in-memory mixnet that every version can use, because it offers the WebSocket of the native nym-client. It avoids
 * the WASM client and the Sphinx packets, which take most of the processor time of a test on a local mixnet.
 */
import { once } from 'node:events'
import type { AddressInfo } from 'node:net'
import type { Test } from 'tap'
import { WebSocketServer } from 'ws'
import { createMemoryNetwork, type MemoryNetwork } from '../../client/mixnet/memory-carrier.js'
import { serveApplicationSocket } from '../../tools/nym-client/application.js'
import { IncomingQueue } from '../../tools/nym-client/incoming-queue.js'

export interface MemoryMixnet {
  readonly network: MemoryNetwork
  /** Creates a nym-client with an address of its own. It keeps incoming messages while no program is connected. */
  addClient(): Promise<{ readonly kind: 'nym-client'; readonly url: string }>
}

/** Starts the mixnet. It is closed at the end of the test, after everything that was started later. */
export function startMemoryMixnet(t: Test): MemoryMixnet {
  const network = createMemoryNetwork({ startTurn: setImmediate, replenishSurbs: true })
  const closers: (() => Promise<void>)[] = []
  t.teardown(() => Promise.all(closers.map((close) => close())))
  async function addClient() {
    const postbox = new IncomingQueue()
    const carrier = await network.open({ onFrame: (frame) => postbox.enqueueDroppingOldest(frame) })
    const server = new WebSocketServer({ host: '127.0.0.1', port: 0 })
    let previousLeft: Promise<unknown> = Promise.resolve()
    server.on('connection', (socket) => {
      // The incoming queue has one reader at a time, so a program that reconnects waits until its old connection has
      // closed.
      socket.pause()
      previousLeft = previousLeft.then(() => {
        const { left } = serveApplicationSocket(socket, carrier, postbox)
        socket.resume()
        return left
      })
    })
    await once(server, 'listening')
    closers.push(async () => {
      for (const socket of server.clients) socket.terminate()
      await new Promise((resolve) => server.close(resolve))
      await carrier.close()
    })
    const { port } = server.address() as AddressInfo
    return { kind: 'nym-client', url: `ws://127.0.0.1:${port}` } as const
  }
  return { network, addClient }
}
