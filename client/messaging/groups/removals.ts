/**
 * Handles our own removal from a group. We learn of it from a commit, or from a member's removal notice if that commit
 * expired while we were away. One member's notice is enough, if that member may remove others.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import type { RejoinClaim } from '../content/rejoin-request.js'
import {
  decodeRemovalNotice,
  encodeRemovalNotice,
  type RemovalNotice,
} from '../content/removal-notice.js'
import { putNote } from '../conversations/history.js'
import { conversationOf } from '../conversations/views.js'
import { answerAll } from '../receive/receipts.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import { putLetters } from '../send/letters.js'
import type { GroupRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { dropGroup } from './group-states.js'
import { isUnansweredAfterAbsence, may } from './roles/permissions.js'

/**
 * Drops the MLS group and marks its conversation as removed.
 * @param by The member who removed us, or undefined if this device was removed only because our name no longer lists
 *   it.
 */
export async function beRemoved(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  by: string | undefined,
): Promise<void> {
  // Pending receipts are sent first. The members can still decrypt messages of the epoch before the removal.
  await answerAll(parts, transaction, group.conversation)
  dropGroup(transaction, group.key)
  transaction.remove('doubts', group.key)
  const now = transaction.find('conversations', group.conversation)
  if (now === undefined || now.groups.length > 0) return
  // The user has deleted the conversation, which was kept only until this removal.
  if (now.isDeleted) return transaction.remove('conversations', now.key)
  const standing = now.standing === 'left' ? 'left' : 'removed'
  const removed = { ...now, standing } as const
  transaction.put('conversations', removed)
  if (standing === 'removed') {
    const note =
      by === undefined
        ? ({ note: 'left', sender: parts.name, text: 'no-device' } as const)
        : ({ note: 'removed', sender: by } as const)
    putNote(parts, transaction, { ...note, conversation: now.key, names: [parts.name] })
  }
  transaction.tell({
    kind: 'group-changed',
    conversation: conversationOf(transaction, removed, parts.name),
  })
}

/** Answers a rejoin request with a removal notice, because the requester's name is no longer in the group. */
export function queueRemovalNotice(
  parts: MessengerParts,
  transaction: Transaction,
  { key, conversation }: GroupRow,
  request: RejoinClaim,
): Promise<void> {
  const { federationId, engine } = parts
  return putLetters(parts, transaction, {
    conversation,
    group: key,
    message: encodeRemovalNotice(federationId, engine.signer, {
      request: request.id,
      groupId: request.groupId,
      deviceKey: engine.deviceKey,
    }),
    messageKind: 'removal',
    recipients: new Map([[request.name, [request.deviceKey]]]),
    isExpendable: true,
  })
}

export async function takeRemovalNotice(parts: MessengerParts, message: Uint8Array): Promise<void> {
  const { transactions, federationId, engine } = parts
  let notice: RemovalNotice
  try {
    notice = decodeRemovalNotice(federationId, engine.signatures, message)
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    const sentence = `A message cannot be used: ${error.message}`
    return transactions.step(async (transaction) =>
      transaction.tell({ kind: 'warning', code: 'unreadable', sentence }),
    )
  }
  await transactions.step(async (transaction) => {
    const group = transaction.find('groups', bytesToHex(notice.groupId))
    const doubt = transaction.find('doubts', bytesToHex(notice.groupId))
    const isAnswer = doubt?.asked.some((id) => equalBytes(id, notice.request))
    const member = group?.members.find((one) => equalBytes(one.deviceKey, notice.deviceKey))
    if (group === undefined || !isAnswer || member === undefined) return
    if (
      !may(group, member.name, 'manage') &&
      !isUnansweredAfterAbsence(parts, transaction, group.key)
    )
      return
    await beRemoved(parts, transaction, group, member.name)
  })
}
