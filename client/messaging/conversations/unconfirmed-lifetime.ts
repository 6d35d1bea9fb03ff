/**
 * Tracks whether this device may have missed a change of a group's lifetime. Until a member who may set it has stated it,
 * each message gets the lifetime that it states. An outdated setting would delete it too early, or keep it too long.
 */

import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/** This includes a group without admins, because the commits that we have missed may turn them on. */
export function doubtLifetime(transaction: Transaction, { conversation }: GroupRow): void {
  const row = transaction.find('conversations', conversation)
  if (row?.kind === 'group')
    transaction.put('conversations', { ...row, isLifetimeUnconfirmed: true })
}

export function confirmLifetime(transaction: Transaction, key: string): void {
  const stored = transaction.find('conversations', key)
  if (!stored?.isLifetimeUnconfirmed) return
  const { isLifetimeUnconfirmed: _, ...row } = stored
  transaction.put('conversations', row)
}
