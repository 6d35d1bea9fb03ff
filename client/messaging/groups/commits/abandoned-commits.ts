/**
 * Keeps the commit that waited for the sequencer when a resync began or a successor replaced its group. It may have won its
 * slot already, or a delayed request may still win it. The members then follow that commit, so its author must be able to.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { loadMlsState } from '../../membership/group-states.js'
import { decodeGroup, encodeGroup } from '../../mls/group.js'
import { withPastEpochsOf } from '../../mls/past-epochs.js'
import { type MessengerDeps, retryAtMs } from '../../runtime/messenger-deps.js'
import { abandonedCommits } from '../../store/group-records.js'
import type { PendingCommitRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'

/** Withdraws the pending commit, if any. Its record has no keys of earlier messages. */
export function abandonPendingCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { keepsWelcome }: { readonly keepsWelcome: boolean },
): void {
  const row = transaction.find('pendingCommits', key)
  if (row === undefined) return
  transaction.remove('pendingCommits', key)
  const { welcome, silentSinceMs: _silence, ...pending } = row
  const next = encodeGroup(withPastEpochsOf(decodeGroup(deps.engine, row.next), undefined))
  abandonedCommits.put(transaction, key, {
    atMs: deps.timeMs(),
    pending: { ...pending, next, attempts: 0, ...(keepsWelcome && welcome && { welcome }) },
  })
}

export function wasAbandoned(reading: RowReader, { key, commit }: PendingCommitRow): boolean {
  const { pending } = abandonedCommits.find(reading, key) ?? {}
  return pending !== undefined && equalBytes(pending.commit, commit)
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
