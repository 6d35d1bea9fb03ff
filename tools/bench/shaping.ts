/**
 * Measures how much traffic shaping would cost a node. The clients send cover traffic, as they do on the public
 * network. The node is measured once with its own settings, and once with the default shaping of the Nym SDK.
 */
import { type Client, connect } from '../../client/core/connect.js'
import { openNymWasmTransport } from '../../client/mixnet/nym-wasm-transport.js'
import { nodeSignatures } from '../../node/keys/signatures.js'
import { startInProcessNode } from './in-process-node.js'
import { createResultRow, type Row } from './measure.js'
import { startMixnetProcess } from './mixnet-process.js'

const clientsCount = 6
/**
 * The factor by which clients and node send more slowly. One client's cover traffic costs this machine half a core on
 * its way through the mixnet. At a tenth of the rate, the node is the bottleneck, as it is when each party has its own
 * machine.
 */
const slowMotion = 10
/** There is no mix delay, because the benchmark measures the queueing at both ends and not the delay in between. */
const averageHopDelayMs = 0
const measuringMs = 20_000
/** The warm-up time. A client that has just connected has sent a burst of packets. */
const warmUpMs = 10_000

export async function benchTrafficShaping(): Promise<Row> {
  const unshaped = await lookupsPerSecond(false)
  const shaped = await lookupsPerSecond(true)
  return createResultRow(
    'Lookups of 6 clients with an even flow, a tenth as fast',
    unshaped,
    'per s',
    {
      beside: { what: 'per s by a node with the SDK’s default shaping', value: shaped },
      target: { of: 'ratio', atLeast: 3 },
    },
  )
}

async function lookupsPerSecond(coverTraffic: boolean): Promise<number> {
  const mixnet = await startMixnetProcess('--mean-delay-ms', String(averageHopDelayMs))
  const { apiUrl } = mixnet
  const node = await startInProcessNode((events) =>
    openNymWasmTransport({ apiUrl, coverTraffic, averageHopDelayMs, slowMotion }, events),
  )
  const clients: Client[] = []
  try {
    for (let i = 0; i < clientsCount; i++) {
      const client = await connect({
        invite: node.node.invite,
        signatures: nodeSignatures,
        openCarrier: (events) =>
          openNymWasmTransport({ apiUrl, averageHopDelayMs, slowMotion }, events),
      })
      clients.push(client)
      await client.register(`client-${i}`)
    }
    await countLookupsAnsweredWithin(clients, warmUpMs)
    return (await countLookupsAnsweredWithin(clients, measuringMs)) / (measuringMs / 1_000)
  } finally {
    await Promise.all(clients.map((client) => client.close()))
    await node.close()
    await mixnet.stop()
  }
}

/**
 * Counts the lookups answered within `ms`. A lookup still in flight at the end counts by the fraction that fell within
 * that time.
 */
async function countLookupsAnsweredWithin(clients: readonly Client[], ms: number): Promise<number> {
  const untilMs = performance.now() + ms
  const counts = clients.map(async (client, i) => {
    let count = 0
    for (;;) {
      const startedMs = performance.now()
      if (startedMs >= untilMs) return count
      const { status } = await client.lookup(`client-${i}`)
      if (status !== 'held') throw new Error('not found')
      count += Math.min(1, (untilMs - startedMs) / (performance.now() - startedMs))
    }
  })
  return (await Promise.all(counts)).reduce((sum, count) => sum + count, 0)
}
