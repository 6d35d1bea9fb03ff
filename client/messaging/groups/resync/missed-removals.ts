/**
 * Keeps a removed member from changing a group through a device that has missed the removal. Such a device still reads the old
 * epoch, would accept the change, and would pass it on. So changes wait until the device has read the log.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { markStoredMessages } from '../../contacts/late-removals.js'
import { hasKey, memberDevicesOf } from '../../membership/group-states.js'
import { absentSinceMs, isBackAfterAbsence } from '../../membership/own-absence.js'
import { recordRemovedDevices } from '../../membership/removed-senders.js'
import type { ReceivedCommit } from '../../mls/receive-commit.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { removalGraceMs } from '../../runtime/timings.js'
import { reachedMailboxes } from '../../store/group-records.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { WaitingRow } from '../../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { resyncStateOf } from './resync-state.js'

/** Aborts the handling of a message, which then waits. */
export class LogReadNeeded extends Error {}

/** Whether commits may have expired in our mailbox, and the log has yet to answer or to fail. */
export function mayHaveMissedRemoval(
  deps: MessengerDeps,
  reading: RowReader,
  key: string,
): boolean {
  const group = reading.find('groups', key)
  if (group === undefined || group.conversation.startsWith('@')) return false
  const { atMs = 0 } = reachedMailboxes.find(reading, key) ?? {}
  if (Math.abs(deps.timeMs() - atMs) < deps.timings.awayMs) return false
  // An absence starts a resync only after a mailbox has been read.
  return isBackAfterAbsence(deps, reading) || resyncStateOf(reading, key) === 'reading-log'
}

/** Whether a message or a commit would overtake a change that waits. */
export function mustWaitBehindChange(
  deps: MessengerDeps,
  reading: RowReader,
  key: string,
): boolean {
  return mayHaveMissedRemoval(deps, reading, key) && rowsWaitingForLog(reading, key).length > 0
}

/** Whether a commit is too old for a mailbox. If it is in ours nevertheless, its arrival says nothing. */
export function isExpiredCommit({ timeMs, timings }: MessengerDeps, madeAtMs = Infinity): boolean {
  return timeMs() - madeAtMs > timings.waitingMs
}

/** Returns when a commit from the sequencer reached our mailbox, if that copy is still waiting to be read. */
export function mailboxArrivalOf(
  reading: RowReader,
  commit: Uint8Array | undefined,
): number | undefined {
  const copies = reading
    .list('waiting')
    .filter(({ message }) => commit && equalBytes(message, commit))
  return copies.map(({ arrivedAtMs }) => arrivedAtMs).sort((a, b) => a - b)[0]
}

/** Whether a commit without a time is known to be recent: it is in a mailbox too, and is none of those that members resend. */
export function isCommitInMailbox(
  reading: RowReader,
  commit: Uint8Array | undefined,
  { summary: { added, removed } }: ReceivedCommit,
): boolean {
  return added.length + removed.length > 0 && mailboxArrivalOf(reading, commit) !== undefined
}

/**
 * Lets the waiting messages go before a commit from the log that is later than the first of them, and in the mailbox too.
 * @returns Whether the commit must wait for them.
 */
export function releaseEarlierMessages(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  madeAtMs = Infinity,
): boolean {
  const rows = rowsWaitingForLog(transaction, key)
  const hasEarlier = rows.some(({ arrivedAtMs }) => arrivedAtMs < madeAtMs + removalGraceMs)
  if (!hasEarlier || isExpiredCommit(deps, madeAtMs)) return false
  reachedMailboxes.put(transaction, key, { atMs: deps.timeMs() })
  for (const row of rows) transaction.put('waiting', { ...row, why: 'in-order', dueAtMs: 0 })
  return true
}

/**
 * Records when the devices that a commit removes have lost their rights, which is usually its arrival in our mailbox. After a
 * commit that we have missed, their messages since its stated time are marked. The committer may lie, so no new message is dropped.
 */
export async function recordRemovalsOfCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  after: GroupRow,
  { removed, madeAtMs = Infinity }: ReceivedCommit,
  { arrivedAtMs, isFromLog }: { arrivedAtMs: number; isFromLog: boolean | undefined },
): Promise<void> {
  const { key, conversation } = after
  const gone = removed.filter((one) => !hasKey(memberDevicesOf(after, one.name), one.deviceKey))
  const isExpired = isExpiredCommit(deps, madeAtMs)
  const isUndated = isExpired || (isFromLog && transaction.find('resyncs', key) !== undefined)
  const statedAtMs = Math.max(madeAtMs, absentSinceMs(deps, transaction))
  const isMissed = isExpired && statedAtMs < arrivedAtMs
  recordRemovedDevices(transaction, key, gone, arrivedAtMs, {
    ...(isUndated && { isUndated }),
    ...(isMissed && { statedAtMs }),
  })
  for (const { name, deviceKey } of isMissed ? gone : []) {
    const contact = transaction.find('contacts', name)
    if (contact)
      await markStoredMessages(transaction, conversation, contact, [deviceKey], statedAtMs)
  }
}

function rowsWaitingForLog(reading: RowReader, key: string): WaitingRow[] {
  return reading.list('waiting').filter(({ group, why }) => group === key && why === 'unread-log')
}
