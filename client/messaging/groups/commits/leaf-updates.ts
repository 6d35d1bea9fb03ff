/**
 * Replaces this device's leaf by an empty commit, as RFC 9750 recommends. The first update follows the Welcome, because
 * the leaf key came from a key package whose secret may still be on disk. Further updates follow within a month, if
 * another name has sent anything since the last one. A new leaf also announces the capabilities of this client.
 *
 * `../resync/commit-log.ts` helps members who were away for longer than their mailboxes kept the commit.
 */

import { activeGroupOf, loadMlsState } from '../../membership/group-states.js'
import {
  joinedUnreplacedGroups,
  pendingChangesOf,
  queueGroupChange,
} from '../../membership/pending-changes.js'
import { supportsStreams } from '../../mls/leaf-capabilities.js'
import { clampDueTime, type MessengerDeps } from '../../runtime/messenger-deps.js'
import {
  leafUpdateFirstDelayMs,
  leafUpdateIntervalMsMax,
  leafUpdateIntervalMsMin,
  leafUpdateSpreadPerDeviceMs,
  randomBelow,
  randomDelayMs,
} from '../../runtime/timings.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { updateReaders } from '../../streams/readers.js'
import { hasMessagesAboutToBeRead, isUpToDate } from '../resync/fetch-progress.js'

type Schedule = NonNullable<GroupRow['leafUpdate']>

const dayMs = 86_400_000

/**
 * Returns the schedule of the first update in a group that this device has just joined. `devices` is the size of the
 * group.
 */
export function firstLeafUpdate({ clock, random }: MessengerDeps, devices: number): Schedule {
  const delayMs =
    leafUpdateFirstDelayMs + randomBelow(devices * leafUpdateSpreadPerDeviceMs, random)
  return { dueAtMs: clock.nowMs() + delayMs, isReady: true }
}

/** Returns the schedule of the next update, for a leaf that has just been replaced. */
export function nextLeafUpdate({ clock, random }: MessengerDeps): Schedule {
  const delayMs =
    leafUpdateIntervalMsMin + randomBelow(leafUpdateIntervalMsMax - leafUpdateIntervalMsMin, random)
  return { dueAtMs: clock.nowMs() + delayMs, isReady: false }
}

/** Schedules an update in each group that has none scheduled. A leaf that an older client created is replaced soon. */
export async function scheduleLeafUpdates(
  deps: MessengerDeps,
  transaction: Transaction,
): Promise<void> {
  const { clock, timings, random } = deps
  for (const group of joinedUnreplacedGroups(transaction)) {
    // Earlier versions have stored no streams.
    if (group.leafUpdate && transaction.find('streams', group.conversation)) continue
    const state = await loadMlsState(deps, transaction, group.key)
    updateReaders(deps, transaction, group, state)
    const leafUpdate = supportsStreams(state, group.ownLeaf)
      ? (group.leafUpdate ?? nextLeafUpdate(deps))
      : { dueAtMs: clock.nowMs() + randomBelow(timings.renewalSpreadMs, random), isReady: true }
    transaction.put('groups', { ...group, leafUpdate })
  }
}

/** Allows the next update, since another name has sent something in the group. */
export function releaseLeafUpdate(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  const { clock, timings, random } = deps
  const group = transaction.find('groups', key)
  if (group === undefined || group.leafUpdate?.isReady) return
  // An overdue commit waits like a receipt, so that nodes do not see one mailbox answer another.
  const earliestMs = clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
  const dueAtMs = Math.max(earliestMs, (group.leafUpdate ?? nextLeafUpdate(deps)).dueAtMs)
  transaction.put('groups', { ...group, leafUpdate: { dueAtMs, isReady: true } })
}

export function leafUpdateDueTimes(deps: MessengerDeps): WorkQueue[] {
  const { transactions, timings, clock } = deps
  if (!deps.homes().some(({ state }) => state === 'live')) return []
  // Commits of others may still wait in the mailbox.
  const readAtMs = isUpToDate(deps) ? 0 : clock.nowMs() + timings.repeatFromMs
  return transactions.list('groups').flatMap((group) => {
    if (!group.leafUpdate?.isReady || !mayUpdateOwnLeaf(transactions, group)) return []
    const dueAtMs = clampDueTime(deps, group.leafUpdate.dueAtMs, leafUpdateIntervalMsMax)
    return [{ queue: group.key, dueAtMs: Math.max(readAtMs, dueAtMs + timings.loginPatienceMs) }]
  })
}

/** Hands the update to `own-commits.ts`. Its commit schedules the next one. An update that is given up is tried again after a day. */
export async function runLeafUpdate(deps: MessengerDeps, key: string): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const group = transaction.find('groups', key)
    if (group === undefined || !mayUpdateOwnLeaf(transaction, group)) return
    queueGroupChange(deps, transaction, key, { want: 'refresh', name: deps.name })
    const leafUpdate = { dueAtMs: deps.clock.nowMs() + dayMs, isReady: true }
    transaction.put('groups', { ...group, leafUpdate })
  })
}

/**
 * Whether this device may update its leaf now. A commit shows that the device is online, so none is made in a message
 * request or for a blocked name.
 */
function mayUpdateOwnLeaf(reading: RowReader, group: GroupRow): boolean {
  const conversation = reading.find('conversations', group.conversation)
  if (conversation?.standing !== 'open' || conversation.continuedIn !== undefined) return false
  // Only a successor that we have joined stops updates, because any member can name one that does not exist.
  if (reading.find('conversations', conversation.successor ?? '') !== undefined) return false
  // The user may not have accepted the conversation on the other device, and this device has not revealed itself in it
  // yet.
  if (conversation.isAssumed && group.encrypted === 0) return false
  const peer = conversation.kind === 'pair' ? conversation.key.slice(1) : undefined
  if (peer !== undefined && reading.find('contacts', peer)?.isBlocked) return false
  if (reading.find('resyncs', group.key) !== undefined) return false
  if (activeGroupOf(reading, conversation)?.key !== group.key) return false
  // A fetched message may be a commit. A sequencer that has missed it would give us its slot, and so fork the group.
  if (hasMessagesAboutToBeRead(reading, group.key)) return false
  // Another pending change goes first, because its commit may replace the leaf too.
  return pendingChangesOf(reading, group.key).length === 0
}
