/**
 * Detects that this device was offline for so long that commits may have expired in its mailbox. It cannot know then
 * whether a group has moved on, so all its groups are resynced (`stale-groups.ts`).
 */
import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { dayMs } from '../../../../proto/basics/days.js'
import { joinedUnreplacedGroups } from '../../membership/pending-changes.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { absenceClockSkewMsMax, absenceRecordIntervalMs } from '../../runtime/timings.js'
import type { HomeNodeRow } from '../../store/rows/queue-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { probeAfterAbsence, probeAfterSignOfLoss } from '../../streams/gap-requests.js'
import { deleteObsoleteEpochs } from '../commits/retained-epochs.js'
import { groupsLeftSince } from '../leave-notes.js'
import { startResync } from './stale-groups.js'

/** The key of the row that stands for all home nodes, for the time before reads were recorded per node. */
export const anyHomeNodeKey = ''

/**
 * Initializes the time of the last mailbox read. Older clients did not record it, so the arrival of the newest message
 * stands in for it.
 */
export async function initializeLastRead(deps: MessengerDeps): Promise<void> {
  const { transactions, timeMs } = deps
  if (transactions.list('homeNodes').length > 0) return
  const arrivals = [0]
  for (const { key } of transactions.list('conversations')) {
    const [newest] = await transactions.page(key, Number.MAX_SAFE_INTEGER, 1)
    arrivals.push(newest?.arrivedAtMs ?? 0)
  }
  const newestMs = Math.max(...arrivals)
  const readAtMs = newestMs === 0 ? timeMs() : newestMs
  await transactions.step(async (transaction) => {
    transaction.put('homeNodes', { key: anyHomeNodeKey, readAtMs })
  })
}

/**
 * Returns the time from the latest of `timesMs` to `atMs`. Times far in the future are ignored, because they were
 * recorded while the clock was wrong.
 */
function msSinceLatestTime(atMs: number, timesMs: readonly number[]): number {
  return atMs - Math.max(0, ...timesMs.filter((timeMs) => timeMs <= atMs + absenceClockSkewMsMax))
}

/**
 * Asks all chats for the envelopes that may wait at a silent home node, once for each outage. A node that fell silent while
 * this device was online holds none, unless only this device cannot reach it. That is assumed after a day.
 * @param previous The row of the node that has just been read, from before that read.
 */
function probeForSilentNodes(
  deps: MessengerDeps,
  transaction: Transaction,
  previous: HomeNodeRow | undefined,
): void {
  if (previous === undefined) return
  const silent = transaction.list('homeNodes').filter(({ key, readAtMs, probedForReadAtMs }) => {
    if ([anyHomeNodeKey, previous.key].includes(key) || probedForReadAtMs === readAtMs) return false
    const hasMissedPause = (previous.resumedAtMs ?? 0) - readAtMs > absenceRecordIntervalMs
    return hasMissedPause || previous.readAtMs - readAtMs > dayMs
  })
  if (silent.length === 0) return
  for (const row of silent)
    transaction.put('homeNodes', { ...row, probedForReadAtMs: row.readAtMs })
  for (const { key } of transaction.list('streams')) probeAfterSignOfLoss(deps, transaction, key)
}

/**
 * Records that the mailbox at a home node has been read completely, and starts a resync after a long absence. An
 * absence counts only if the node's clock and ours both show it, because either may be wrong.
 * @param atMs The time of the read, by the node's clock.
 */
export async function recordMailboxRead(
  deps: MessengerDeps,
  node: Uint8Array,
  atMs: number,
  emptiedAtMs?: number,
): Promise<void> {
  const recordedAgoMs =
    atMs - (deps.transactions.find('homeNodes', bytesToHex(node))?.readAtMs ?? 0)
  if (recordedAgoMs >= 0 && recordedAgoMs < absenceRecordIntervalMs) return
  await deps.transactions.step(async (transaction) => {
    // The last read at any home node counts, because a device that was away has read none of them.
    const reads = transaction.list('homeNodes')
    const readAtOwnMs = deps.clock.nowMs()
    const key = bytesToHex(node)
    const previous = transaction.find('homeNodes', key)
    const isResumed = recordedAgoMs > 2 * absenceRecordIntervalMs
    const home = {
      ...previous,
      key,
      readAtMs: atMs,
      readAtOwnMs,
      ...(emptiedAtMs !== undefined && { emptiedAtMs }),
      ...(isResumed && { resumedAtMs: atMs }),
    }
    transaction.put('homeNodes', home)
    deleteObsoleteEpochs(deps, transaction)
    if (reads.length === 0) return
    probeForSilentNodes(deps, transaction, previous)
    const byNodes = reads.map((read) => read.readAtMs)
    const byUs = reads.map((read) => read.readAtOwnMs ?? read.readAtMs)
    const awayMs = Math.min(msSinceLatestTime(atMs, byNodes), msSinceLatestTime(readAtOwnMs, byUs))
    if (awayMs <= deps.timings.awayMs) return
    const sinceMs = Math.min(atMs, deps.timeMs())
    const absentSinceMs = sinceMs - awayMs
    transaction.put('homeNodes', { ...home, returnedAtMs: sinceMs, absentSinceMs })
    probeAfterAbsence(deps, transaction, absentSinceMs)
    // A leave note that was written during the absence may be unreadable for the others.
    const groups = [
      ...joinedUnreplacedGroups(transaction),
      ...groupsLeftSince(transaction, absentSinceMs),
    ]
    for (const group of groups)
      startResync(deps, transaction, group.key, sinceMs, { isAfterAbsence: true })
  })
}
