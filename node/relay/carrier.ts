/**
 * Proxies a message to a home node that the relaying node cannot reach, since mirrors connect to members but not to
 * each other. Nothing is stored here. A message is proxied at most once, and is marked as `carried` on the wire.
 */
import type { NodeId, Timers } from '../../cluster/ports.js'
import type { RefusalCode } from '../../proto/errors.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import { connected, homesOf, type NextHopParts } from './next-hops.js'

/**
 * The timeout for proxying a message. It is shorter than the time after which the relaying node gives up on a silent
 * peer.
 */
const carryMs = 20_000

export interface CarrierParts extends Pick<NextHopParts, 'names' | 'peers'> {
  readonly timers: Timers
  readonly relay: (to: NodeId, message: RelayedMessage) => Promise<RelayOutcome>
}

/**
 * Forwards a message to its recipient's connected home nodes, one after the other.
 * @param from The node that relayed the message. It is never sent back there.
 * @returns The outcome of the first home node that accepts the message, or else the last refusal.
 * @throws StoreFault
 */
export async function carry(
  parts: CarrierParts,
  from: NodeId,
  message: RelayedMessage,
): Promise<RelayOutcome> {
  const homes = homesOf(parts, message.recipient)
  if (homes === undefined) return refused(message, 'unknown-name', 'This name is not registered.')
  let callOff = () => {}
  const late = new Promise<RelayOutcome>((resolve) => {
    callOff = parts.timers.after(carryMs, () =>
      resolve(refused(message, 'not-ready', 'The home node is slow to answer.')),
    )
  })
  const nodes = connected(parts, homes).filter((node) => node !== from)
  return Promise.race([late, carryTo(parts, nodes, message)]).finally(callOff)
}

async function carryTo(
  { relay }: CarrierParts,
  nodes: readonly NodeId[],
  message: RelayedMessage,
): Promise<RelayOutcome> {
  const carried = { ...message, carried: true }
  let outcome = refused(
    message,
    'not-home',
    'This node is not connected to a home node of the name.',
  )
  for (const node of nodes) {
    outcome = await relay(node, carried).catch(() =>
      refused(message, 'not-ready', 'The home node did not answer.'),
    )
    if (outcome.refusal === undefined) return outcome
  }
  return outcome
}

function refused(
  { recipient, messageId }: RelayedMessage,
  code: RefusalCode,
  sentence: string,
): RelayOutcome {
  const retry = code === 'not-ready'
  return { recipient, messageId, refusal: { code, sentence, retry, retryAfterMs: 0 } }
}
