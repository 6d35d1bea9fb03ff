/** Handles an incoming text message or an edit of one. */

import {
  countMessageUnlessWithheld,
  type MessageContext,
  receiptTargetOf,
} from '../account/message-context.js'
import { applyEarlyRead, repeatReadReceipt } from '../account/read-state.js'
import { markRequestAccepted } from '../account/requests-and-blocking.js'
import { askAboutIgnoredLifetime, handleStatedLifetime } from '../actions/set-lifetime.js'
import { hasKeyChanged } from '../contacts/contacts.js'
import { authorshipFieldsOf, recordIfBackdated } from '../contacts/late-removals.js'
import { suspensionOf } from '../contacts/suspended-names.js'
import type { EditContent, TextContent } from '../content/content.js'
import { presentationOf } from '../content/message-presentation.js'
import { sanitizeFileName } from '../content/safe-file-name.js'
import { findEarlyUpdates, storeEarlyUpdates } from '../conversations/early-message-updates.js'
import { deliveryFromEarlyReceipt } from '../conversations/early-receipts.js'
import { addMessageToHistory, putChangedMessage } from '../conversations/history.js'
import { copyExpiryMs } from '../conversations/message-expiry.js'
import { positionFromTimestamps } from '../conversations/message-positions.js'
import { wasMissedOriginalDeleted } from '../conversations/message-times.js'
import { isNeitherTextAPoll, readOpenPoll } from '../conversations/open-poll.js'
import { findMessageKey, isOutOfWritersReach } from '../legacy/message-keys.js'
import { startExpiryOnReply } from '../legacy/read-by-reply.js'
import { type MessengerDeps, messageKeyOf } from '../runtime/messenger-deps.js'
import { nextCopyDueAtMs, releaseCopiesAfterReply } from '../send/own-copies.js'
import { scheduleReceipt, scheduleRefusedReceipt, withholdMessage } from '../send/receipts.js'
import { shareUnarchiving } from '../send/send-marks.js'
import { markWithheldBy } from '../send/withheld-messages.js'
import { withVersionIfNew } from '../store/message-versions.js'
import type { Delivery, HistoryRow, MessageVersion } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { findByDevice, streamsRowOf } from '../streams/streams.js'
import { chooseLifetime } from './incoming-lifetimes.js'

export async function handleText(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  content: TextContent | EditContent,
): Promise<void> {
  const { conversation, sender } = context
  const isOwn = sender.name === deps.name
  // After the user has left, no receipt is sent. That could soon be impossible anyway, and the sender learns that the
  // message was not read.
  if (conversation.standing === 'left' && !isOwn) return
  const isEdit = content.kind === 'edit'
  const { id, text } = content
  const textId = isEdit ? content.of : id
  if (await isOutOfWritersReach(transaction, conversation.key, sender.name, textId)) return
  const key = await findMessageKey(transaction, conversation.key, sender.name, textId, sender.name)
  const version = { id, text, atMs: isEdit ? content.editedAtMs : content.sentAtMs }
  const before = await transaction.get('history', key)
  if (before !== undefined && context.isAfterRemoval) return
  const edited = before && withVersionIfNew(before, version)
  if (edited && !isNeitherTextAPoll(before.text, text)) {
    return handleEditedPoll(deps, transaction, context, before, content)
  }
  // An edit that has overtaken its original must not be shown as a poll: the original would take over its votes.
  if (isEdit && before === undefined && readOpenPoll(text) !== undefined) {
    return handleEditedPoll(deps, transaction, context, undefined, content)
  }
  const isDeleted = before === undefined && (await findEarlyUpdates(transaction, key)).isDeleted
  const isMissed = isEdit && !before && !isDeleted
  // The device that had the original sends the receipt.
  if (isMissed && wasMissedOriginalDeleted(deps, transaction, conversation, content.sentAtMs))
    return
  // The receipt for an edit also confirms the original, which is no longer needed.
  const receiptTargets = (isEdit ? [textId, id] : [id]).map((one) =>
    receiptTargetOf(conversation.key, context, one),
  )
  const isNew = before === undefined ? !isDeleted : edited !== undefined
  if (!isOwn && isNew) {
    const length = text.length + (content.file?.preview?.length ?? 0)
    const kept = countMessageUnlessWithheld(transaction, conversation, sender.name, { length })
    if (kept === undefined) {
      for (const receiptTarget of before === undefined
        ? receiptTargets
        : receiptTargets.slice(-1)) {
        withholdMessage(deps, transaction, receiptTarget)
      }
      return
    }
    if (kept !== conversation) transaction.put('conversations', kept)
  }
  if (!isOwn)
    for (const receiptTarget of receiptTargets) scheduleReceipt(deps, transaction, receiptTarget)
  if (before !== undefined) {
    // A device that we have added since then gets this message for the first time.
    const { devicesSinceMs = 0 } = transaction.find('contacts', deps.name) ?? {}
    if (before.arrivedAtMs < devicesSinceMs)
      await repeatReadReceipt(deps, transaction, before, nextCopyDueAtMs(deps, transaction))
    const isNewVersion =
      edited && !(isEdit && (await isEditStoredAsMessage(transaction, context, id)))
    if (isNewVersion) {
      // If the original came as a fallback, its first line was the only sign that it was forwarded.
      const marked = content.isForwarded ? { ...edited, isForwarded: true as const } : edited
      return putNewVersion(deps, transaction, context, marked)
    }
    const checked =
      isOwn || isEdit || context.isBrought ? undefined : withAuthenticatedContent(before, content)
    return checked && putNewVersion(deps, transaction, context, checked)
  }
  if (isDeleted) return
  // This copy of our own message was still in transit when the user deleted the conversation.
  if (isOwn && content.sentAtMs <= (conversation.deletedUntilMs ?? 0)) return
  const contact = transaction.find('contacts', sender.name)
  // The sender may be an impostor, who must not make messages of others disappear.
  const isTrusted =
    !context.isAfterRemoval && !context.isBrought && !(contact && hasKeyChanged(contact))
  if (isTrusted && !content.lifetime?.isUnverified && context.senderRights.includes('timer')) {
    await handleStatedLifetime(deps, transaction, context, content.lifetime, 'reported')
  } else if (contact && hasKeyChanged(contact))
    askAboutIgnoredLifetime(deps, transaction, conversation, content.lifetime)
  // The user has replied on another device, which accepts the message request.
  if (isOwn && !context.isAfterRemoval) markRequestAccepted(deps, transaction, conversation.key)
  await putNewText(deps, transaction, context, content, isEdit ? version : undefined)
  await shareUnarchiving(deps, transaction, conversation)
}

/** Refuses the edit of a poll. If the edit has overtaken the original, the original replaces it. */
function handleEditedPoll(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  before: HistoryRow | undefined,
  content: TextContent | EditContent,
): void {
  if (before !== undefined && content.kind === 'text') {
    const { versions: _, ...original } = before
    putNewVersion(deps, transaction, context, { ...original, text: content.text })
  }
  if (context.sender.name === deps.name) return
  const answer = content.kind === 'text' ? scheduleReceipt : scheduleRefusedReceipt
  answer(deps, transaction, receiptTargetOf(context.conversation.key, context, content.id))
}

/**
 * Returns the row with the authenticated content in place of the one that a history transfer supplied.
 * @returns Undefined if the row was not transferred, or has been edited or deleted since.
 */
function withAuthenticatedContent(before: HistoryRow, content: TextContent | EditContent) {
  const { text, replyTo, file } = content
  const { isBrought, replyTo: _, file: __, isForwarded: ___, album: ____, ...others } = before
  if (!isBrought || others.isDeleted || others.versions !== undefined) return undefined
  return {
    ...others,
    text,
    ...(replyTo && { replyTo }),
    ...(file && { file: { ...file, name: sanitizeFileName(file.name) } }),
    ...presentationOf(content),
  }
}

/**
 * Whether this edit is already stored as a separate message, which is how it was sent to us while we ran an older
 * client.
 */
async function isEditStoredAsMessage(
  transaction: Transaction,
  { conversation, sender }: MessageContext,
  id: Uint8Array,
): Promise<boolean> {
  return (
    (await transaction.get('history', messageKeyOf(conversation.key, sender.name, id))) !==
    undefined
  )
}

/** Stores the changed text of a message, with the marks that its sender's key or device calls for. */
function putNewVersion(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  row: HistoryRow,
): void {
  const contact = transaction.find('contacts', context.sender.name)
  putChangedMessage(transaction, {
    ...row,
    ...((context.isDoubtful || (contact && hasKeyChanged(contact))) && { isDoubtful: true }),
    ...(context.isBrought && { isBrought: true }),
    ...authorshipFieldsOf(deps, transaction, context, row),
  })
  recordIfBackdated(transaction, row, context.arrivedAtMs)
}

async function putNewText(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  content: TextContent | EditContent,
  edit: MessageVersion | undefined,
): Promise<void> {
  const { audience, conversation, sender, isAfterRemoval, isBrought } = context
  const arrivedAtMs = context.datedAtMs ?? context.arrivedAtMs
  const { text, sentAtMs, replyTo, file } = content
  const { lifetime, unconfirmedLifetime } = chooseLifetime(
    deps,
    transaction,
    { ...context, arrivedAtMs },
    content,
  )
  const id = content.kind === 'edit' ? content.of : content.id
  const key = messageKeyOf(conversation.key, sender.name, id)
  const contact = transaction.find('contacts', sender.name)
  const isOwn = sender.name === deps.name
  const endsAtMs = isOwn ? copyExpiryMs(deps, { lifetime, sentAtMs, arrivedAtMs }) : undefined
  // Newer clients say reliably what has been read. A message that is unread on the replying device must not disappear there.
  const { readers } = streamsRowOf(transaction, conversation.key)
  const impliesRead =
    isOwn && !isAfterRemoval && findByDevice(readers, sender.deviceKey)?.isSupported === false
  // The message has already expired on the device that wrote it.
  if (endsAtMs !== undefined && endsAtMs <= deps.timeMs()) {
    const place = positionFromTimestamps(sentAtMs, arrivedAtMs, 0)
    const answer = { conversation: conversation.key, place, sentAtMs }
    if (impliesRead) await startExpiryOnReply(deps, transaction, answer)
    return storeEarlyUpdates(transaction, key, { isDeleted: true })
  }
  const deliveries: Record<string, Delivery> = {}
  const others = isOwn ? audience.filter((one) => one !== deps.name) : []
  // The device that wrote the message has left suspended members out too.
  const reached = others.filter((one) => suspensionOf(deps, one) === undefined)
  for (const name of reached.length > 0 ? reached : others) {
    const before = await deliveryFromEarlyReceipt(transaction, key, name)
    deliveries[name] = before
    if (before.state === 'held') markWithheldBy(transaction, conversation.key, name)
  }
  const row = await addMessageToHistory(deps, transaction, {
    conversation: conversation.key,
    sender: sender.name,
    id,
    text,
    sentAtMs,
    arrivedAtMs,
    replyTo,
    file,
    lifetime,
    unconfirmedLifetime,
    ...presentationOf(content),
    ...(edit && { versions: [edit] }),
    ...(isOwn && { deliveries }),
    ...((context.isDoubtful || (contact && hasKeyChanged(contact))) && { isDoubtful: true }),
    ...authorshipFieldsOf(deps, transaction, context),
    ...(isAfterRemoval && { isAfterRemoval }),
    ...(isBrought && { isBrought }),
  })
  recordIfBackdated(transaction, row, context.arrivedAtMs)
  if (!isOwn) {
    await applyEarlyRead(deps, transaction, key)
    releaseCopiesAfterReply(deps, transaction, conversation.key)
  }
  if (impliesRead) await startExpiryOnReply(deps, transaction, row)
}
