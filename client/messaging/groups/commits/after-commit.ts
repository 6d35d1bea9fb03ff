/** The steps that every commit causes, whether it is ours or another member's, and however it has arrived. */
import { describeGroup, type MlsGroupHandle } from '../../mls/group.js'
import { nextCommitOrder } from '../../mls/order.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { lastSlots } from '../../store/group-records.js'
import type { Transaction } from '../../store/transactions.js'
import { loadMlsState } from '../group-states.js'
import { retainDroppedEpochs } from './retained-epochs.js'

/** Keeps the keys and the slot that the group's stored state has and `next` lacks. Call it before saving `next`. */
export async function closeEpoch(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  next: MlsGroupHandle,
): Promise<void> {
  const stored = await loadMlsState(deps, transaction, key)
  retainDroppedEpochs(deps, transaction, key, stored, next)
  const { epoch } = describeGroup(next)
  // After a rollback, the stored state belongs to the branch that has lost.
  if (describeGroup(stored).epoch !== epoch - 1) return lastSlots.remove(transaction, key)
  const order = await nextCommitOrder(deps.engine, stored)
  lastSlots.put(transaction, key, { epoch, order, atMs: deps.timeMs() })
}
