/**
 * Handles removals that take effect before their commit. A commit needs the sequencer, which may be down for days. So
 * the member who removes a name also announces it in the group, and every client that receives the announcement stops
 * sending to that name.
 */

import { putNote } from '../conversations/history.js'
import { announcesRemovals } from '../mls/versions.js'
import { changesOfGroupMax } from '../runtime/limits.js'
import { dueWithin, type MessengerParts } from '../runtime/messenger-parts.js'
import { soonest, type WorkQueue } from '../runtime/work-queues.js'
import { type Addressing, queueContent } from '../send/outgoing-messages.js'
import type { GroupRow, RemovalPart } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { leavesOf, openGroup } from './group-states.js'
import { activeNames, currentGroupOf, isAwaited } from './membership.js'
import {
  forgetAdditionsOf,
  isRemovalQueued,
  livingGroups,
  othersBefore,
  putChange,
} from './pending-changes.js'
import { beRemoved } from './removals.js'

export interface Announcement {
  /** The name that is removed. */
  readonly name: string
  /** The member who removes it. */
  readonly by: string
  /** The epoch in which the announcement was encrypted. */
  readonly epoch: number
  readonly atMs: number
}

/** Records a removal that we or another member announced. This is the only place that accepts one. */
export async function acceptRemoval(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  { name, by, epoch, atMs }: Announcement,
): Promise<void> {
  const group = transaction.find('groups', key)
  if (group === undefined || group.conversation.startsWith('@')) return
  const active = activeNames(group)
  if (name === by || !active.includes(by)) return
  const successor = transaction.find('groups', currentGroupOf(transaction, key))
  if (successor !== undefined && successor.key !== key) {
    // The announcing member did not know of the successor group yet, so the removal applies there too.
    await acceptRemoval(parts, transaction, successor.key, {
      name,
      by,
      epoch: successor.epoch,
      atMs,
    })
  }
  if (name === parts.name) {
    if (epoch === group.epoch) await beRemoved(parts, transaction, group, by)
    return
  }
  if (isAwaited(group, name)) {
    const awaited = (group.awaited ?? []).filter((one) => one !== name)
    transaction.put('groups', { ...group, awaited })
    // A commit that may have reached the sequencer cannot be withdrawn.
    const isBeingAdded = transaction.find('pendings', key)?.added.some((one) => one.name === name)
    if (isBeingAdded) putChange(parts, transaction, key, { want: 'remove', name })
  } else {
    // A late announcement could hit a name that was removed and invited again since. Its sender repeats it in each new epoch.
    if (epoch !== group.epoch || !active.includes(name)) return
    const turnMs = othersBefore(group, '', leavesOf(group, name)) * parts.timings.turnMs
    const dueAtMs = parts.clock.nowMs() + parts.timings.removalTakeoverMs + turnMs
    const removals = [...(group.removals ?? []), { name, by, atMs, dueAtMs }]
    transaction.put('groups', { ...group, removals })
  }
  forgetAdditionsOf(transaction, key, name)
  const { conversation } = group
  putNote(parts, transaction, { conversation, note: 'removed', sender: by, names: [name], atMs })
}

/** Removes a name on behalf of the user: at once for this device, by announcement for the others, and then by a commit. */
export async function removeName(
  parts: MessengerParts,
  transaction: Transaction,
  { key, epoch }: GroupRow,
  name: string,
): Promise<void> {
  forgetAdditionsOf(transaction, key, name)
  putChange(parts, transaction, key, { want: 'remove', name })
  await acceptRemoval(parts, transaction, key, {
    name,
    by: parts.name,
    epoch,
    atMs: parts.timeMs(),
  })
  await announce(parts, transaction, key, name)
}

/** Announces our removals again after a commit that did not include them. */
export async function repeatAnnouncements(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
): Promise<void> {
  for (const { name, by } of transaction.find('groups', key)?.removals ?? []) {
    if (by === parts.name && isRemovalQueued(transaction, key, name))
      await announce(parts, transaction, key, name)
  }
}

/** Tells a name that we have removed it, when no commit can do so any more. */
export function notifyRemoved(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  name: string,
): Promise<void> {
  return announce(parts, transaction, key, name, { names: [name], includesRemoved: true })
}

/**
 * Sends the announcement to the devices that support it. Older clients would report it as unreadable, so they learn of
 * the removal from the commit.
 */
async function announce(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  name: string,
  addressing: Addressing = {},
): Promise<void> {
  const row = transaction.find('groups', key)
  if (row === undefined) return
  const group = await openGroup(parts, transaction, key)
  const devices = row.members
    .filter(({ leafIndex }) => announcesRemovals(group, leafIndex))
    .map(({ deviceKey }) => deviceKey)
  const content = { kind: 'group-note', note: 'removed', text: '', name } as const
  await queueContent(parts, transaction, row, content, { ...addressing, devices })
}

function takeoverAtMs(parts: MessengerParts, group: GroupRow, { dueAtMs }: RemovalPart): number {
  const { removalTakeoverMs, turnMs } = parts.timings
  return dueWithin(parts, dueAtMs, 2 * removalTakeoverMs + group.members.length * turnMs)
}

/**
 * Returns when this device must commit announced removals itself. The announcing member may never commit them, so after
 * a while the other members try, one after the other.
 */
export function dueRemovals(parts: MessengerParts): WorkQueue[] {
  const queues = livingGroups(parts.transactions).flatMap((group) =>
    (group.removals ?? []).map((removal) => {
      return { queue: group.key, dueAtMs: takeoverAtMs(parts, group, removal) }
    }),
  )
  return soonest(queues)
}

export function runRemovals(parts: MessengerParts, key: string): Promise<void> {
  return parts.transactions.step(async (transaction) => {
    const group = transaction.find('groups', key)
    if (group?.removals === undefined) return
    const nowMs = parts.clock.nowMs()
    const due = group.removals.filter((removal) => takeoverAtMs(parts, group, removal) <= nowMs)
    const queued = transaction.list('wishes').filter((change) => change.group === key)
    for (const { name } of due.slice(0, changesOfGroupMax - queued.length))
      putChange(parts, transaction, key, { want: 'remove', name })
    const dueAtMs = nowMs + parts.timings.removalTakeoverMs
    const removals = group.removals.map((one) => (due.includes(one) ? { ...one, dueAtMs } : one))
    transaction.put('groups', { ...group, removals })
  })
}
