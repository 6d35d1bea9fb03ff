/**
 * Replaces this device's leaf key in its groups by an empty commit (RFC 9750). The first update follows the Welcome, because the
 * leaf key came from a key package whose secret may still be on disk. Further updates are due within a month.
 *
 * A monthly update waits for the next message or receipt of another member. A member who is away for longer than its mailbox
 * keeps the commit has to rejoin, and can read nothing new until then, so a silent conversation is left as it is.
 */
import type { Member } from '../../mls/group.js'
import { writingGroup } from '../records/group-states.js'
import { putChange } from '../records/pending-changes.js'
import { dueWithin, type MessengerParts } from '../state/messenger-parts.js'
import { drawnBelow, randomDelayMs } from '../state/timings.js'
import type { WorkQueue } from '../state/work-queues.js'
import type { GroupRow } from '../storage/message-store.js'
import type { Reading, Transaction } from '../storage/transactions.js'
import { isUpToDate } from './absence.js'

type Schedule = NonNullable<GroupRow['leafUpdate']>

const minuteMs = 60_000
const dayMs = 86_400_000
/** The first messages of a conversation arrive in this time, so that they do not cross a commit. */
const firstDelayMs = 5 * minuteMs
/** Every member fetches and confirms each commit, so the members of a new group spread theirs over this time per device. */
const spreadPerDeviceMs = 10 * minuteMs
/** Together with the day that a short-lived program may wait, this stays below a month. */
const intervalMsMin = 21 * dayMs
const intervalMsMax = 28 * dayMs

/** Returns the schedule for a group of so many devices that this device has just joined. */
export function firstLeafUpdate({ clock, random }: MessengerParts, devices: number): Schedule {
  const delayMs = firstDelayMs + drawnBelow(devices * spreadPerDeviceMs, random)
  return { dueAtMs: clock.nowMs() + delayMs, isReady: true }
}

function nextLeafUpdate({ clock, random }: MessengerParts): Schedule {
  const delayMs = intervalMsMin + drawnBelow(intervalMsMax - intervalMsMin, random)
  return { dueAtMs: clock.nowMs() + delayMs, isReady: false }
}

/**
 * Releases an update that is due, since `sender` has just written in the group. Starts the schedule of a group that this device
 * has created, or has joined with an older client.
 */
export function releaseLeafUpdate(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  sender: Member,
): void {
  const { clock, timings, random } = parts
  const group = transaction.find('groups', key)
  if (group === undefined || sender.name === parts.name) return
  const { leafUpdate } = group
  if (leafUpdate === undefined) {
    transaction.put('groups', { ...group, leafUpdate: nextLeafUpdate(parts) })
  } else if (!leafUpdate.isReady && dueAtMsOf(parts, leafUpdate) <= clock.nowMs()) {
    // The commit waits like a receipt, so that nodes do not see one mailbox answer another.
    const dueAtMs = clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
    transaction.put('groups', { ...group, leafUpdate: { dueAtMs, isReady: true } })
  }
}

export function dueLeafUpdates(parts: MessengerParts): WorkQueue[] {
  const { transactions, timings, clock } = parts
  if (!parts.homes().some(({ state }) => state === 'live')) return []
  // Commits of others may still wait in the mailbox.
  const readAtMs = isUpToDate(parts) ? 0 : clock.nowMs() + timings.repeatFromMs
  return transactions.list('groups').flatMap((group) => {
    if (!group.leafUpdate?.isReady || !mayUpdate(transactions, group)) return []
    const dueAtMs = dueAtMsOf(parts, group.leafUpdate) + timings.loginPatienceMs
    return [{ queue: group.key, dueAtMs: Math.max(readAtMs, dueAtMs) }]
  })
}

/** Hands the update to `own-commits.ts`, and schedules the next one. */
export async function runLeafUpdate(parts: MessengerParts, key: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const group = transaction.find('groups', key)
    if (group === undefined || !mayUpdate(transaction, group)) return
    putChange(parts, transaction, key, { want: 'refresh', name: parts.name })
    transaction.put('groups', { ...group, leafUpdate: nextLeafUpdate(parts) })
  })
}

function dueAtMsOf(parts: MessengerParts, { dueAtMs }: Schedule): number {
  return dueWithin(parts, dueAtMs, intervalMsMax)
}

/** A commit shows that the device is online, so it is never made for a request or for a blocked name. */
function mayUpdate(reading: Reading, group: GroupRow): boolean {
  const conversation = reading.find('conversations', group.conversation)
  if (conversation?.standing !== 'open' || conversation.successor !== undefined) return false
  // The user may not have accepted it on the other device, and this one has not shown itself yet.
  if (conversation.isAssumed && group.encrypted === 0) return false
  const peer = conversation.kind === 'pair' ? conversation.key.slice(1) : undefined
  if (peer !== undefined && reading.find('contacts', peer)?.isBlocked) return false
  if (reading.find('doubts', group.key) !== undefined) return false
  if (writingGroup(reading, conversation)?.key !== group.key) return false
  // A commit that only adds members would count as the update, although it keeps the leaf key.
  return !reading.list('wishes').some((change) => change.group === group.key)
}
