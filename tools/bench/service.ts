/**
 * Benchmarks the whole path of a request: clients, mixnet and node run in separate processes and threads on this
 * machine's cores.
 */
import { join } from 'node:path'
import { type Client, connect } from '../../client/core/connect.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { startLocalNode } from '../cluster/local-node.js'
import { createResultRow, quantile, type Row, runAndTimeConcurrentJobs } from './measure.js'
import { startMixnetProcess } from './mixnet-process.js'
import { benchTrafficShaping } from './shaping.js'
import { createTemporaryFolder } from './temporary-folder.js'
import { measureBareRoundTrips } from './transport.js'

/**
 * The names to look up. There are more of them than concurrent lookups, so that no two lookups of one name are merged.
 */
const registeredNames = Array.from({ length: 16 }, (_, i) => `held-${i}`)

export async function benchNameServiceOverMixnet(): Promise<Row[]> {
  const undelayed = await withMixnetAndNode(0, async (open, apiUrl) => {
    const bare = await measureBareRoundTrips(apiUrl, 400, 8)
    const clients = await Promise.all([open(), open()])
    for (const name of registeredNames) await clients[0]?.register(name)
    const alone = await measureLookups(clients.slice(0, 1), 60, 1)
    const crowd = await measureLookups(clients, 400, 8)
    const registrations = await runAndTimeConcurrentJobs(60, 8, async (i) => {
      await clients[i % clients.length]?.register(`bench-${i}`)
    })
    return { bare, alone, crowd, registrations }
  })
  const delayed = await withMixnetAndNode(15, async (open) => {
    const client = await open()
    for (const name of registeredNames) await client.register(name)
    return measureLookups([client], 40, 1)
  })
  const shaping = await benchTrafficShaping()
  return [
    createResultRow('Lookup through the mixnet, no mix delay, p50', undelayed.alone.p50, 'ms', {
      target: { of: 'value', atMost: 25 },
    }),
    createResultRow('Lookup through the mixnet, 15 ms a hop, p50', delayed.p50, 'ms', {
      target: { of: 'value', atMost: 200 },
    }),
    createResultRow('Lookups through one node, 2 clients', undelayed.crowd.perSecond, 'per s', {
      beside: { what: 'bare exchanges per s of the SDK on this mixnet', value: undelayed.bare },
      target: { of: 'value', atLeast: 100 },
    }),
    createResultRow(
      'Registrations through one node, 2 clients',
      undelayed.registrations.perSecond,
      'per s',
    ),
    shaping,
  ]
}

type Open = () => Promise<Client>

/**
 * Starts a mixnet and a node that requires no proof of work, and calls `measure` with a function that opens clients.
 */
async function withMixnetAndNode<Figures>(
  hopDelayMs: number,
  measure: (open: Open, apiUrl: string) => Promise<Figures>,
): Promise<Figures> {
  const closers: (() => Promise<void> | void)[] = []
  try {
    const folder = createTemporaryFolder()
    closers.push(() => folder.remove())
    const mixnet = await startMixnetProcess(...(hopDelayMs === 0 ? ['--mean-delay-ms', '0'] : []))
    closers.push(() => mixnet.stop())
    const node = await startLocalNode({
      dataDirectory: join(folder.path, 'node'),
      apiUrl: mixnet.apiUrl,
      logFile: join(folder.path, 'node.log'),
      admissionBits: 0,
    })
    closers.push(() => node.child.stop())
    return await measure(async () => {
      const client = await connect({
        invite: node.invite,
        signatures: nodeSignatures,
        openCarrier: (events) =>
          openNymWasmTransport(
            { apiUrl: mixnet.apiUrl, coverTraffic: false, averageHopDelayMs: hopDelayMs },
            events,
          ),
      })
      closers.push(() => client.close())
      return client
    }, mixnet.apiUrl)
  } finally {
    for (const close of closers.reverse()) await close()
  }
}

/** Times lookups, each verified by its client, after a warm-up of a tenth of `count`. */
async function measureLookups(clients: readonly Client[], count: number, concurrency: number) {
  const runLookups = (size: number) =>
    runAndTimeConcurrentJobs(size, concurrency, async (i) => {
      const found = await clients[i % clients.length]?.lookup(
        registeredNames[i % registeredNames.length] ?? '',
      )
      if (found?.status !== 'held') throw new Error('not found')
    })
  await runLookups(Math.ceil(count / 10))
  const { perSecond, latenciesMs } = await runLookups(count)
  return { perSecond, p50: quantile(latenciesMs, 0.5) }
}
