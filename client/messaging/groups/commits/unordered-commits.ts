/**
 * Lets a member who may not move a group add a waiting device or an invited name although the sequencer is gone. The member applies its commit
 * without a slot. Like every receiver, it submits the commit later, and rolls back if another one holds the slot.
 */
import { ownTurnIndex } from '../../membership/pending-changes.js'
import { unprovenCommitsMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { adminMoveTimeoutMs } from '../../runtime/timings.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { isUnconfirmedAfterAbsence } from '../resync/unconfirmed-absence.js'

/** Lets our next commit go without a slot, if a device has waited long enough for an admin's move. Returns whether it has. */
export function bypassSequencer(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): boolean {
  const { key, epoch } = group
  if (transaction.find('groups', key)?.epoch !== epoch) return false
  if (isUnconfirmedAfterAbsence(transaction, key) || !hasOverdueDevice(deps, transaction, group))
    return false
  const pending = transaction.find('pendings', key)
  if (pending !== undefined) {
    transaction.put('pendings', { ...pending, isUnordered: true, dueAtMs: 0 })
    return true
  }
  const unproven = transaction.find('unproven', key)
  if (unproven === undefined || unproven.bypassedEpoch === epoch) return false
  if ((unproven.later?.length ?? 0) + 1 >= unprovenCommitsMax) return false
  transaction.put('unproven', { ...unproven, bypassedEpoch: epoch })
  return true
}

function hasOverdueDevice(deps: MessengerDeps, transaction: Transaction, group: GroupRow): boolean {
  return transaction.list('wishes').some((change) => {
    const { want, name, request, dueAtMs } = change
    if (change.group !== group.key || !(want === 'add' || request)) return false
    const turnMs = ownTurnIndex(group, name, []) * deps.timings.catchUpMs
    return deps.clock.nowMs() - dueAtMs > adminMoveTimeoutMs + turnMs
  })
}
