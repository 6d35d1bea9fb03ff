/**
 * Handles removals that take effect before their commit. A commit needs the sequencer, which may be down for days. So
 * the member who removes a name also announces it in the group, and every client that receives the announcement stops
 * sending to that name. The order of commits has the last word: an announcement ends when a commit removes or demotes its
 * author.
 */

import { describeReason } from '../../../proto/reasons.js'
import { addSystemMessage } from '../conversations/history.js'
import { latestSuccessorKeyOf } from '../legacy/successor-chain.js'
import { loadMlsState, memberDevicesOf, memberNamesOf } from '../membership/group-states.js'
import { commitEndOfMembership } from '../membership/kept-names.js'
import {
  hasUncommittedRemoval,
  possibleMembersWithoutDevice,
  recipientNamesWithOwn,
  stopAwaiting,
} from '../membership/membership.js'
import {
  dropPendingAdditions,
  giveUpChange,
  isRemovalQueued,
  joinedUnreplacedGroups,
  ownTurnIndex,
  pendingChangeRowKey,
  pendingChangesOf,
  queueGroupChange,
  syncGroupsWithRegistration,
} from '../membership/pending-changes.js'
import { hasPermission } from '../membership/permissions.js'
import { backdateRemoval, hasLeftWithoutCommit } from '../membership/removed-senders.js'
import { supportsAnnouncedRemovals } from '../mls/leaf-capabilities.js'
import { changesPerGroupMax } from '../runtime/limits.js'
import { clampDueTime, type MessengerDeps } from '../runtime/messenger-deps.js'
import { earliestPerQueue, type WorkQueue } from '../runtime/work-queues.js'
import { type ContentSendOptions, encryptAndQueueContent } from '../send/outgoing-messages.js'
import type { AnnouncedRemoval, GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { endRecovery } from '../streams/readers.js'
import { applyOwnRemoval } from './own-removal.js'

export interface RemovalAnnouncement {
  /** The name that is removed. */
  readonly name: string
  /** The member who removes it. */
  readonly by: string
  /** The epoch in which the announcement was encrypted. */
  readonly epoch: number
  readonly atMs: number
  readonly isFromLostBranch?: true
}

/** Records a removal that we or another member announced. This is the only place that accepts one. */
export async function recordAnnouncedRemoval(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { name, by, epoch, atMs, isFromLostBranch }: RemovalAnnouncement,
): Promise<void> {
  const group = transaction.find('groups', key)
  if (group === undefined || group.conversation.startsWith('@')) return
  const active = recipientNamesWithOwn(group)
  if (name === by || !active.includes(by)) return
  const successor = transaction.find('groups', latestSuccessorKeyOf(transaction, key))
  if (successor !== undefined && successor.key !== key && hasPermission(successor, by, 'manage')) {
    // The announcing member did not know of the successor group yet, so the removal applies there too.
    await recordAnnouncedRemoval(deps, transaction, successor.key, {
      name,
      by,
      epoch: successor.epoch,
      atMs,
    })
  }
  if (name === deps.name) {
    if (epoch === group.epoch) await applyOwnRemoval(deps, transaction, group, by)
    return
  }
  endRecovery(transaction, group.conversation, name)
  if (possibleMembersWithoutDevice(group).includes(name)) {
    stopAwaiting(transaction, key, name)
    // A commit that may have reached the sequencer cannot be withdrawn.
    const isBeingAdded = transaction
      .find('pendingCommits', key)
      ?.added.some((one) => one.name === name)
    if (isBeingAdded) queueGroupChange(deps, transaction, key, { want: 'remove', name })
    commitEndOfMembership(deps, transaction, key, name, { isAuthor: by === deps.name })
  } else if (memberDevicesOf(group, name).length === 0) {
    return backdateRemoval(deps, transaction, key, name, atMs)
  } else {
    // A late announcement could hit a name that was removed and invited again since. Its sender repeats it in each new epoch.
    if (epoch !== group.epoch) return
    if (group.removals?.some((one) => one.name === name && one.by === by && !one.isFromLostBranch))
      return
    const turnMs = ownTurnIndex(group, '', memberDevicesOf(group, name)) * deps.timings.turnMs
    const dueAtMs = deps.clock.nowMs() + deps.timings.removalTakeoverMs + turnMs
    const removals = [
      ...(group.removals ?? []),
      { name, by, atMs, dueAtMs, ...(isFromLostBranch && { isFromLostBranch }) },
    ]
    transaction.put('groups', { ...group, removals })
    // Each author's announcement is kept, since it may outlast the first one. The chat shows only the first.
    if (!active.includes(name) || isFromLostBranch) return
  }
  dropPendingAdditions(transaction, key, name)
  const { conversation } = group
  addSystemMessage(deps, transaction, {
    conversation,
    note: 'removed',
    sender: by,
    names: [name],
    atMs,
  })
}

/** Removes a name on behalf of the user: at once for this device, by announcement for the others, and then by a commit. */
export async function announceAndQueueRemoval(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, epoch }: GroupRow,
  name: string,
): Promise<void> {
  dropPendingAdditions(transaction, key, name)
  queueGroupChange(deps, transaction, key, { want: 'remove', name })
  await recordAnnouncedRemoval(deps, transaction, key, {
    name,
    by: deps.name,
    epoch,
    atMs: deps.timeMs(),
  })
  await sendRemovalAnnouncement(deps, transaction, key, name)
}

/**
 * Ends the announced removals whose authors a commit has removed or demoted. No member might ever commit them, and the members
 * who heard them would shut out a name that the others still count in.
 */
export function endUnauthorizedRemovals(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  committer: string,
): void {
  const group = transaction.find('groups', before.key)
  if (group?.removals === undefined) return
  const managers = memberNamesOf(group).filter((name) => hasPermission(group, name, 'manage'))
  const removals = group.removals.flatMap((removal) => {
    if (managers.includes(removal.by)) return [removal]
    // An author who has left, or whom a member has succeeded, was not overruled. The removal stays while a member can commit it.
    const isAuthorGone =
      removal.isAuthorGone ||
      hasLeftWithoutCommit(transaction, before, removal.by) ||
      !hasPermission(before, committer, 'manage')
    const canBeCommitted = managers.some((name) => !hasUncommittedRemoval(group, name))
    return isAuthorGone && canBeCommitted ? [{ ...removal, isAuthorGone }] : []
  })
  keepOnlyRemovals(deps, transaction, group, removals, committer)
}

/** Replaces the announced removals of a group, and tells the user which names are members again. */
function keepOnlyRemovals(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  removals: readonly AnnouncedRemoval[],
  sender: string,
): void {
  const after = { ...group, removals }
  transaction.put('groups', after)
  for (const name of new Set(group.removals?.map((removal) => removal.name))) {
    if (hasUncommittedRemoval(after, name) || hasLeftWithoutCommit(transaction, after, name))
      continue
    dropQueuedRemoval(deps, transaction, group, name)
    addSystemMessage(deps, transaction, {
      conversation: group.conversation,
      note: 'added',
      sender,
      names: [name],
      text: 'removal-ended',
    })
    const contact = transaction.find('contacts', name)
    if (contact !== undefined) syncGroupsWithRegistration(deps, transaction, contact)
  }
}

/** Drops our pending removal of a name, with a warning if the user had asked for it. */
function dropQueuedRemoval(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, removals = [] }: GroupRow,
  name: string,
): void {
  const change = transaction.find(
    'pendingChanges',
    pendingChangeRowKey(key, { want: 'remove', name }),
  )
  if (change === undefined) return
  if (removals.some((one) => one.name === name && one.by === deps.name))
    giveUpChange(
      deps,
      transaction,
      change,
      describeReason({ code: 'admins-only', action: 'do that' }),
    )
  else transaction.remove('pendingChanges', change.key)
}

/** Announces our removals again after a commit that did not include them. */
export async function repeatAnnouncements(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<void> {
  for (const { name, by } of transaction.find('groups', key)?.removals ?? []) {
    if (by === deps.name && isRemovalQueued(transaction, key, name))
      await sendRemovalAnnouncement(deps, transaction, key, name)
  }
}

/** Tells a name that we have removed it, when no commit can do so any more. */
export function notifyNameOfRemoval(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
): Promise<void> {
  return sendRemovalAnnouncement(deps, transaction, key, name, {
    names: [name],
    includesRemoved: true,
  })
}

/**
 * Sends the announcement to the devices that support it. Older clients would report it as unreadable, so they learn of
 * the removal from the commit.
 */
async function sendRemovalAnnouncement(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
  addressing: ContentSendOptions = {},
): Promise<void> {
  const row = transaction.find('groups', key)
  if (row === undefined) return
  const group = await loadMlsState(deps, transaction, key)
  const devices = row.members
    .filter(({ leafIndex }) => supportsAnnouncedRemovals(group, leafIndex))
    .map(({ deviceKey }) => deviceKey)
  const content = { kind: 'group-note', note: 'removed', text: '', name } as const
  await encryptAndQueueContent(deps, transaction, row, content, { ...addressing, devices })
}

function takeoverAtMs(deps: MessengerDeps, group: GroupRow, { dueAtMs }: AnnouncedRemoval): number {
  const { removalTakeoverMs, turnMs } = deps.timings
  return clampDueTime(deps, dueAtMs, 2 * removalTakeoverMs + group.members.length * turnMs)
}

/**
 * Returns when this device must commit announced removals itself. The announcing member may never commit them, so after
 * a while the other members try, one after the other.
 */
export function removalTakeoverDueTimes(deps: MessengerDeps): WorkQueue[] {
  // A restored device may have committed these removals itself. The Welcome that it waits for will tell.
  const groups = joinedUnreplacedGroups(deps.transactions).filter(
    ({ key }) => !deps.transactions.find('resyncs', key)?.hasLostOwnCommit,
  )
  const queues = groups.flatMap((group) =>
    (group.removals ?? []).map((removal) => {
      return { queue: group.key, dueAtMs: takeoverAtMs(deps, group, removal) }
    }),
  )
  return earliestPerQueue(queues)
}

export function queueOverdueRemovals(deps: MessengerDeps, key: string): Promise<void> {
  return deps.transactions.step(async (transaction) => {
    const group = transaction.find('groups', key)
    if (group?.removals === undefined) return
    const nowMs = deps.clock.nowMs()
    const due = group.removals.filter((removal) => takeoverAtMs(deps, group, removal) <= nowMs)
    const queued = pendingChangesOf(transaction, key)
    for (const { name } of due.slice(0, changesPerGroupMax - queued.length))
      queueGroupChange(deps, transaction, key, { want: 'remove', name })
    const dueAtMs = nowMs + deps.timings.removalTakeoverMs
    const removals = group.removals
      .filter((one) => !(one.isFromLostBranch && due.includes(one)))
      .map((one) => (due.includes(one) ? { ...one, dueAtMs } : one))
    keepOnlyRemovals(deps, transaction, group, removals, group.creator)
  })
}
