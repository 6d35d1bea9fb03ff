/**
 * Lets a member who may not move a group add a waiting device or an invited name although the sequencer is gone. The member applies its commit
 * without a slot. Like every receiver, it submits the commit later, and rolls back if another one holds the slot.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { isUnlistedByContact, memberDevicesOf } from '../../membership/group-states.js'
import {
  ownTurnIndex,
  pendingChangesOf,
  queueGroupChange,
} from '../../membership/pending-changes.js'
import { isAdmin } from '../../membership/permissions.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { newRequestDeadline, rethrowIfFault } from '../../runtime/messenger-deps.js'
import { adminMoveTimeoutMs, adminRejoinWaitMs, moveClaims } from '../../runtime/timings.js'
import { standbyNodesOf } from '../../send/log-copies.js'
import { outgoingEnvelopeOf } from '../../send/outgoing-envelopes.js'
import type {
  GroupChangeRow,
  GroupRow,
  PendingCommitRow,
  UnprovenCommitRow,
} from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { isUnconfirmedAfterAbsence } from '../resync/resync-state.js'
import { commitSlotOf, isChainFull } from './commit-order.js'

/** Whether a device or an invited name has waited long enough for an admin's move. */
export function mayBypassSequencer(
  deps: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
): boolean {
  if (isUnconfirmedAfterAbsence(reading, group.key) && !isLastAdminLockedOut(reading, group))
    return false
  return bypassTimesOf(deps, reading, group).some((atMs) => atMs <= deps.clock.nowMs())
}

/** Whether an admin's device waits to be added, and no admin has a device in the group that could ever confirm our state. */
function isLastAdminLockedOut(reading: RowReader, group: GroupRow): boolean {
  return (
    !group.members.some(
      ({ name, deviceKey }) =>
        isAdmin(group, name) && !isUnlistedByContact(reading, name, deviceKey),
    ) &&
    pendingChangesOf(reading, group.key).some(
      ({ want, name }) => want === 'add' && isAdmin(group, name),
    )
  )
}

/** Returns when to ask a sequencer again that has refused for good. An addition that has waited long enough goes then. */
export function nextClaimAtMs(deps: MessengerDeps, reading: RowReader, key: string): number {
  const nowMs = deps.clock.nowMs()
  const group = reading.find('groups', key)
  const times = group ? bypassTimesOf(deps, reading, group) : []
  return Math.min(nowMs + deps.timings.checkMaxMs, ...times.filter((atMs) => atMs > nowMs))
}

function bypassTimesOf({ timings }: MessengerDeps, reading: RowReader, group: GroupRow): number[] {
  const latestMs = adminsRejoiningSinceMs(reading, group) + adminRejoinWaitMs
  return pendingChangesOf(reading, group.key)
    .filter(isAddition)
    .map(({ name, deviceKey, request, dueAtMs, waitedMs = 0 }) => {
      // No admin would move the group for an invitation, so it waits only for a move that is under way.
      if (!deviceKey && !request) return dueAtMs + moveClaims.validMs
      const timeoutAtMs = Math.min(dueAtMs + adminMoveTimeoutMs - waitedMs, latestMs)
      const firstTurnAtMs = Math.max(dueAtMs + moveClaims.validMs, timeoutAtMs)
      return firstTurnAtMs + ownTurnIndex(group, name, []) * timings.catchUpMs
    })
}

/** Returns since when all devices of all admins have asked to be added again, so that none can move the group. Otherwise Infinity. */
function adminsRejoiningSinceMs(reading: RowReader, group: GroupRow): number {
  const changes = pendingChangesOf(reading, group.key)
  const times = group.members
    .filter(({ name }) => isAdmin(group, name))
    .map(({ deviceKey }) => {
      const { dueAtMs = Infinity, waitedMs = 0 } =
        changes.find(
          (one) => one.request && one.deviceKey && equalBytes(one.deviceKey, deviceKey),
        ) ?? {}
      return dueAtMs - waitedMs
    })
  return times.length > 0 ? Math.max(...times) : Infinity
}

/**
 * Lets our next addition go without a slot.
 * @returns Whether our pending commit has changed, and so must not be postponed.
 */
export function bypassSequencer(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): boolean {
  const { key, epoch } = group
  if (
    transaction.find('groups', key)?.epoch !== epoch ||
    !mayBypassSequencer(deps, transaction, group)
  )
    return false
  const pending = transaction.find('pendingCommits', key)
  const unproven = transaction.find('unconfirmedCommits', key)
  if (pending?.added.length)
    transaction.put('pendingCommits', { ...pending, isUnordered: true, dueAtMs: 0 })
  else if (pending) {
    // The additions go first.
    transaction.remove('pendingCommits', key)
    postponeChanges(
      deps,
      transaction,
      pendingChangesOf(transaction, key).filter((change) => !isAddition(change)),
    )
  } else if (unproven && !isChainFull(unproven))
    transaction.put('unconfirmedCommits', { ...unproven, bypassedEpoch: epoch })
  return pending !== undefined
}

/**
 * Lets our pending commit go without a slot if it answers the rejoin request of an own device. That is the only change that a
 * direct conversation still needs when its creator has retired.
 */
export function readdOwnDeviceWithoutSlot(deps: MessengerDeps, key: string): Promise<boolean> {
  return deps.transactions.step(async (transaction) => {
    const pending = transaction.find('pendingCommits', key)
    const isRequested = pendingChangesOf(transaction, key).some(
      ({ name, request }) => request && name === deps.name,
    )
    if (!pending?.added.length || !isRequested) return false
    transaction.put('pendingCommits', { ...pending, isUnordered: true, dueAtMs: 0 })
    return true
  })
}

export function endBypass(transaction: Transaction, key: string): void {
  const unproven = transaction.find('unconfirmedCommits', key)
  if (unproven) transaction.put('unconfirmedCommits', { ...unproven, bypassedEpoch: undefined })
}

/**
 * Offers our commit to the first standby node that answers, so that two members do not fork the group.
 * @returns False if that node has another commit for the epoch. Ours is then dropped, and its additions wait again.
 */
export async function claimStandbySlot(
  deps: MessengerDeps,
  { key, creator, sequencer }: GroupRow,
  pending: PendingCommitRow,
): Promise<boolean> {
  const { homeNodes = [] } = deps.mail.remembered(creator)?.addressee ?? {}
  for (const node of standbyNodesOf(homeNodes, key, sequencer)) {
    const answer = await deps.mail
      .postInOrder(
        outgoingEnvelopeOf(creator, pending),
        commitSlotOf(pending),
        node,
        newRequestDeadline(deps),
      )
      .catch((error: unknown) => void (deps.signal.aborted || rethrowIfFault(error)))
    if (deps.signal.aborted) return false
    if (answer === undefined) continue
    if (answer.outcome === 'stored' || equalBytes(answer.messageId, pending.messageId)) break
    await deps.transactions.step(async (transaction) => {
      transaction.remove('pendingCommits', key)
      endBypass(transaction, key)
      postponeChanges(deps, transaction, pendingChangesOf(transaction, key))
    })
    return false
  }
  return true
}

/**
 * Queues the additions of our commits without a slot again, after a rollback. A name that the winner has removed stays out.
 * @param origin The group before the first of the lost commits.
 */
export function requeueUnorderedAdditions(
  deps: MessengerDeps,
  transaction: Transaction,
  lost: UnprovenCommitRow,
  origin: GroupRow,
): void {
  const group = transaction.find('groups', lost.key)
  for (const { name, deviceKey } of [lost, ...(lost.later ?? [])].flatMap(
    (row) => row.unorderedAdditions ?? [],
  )) {
    if (group && (memberDevicesOf(group, name).length > 0 || group.roles?.seniority.includes(name)))
      queueGroupChange(deps, transaction, lost.key, { want: 'add', name, deviceKey })
    else if (origin.roles && !origin.roles.seniority.includes(name))
      queueGroupChange(deps, transaction, lost.key, { want: 'add', name })
  }
}

function isAddition({ want, request }: GroupChangeRow): boolean {
  return want === 'add' || request !== undefined
}

function postponeChanges(
  { clock, timings }: MessengerDeps,
  transaction: Transaction,
  changes: readonly GroupChangeRow[],
): void {
  const dueAtMs = clock.nowMs() + timings.repeatMaxMs
  for (const change of changes)
    transaction.put('pendingChanges', { ...change, dueAtMs, waitedMs: undefined })
}
