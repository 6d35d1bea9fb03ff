/**
 * Moves a group whose sequencer is gone to one of our home nodes. The MLS group continues, so the conversation keeps its key,
 * members, roles and join link. `../../mls/sequencer-move.ts` explains how rival moves end.
 */

import { equalBytes } from '../../../../proto/basics/bytes.js'
import { encodeContent } from '../../content/content.js'
import {
  loadMlsState,
  memberDevicesOf,
  memberNamesOf,
  saveGroupAfterMessage,
} from '../../membership/group-states.js'
import { recipientNamesWithOwn } from '../../membership/membership.js'
import { hasRoomForChange, queueGroupChange } from '../../membership/pending-changes.js'
import { hasPermission, isAdmin, isCommitAllowed } from '../../membership/permissions.js'
import { encryptApplicationMessage } from '../../mls/messages.js'
import { hasMovesLeft, isOnLaterBranch } from '../../mls/sequencer-move.js'
import {
  clampDueTime,
  isRetryable,
  type MessengerDeps,
  newRequestDeadline,
} from '../../runtime/messenger-deps.js'
import { lostChangeAgeMsMax, moveRecordIntervalMs, moveRecordMsMax } from '../../runtime/timings.js'
import type { WorkQueue } from '../../runtime/work-queues.js'
import { outgoingEnvelopeOf, sealAndQueueEnvelopes } from '../../send/outgoing-envelopes.js'
import { unrecordedMoves } from '../../store/group-records.js'
import type { GroupRow, PendingCommitRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { announceAndQueueRemoval, recordAnnouncedRemoval } from '../announced-removals.js'
import { pickSequencer } from '../new-group.js'
import { commitSlotOf, createSealedCommit } from './commit-order.js'

/**
 * Makes a move our pending commit. `post-commit.ts` applies it without a slot, and then commits the changes that have waited.
 * @param options With `needsSlot`, the sequencer still answers, and orders the move like any other commit.
 * @returns False if our role forbids it, or we have no other node to offer.
 * @throws LookupNeeded
 */
export async function moveSequencer(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, epoch }: GroupRow,
  { needsSlot = false } = {},
): Promise<boolean> {
  const { name, nameCache } = deps
  const row = transaction.find('groups', key)
  const sequencer = pickSequencer(deps)
  if (row?.epoch !== epoch || !canMove(row) || sequencer === undefined) return false
  if (!needsSlot && row.creator === name && equalBytes(sequencer, row.sequencer)) return false
  // The successor of the admins takes over in the same commit.
  const claim = row.roles && {
    admins: isAdmin(row, name) ? row.roles.admins : [name],
    rights: row.roles.rights,
    isFirst: false,
    requests: [],
  }
  const summary = { sender: name, added: [], removed: [], claim, isMove: true }
  if (!isCommitAllowed(deps, transaction, row, summary)) return false
  const isRetired =
    nameCache.cachedRegistrationOf(row.creator) === undefined &&
    !nameCache.isUnconfirmed(row.creator)
  const state = await loadMlsState(deps, transaction, key)
  const pending = await createSealedCommit(deps, transaction, row, state, { claim, sequencer })
  transaction.put('pendingCommits', { ...pending, added: [], isMove: !needsSlot, dueAtMs: 0 })
  transaction.remove('unconfirmedCommits', key)
  if (isRetired && hasRoomForChange(transaction, key))
    queueGroupChange(deps, transaction, key, { want: 'remove', name: row.creator })
  return true
}

/** Whether all members of a group would follow a move. */
export function canMove({ conversation, upkeep, epoch }: GroupRow): boolean {
  return !conversation.startsWith('@') && upkeep !== undefined && hasMovesLeft(epoch)
}

/** Whether devices look for forks of a group. In one with admins, a commit without a slot can cause a fork even if no move is possible. */
export function repairsForks(group: GroupRow): boolean {
  return canMove(group) || group.roles !== undefined
}

/** Replaces the usual confirmation of a commit that we have just applied, because it has left the sequencer of `before`. */
export function scheduleMoveRecord(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  move: PendingCommitRow,
): void {
  const { key, messageId, envelope, receiptKey } = move
  unrecordedMoves.put(transaction, key, {
    messageId,
    envelope,
    receiptKey,
    order: commitSlotOf(move),
    recipient: before.creator,
    node: before.sequencer,
    atMs: deps.timeMs(),
    dueAtMs: deps.clock.nowMs() + moveRecordIntervalMs,
  })
}

export function moveRecordDueTimes(deps: MessengerDeps): WorkQueue[] {
  return deps.transactions.list('groups').flatMap(({ key, epoch }) => {
    const move = isOnLaterBranch(epoch, 0) && unrecordedMoves.find(deps.transactions, key)
    return move
      ? [{ queue: key, dueAtMs: clampDueTime(deps, move.dueAtMs, moveRecordIntervalMs) }]
      : []
  })
}

/** Offers our move to the old sequencer. If that node returns, its log must not tell absent members that nothing has changed. */
export async function recordMoveAtOldSequencer(deps: MessengerDeps, key: string): Promise<void> {
  const move = unrecordedMoves.find(deps.transactions, key)
  if (move === undefined) return
  let shouldRetry = false
  try {
    await deps.mail.postInOrder(
      outgoingEnvelopeOf(move.recipient, move),
      move.order,
      move.node,
      newRequestDeadline(deps),
    )
  } catch (error) {
    if (deps.signal.aborted) return
    shouldRetry = isRetryable(error) && deps.timeMs() - move.atMs < moveRecordMsMax
  }
  await deps.transactions.step(async (transaction) => {
    if (unrecordedMoves.find(transaction, key)?.atMs !== move.atMs) return
    if (!shouldRetry) return unrecordedMoves.remove(transaction, key)
    unrecordedMoves.put(transaction, key, {
      ...move,
      dueAtMs: deps.clock.nowMs() + moveRecordIntervalMs,
    })
  })
}

/**
 * Repeats the changes of a branch that has lost, after a Welcome to the winning one. Those are our own recent changes, and all
 * removals and demotions, which a move must not undo. A member who may not remove a name stops writing to it instead.
 */
export async function repeatChangesOfLostBranch(
  deps: MessengerDeps,
  transaction: Transaction,
  lost: GroupRow,
  group: GroupRow,
): Promise<void> {
  const isIn = (one: GroupRow, name: string): boolean => memberNamesOf(one).includes(name)
  const mayManage = hasPermission(group, deps.name, 'manage')
  const notes = await transaction.readNewestHistory(group.conversation)
  // A name that was added on the lost branch is added again by its inviter.
  const newcomers = notes.flatMap(({ note, names = [], arrivedAtMs }) =>
    note === 'added' && deps.timeMs() - arrivedAtMs < lostChangeAgeMsMax ? names : [],
  )
  const dropped = recipientNamesWithOwn(lost).filter(
    (name) => !isIn(group, name) && !newcomers.includes(name),
  )
  // Two branches can also have the same rank, if a member has bypassed the sequencer.
  if (mayManage && canMove(group)) await revealWinningBranch(deps, transaction, lost, dropped)
  if (!isOnLaterBranch(group.epoch, lost.epoch)) return
  for (const { note, sender, names = [], text, arrivedAtMs } of notes) {
    const isRecent = deps.timeMs() - arrivedAtMs < lostChangeAgeMsMax
    const isOwn = sender === deps.name && isRecent
    const isDeparture = note === 'removed' || (note === 'left' && text === '')
    for (const name of names) {
      if (!hasRoomForChange(transaction, group.key)) return
      const queue = (want: 'add' | 'promote' | 'demote'): void =>
        queueGroupChange(deps, transaction, group.key, { want, name })
      const isBack = isDeparture && !recipientNamesWithOwn(lost).includes(name) && isIn(group, name)
      if (isBack && mayManage) await announceAndQueueRemoval(deps, transaction, group, name)
      else if (isBack && isRecent && isAdmin(group, sender))
        await recordAnnouncedRemoval(deps, transaction, group.key, {
          name,
          by: sender,
          epoch: group.epoch,
          atMs: arrivedAtMs,
          isFromLostBranch: true,
        })
      if (note === 'demoted' && mayManage && !isAdmin(lost, name) && isAdmin(group, name))
        queue('demote')
      if (note === 'added' && isOwn && isIn(lost, name) && !isIn(group, name)) queue('add')
      if (note === 'promoted' && isOwn && isAdmin(lost, name) && !isAdmin(group, name))
        queue('promote')
    }
  }
}

/** Sends the names that the winning branch lacks a message that they cannot read. They then ask, and learn of their removal. */
async function revealWinningBranch(
  deps: MessengerDeps,
  transaction: Transaction,
  lost: GroupRow,
  names: readonly string[],
): Promise<void> {
  const row = transaction.find('groups', lost.key)
  if (row === undefined || names.length === 0) return
  const filler = encodeContent({ kind: 'text-state', state: 'wanted', ids: [] })
  const state = await loadMlsState(deps, transaction, row.key)
  const { group, message } = await encryptApplicationMessage(deps.engine, state, filler)
  saveGroupAfterMessage(deps, transaction, group, row)
  const recipients = new Map(names.map((name) => [name, memberDevicesOf(lost, name)]))
  await sealAndQueueEnvelopes(deps, transaction, {
    conversation: row.conversation,
    group: row.key,
    message,
    recipients,
    isExpendable: true,
  })
}
