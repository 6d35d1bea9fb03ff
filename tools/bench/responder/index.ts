import process from 'node:process'
import { type TransportName, transportNames } from '../../../node/mixnet/node-transport.js'
import { startLocalnet } from '../../localnet/index.js'
import { createResultRow, quantile, type Row } from '../measure.js'
import { benchFloods } from './floods.js'
import { type Figures, type LoadedNode, startLoadedNode } from './loaded-node.js'

const warmUpLookups = { sdk: 1_500, responder: 4_000 }
const lookupsPerRound = { sdk: 600, responder: 2_000 }
/** In all rounds together, 30 people download five chunks each. */
const chunksPerRound = 50
const rounds = 3

type Sample = Figures & { readonly pictureMs: number }

export async function benchResponder({ requests }: { readonly requests: number }): Promise<Row[]> {
  if (process.platform !== 'linux') {
    process.stderr.write('skipped: this section needs Linux\n')
    return []
  }
  const network = await startLocalnet({ gateways: 1, meanDelayMs: 0 })
  const nodes = {
    sdk: await startLoadedNode(network, 'sdk'),
    responder: await startLoadedNode(network, 'responder'),
  }
  const samples: Record<TransportName, Sample[]> = { sdk: [], responder: [] }
  for (const name of transportNames) await nodes[name].measure('lookup', warmUpLookups[name])
  for (let round = 0; round < rounds; round++) {
    for (const name of transportNames) {
      const figures = await nodes[name].measure('lookup', lookupsPerRound[name])
      const { processorMs } = await nodes[name].measure('chunk', chunksPerRound)
      samples[name].push({ ...figures, pictureMs: processorMs * chunksPerRound * rounds })
    }
  }
  await nodes.sdk.stop()
  const median = (name: TransportName, figure: keyof Sample): number =>
    quantile(
      samples[name].map((one) => one[figure]),
      0.5,
    )
  const row = (what: string, figure: keyof Sample, unit: string, atMost?: number): Row =>
    createResultRow(what, median('responder', figure), unit, {
      beside: { what: 'SDK', value: median('sdk', figure) },
      ...(atMost !== undefined && { target: { of: 'ratio', atMost } }),
    })
  const rows = [
    row('Responder: lookups with proofs', 'perSecond', 'per s'),
    row('  processor time for an answer', 'processorMs', 'ms', 0.4),
    row('  of its busiest thread', 'busiestMs', 'ms', 0.25),
    row('  processor time when 30 people open a picture', 'pictureMs', 'ms', 0.33),
    ...(await measureMemory(nodes.responder, requests)),
  ]
  await nodes.responder.stop()
  await network.close()
  for (const name of transportNames)
    rows.push(...(await benchFloods(name, median(name, 'perSecond'))))
  return rows
}

async function measureMemory(node: LoadedNode, requests: number): Promise<Row[]> {
  const rows: Row[] = []
  const step = Math.ceil(requests / 4)
  const target = { of: 'value', atMost: 400 } as const
  for (let done = 0; done < requests; done += step) {
    await node.measure('lookup', step)
    rows.push(
      createResultRow(`  memory after ${done + step} more senders`, node.memoryMb(), 'MB', {
        target,
      }),
    )
  }
  return rows
}
