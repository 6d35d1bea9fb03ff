/** Handles incoming reactions, deletions and reports of lost edits. `incoming-texts.ts` handles edits. */

import {
  acceptOrWithholdUpdate,
  type MessageContext,
  receiptTargetOf,
} from '../account/message-context.js'
import { hasKeyChanged } from '../contacts/contacts.js'
import type { DeletionContent, ReactionContent } from '../content/content.js'
import type { LostEdit } from '../content/sync-content.js'
import { findEarlyUpdates, storeEarlyUpdates } from '../conversations/early-message-updates.js'
import { putChangedMessage } from '../conversations/history.js'
import { eraseDeletedMessage } from '../conversations/message-removal.js'
import { mergeReactionIfNewer } from '../conversations/reactions.js'
import { findMessageKey } from '../legacy/message-keys.js'
import { mayAdminDelete } from '../membership/admin-deletions.js'
import { isAdmin } from '../membership/permissions.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { scheduleReceipt } from '../send/receipts.js'
import { tombstoneOf, withLostEdit } from '../store/message-versions.js'
import type { Transaction } from '../store/transactions.js'

export async function handleReaction(
  deps: MessengerDeps,
  transaction: Transaction,
  scene: MessageContext,
  { id, writer, of, emoji, sentAtMs }: ReactionContent,
): Promise<void> {
  if (!acceptOrWithholdUpdate(deps, transaction, scene, id, emoji)) return
  const { conversation, sender } = scene
  const key = await findMessageKey(transaction, conversation.key, writer, of, sender.name)
  const row = await transaction.get('history', key)
  const before = row ?? (await findEarlyUpdates(transaction, key))
  const reaction = { emoji, atMs: sentAtMs }
  const reactions = mergeReactionIfNewer(before.reactions, sender.name, reaction)
  if (reactions === undefined || before.isDeleted) return
  if (row === undefined) storeEarlyUpdates(transaction, key, { ...before, reactions })
  else if (row.kind === 'text' && row.amends === undefined)
    putChangedMessage(transaction, { ...row, reactions })
}

/**
 * Deletes a message of the sender, or one of `writer`. In the second case `authority.ts` has checked that the sender is
 * an admin.
 */
export async function handleDeletion(
  deps: MessengerDeps,
  transaction: Transaction,
  scene: MessageContext,
  { id, of, writer = scene.sender.name }: DeletionContent,
): Promise<void> {
  const { conversation, sender } = scene
  const contact = transaction.find('contacts', sender.name)
  // After a key change the sender may be a different person, who must not erase anything. No receipt is sent, so the
  // sender repeats the deletion.
  if (contact && hasKeyChanged(contact)) return
  if (!acceptOrWithholdUpdate(deps, transaction, scene, id, '')) return
  // The deleted message is confirmed too, so that its author does not resend it.
  const isByWriter = writer === sender.name
  if (isByWriter && writer !== deps.name)
    scheduleReceipt(deps, transaction, receiptTargetOf(conversation.key, scene, of))
  const key = await findMessageKey(transaction, conversation.key, writer, of, sender.name)
  const row = await transaction.get('history', key)
  // The record of a message that the user has deleted must not be replaced by one that is pruned later.
  if (row === undefined && (await findEarlyUpdates(transaction, key)).isDeleted) return
  if (row === undefined) return storeEarlyUpdates(transaction, key, { isDeleted: true })
  if (row.isDeleted || row.kind !== 'text' || row.amends !== undefined) return
  // A copy in another group of the chat needs the admin's right there too.
  const hasRight =
    row.conversation === conversation.key ||
    isAdmin(transaction.find('groups', row.conversation), sender.name)
  if (
    !isByWriter &&
    !(hasRight && mayAdminDelete(transaction, row.conversation, sender.name, row.arrivedAtMs))
  )
    return
  await eraseDeletedMessage(deps, transaction, row)
  putChangedMessage(transaction, {
    ...tombstoneOf(row),
    ...(!isByWriter && { names: [sender.name] }),
  })
}

/** Marks a message whose edit can no longer be supplied, so that its text does not appear as the author's last version. */
export async function handleLostEdit(
  transaction: Transaction,
  conversation: string,
  author: string,
  { of, editedAtMs }: LostEdit,
): Promise<void> {
  const { standing } = transaction.find('conversations', conversation) ?? {}
  const key = await findMessageKey(transaction, conversation, author, of, author)
  const row = await transaction.get('history', key)
  if (row?.kind === 'text' && !row.isDeleted && row.amends === undefined) {
    const marked = withLostEdit(row, editedAtMs)
    if (marked !== row) putChangedMessage(transaction, marked)
  }
  // Another of our devices may still pass the message on. A stranger must not fill the table with such records.
  if (row !== undefined || standing !== 'open') return
  const early = await findEarlyUpdates(transaction, key)
  if (!early.isDeleted) storeEarlyUpdates(transaction, key, withLostEdit(early, editedAtMs))
}
