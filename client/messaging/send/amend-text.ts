/** Implements the user's updates to a message: reacting to it, editing it, and deleting it for everyone. */

import { ClientError } from '../../core/errors.js'
import { expectTrusted } from '../contacts/contacts.js'
import { putAmendment } from '../conversations/amendments.js'
import { putAmended } from '../conversations/history.js'
import { eraseContent } from '../conversations/message-removal.js'
import { isEditable } from '../conversations/open-poll.js'
import { withReaction } from '../conversations/reactions.js'
import { versionsOf, withoutText, withVersion } from '../conversations/text-versions.js'
import { writingGroup } from '../groups/group-states.js'
import { activeNames } from '../groups/membership.js'
import { isAdmin } from '../groups/roles/permissions.js'
import { expectNotBlocked } from '../receive/strangers.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { HistoryRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { expectText } from '../user-input.js'
import { owe, queueAmendment } from './outgoing-amendments.js'
import { retryNow } from './retry-now.js'

/**
 * Returns a message that can be updated.
 * @throws ClientError `unknown-name` if there is no such message, `refused` if its conversation is not open
 */
async function expectSaid(transaction: Transaction, key: string): Promise<HistoryRow> {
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
 * Returns the other members of a conversation, after checking that we may send to them.
 * @throws ClientError `key-changed`, `refused`
 */
export function expectOthers(
  { name }: MessengerParts,
  transaction: Transaction,
  conversation: string,
): readonly string[] {
  const isPair = conversation.startsWith('@')
  const group = writingGroup(transaction, transaction.find('conversations', conversation))
  const members = group === undefined ? [] : activeNames(group).filter((one) => one !== name)
  const names = isPair ? [conversation.slice(1)] : members
  expectTrusted(transaction, names)
  if (isPair) expectNotBlocked(transaction, conversation.slice(1))
  return names
}

/**
 * Sets the user's reaction to a message.
 * @param emoji An empty string removes the reaction.
 */
export function react(parts: MessengerParts, key: string, emoji: string): Promise<HistoryRow> {
  return parts.transactions.step(async (transaction) => {
    const row = await expectSaid(transaction, key)
    const { conversation, sender: writer, id, lifetime, endsAtMs } = row
    const before = row.reactions?.[parts.name]
    if (emoji === (before?.emoji ?? '')) return row
    const names = expectOthers(parts, transaction, conversation)
    const atMs = Math.max(parts.timeMs(), (before?.atMs ?? 0) + 1)
    const reactions = withReaction(row.reactions, parts.name, { emoji, atMs })
    const after = { ...row, ...(reactions && { reactions }) }
    putAmended(transaction, after)
    const amends = { what: 'reaction', writer, id, sentAtMs: row.sentAtMs } as const
    const amendment = { conversation, names, amends, text: emoji, atMs, lifetime, endsAtMs }
    await owe(parts, transaction, putAmendment(parts, transaction, amendment))
    return after
  })
}

/**
 * Returns a message that the user wrote.
 * @throws ClientError as `requireMessage`, and `refused` if another member wrote it
 */
async function expectOwnText(
  { name }: MessengerParts,
  transaction: Transaction,
  key: string,
): Promise<HistoryRow> {
  const row = await expectSaid(transaction, key)
  if (row.sender === name) return row
  throw new ClientError('refused', { code: 'edit-not-own' })
}

/** Returns the original recipients of a message that are still in its conversation. */
function readersOf(
  parts: MessengerParts,
  transaction: Transaction,
  { conversation, deliveries = {} }: HistoryRow,
): readonly string[] {
  return expectOthers(parts, transaction, conversation).filter((name) => name in deliveries)
}

export function edit(parts: MessengerParts, key: string, text: string): Promise<HistoryRow> {
  return parts.transactions.step(async (transaction) => {
    const row = await expectOwnText(parts, transaction, key)
    expectText(text, { file: row.file })
    if (text === row.text) return row
    // The edit would bring its file to members who never got the original, without the mark.
    if (row.isAfterRemoval)
      throw new ClientError(
        'refused',
        'This message came from a removed device. You can only delete it.',
      )
    if (!isEditable(row.text, text)) {
      throw new ClientError('refused', 'A poll cannot be edited. Send a new one instead.')
    }
    const { conversation, sender: writer, id, sentAtMs, replyTo, file, lifetime, endsAtMs } = row
    const names = readersOf(parts, transaction, row)
    // The edit must be dated after the latest version, even if the clocks disagree.
    const atMs = Math.max(parts.timeMs(), (versionsOf(row).at(-1)?.atMs ?? 0) + 1)
    const amends = { what: 'edit', writer, id, sentAtMs } as const
    const words = { text, replyTo, file, atMs, lifetime, endsAtMs }
    const said = putAmendment(parts, transaction, { conversation, names, amends, ...words })
    const { deliveries: editDeliveries = {} } = said
    const after = { ...(withVersion(row, { id: said.id, text, atMs }) ?? row), editDeliveries }
    putAmended(transaction, after)
    await queueAmendment(parts, transaction, said)
    retryNow(parts, transaction, conversation)
    return after
  })
}

export function deleteForAll(parts: MessengerParts, key: string): Promise<HistoryRow> {
  return parts.transactions.step(async (transaction) => {
    const row = await expectSaid(transaction, key)
    const { conversation, sender: writer, id, sentAtMs } = row
    const isOwn = writer === parts.name
    const group = writingGroup(transaction, transaction.find('conversations', conversation))
    if (!isOwn && !isAdmin(group, parts.name)) {
      throw new ClientError('refused', { code: 'delete-not-own' })
    }
    const names = isOwn
      ? readersOf(parts, transaction, row)
      : expectOthers(parts, transaction, conversation)
    const after = { ...withoutText(row), ...(!isOwn && { names: [parts.name] }) }
    await eraseContent(parts, transaction, row)
    putAmended(transaction, after)
    // Without an MLS group the message was never sent, so no deletion needs to be.
    if (transaction.find('conversations', conversation)?.groups.length === 0) return after
    const amends = { what: 'deletion', writer, id, sentAtMs } as const
    const amendment = { conversation, names, amends, text: '', atMs: parts.timeMs() }
    await queueAmendment(parts, transaction, putAmendment(parts, transaction, amendment))
    retryNow(parts, transaction, conversation)
    return after
  })
}
