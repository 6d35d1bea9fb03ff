/** Starts a user's process, and meters its traffic where it arrives: at its gateway and at nym-api. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { fileURLToPath } from 'node:url'
import type { TrafficMode } from '../../../client/mixnet/traffic-modes.js'
import { timed } from '../measure.js'
import type { InstalledBuild, Network } from './network.js'
import type { UserCalls } from './user-process.js'

const program = fileURLToPath(new URL('user-process.js', import.meta.url))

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
  const { call, kill } = await forkUserProcess()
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
      kill()
      api.close()
    },
  }
}

async function forkUserProcess() {
  const child = fork(program)
  const ended = once(child, 'exit').then(() => Promise.reject(new Error('A user has ended.')))
  await Promise.race([once(child, 'message'), ended])
  type Outcome = { readonly id: number; readonly value?: unknown; readonly error?: string }
  const waiting: ((outcome: Outcome) => void)[] = []
  child.on('message', (outcome: Outcome) => waiting[outcome.id]?.(outcome))
  return {
    kill: () => child.kill(),
    async call<Name extends keyof UserCalls>(
      name: Name,
      ...args: Parameters<UserCalls[Name]>
    ): Promise<Awaited<ReturnType<UserCalls[Name]>>> {
      child.send({ id: waiting.length, name, args })
      const outcome = new Promise<Outcome>((resolve) => waiting.push(resolve))
      const { value, error } = await Promise.race([outcome, ended])
      if (error !== undefined) throw new Error(error)
      return value as Awaited<ReturnType<UserCalls[Name]>>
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
