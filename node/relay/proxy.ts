/**
 * Proxies a message to a home node that the relaying node cannot reach, since mirrors connect to members but not to
 * each other. Nothing is stored here. A message is proxied at most once, and is marked as `carried` on the wire.
 */
import type { NodeId, Timers } from '../../cluster/ports.js'
import type { RefusalCode } from '../../proto/errors.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import { proxyTimeoutMs } from './limits.js'
import { filterConnected, homeNodesOf, type NextHopDeps } from './next-hops.js'

export interface ProxyParts extends Pick<NextHopDeps, 'names' | 'peers'> {
  readonly timers: Timers
  readonly relay: (to: NodeId, message: RelayedMessage) => Promise<RelayOutcome>
}

/**
 * Forwards a message to its recipient's connected home nodes, one after the other.
 * @param from The node that relayed the message. It is never sent back there.
 * @returns The outcome of the first home node that accepts the message, or else the last refusal.
 * @throws StoreFault
 */
export async function proxyToHomeNode(
  deps: ProxyParts,
  from: NodeId,
  message: RelayedMessage,
): Promise<RelayOutcome> {
  const homes = homeNodesOf(deps, message.recipient)
  if (homes === undefined)
    return refusedOutcome(message, 'unknown-name', 'This name is not registered.')
  let cancelTimeout = () => {}
  const timeout = new Promise<RelayOutcome>((resolve) => {
    cancelTimeout = deps.timers.after(proxyTimeoutMs, () =>
      resolve(refusedOutcome(message, 'not-ready', 'The home node is slow to answer.')),
    )
  })
  const nodes = filterConnected(deps, homes).filter((node) => node !== from)
  return Promise.race([timeout, tryHomeNodes(deps, nodes, message)]).finally(cancelTimeout)
}

async function tryHomeNodes(
  { relay }: ProxyParts,
  nodes: readonly NodeId[],
  message: RelayedMessage,
): Promise<RelayOutcome> {
  const proxied = { ...message, carried: true }
  let outcome = refusedOutcome(
    message,
    'not-home',
    'This node is not connected to a home node of the name.',
  )
  for (const node of nodes) {
    outcome = await relay(node, proxied).catch(() =>
      refusedOutcome(message, 'not-ready', 'The home node did not answer.'),
    )
    if (outcome.refusal === undefined) return outcome
  }
  return outcome
}

function refusedOutcome(
  { recipient, messageId }: RelayedMessage,
  code: RefusalCode,
  sentence: string,
): RelayOutcome {
  const retry = code === 'not-ready'
  return { recipient, messageId, refusal: { code, sentence, retry, retryAfterMs: 0 } }
}
