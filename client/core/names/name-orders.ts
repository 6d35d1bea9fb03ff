/** Verifies and remembers the orders that nodes return with a lookup. */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { supersedes } from '../../../proto/orders/header.js'
import { openNameOrder } from '../../../proto/orders/proof.js'
import type { Context } from '../context.js'
import { type Deadline, narrowDeadline } from '../deadlines.js'
import { ClientError, misbehaviour } from '../errors.js'
import type { IntroducedNode } from '../nodes/verified-answers.js'
import { type NameOrder, recoveryFieldOf } from './known-suspensions.js'

/**
 * Verifies the proof that a node has returned about a name. The manifests up to the node's epoch must be known.
 * @throws ClientError `misbehaviour` (order)
 */
export function verifyNameOrder(
  { federation }: Context,
  name: string,
  proof: Uint8Array,
  node: string,
): NameOrder {
  try {
    const { chain, signatures } = federation
    return { ...openNameOrder(proof, name, chain, signatures), ...recoveryFieldOf(chain) }
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    throw misbehaviour(node, 'order', error.message, error)
  }
}

/**
 * Remembers the order from a single node. A new suspension is first checked at a second node, because the first one may
 * be replaying an order that was lifted before this client ever heard of it.
 * @param deadline The first node's deadline. Only the caller's absolute limit and signal apply to the second check,
 *   because the first node could use up its own share by answering late.
 * @param fetchOrder Returns another node's verified order about the same name.
 */
export async function rememberOrderFromNode(
  context: Context,
  order: NameOrder | undefined,
  node: IntroducedNode,
  deadline: Deadline,
  fetchOrder: (other: IntroducedNode, share: Deadline) => Promise<NameOrder | undefined>,
): Promise<void> {
  const { suspensions, federation } = context
  if (order === undefined || !suspensions.isNew(order)) return
  if (order.kind === 'lift') return suspensions.remember([order])
  const confirm = async (other: IntroducedNode, share: Deadline) => {
    const canConfirm =
      other.supportsOrders && !equalBytes(other.presence.nodeKey, node.presence.nodeKey)
    const theirs = canConfirm ? await fetchOrder(other, share) : undefined
    if (theirs && !supersedes(order, theirs)) return theirs
    throw new ClientError('outdated', 'This node lacks the order.', { node: other.address })
  }
  const ownDeadline = narrowDeadline({ ...deadline, allowances: [] }, 2 * federation.nodeShareMs)
  const second = await federation
    .inRandomOrder()
    .withNodeFailover(ownDeadline, confirm, [node.address])
    .catch((error: unknown) => {
      // The first proof is valid all the same, and later lookups ask other members.
      if (!(error instanceof ClientError)) throw error
      return undefined
    })
  await suspensions.remember([order, second])
}
