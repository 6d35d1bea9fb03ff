/**
 * Detects missed commits. A message of a later epoch suggests one, but its epoch is not authenticated: a former member
 * knows the group's id and can send any number. So after a false alarm, such messages start the next check only a day
 * later.
 */

import { readMessageHeader } from '../../mls/messages.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { falseAlarmPauseMs } from '../../runtime/timings.js'
import { falseAlarms } from '../../store/group-records.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { WaitingRow } from '../../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'

/** Whether a message has waited so long for its keys that we should look for them. */
function isKeyOverdue(
  { timeMs, timings }: MessengerDeps,
  reading: RowReader,
  row: WaitingRow,
): boolean {
  if (row.arrivedAtMs + timings.catchUpMs > timeMs()) return false
  const alarm = falseAlarms.find(reading, row.group)
  if (alarm === undefined) return true
  // A time in the future was written by a wrong clock.
  if (alarm.atMs > timeMs() + falseAlarmPauseMs) return true
  return row.arrivedAtMs > alarm.atMs && timeMs() >= alarm.atMs + falseAlarmPauseMs
}

/** Whether messages of a later epoch have come, and the commits that lead there are overdue. */
export function isMissingCommits(deps: MessengerDeps, reading: RowReader, key: string): boolean {
  const epoch = reading.find('groups', key)?.epoch ?? 0
  return reading
    .list('waiting')
    .filter((row) => row.group === key && row.why === 'future-epoch' && row.epoch > epoch)
    .some((row) => isKeyOverdue(deps, reading, row))
}

/**
 * Records that the messages of later epochs were a false alarm. Call it when the sequencer has shown no further commit
 * and a member has confirmed our state.
 */
export function recordFalseAlarm(deps: MessengerDeps, transaction: Transaction, key: string): void {
  if (!isMissingCommits(deps, transaction, key)) return
  falseAlarms.put(transaction, key, { atMs: deps.timeMs() })
}

/** Returns when the last commit arrived that a Welcome has skipped, apart from the Welcome's own, or 0. */
export function lastSkippedCommitAtMs(reading: RowReader, { key, epoch }: GroupRow): number {
  const commits = reading.list('waiting').filter((row) => {
    const header = row.group === key && row.epoch < epoch - 1 && readMessageHeader(row.message)
    return header && header.kind === 'private' && header.contentType === 'commit'
  })
  return Math.max(0, ...commits.map(({ arrivedAtMs }) => arrivedAtMs))
}
