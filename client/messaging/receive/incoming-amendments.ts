/** Handles incoming reactions and deletions. `incoming-texts.ts` handles edits. */

import { isChanged } from '../contacts/contacts.js'
import type { DeletionContent, ReactionContent } from '../content/content.js'
import { earlyAmendments, keepAmendments } from '../conversations/early-amendments.js'
import { putAmended } from '../conversations/history.js'
import { eraseContent } from '../conversations/message-removal.js'
import { withReaction } from '../conversations/reactions.js'
import { withoutText } from '../conversations/text-versions.js'
import { mayAdminsDelete } from '../groups/roles/permissions.js'
import { type MessengerParts, textKey } from '../runtime/messenger-parts.js'
import type { Transaction } from '../store/transactions.js'
import { owe } from './receipts.js'
import { admit, comeOf, type Scene } from './scene.js'

export async function takeReaction(
  parts: MessengerParts,
  transaction: Transaction,
  scene: Scene,
  { id, writer, of, emoji, sentAtMs }: ReactionContent,
): Promise<void> {
  if (!admit(parts, transaction, scene, id, emoji)) return
  const { conversation, sender } = scene
  const key = textKey(conversation.key, writer, of)
  const row = await transaction.get('history', key)
  const before = row ?? (await earlyAmendments(transaction, key))
  const reaction = { emoji, atMs: sentAtMs }
  const reactions = withReaction(before.reactions, sender.name, reaction)
  if (reactions === undefined || before.isDeleted) return
  if (row === undefined) keepAmendments(transaction, key, { reactions })
  else if (row.kind === 'text' && row.amends === undefined)
    putAmended(transaction, { ...row, reactions })
}

/**
 * Deletes a message of the sender, or one of `writer`. In the second case `authority.ts` has checked that the sender is
 * an admin.
 */
export async function takeDeletion(
  parts: MessengerParts,
  transaction: Transaction,
  scene: Scene,
  { id, of, writer = scene.sender.name }: DeletionContent,
): Promise<void> {
  const { conversation, sender } = scene
  const contact = transaction.find('contacts', sender.name)
  // After a key change the sender may be a different person, who must not erase anything. No receipt is sent, so the
  // sender repeats the deletion.
  if (contact && isChanged(contact)) return
  if (!admit(parts, transaction, scene, id, '')) return
  // The deleted message is confirmed too, so that its author does not resend it.
  const isByWriter = writer === sender.name
  if (isByWriter && writer !== parts.name)
    owe(parts, transaction, comeOf(conversation.key, scene, of))
  const key = textKey(conversation.key, writer, of)
  const row = await transaction.get('history', key)
  if (row === undefined) return keepAmendments(transaction, key, { isDeleted: true })
  if (row.isDeleted || row.kind !== 'text' || row.amends !== undefined) return
  if (!isByWriter && !mayAdminsDelete(transaction, scene.group.key, row.arrivedAtMs)) return
  await eraseContent(parts, transaction, row)
  putAmended(transaction, { ...withoutText(row), ...(!isByWriter && { names: [sender.name] }) })
}
