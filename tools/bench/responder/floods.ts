/** Times the lookups of a real client, with the public network's delay, while others overload the node with downloads. */

import { EventEmitter, once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import { openCarrier } from '../../../client/mixnet/open-carrier.js'
import type { TransportName } from '../../../node/mixnet/node-transport.js'
import { encodeRequest } from '../../../proto/requests/requests.js'
import { decodeResponse } from '../../../proto/requests/responses.js'
import { startLocalnet } from '../../localnet/index.js'
import { nextRequestId } from '../in-process-node.js'
import { createResultRow, quantile, type Row, timed } from '../measure.js'
import { startLoadedNode } from './loaded-node.js'

/** The flood asks for this multiple of what the node can send. */
const overload = 2
const lookups = 15
/** The node needs some seconds to measure a congestion. */
const settleMs = 8_000
const lookupMsMax = 10_000

/** @param packetsPerSecond What the node can send with this transport. */
export async function benchFloods(
  transport: TransportName,
  packetsPerSecond: number,
): Promise<Row[]> {
  const network = await startLocalnet({ gateways: 1, likePublic: true })
  const { target, gateway, stop } = await startLoadedNode(network, transport)
  const answers = new EventEmitter()
  const client = await openCarrier(
    { kind: 'local', apiUrl: network.apiUrl },
    {
      onFrame: ({ bytes }) => void answers.emit(decodeResponse(bytes).requestId?.join() ?? 'push'),
    },
  )
  async function lookUp(): Promise<void> {
    const id = nextRequestId()
    // A lookup without an answer counts with the whole wait.
    const answered = once(answers, id.join(), { signal: AbortSignal.timeout(lookupMsMax) }).catch(
      () => {},
    )
    await client.send(target.address, encodeRequest({ id, body: target.loads.lookup.request }), 2)
    await answered
  }
  async function medianLookupMs(): Promise<number> {
    const times: number[] = []
    while (times.length < lookups) times.push((await timed(lookUp())).ms)
    return quantile(times, 0.5)
  }
  const beside = { what: 'idle', value: await medianLookupMs() }
  const rows: Row[] = []
  for (const tagCount of [1, 200]) {
    const stopFlood = gateway.flood(target, tagCount, overload * packetsPerSecond)
    await sleep(settleMs)
    const what = `A lookup during a flood from ${tagCount === 1 ? 'one tag' : `${tagCount} tags`} (${transport}), p50`
    rows.push(
      createResultRow(what, await medianLookupMs(), 'ms', {
        beside,
        target: { of: 'ratio', atMost: 2 },
      }),
    )
    stopFlood()
  }
  await client.close()
  await stop()
  await network.close()
  return rows
}
