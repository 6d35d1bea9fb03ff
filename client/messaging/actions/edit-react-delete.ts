/** Implements the user's updates to a message: reacting to it, editing it, and deleting it for everyone. */

import { ClientError } from '../../core/errors.js'
import { requireRecipients } from '../contacts/recipients.js'
import { qualifyEmoji } from '../content/emoji.js'
import { presentationOf } from '../content/message-presentation.js'
import { messageFromKey } from '../conversations/deleted-for-me.js'
import { putChangedMessage } from '../conversations/history.js'
import { eraseDeletedMessage } from '../conversations/message-removal.js'
import { putMessageUpdate } from '../conversations/message-updates.js'
import { isNeitherTextAPoll } from '../conversations/open-poll.js'
import { mergeReactionIfNewer } from '../conversations/reactions.js'
import { activeGroupOf } from '../membership/group-states.js'
import { isAdmin } from '../membership/permissions.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { queueMessageUpdate } from '../send/outgoing-message-updates.js'
import { queueEmptyEntry } from '../send/outgoing-messages.js'
import { makePostponedWorkDueNow } from '../send/retry-now.js'
import { tombstoneOf, versionsOf, withVersionIfNew } from '../store/message-versions.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { findOwnPosition } from '../streams/journal.js'
import { expectMessageInput } from '../user-input.js'

/**
 * Returns a message that can be updated.
 * @throws ClientError `unknown-name` if there is no such message, `refused` if its conversation is not open
 */
async function requireUpdatableMessage(transaction: Transaction, key: string): Promise<HistoryRow> {
  const row = await transaction.get('history', key)
  if (row?.kind !== 'text' || row.amends !== undefined || row.isDeleted) {
    throw new ClientError('unknown-name', 'Message not found.')
  }
  const conversation = transaction.find('conversations', row.conversation)
  if (conversation?.standing !== 'open') {
    throw new ClientError('refused', { code: 'not-in-conversation' })
  }
  return row
}

/**
 * Sets the user's reaction to a message.
 * @param emoji An empty string removes the reaction.
 */
export function setOwnReaction(
  deps: MessengerDeps,
  key: string,
  emoji: string,
): Promise<HistoryRow> {
  return deps.transactions.step(async (transaction) => {
    const row = await requireUpdatableMessage(transaction, key)
    const { conversation, sender: writer, id, lifetime, endsAtMs } = row
    const before = row.reactions?.[deps.name]
    if (emoji === qualifyEmoji(before?.emoji ?? '')) return row
    const names = requireRecipients(deps, transaction, conversation)
    const atMs = Math.max(deps.timeMs(), (before?.atMs ?? 0) + 1)
    const reactions = mergeReactionIfNewer(row.reactions, deps.name, { emoji, atMs })
    const after = { ...row, ...(reactions && { reactions }) }
    putChangedMessage(transaction, after)
    const amends = { what: 'reaction', writer, id, sentAtMs: row.sentAtMs } as const
    const update = { conversation, names, amends, text: emoji, atMs, lifetime, endsAtMs }
    await queueMessageUpdate(deps, transaction, putMessageUpdate(deps, transaction, update))
    makePostponedWorkDueNow(deps, transaction, conversation)
    return after
  })
}

/**
 * Returns a message that the user wrote.
 * @throws ClientError as `requireUpdatableMessage`, and `refused` if another member wrote it
 */
async function requireOwnMessage(
  { name }: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<HistoryRow> {
  const row = await requireUpdatableMessage(transaction, key)
  if (row.sender === name) return row
  throw new ClientError('refused', { code: 'edit-not-own' })
}

/** Returns the original recipients of a message that are still in its conversation. */
function remainingRecipientsOf(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, deliveries = {} }: HistoryRow,
): readonly string[] {
  return requireRecipients(deps, transaction, conversation).filter((name) =>
    Object.hasOwn(deliveries, name),
  )
}

export function editOwnMessage(
  deps: MessengerDeps,
  key: string,
  text: string,
): Promise<HistoryRow> {
  return deps.transactions.step(async (transaction) => {
    const row = await requireOwnMessage(deps, transaction, key)
    expectMessageInput(text, { file: row.file })
    if (text === row.text) return row
    // The edit would bring its file to members who never got the original, without the mark.
    if (row.isAfterRemoval)
      throw new ClientError(
        'refused',
        'This message came from a removed device. You can only delete it.',
      )
    if (!isNeitherTextAPoll(row.text, text)) {
      throw new ClientError('refused', 'A poll cannot be edited. Send a new one instead.')
    }
    const { conversation, sender: writer, id, sentAtMs, replyTo, file, lifetime, endsAtMs } = row
    const names = remainingRecipientsOf(deps, transaction, row)
    // The edit must be dated after the latest version, even if the clocks disagree.
    const atMs = Math.max(deps.timeMs(), (versionsOf(row).at(-1)?.atMs ?? 0) + 1)
    const amends = { what: 'edit', writer, id, sentAtMs } as const
    const fields = { text, replyTo, file, atMs, lifetime, endsAtMs, ...presentationOf(row) }
    const updateRow = putMessageUpdate(deps, transaction, {
      conversation,
      names,
      amends,
      ...fields,
    })
    const { deliveries: editDeliveries = {} } = updateRow
    const after = {
      ...(withVersionIfNew(row, { id: updateRow.id, text, atMs }) ?? row),
      editDeliveries,
    }
    putChangedMessage(transaction, after)
    await queueMessageUpdate(deps, transaction, updateRow)
    makePostponedWorkDueNow(deps, transaction, conversation)
    return after
  })
}

export function deleteForAll(deps: MessengerDeps, key: string): Promise<HistoryRow> {
  return deps.transactions.step(async (transaction) => {
    const row = await requireUpdatableMessage(transaction, key)
    const { conversation, sender: writer, id, sentAtMs } = row
    const isOwn = writer === deps.name
    const group = activeGroupOf(transaction, transaction.find('conversations', conversation))
    if (!isOwn && !isAdmin(group, deps.name)) {
      throw new ClientError('refused', { code: 'delete-not-own' })
    }
    const names = isOwn
      ? remainingRecipientsOf(deps, transaction, row)
      : requireRecipients(deps, transaction, conversation)
    const after = { ...tombstoneOf(row), ...(!isOwn && { names: [deps.name] }) }
    await eraseAndSettleUnsent(deps, transaction, row)
    putChangedMessage(transaction, after)
    // Without an MLS group the message was never sent, so no deletion needs to be.
    if (transaction.find('conversations', conversation)?.groups.length === 0) return after
    const amends = { what: 'deletion', writer, id, sentAtMs } as const
    const update = { conversation, names, amends, text: '', atMs: deps.timeMs() }
    await queueMessageUpdate(deps, transaction, putMessageUpdate(deps, transaction, update))
    makePostponedWorkDueNow(deps, transaction, conversation)
    return after
  })
}

/** Erases a message. Its unsent envelopes are replaced by empty entries, or the deletion's number would reveal a gap. */
async function eraseAndSettleUnsent(
  deps: MessengerDeps,
  transaction: Transaction,
  row: HistoryRow,
): Promise<void> {
  const unsent = transaction.list('outbox').filter(({ stage }) => stage === 'waiting')
  await eraseDeletedMessage(deps, transaction, row)
  for (const { key, text, group, recipient } of unsent) {
    if (text === undefined || transaction.find('outbox', key)) continue
    const position = await findOwnPosition(deps, transaction, {
      ...row,
      id: messageFromKey(text).id,
    })
    if (position) await queueEmptyEntry(deps, transaction, group, position, [recipient])
  }
}
