/**
 * Reports the traffic of mix nodes and gateways. The nodes of the federation's own mixnet report it themselves, and any
 * other local network has a counters endpoint. The public network does not publish these figures.
 */
import type { NymNodeLine } from '../nym-api/operator-answers.js'
import type { HttpFacts } from './answers.js'
import { remembered } from './remembered.js'
import type { Answer, MixNodes } from './schemas.js'

/** How long the counters are cached, so that concurrent viewers cause only one request. */
const freshMs = 2_000
const patienceMs = 3_000

/** The counters of one node, as `GET /counters` returns them. See docs/protocol/nym.md, "Counters". */
interface Counters {
  readonly identity: string
  readonly role: 'mix' | 'gateway'
  readonly layer?: number
  readonly receivedLastSecond: number
  readonly sentLastSecond: number
  readonly droppedTotal: number
}

type MixNodesAnswer = Answer<typeof MixNodes>

export function createMixNodes(
  ownMixnet: HttpFacts['ownMixnet'],
  countersUrl: string | undefined,
): () => Promise<MixNodesAnswer> {
  const counted =
    countersUrl === undefined
      ? async () => ({ nodes: [] })
      : remembered(freshMs, () => ask(countersUrl))
  return async () => {
    const own = ownMixnet()
    return own === undefined ? counted() : { nodes: own.nodes.flatMap(ownNode) }
  }
}

/**
 * Converts a node of the federation's own mixnet for the API. A node that has never answered has no role yet and is
 * omitted.
 */
function ownNode(node: NymNodeLine): MixNodesAnswer['nodes'] {
  const { identity, role, layer, performance } = node
  if (role === null) return []
  const answersPercent = performance === null ? null : Math.round(performance * 100)
  const { received, sent, dropped } = node
  const packets = { received: received ?? 0, sent: sent ?? 0, dropped: dropped ?? 0 }
  return [{ key: identity, role, layer, answersPercent, ...packets }]
}

async function ask(url: string): Promise<MixNodesAnswer> {
  try {
    const response = await fetch(url, { signal: AbortSignal.timeout(patienceMs) })
    const { nodes } = (await response.json()) as { readonly nodes: readonly Counters[] }
    return { nodes: nodes.map(countedNode) }
  } catch {
    return { nodes: [] }
  }
}

function countedNode(node: Counters): MixNodesAnswer['nodes'][number] {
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
