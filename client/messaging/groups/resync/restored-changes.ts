/** Keeps a device that was restored from a copy from repeating the changes that waited in it. They may have been undone since. */

import { isLeafUpdateChange, pendingChangesOf } from '../../membership/pending-changes.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import type { GroupChangeRow, GroupRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'

/** Returns the pending invitations, removals and role changes that a user has asked for before this run. */
function changesOfEarlierRuns(
  { clock, timeMs, openedAtMs }: MessengerDeps,
  reading: RowReader,
  { key, removals = [] }: GroupRow,
): GroupChangeRow[] {
  const runStartMs = timeMs() - (clock.elapsedMs() - openedAtMs)
  return pendingChangesOf(reading, key).filter(({ want, name, deviceKey, queuedAtMs = 0 }) => {
    if (deviceKey !== undefined || isLeafUpdateChange({ want }) || want === 'succeed') return false
    // A removal is dated by its announcement, because an overdue one is queued anew.
    const announcedAtMs = removals.findLast((one) => one.name === name)?.atMs ?? Infinity
    return (want === 'remove' ? announcedAtMs : queuedAtMs) < runStartMs
  })
}

/** Drops those changes with a warning, because this device has made a commit that it does not remember. */
export function dropRestoredChanges(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  const group = transaction.find('groups', key)
  if (group === undefined) return
  const changes = changesOfEarlierRuns(deps, transaction, group)
  if (changes.length === 0) return
  for (const change of changes) transaction.remove('pendingChanges', change.key)
  const list = changes.map(({ want, name }) => `${want} '${name}'`).join(', ')
  transaction.emitAfterCommit({
    kind: 'warning',
    code: 'given-up',
    sentence: `This device was restored from a copy, so it has dropped these waiting changes: ${list}. Repeat those that are still needed.`,
    conversation: group.conversation,
  })
}
