/**
 * Identifies the slot of a group's next commit at the sequencer. The id is new in each epoch and only members can
 * derive it, so the node cannot tell which commits belong to the same group.
 */
import { orderGroupBytes } from '../../../proto/limits.js'
import type { CommitOrder } from '../../../proto/requests/messages.js'
import type { DeviceMlsEngine } from './engine.js'
import { exportEpochSecret } from './epoch-key.js'
import { type MlsGroupHandle, requireUnspentState } from './group.js'
import { lacksSecretOrders } from './leaf-capabilities.js'

const label = 'rookery order'

/**
 * Returns the slot for the next commit. Two commits for one epoch must compete for the same slot. So while any device's
 * client lacks support for secret ids, all members use the group's id and the number of the epoch instead.
 */
export async function nextCommitOrder(
  engine: DeviceMlsEngine,
  group: MlsGroupHandle,
): Promise<CommitOrder> {
  const { ratchetTree, groupContext } = requireUnspentState(group)
  const allSupportSecretIds = ratchetTree.every(
    (node) => node?.nodeType !== 'leaf' || !lacksSecretOrders(node.leaf),
  )
  if (!allSupportSecretIds)
    return { group: groupContext.groupId, epoch: Number(groupContext.epoch) }
  return { group: await exportEpochSecret(engine, group, label, orderGroupBytes), epoch: 0 }
}
