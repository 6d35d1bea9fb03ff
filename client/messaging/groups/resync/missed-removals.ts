/**
 * Keeps a removed member from changing a group through a device that has missed the removal. Such a device still reads the old
 * epoch, would accept the change, and would pass it on. So changes wait until the device has read the log.
 */

import { isBackAfterAbsence } from '../../conversations/unconfirmed-lifetime.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { removalGraceMs } from '../../runtime/timings.js'
import { reachedMailboxes } from '../../store/group-records.js'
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
  if (!group?.upkeep || group.conversation.startsWith('@')) return false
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

function rowsWaitingForLog(reading: RowReader, key: string): WaitingRow[] {
  return reading.list('waiting').filter(({ group, why }) => group === key && why === 'unread-log')
}
