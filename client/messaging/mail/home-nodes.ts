/** Sends requests to a node that is identified by its key, at whatever mixnet address it currently has. */
import type { Context } from '../../core/context.js'
import type { Deadline } from '../../core/deadlines.js'
import { findNewAddress } from '../../core/nodes/discover-members.js'
import type { IntroducedNode } from '../../core/nodes/verified-answers.js'
import { isNodeUnresponsive } from '../../core/requests/failures.js'

/**
 * Runs an operation that a live node answers at once. The node's address is looked up if it is unknown, and once more
 * if there is no answer, since the node may have come back at another address.
 * @param among The number of nodes, including this one, that share the time until the deadline.
 * @throws ClientError `unreachable` if no address is known, and any error of the operation
 */
export async function withNodeByKey<T>(
  { federation }: Pick<Context, 'federation'>,
  nodeKey: Uint8Array,
  deadline: Deadline,
  among: number,
  operation: (node: IntroducedNode, deadline: Deadline) => Promise<T>,
): Promise<T> {
  const attempt = () => {
    const share = federation.quickRequestDeadline(federation.deadlineShareForNode(deadline, among))
    return federation.withMemberNode({ nodeKey }, share, operation)
  }
  const seek = () =>
    findNewAddress(federation, nodeKey, federation.deadlineShareForNode(deadline, among))
  if (federation.addressOf(nodeKey) === undefined) await seek()
  try {
    return await attempt()
  } catch (error) {
    if (!isNodeUnresponsive(error) || !(await seek())) throw error
    return attempt()
  }
}
