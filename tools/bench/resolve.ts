/** Benchmarks `rookery/names` at three home nodes, against a bare client of the Nym SDK. Each runs in a process of its own. */
import { execFile } from 'node:child_process'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { startCluster } from '../testing/index.js'
import { createResultRow, type Row } from './measure.js'
import type { ResolveFigures } from './resolve-process.js'

const program = fileURLToPath(new URL('resolve-process.js', import.meta.url))

export async function benchResolve(): Promise<Row[]> {
  const cluster = await startCluster({ nodes: 3, users: ['shop'], meanDelayMs: 15 })
  try {
    const { shop } = cluster.users
    await shop.records.set('nym', shop.client?.address ?? '')
    await shop.close()
    const measure = async (...args: string[]): Promise<ResolveFigures> => {
      const all = [program, cluster.mixnet.apiUrl, ...args]
      return JSON.parse((await promisify(execFile)(process.execPath, all)).stdout)
    }
    const [bare, light] = [await measure(), await measure(cluster.invite)]
    return [
      createResultRow('resolve, median', light.medianMs, 'ms', {
        beside: { what: 'one round trip to all three nodes', value: light.roundTripMs },
        target: { of: 'ratio', atMost: 2 },
      }),
      createResultRow('memory of rookery/names', light.memoryMiB, 'MiB', {
        beside: { what: 'bare SDK client', value: bare.memoryMiB },
        target: { of: 'ratio', atMost: 1.3 },
      }),
    ]
  } finally {
    await cluster.close()
  }
}
