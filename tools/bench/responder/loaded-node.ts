/** Runs a node behind the load gateway, and reads its times and memory from Linux's /proc. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { createMixnetAccess } from '../../../node/cli/mixnet-options.js'
import type { TransportName } from '../../../node/mixnet/node-transport.js'
import { v8Options } from '../../../node/v8-options.js'
import type { Localnet } from '../../localnet/index.js'
import { readProcessorMs, timed } from '../measure.js'
import {
  type LoadGateway,
  type LoadKind,
  type LoadTarget,
  startLoadGateway,
} from './load-gateway.js'

export interface Figures {
  readonly processorMs: number
  readonly busiestMs: number
  readonly perSecond: number
}

export interface LoadedNode {
  readonly target: LoadTarget
  readonly gateway: LoadGateway
  measure(kind: LoadKind, answers: number): Promise<Figures>
  memoryMb(): number
  stop(): Promise<void>
}

export async function startLoadedNode(
  network: Localnet,
  transport: TransportName,
): Promise<LoadedNode> {
  const gateway = await startLoadGateway(network)
  const program = new URL('./node-process.js', import.meta.url)
  const child = fork(program, [transport, gateway.apiUrl, await registerIdentity(gateway.apiUrl)], {
    serialization: 'advanced',
    execArgv: [...v8Options],
  })
  const exited = once(child, 'exit')
  const ended = exited.then(() => Promise.reject(new Error('The node has ended.')))
  const [target] = (await Promise.race([once(child, 'message'), ended])) as [LoadTarget]
  const proc = `/proc/${child.pid}`
  return {
    target,
    gateway,
    async measure(kind, answers) {
      const before = threadTimesMs(proc)
      const { ms } = await timed(gateway.saturate(target, kind, answers))
      const times = [...threadTimesMs(proc)].map(
        ([id, total]) => (total - (before.get(id) ?? 0)) / answers,
      )
      return {
        processorMs: times.reduce((sum, one) => sum + one),
        busiestMs: Math.max(...times),
        perSecond: (1_000 * answers) / ms,
      }
    },
    memoryMb: () =>
      (1_024 * Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`${proc}/status`, 'utf8'))?.[1])) / 1e6,
    async stop() {
      child.disconnect()
      await exited
      gateway.close()
    },
  }
}

/** Returns a new identity in base64. A node that registers its own keeps some of the SDK's memory until it restarts. */
async function registerIdentity(apiUrl: string): Promise<string> {
  let identity = ''
  const save = async (bytes: Uint8Array): Promise<void> => {
    identity = Buffer.from(bytes).toString('base64')
  }
  const sdk = await createMixnetAccess({ kind: 'local', apiUrl }, 'sdk').openCarrier(
    { onFrame: () => {} },
    { load: async () => undefined, save },
    { connectTimeoutMs: 60_000 },
  )
  await sdk.close()
  return identity
}

function threadTimesMs(proc: string): Map<string, number> {
  return new Map(
    readdirSync(`${proc}/task`).map((id) => [id, readProcessorMs(`${proc}/task/${id}`)]),
  )
}
