/**
 * Handles our own removal from a group. We learn of it from a commit, or from a member's removal notice if that commit
 * expired while we were away. One member's notice is enough, if that member may remove others.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { repeatReadReceipt } from '../account/read-state.js'
import { trustedDevicesOf } from '../contacts/contacts.js'
import type { RejoinClaim } from '../content/rejoin-request.js'
import {
  decodeRemovalNotice,
  encodeRemovalNotice,
  type RemovalNotice,
} from '../content/removal-notice.js'
import { conversationOf } from '../conversations/conversation-view.js'
import { addSystemMessage } from '../conversations/history.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import { wasRestoredAround } from '../membership/own-absence.js'
import { hasPermission, isResyncUnanswered } from '../membership/permissions.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { sealAndQueueEnvelopes } from '../send/outgoing-envelopes.js'
import { flushReceipts } from '../send/receipts.js'
import type { ConversationRow, SuccessorOffer } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { removeMlsGroupRows } from './group-removal.js'

/**
 * Drops the MLS group and marks its conversation as removed.
 * @param by The member who removed us, or undefined if this device was removed only because our name no longer lists
 *   it.
 */
export async function applyOwnRemoval(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  by: string | undefined,
): Promise<void> {
  // Pending receipts are sent first. The members can still decrypt messages of the epoch before the removal.
  await flushReceipts(deps, transaction, group.conversation)
  // A message from after the next epoch may follow a new invitation, whose Welcome has yet to be handled.
  const later = transaction
    .list('waiting')
    .filter((row) => row.group === group.key && row.epoch > group.epoch + 1)
  removeMlsGroupRows(transaction, group.key)
  for (const row of later) transaction.put('waiting', { ...row, why: 'unknown-group' })
  transaction.remove('resyncs', group.key)
  const current = transaction.find('conversations', group.conversation)
  if (current === undefined || current.groups.length > 0) return
  // The user has deleted the conversation, which was kept only until this removal.
  if (current.isDeleted) return transaction.remove('conversations', current.key)
  const standing = current.standing === 'left' ? 'left' : 'removed'
  const removed = { ...current, standing } as const
  transaction.put('conversations', removed)
  // Our other devices may have deleted the group's keys before our last read receipts came.
  if (memberDevicesOf(group, deps.name).length > 1)
    for (const row of await transaction.readNewestHistory(current.key))
      if (row.kind === 'text') await repeatReadReceipt(deps, transaction, row)
  if (standing === 'removed') {
    const note =
      by === undefined
        ? ({ note: 'left', sender: deps.name, text: 'no-device' } as const)
        : ({ note: 'removed', sender: by } as const)
    addSystemMessage(deps, transaction, { ...note, conversation: current.key, names: [deps.name] })
  }
  transaction.emitAfterCommit({
    kind: 'group-changed',
    conversation: conversationOf(transaction, removed, deps.name),
  })
}

/** Answers a rejoin request with a removal notice, because the requester's name is no longer in the group or has left it, or with `isOwn` ours. */
export function queueRemovalNotice(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, conversation }: Pick<GroupRow, 'key' | 'conversation'>,
  request: RejoinClaim,
  subject: Pick<RemovalNotice, 'isOwn' | 'hasLeft' | 'successorId'> = {},
): Promise<void> {
  const { federationId, engine } = deps
  return sealAndQueueEnvelopes(deps, transaction, {
    conversation,
    group: key,
    message: encodeRemovalNotice(federationId, engine.signer, {
      request: request.id,
      groupId: request.groupId,
      deviceKey: engine.deviceKey,
      ...subject,
    }),
    messageKind: 'removal',
    recipients: new Map([[request.name, [request.deviceKey]]]),
    isExpendable: true,
  })
}

interface NoticeEffects {
  /** Leaves the group again, because a restore has erased our departure. */
  leave(deps: MessengerDeps, transaction: Transaction, row: ConversationRow): Promise<void>
  /** Handles the successor that a former member has named. */
  follow(
    deps: MessengerDeps,
    transaction: Transaction,
    old: GroupRow,
    offer: SuccessorOffer,
  ): Promise<void>
}

export async function handleRemovalNotice(
  deps: MessengerDeps,
  message: Uint8Array,
  { leave, follow }: NoticeEffects,
): Promise<void> {
  const { transactions, federationId, engine } = deps
  let notice: RemovalNotice
  try {
    notice = decodeRemovalNotice(federationId, engine.signatures, message)
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    const sentence = `A message cannot be used: ${error.message}`
    return transactions.step(async (transaction) =>
      transaction.emitAfterCommit({ kind: 'warning', code: 'unreadable', sentence }),
    )
  }
  await transactions.step(async (transaction) => {
    const group = transaction.find('groups', bytesToHex(notice.groupId))
    const doubt = transaction.find('resyncs', bytesToHex(notice.groupId))
    const isAnswer = doubt?.asked.some((id) => equalBytes(id, notice.request))
    // The member may have changed its devices in the commits that we have missed.
    const member =
      group?.members.find((one) => equalBytes(one.deviceKey, notice.deviceKey)) ??
      group?.members.find(({ name }) =>
        hasKey(trustedDevicesOf(transaction, name), notice.deviceKey),
      )
    if (!group || !member) return
    if (notice.isOwn) {
      const { unlistedAtMs } = transaction.find('contacts', member.name) ?? {}
      if (member.name === deps.name || unlistedAtMs?.[bytesToHex(notice.deviceKey)]) return
      // The successor also counts after the resync, which a message of that very member can end.
      if (notice.successorId)
        await follow(deps, transaction, group, {
          key: bytesToHex(notice.successorId),
          by: member.name,
        })
      if (!doubt || !isAnswer) return
      const departed = [...new Set([...(doubt.departed ?? []), member.name])]
      return transaction.put('resyncs', { ...doubt, departed })
    }
    if (!doubt || !isAnswer) return
    const mayRemove = hasPermission(group, member.name, 'manage')
    if (notice.hasLeft) {
      const row = transaction.find('conversations', group.conversation)
      const isBelieved =
        mayRemove ||
        (wasRestoredAround(deps, transaction, doubt.sinceMs) &&
          isResyncUnanswered(deps, transaction, group.key))
      // The resync of a group that we have left only serves to deliver the leave note.
      if (row === undefined || !(row.standing === 'left' || isBelieved)) return
      await leave(deps, transaction, row)
      return transaction.remove('resyncs', group.key)
    }
    if (mayRemove || mayHaveMissedTakeover(deps, transaction, group.key))
      await applyOwnRemoval(deps, transaction, group, member.name)
  })
}

/** Whether no admin has answered for a day after an absence, or after a restore, which can erase our own leave note. */
function mayHaveMissedTakeover(deps: MessengerDeps, reading: RowReader, key: string): boolean {
  const { sinceMs = 0, isAfterAbsence } = reading.find('resyncs', key) ?? {}
  const wasRestored = wasRestoredAround(deps, reading, sinceMs)
  const isOnlyAdmin = reading.find('groups', key)?.roles?.admins.join() === deps.name
  return (isAfterAbsence || (wasRestored && isOnlyAdmin)) && isResyncUnanswered(deps, reading, key)
}
