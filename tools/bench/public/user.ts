import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import type { TrafficMode } from '../../../client/mixnet/traffic-modes.js'
import { UserProcess } from '../../people/user-process.js'
import { timed } from '../measure.js'
import type { InstalledBuild, Network } from './network.js'
import type { UserCalls } from './user-process.js'

const program = new URL('user-process.js', import.meta.url)

export type User = Awaited<ReturnType<typeof startRegisteredUserProcess>>

/**
 * Starts and registers a user.
 * @param gateway the index of its gateway. All traffic at that gateway is counted, so a measured user needs its own.
 */
export async function startRegisteredUserProcess(
  network: Network,
  { folder }: InstalledBuild,
  gateway: number,
  mode: TrafficMode = 'balanced',
) {
  const name = network.newName()
  const api = await startCountingApi(network.apiUrl)
  const before = await network.traffic(gateway)
  const child = new UserProcess<UserCalls>(program)
  await child.start()
  const call = child.call.bind(child)
  const { invite } = network
  const options = { folder, invite, apiUrl: api.url, gateway: network.gateway(gateway), mode }
  const { ms: registerMs } = await timed(call('register', name, options))
  return {
    name,
    call,
    registerMs,
    /** Returns the totals since the user's start. */
    async usage() {
      const [own, traffic] = await Promise.all([call('usage'), network.traffic(gateway)])
      return {
        ...own,
        atMs: performance.now(),
        bytes: traffic.sentBytes + traffic.receivedBytes - before.sentBytes - before.receivedBytes,
        connections: traffic.connections - before.connections,
        downloads: api.downloads(),
      }
    },
    async close(): Promise<void> {
      await call('close')
      await child.kill()
      api.close()
    },
  }
}

/** Forwards requests to the mixnet's nym-api, and counts how often the list of gateways is downloaded. */
async function startCountingApi(apiUrl: string) {
  let downloads = 0
  const server = createServer(({ url = '' }, response) => {
    if (url.includes('entry-gateways')) downloads += 1
    fetch(`${new URL(apiUrl).origin}${url}`)
      .then(async (answer) => {
        const text = await answer.text()
        response.writeHead(answer.status, { 'content-type': 'application/json' }).end(text)
      })
      .catch(() => response.destroy())
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/api`,
    downloads: () => downloads,
    close: () => server.close(),
  }
}
