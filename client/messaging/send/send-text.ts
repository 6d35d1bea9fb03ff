/** Sends the messages that the user writes, and retries failed ones. */

import { messageIdBytes } from '../../../proto/limits.js'
import { ClientError } from '../../core/errors.js'
import { expectTrusted } from '../contacts/contacts.js'
import { tellProfile } from '../contacts/tell-profile.js'
import type { AttachedFile } from '../content/attached-file.js'
import { putDelivery, putText, writingTimeMs } from '../conversations/history.js'
import { lastEdit } from '../conversations/text-versions.js'
import { writingGroup } from '../groups/group-states.js'
import { activeNames } from '../groups/membership.js'
import { newPair } from '../groups/new-pair.js'
import { expectNotBlocked, opened } from '../receive/strangers.js'
import { unsentMax } from '../runtime/limits.js'
import { type MessengerParts, pairKey, textKey } from '../runtime/messenger-parts.js'
import type { Delivery, HistoryRow, Upload } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { countUnsent, isBehindDrafts, putDraft } from './drafts.js'
import { expectWriting, queueText } from './outgoing-messages.js'
import { retryNow } from './retry-now.js'

export interface Written {
  readonly text: string
  readonly replyTo?: Uint8Array | undefined
  readonly file?: AttachedFile | undefined
  readonly upload?: Upload | undefined
  /** The id of the message. Defaults to a random one. */
  readonly id?: Uint8Array | undefined
}

/**
 * Stores a new message of ours in the history, before its MLS group is chosen.
 * @throws ClientError `refused` if too many messages are unsent
 */
async function putOwnText(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: string,
  names: readonly string[],
  { text, replyTo, file, upload, id = parts.random(messageIdBytes) }: Written,
): Promise<HistoryRow> {
  if (countUnsent(transaction) >= unsentMax) {
    throw new ClientError('refused', { code: 'too-many-unsent', limit: String(unsentMax) })
  }
  const waiting: Delivery = { state: 'waiting' }
  return putText(parts, transaction, {
    conversation,
    sender: parts.name,
    id,
    text,
    replyTo,
    file,
    upload,
    lifetime: transaction.find('conversations', conversation)?.lifetime,
    sentAtMs: await writingTimeMs(parts, transaction, conversation),
    arrivedAtMs: parts.timeMs(),
    isWrittenHere: true,
    deliveries: Object.fromEntries(names.map((name) => [name, waiting])),
  })
}

/**
 * Sends a message to one name. It is encrypted at once if the direct conversation has an MLS group, and otherwise
 * becomes a draft (`./drafts.ts`).
 */
export function writePair(
  parts: MessengerParts,
  peer: string,
  written: Written,
): Promise<HistoryRow> {
  return parts.transactions.step(async (transaction) => {
    expectTrusted(transaction, [peer])
    expectNotBlocked(transaction, peer)
    const key = pairKey(peer)
    const known = transaction.find('conversations', key)
    // Replying to a stranger accepts the message request, even one that the user has deleted.
    const conversation =
      known?.standing === 'open'
        ? known
        : opened(parts, transaction, known ?? newPair(parts, transaction, peer))
    transaction.put('conversations', conversation)
    const row = await putOwnText(parts, transaction, key, [peer], written)
    const group = writingGroup(transaction, conversation)
    // A message must not overtake earlier drafts.
    const isFree = group !== undefined && !isBehindDrafts(transaction, group)
    if (isFree) {
      await queueText(parts, transaction, group, row, [peer])
      await tellProfile(parts, transaction, key)
    } else putDraft(parts, transaction, row)
    retryNow(parts, transaction, key)
    return row
  })
}

export function writeGroup(
  parts: MessengerParts,
  key: string,
  written: Written,
): Promise<HistoryRow> {
  return parts.transactions.step(async (transaction) => {
    const conversation = transaction.find('conversations', key)
    if (conversation?.kind !== 'group') {
      throw new ClientError('unknown-name', 'Group not found.')
    }
    const group = expectWriting(transaction, conversation)
    const names = activeNames(group).filter((name) => name !== parts.name)
    expectTrusted(transaction, names)
    const row = await putOwnText(parts, transaction, key, names, written)
    if (isBehindDrafts(transaction, group)) putDraft(parts, transaction, row)
    else {
      await queueText(parts, transaction, group, row, names)
      await tellProfile(parts, transaction, key)
    }
    retryNow(parts, transaction, key)
    return row
  })
}

/**
 * Sends a failed or expired message, or its latest edit, again to the recipients that it did not reach.
 * @throws ClientError `unknown-name` if there is no such message of ours, `refused` if it needs no retry or cannot be
 *   retried
 */
export async function retryText(parts: MessengerParts, key: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const text = await transaction.get('history', key)
    if (text?.deliveries === undefined) {
      throw new ClientError('unknown-name', 'Message not found.')
    }
    const row = lostOf(text).length > 0 ? text : await lastEditOf(transaction, text)
    const lost = lostOf(row)
    if (row === undefined || lost.length === 0) {
      throw new ClientError('refused', 'This message has not failed.')
    }
    const conversation = transaction.find('conversations', row.conversation)
    if (conversation === undefined)
      throw new ClientError('refused', { code: 'conversation-deleted' })
    for (const name of lost) {
      await putDelivery(transaction, row.key, name, { state: 'waiting' }, 'user')
    }
    if (conversation.kind === 'pair') {
      expectTrusted(transaction, lost)
      return putDraft(parts, transaction, row)
    }
    const group = expectWriting(transaction, conversation)
    const members = activeNames(group)
    const names = lost.filter((name) => members.includes(name))
    if (names.length === 0) throw new ClientError('refused', { code: 'recipients-left' })
    expectTrusted(transaction, names)
    await queueText(parts, transaction, group, row, names)
  })
}

/** Returns the recipients for which a message has failed or expired. */
function lostOf(row: HistoryRow | undefined): string[] {
  return Object.entries(row?.deliveries ?? {})
    .filter(([, { state }]) => state === 'failed' || state === 'expired')
    .map(([name]) => name)
}

/** Returns the row of a message's latest edit, if that edit was made on this device. */
async function lastEditOf(
  transaction: Transaction,
  text: HistoryRow,
): Promise<HistoryRow | undefined> {
  const edit = lastEdit(text)
  return edit && transaction.get('history', textKey(text.conversation, text.sender, edit.id))
}
