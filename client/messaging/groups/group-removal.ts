/** Removes an MLS group that this device has left or replaced. */

import { dropUnsettledCommitRows } from '../membership/group-states.js'
import { dropPendingChanges } from '../membership/pending-changes.js'
import type { Transaction } from '../store/transactions.js'
import { endStreams } from '../streams/streams.js'

/** Removes all rows of an MLS group. The history of its conversation stays. */
export function removeMlsGroupRows(transaction: Transaction, key: string): void {
  const group = transaction.find('groups', key)
  for (const table of ['groups', 'states'] as const) transaction.remove(table, key)
  // The keys of retained epochs are in the group's partition.
  transaction.removeBelowPosition('states', key, Number.MAX_SAFE_INTEGER)
  dropUnsettledCommitRows(transaction, key)
  dropPendingChanges(transaction, key)
  for (const row of transaction.list('waiting'))
    if (row.group === key) transaction.remove('waiting', row.key)
  transaction.remove('resyncs', key)
  for (const row of transaction.list('groupRecords'))
    if (row.shelf === key) transaction.remove('groupRecords', row.key)
  if (
    group &&
    !transaction.list('groups').some((other) => other.conversation === group.conversation)
  ) {
    const own = group.members.find(({ leafIndex }) => leafIndex === group.ownLeaf)
    endStreams(transaction, group.conversation, own?.deviceKey)
  }
  const conversation = group && transaction.find('conversations', group.conversation)
  if (conversation === undefined) return
  const groups = conversation.groups.filter((one) => one !== key)
  transaction.put('conversations', { ...conversation, groups })
}
