/** Dates messages in a way on which all our devices agree, so that they delete or archive the same ones. */

import { mlsGroupRowKeysOf } from '../membership/group-states.js'
import { mayHaveMissedBeforeMs } from '../membership/own-absence.js'
import { historyPageMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import {
  deletionClockToleranceMs,
  deletionFetchDelayMs,
  deletionLateMsMax,
} from '../runtime/timings.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { positionsPerMs } from './message-positions.js'

/**
 * Returns a time for the message on which all our devices agree. Our own messages use their send time, because their
 * copies reach our other devices late.
 */
export function messageTimeMs({ direction, sentAtMs, arrivedAtMs }: HistoryRow): number {
  return direction === 'out' ? sentAtMs : arrivedAtMs
}

/**
 * Whether the original of an edit, which this device lacks, was deleted with its conversation. Otherwise the edit may have
 * overtaken an original that has arrived too late for the deletion.
 */
export function wasMissedOriginalDeleted(
  deps: MessengerDeps,
  reading: RowReader,
  { deletedUntilMs = -1 }: ConversationRow,
  sentAtMs: number,
): boolean {
  return (
    sentAtMs <= deletedUntilMs &&
    sentAtMs < Math.max(mayHaveMissedBeforeMs(deps, reading), deps.timeMs() - deletionLateMsMax)
  )
}

/**
 * Returns the time up to which our other devices delete or archive the conversation. It is the time of the last message here, or
 * later if those devices cannot have a message that this one lacks.
 */
export async function knownUntilMs(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<number> {
  const last = await transaction.readNewestHistory(key)
  // A message that arrived late is sorted by its send time, so it may not be on the last page.
  const all = [...last, ...(await rowsPossiblyArrivedAfter(deps, transaction, key))]
  const times = all.flatMap((row) => (row.kind === 'text' ? [messageTimeMs(row)] : []))
  if (times.length === 0) return deps.timeMs()
  const lastMs = times.reduce((latest, atMs) => Math.max(latest, atMs), 0)
  const isRead = deps
    .homes()
    .some(({ state, readAtMs }) => state === 'live' && readAtMs !== undefined)
  const groups = mlsGroupRowKeysOf(transaction, key)
  const isWaiting = transaction.list('waiting').some(({ group }) => groups.includes(group))
  if (!isRead || isWaiting) return lastMs
  // The cutoff extends towards the present, because messages that have expired here may still exist on another device.
  const nowMs = deps.timeMs()
  return Math.max(
    lastMs,
    Math.min(lastMs + deletionClockToleranceMs, nowMs),
    nowMs - deletionFetchDelayMs,
  )
}

/**
 * Returns the rows from `deletionLateMsMax` before `untilMs` onwards, newest first. No older row can have arrived after
 * `untilMs`.
 */
export async function rowsPossiblyArrivedAfter(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  untilMs = Number.POSITIVE_INFINITY,
): Promise<HistoryRow[]> {
  const from = recentStartPosition(deps, untilMs)
  const rows: HistoryRow[] = []
  let before = Number.MAX_SAFE_INTEGER
  for (let count = historyPageMax; count === historyPageMax && before > from;) {
    const page = await transaction.readHistoryPage(key, before, historyPageMax)
    rows.push(...page.filter(({ place = 0 }) => place >= from))
    before = page.at(-1)?.place ?? 0
    count = page.length
  }
  return rows
}

/** Returns the history position at which the range of `rowsPossiblyArrivedAfter` begins. */
export function recentStartPosition({ timeMs }: MessengerDeps, untilMs: number): number {
  return Math.max(0, Math.floor(Math.min(timeMs(), untilMs) - deletionLateMsMax)) * positionsPerMs
}
