/**
 * Reports the traffic of mix nodes and gateways. The nodes of the federation's own mixnet report it themselves, and any
 * other local network has a counters endpoint. The public network does not publish these figures.
 */
import type { NymNodeLine } from '../nym-api/mixnet-command.js'
import { memoiseWithTtl } from './cached-for.js'
import { mixNodesCacheMs, mixNodesFetchTimeoutMs } from './limits.js'
import type { HttpDataSource } from './responses.js'
import type { MixNodes, ResponseOf } from './schemas.js'

/** The counters of one node, as `GET /counters` returns them. See docs/protocol/nym.md, "Counters". */
interface MixNodePacketCounters {
  readonly identity: string
  readonly role: 'mix' | 'gateway'
  readonly layer?: number
  readonly receivedLastSecond: number
  readonly sentLastSecond: number
  readonly droppedTotal: number
}

type MixNodesAnswer = ResponseOf<typeof MixNodes>

export function createMixNodesHandler(
  ownMixnet: HttpDataSource['ownMixnet'],
  countersUrl: string | undefined,
): () => Promise<MixNodesAnswer> {
  const counted =
    countersUrl === undefined
      ? async () => ({ nodes: [] })
      : memoiseWithTtl(mixNodesCacheMs, () => fetchMixNodeCounters(countersUrl))
  return async () => {
    const own = ownMixnet()
    return own === undefined ? counted() : { nodes: own.nodes.flatMap(fromOwnMixnetNode) }
  }
}

/**
 * Converts a node of the federation's own mixnet for the API. A node that has never answered has no role yet and is
 * omitted.
 */
function fromOwnMixnetNode(node: NymNodeLine): MixNodesAnswer['nodes'] {
  const { identity, role, layer, performance } = node
  if (role === null) return []
  const answersPercent = performance === null ? null : Math.round(performance * 100)
  const { received, sent, dropped } = node
  const packets = { received: received ?? 0, sent: sent ?? 0, dropped: dropped ?? 0 }
  return [{ key: identity, role, layer, answersPercent, ...packets }]
}

async function fetchMixNodeCounters(url: string): Promise<MixNodesAnswer> {
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(mixNodesFetchTimeoutMs) })
    const { nodes } = (await response.json()) as {
      readonly nodes: readonly MixNodePacketCounters[]
    }
    return { nodes: nodes.map(mixNodeEntryFromCounters) }
  } catch {
    return { nodes: [] }
  }
}

function mixNodeEntryFromCounters(node: MixNodePacketCounters): MixNodesAnswer['nodes'][number] {
  const { identity, role, layer = null, receivedLastSecond, sentLastSecond, droppedTotal } = node
  return {
    key: identity,
    role,
    layer,
    answersPercent: null,
    dropped: droppedTotal,
    received: receivedLastSecond,
    sent: sentLastSecond,
  }
}
