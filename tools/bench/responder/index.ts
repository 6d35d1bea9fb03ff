/** Measures a saturated node on the responder and on the SDK. It reads the times of threads from Linux's /proc. */
import { fork } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import process from 'node:process'
import { createMixnetAccess } from '../../../node/cli/mixnet-options.js'
import type { TransportName } from '../../../node/mixnet/node-transport.js'
import { v8Options } from '../../../node/v8-options.js'
import { type Localnet, startLocalnet } from '../../localnet/index.js'
import { createResultRow, quantile, type Row, readProcessorMs, timed } from '../measure.js'
import { type LoadTarget, startLoadGateway } from './load-gateway.js'

const warmUpLookups = { sdk: 1_500, responder: 4_000 }
const lookupsPerRound = { sdk: 600, responder: 2_000 }
const rounds = 3

interface Figures {
  readonly processorMs: number
  readonly busiestMs: number
  readonly perSecond: number
}

interface SaturatedNode {
  measure(lookups: number): Promise<Figures>
  memoryMb(): number
  stop(): Promise<void>
}

export async function benchResponder({ requests }: { readonly requests: number }): Promise<Row[]> {
  if (process.platform !== 'linux') {
    process.stderr.write('skipped: this section needs Linux\n')
    return []
  }
  const network = await startLocalnet({ gateways: 1, meanDelayMs: 0 })
  const sdk = await startWarmNode(network, 'sdk')
  const responder = await startWarmNode(network, 'responder')
  const samples: Record<TransportName, Figures>[] = []
  for (let round = 0; round < rounds; round++) {
    samples.push({
      sdk: await sdk.measure(lookupsPerRound.sdk),
      responder: await responder.measure(lookupsPerRound.responder),
    })
  }
  await sdk.stop()
  const row = (what: string, figure: keyof Figures, unit: string, atMost?: number): Row => {
    const median = (of: TransportName): number =>
      quantile(
        samples.map((one) => one[of][figure]),
        0.5,
      )
    return createResultRow(what, median('responder'), unit, {
      beside: { what: 'SDK', value: median('sdk') },
      ...(atMost !== undefined && { target: { of: 'ratio', atMost } }),
    })
  }
  const rows = [
    row('Responder: lookups with proofs', 'perSecond', 'per s'),
    row('  processor time for an answer', 'processorMs', 'ms', 0.4),
    row('  of its busiest thread', 'busiestMs', 'ms', 0.25),
  ]
  const step = Math.ceil(requests / 4)
  for (let done = 0; done < requests; done += step) {
    await responder.measure(step)
    const target = { of: 'value', atMost: 400 } as const
    rows.push(
      createResultRow(`  memory after ${done + step} more senders`, responder.memoryMb(), 'MB', {
        target,
      }),
    )
  }
  await responder.stop()
  await network.close()
  return rows
}

async function startWarmNode(network: Localnet, transport: TransportName): Promise<SaturatedNode> {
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
  await gateway.saturate(target, warmUpLookups[transport])
  return {
    async measure(lookups) {
      const before = threadTimesMs(proc)
      const { ms } = await timed(gateway.saturate(target, lookups))
      const times = [...threadTimesMs(proc)].map(
        ([id, total]) => (total - (before.get(id) ?? 0)) / lookups,
      )
      return {
        processorMs: times.reduce((sum, one) => sum + one),
        busiestMs: Math.max(...times),
        perSecond: (1_000 * lookups) / ms,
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
