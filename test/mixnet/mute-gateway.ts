/** A server that replaces a working gateway, accepts connections and never responds. */
import { createServer, type Socket } from 'node:net'
import type { Localnet } from '../../tools/localnet/index.js'

export interface MuteGateway {
  /** The number of connections accepted so far. */
  readonly connections: number
  /** Stops this server and restarts the original gateway. */
  end(): Promise<void>
}

export async function muteGateway(network: Localnet, index: number): Promise<MuteGateway> {
  const port = Number(new URL(network.gateways[index]?.url ?? '').port)
  await network.stopGateway(index)
  const sockets: Socket[] = []
  const server = createServer((socket) => sockets.push(socket.on('error', () => {})))
  await new Promise<void>((resolve) => server.listen(port, '127.0.0.1', resolve))
  return {
    get connections() {
      return sockets.length
    },
    async end() {
      for (const socket of sockets) socket.destroy()
      await new Promise((resolve) => server.close(resolve))
      await network.startGateway(index)
    },
  }
}
