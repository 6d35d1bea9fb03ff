/** Handles an incoming text message or an edit of one. */

import { isChanged } from '../contacts/contacts.js'
import type { EditContent, TextContent } from '../content/content.js'
import { harmlessFileName } from '../content/harmless-name.js'
import { earlyAmendments, keepAmendments } from '../conversations/early-amendments.js'
import { answerBefore } from '../conversations/early-answers.js'
import { copyEndMs, lifetimeSince, noteAnswered } from '../conversations/endings.js'
import { placeOf, putAmended, putText } from '../conversations/history.js'
import { isEditable } from '../conversations/open-poll.js'
import { learnLifetime } from '../conversations/set-lifetime.js'
import { withVersion } from '../conversations/text-versions.js'
import { may } from '../groups/roles/permissions.js'
import { type MessengerParts, textKey } from '../runtime/messenger-parts.js'
import { markHeld } from '../send/held-texts.js'
import type { Delivery, HistoryRow, TextVersion } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { hold, owe, refuse } from './receipts.js'
import { comeOf, keeping, type Scene } from './scene.js'
import { takeUp } from './strangers.js'

export async function takeText(
  parts: MessengerParts,
  transaction: Transaction,
  scene: Scene,
  content: TextContent | EditContent,
): Promise<void> {
  const { conversation, sender } = scene
  const isOwn = sender.name === parts.name
  // After the user has left, no receipt is sent. That could soon be impossible anyway, and the sender learns that the
  // message was not read.
  if (conversation.standing === 'left' && !isOwn) return
  const isEdit = content.kind === 'edit'
  const { id, text } = content
  const textId = isEdit ? content.of : id
  const key = textKey(conversation.key, sender.name, textId)
  const version = { id, text, atMs: isEdit ? content.editedAtMs : content.sentAtMs }
  const before = await transaction.get('history', key)
  if (before !== undefined && scene.isAfterRemoval) return
  const amended = before && withVersion(before, version)
  if (amended && !isEditable(before.text, text)) {
    return takeEditedPoll(parts, transaction, scene, before, content)
  }
  // The receipt for an edit also confirms the original, which is no longer needed.
  const comes = (isEdit ? [textId, id] : [id]).map((one) => comeOf(conversation.key, scene, one))
  const isDeleted = before === undefined && (await earlyAmendments(transaction, key)).isDeleted
  const isNew = before === undefined ? !isDeleted : amended !== undefined
  if (!isOwn && isNew) {
    const length = text.length + (content.file?.preview?.length ?? 0)
    const kept = keeping(transaction, conversation, sender.name, { length })
    if (kept === undefined) {
      for (const come of before === undefined ? comes : comes.slice(-1)) {
        hold(parts, transaction, come)
      }
      return
    }
    if (kept !== conversation) transaction.put('conversations', kept)
  }
  if (!isOwn) for (const come of comes) owe(parts, transaction, come)
  if (before !== undefined) {
    const isNews = amended && !(isEdit && (await isKnownAsText(transaction, scene, id)))
    if (isNews) return putAmended(transaction, marked(transaction, scene, amended))
    const checked = isOwn || isEdit ? undefined : asItCame(before, content)
    return checked && putAmended(transaction, marked(transaction, scene, checked))
  }
  if (isDeleted) return
  // This copy of our own message was still in transit when the user deleted the conversation.
  if (isOwn && content.sentAtMs <= (conversation.deletedUntilMs ?? 0)) return
  const contact = transaction.find('contacts', sender.name)
  // The sender may be an impostor, who must not make messages of others disappear.
  const isTrusted = !scene.isAfterRemoval && !(contact && isChanged(contact))
  if (isTrusted && may(scene.group, sender.name, 'timer')) {
    await learnLifetime(parts, transaction, scene, content.lifetime, 'reported')
  }
  // The user has replied on another device, which accepts the message request.
  if (isOwn && !scene.isAfterRemoval) takeUp(parts, transaction, conversation.key)
  await putNewText(parts, transaction, scene, content, isEdit ? version : undefined)
}

/** Refuses the edit of a poll. If the edit has overtaken the original, the original replaces it. */
function takeEditedPoll(
  parts: MessengerParts,
  transaction: Transaction,
  scene: Scene,
  { versions: _, ...before }: HistoryRow,
  content: TextContent | EditContent,
): void {
  if (content.kind === 'text') putAmended(transaction, { ...before, text: content.text })
  if (scene.sender.name === parts.name) return
  const answer = content.kind === 'text' ? owe : refuse
  answer(parts, transaction, comeOf(scene.conversation.key, scene, content.id))
}

/**
 * Returns the row with the authenticated content in place of the one that a history transfer supplied.
 * @returns Undefined if the row was not transferred, or has been edited or deleted since.
 */
function asItCame(before: HistoryRow, { text, replyTo, file }: TextContent | EditContent) {
  const { isBrought, replyTo: _, file: __, ...others } = before
  if (!isBrought || others.isDeleted || others.versions !== undefined) return undefined
  return {
    ...others,
    text,
    ...(replyTo && { replyTo }),
    ...(file && { file: { ...file, name: harmlessFileName(file.name) } }),
  }
}

/**
 * Whether this edit is already stored as a separate message, which is how it was sent to us while we ran an older
 * client.
 */
async function isKnownAsText(
  transaction: Transaction,
  { conversation, sender }: Scene,
  id: Uint8Array,
): Promise<boolean> {
  return (
    (await transaction.get('history', textKey(conversation.key, sender.name, id))) !== undefined
  )
}

function marked(transaction: Transaction, { sender }: Scene, row: HistoryRow): HistoryRow {
  const contact = transaction.find('contacts', sender.name)
  return contact && isChanged(contact) ? { ...row, isDoubtful: true } : row
}

async function putNewText(
  parts: MessengerParts,
  transaction: Transaction,
  { group, audience, conversation, sender, arrivedAtMs, isAfterRemoval }: Scene,
  content: TextContent | EditContent,
  edit: TextVersion | undefined,
): Promise<void> {
  const { text, sentAtMs, replyTo, file } = content
  // The conversation's lifetime is the fallback, because older clients and new members state none.
  const { lifetime: known, isLifetimeUnconfirmed } =
    transaction.find('conversations', conversation.key) ?? {}
  // Until an admin has told us the lifetime, each member's messages get the lifetime that they state.
  const isBelieved = isLifetimeUnconfirmed || may(group, sender.name, 'timer')
  const stated = isBelieved ? content.lifetime : known
  const lifetime = stated ?? lifetimeSince(known, sentAtMs)
  const id = content.kind === 'edit' ? content.of : content.id
  const key = textKey(conversation.key, sender.name, id)
  const contact = transaction.find('contacts', sender.name)
  const isOwn = sender.name === parts.name
  const endsAtMs = isOwn ? copyEndMs(parts, { lifetime, sentAtMs, arrivedAtMs }) : undefined
  // The message has already expired on the device that wrote it.
  if (endsAtMs !== undefined && endsAtMs <= parts.timeMs()) {
    const place = placeOf(sentAtMs, arrivedAtMs, 0)
    const answer = { conversation: conversation.key, place, sentAtMs }
    if (!isAfterRemoval) await noteAnswered(parts, transaction, answer)
    return keepAmendments(transaction, key, { isDeleted: true })
  }
  const deliveries: Record<string, Delivery> = {}
  for (const name of isOwn ? audience.filter((one) => one !== parts.name) : []) {
    const before = await answerBefore(transaction, key, name)
    deliveries[name] = before
    if (before.state === 'held') markHeld(transaction, conversation.key, name)
  }
  const row = await putText(parts, transaction, {
    conversation: conversation.key,
    sender: sender.name,
    id,
    text,
    sentAtMs,
    arrivedAtMs,
    replyTo,
    file,
    lifetime,
    ...(edit && { versions: [edit] }),
    ...(isOwn && { deliveries }),
    ...(contact && isChanged(contact) && { isDoubtful: true }),
    ...(isAfterRemoval && { isAfterRemoval }),
  })
  if (isOwn && !isAfterRemoval) await noteAnswered(parts, transaction, row)
}
