/**
 * Keeps the commit that waited for the sequencer when a successor replaced its group. A delayed request can still win the slot.
 * Returning members then follow that commit, and its author must too, or it could not supply what they have missed.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { loadMlsState } from '../membership/group-states.js'
import { decodeGroup, encodeGroup } from '../mls/group.js'
import { withPastEpochsOf } from '../mls/past-epochs.js'
import { type MessengerDeps, retryAtMs } from '../runtime/messenger-deps.js'
import { abandonedCommits } from '../store/group-records.js'
import type { Transaction } from '../store/transactions.js'

/** The record has no Welcome, because newcomers join the successor, and no keys of earlier messages. */
export function keepAbandonedCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  const row = transaction.find('pendingCommits', key)
  if (row === undefined) return
  const { welcome: _welcome, stateBefore: _state, silentSinceMs: _silence, ...pending } = row
  const next = encodeGroup(withPastEpochsOf(decodeGroup(deps.engine, row.next), undefined))
  abandonedCommits.put(transaction, key, {
    atMs: deps.timeMs(),
    pending: { ...pending, next, attempts: 0 },
  })
}

/** Makes the abandoned commit pending again if it is `winner`, and returns whether it is. */
export async function resumeAbandonedCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  winner: Uint8Array,
): Promise<boolean> {
  const { pending } = abandonedCommits.find(transaction, key) ?? {}
  if (pending === undefined || !equalBytes(pending.commit, winner)) return false
  const current = await loadMlsState(deps, transaction, key)
  const next = encodeGroup(withPastEpochsOf(decodeGroup(deps.engine, pending.next), current))
  // A replaced group drops a pending commit after one failed claim, so the record stays until its epoch ends.
  const attempts = pending.attempts + 1
  abandonedCommits.put(transaction, key, { atMs: deps.timeMs(), pending: { ...pending, attempts } })
  transaction.put('pendingCommits', { ...pending, next, dueAtMs: retryAtMs(deps, attempts) })
  return true
}
