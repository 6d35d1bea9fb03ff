/**
 * We are out of a group: a commit has removed us, or a member says so after an absence in which that commit expired. The
 * word of one member is enough, if that member may remove others.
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

/** @param by the member who removed us, or undefined if this device was removed only because our name no longer lists it */
export async function beRemoved(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  by: string | undefined,
): Promise<void> {
  // Others still read what is encrypted for the state before.
  await answerAll(parts, transaction, group.conversation)
  dropGroup(transaction, group.key)
  transaction.remove('doubts', group.key)
  const now = transaction.find('conversations', group.conversation)
  if (now === undefined || now.groups.length > 0) return
  // The user has deleted it, and it was kept for this alone.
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

/** Answers a device that asks whether it still follows a group, in which its name is no longer. */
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
