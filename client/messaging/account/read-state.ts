/** Keeps the user's devices in agreement on which messages have been read. `../conversations/read-receipts.ts` has the receipts' format. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { DeletedMessage } from '../content/own-device-content.js'
import { locallyDeletedMax } from '../content/own-device-content.js'
import type { UnreadListContent } from '../content/sync-content.js'
import { conversationOf } from '../conversations/conversation-view.js'
import { messageFromKey } from '../conversations/deleted-for-me.js'
import { findEarlyUpdates } from '../conversations/early-message-updates.js'
import {
  startExpiryFromReadReceipt,
  startExpiryTimer,
  timerStartMs,
} from '../conversations/message-expiry.js'
import {
  findReadAtMs,
  isClosed,
  readIdOfRow,
  readReceiptIdOf,
  scheduleReadReceipt,
  storeReadReceipt,
} from '../conversations/read-receipts.js'
import { findMessageKey } from '../legacy/message-keys.js'
import { keyAndSuccessorsOf, predecessorsOf } from '../legacy/successor-chain.js'
import { historyPageMax, syncedUnreadMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { randomDelayMs } from '../runtime/timings.js'
import { addressesInUse, makeOwnCopiesDueWithin, nextCopyDueAtMs } from '../send/own-copies.js'
import { otherOwnDevices, sendToOwnDevices } from '../send/sync-own-devices.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { HistoryRow, UnreadRow } from '../store/rows/history-rows.js'
import { readReceipts } from '../store/seen-records.js'
import type { Transaction } from '../store/transactions.js'

/** Records that the user has read messages on this device: starts their timers, and tells our other devices. */
export async function recordRead(deps: MessengerDeps, keys: readonly string[]): Promise<void> {
  const { transactions, timeMs } = deps
  const hasOtherDevices = otherOwnDevices(deps, transactions).length > 0
  const mayExpire = (key: string): boolean =>
    transactions.find('conversations', key.slice(0, key.indexOf('/')))?.nextEndMs !== undefined
  const affected = hasOtherDevices ? keys : keys.filter(mayExpire)
  if (affected.length === 0) return
  await transactions.step(async (transaction) => {
    for (const key of affected) {
      const row = await transaction.get('history', key)
      if (row === undefined) continue
      const isNewlyRead =
        startExpiryTimer(transaction, row, timerStartMs(deps, transaction, row)) ||
        (await transaction.get('unread', key))
      if (!isNewlyRead || row.direction === 'out' || !hasOtherDevices) continue
      storeReadReceipt(transaction, bytesToHex(readIdOfRow(row)), timeMs())
      // A read receipt concerns no other name, so a device in use can get it through the mailbox.
      const dueAtMs =
        addressesInUse(deps, transaction).length > 0
          ? deps.clock.nowMs() + randomDelayMs(deps.timings.soonReceiptDelayMs, deps.random)
          : nextCopyDueAtMs(deps, transaction)
      scheduleReadReceipt(deps, transaction, row, dueAtMs)
    }
  })
}

/**
 * Marks the messages as read that a receipt from another of our devices lists.
 * @param readAtMs When the receipt reached our mailbox, since it carries no time of its own.
 */
export async function handleReadReceipt(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: ConversationRow,
  ids: readonly Uint8Array[],
  readAtMs: number,
): Promise<void> {
  const missing = new Set(ids.map((id) => bytesToHex(id)))
  if (ids.length === 0) return
  const known = await Promise.all([...missing].map((id) => readReceipts.get(transaction, id)))
  for (const id of missing) storeReadReceipt(transaction, id, readAtMs)
  for (const one of [conversation, ...predecessorsOf(transaction, conversation.key)])
    await markAsRead(deps, transaction, one, missing, readAtMs)
  await startExpiryFromReadReceipt(transaction, conversation, ids, readAtMs)
  // A receipt about a closed conversation arrives in another one. This device may not know yet that it is closed.
  for (const other of transaction.list('conversations')) {
    if (
      missing.size === ids.length &&
      other.key !== conversation.key &&
      (known.includes(undefined) || isClosed(transaction, other))
    )
      await markAsRead(deps, transaction, other, missing, readAtMs)
  }
}

/** Marks the unread messages whose read ids (hex) are in `missing`, and takes those ids out of it. */
async function markAsRead(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: ConversationRow,
  missing: Set<string>,
  readAtMs: number,
): Promise<void> {
  const unread = await readUnreadRows(transaction, conversation.key)
  const read: HistoryRow[] = []
  const chat = keyAndSuccessorsOf(transaction, conversation.key)
  for (const { key } of unread) {
    const authorAndId = key.slice(conversation.key.length)
    const row =
      missing.size > 0 &&
      chat.some((one) => missing.delete(bytesToHex(readReceiptIdOf(one + authorAndId)))) &&
      (await transaction.get('history', key))
    if (row) read.push(row)
  }
  // System messages have other keys on each device. They count as read if the receipt names their event or a later message.
  const lastPlace = Math.max(0, ...read.map(({ place = 0 }) => place))
  for (const { key } of unread.slice(0, historyPageMax)) {
    const row = await transaction.get('history', key)
    if (row?.kind !== 'note' || row.note === 'key-changed') continue
    if (missing.delete(bytesToHex(readIdOfRow(row))) || (row.place ?? 0) < lastPlace) read.push(row)
  }
  for (const row of read) {
    transaction.remove('unread', row.key)
    startExpiryTimer(transaction, (await transaction.get('history', row.key)) ?? row, readAtMs)
  }
  if (read.length > 0) emitUnreadChanged(deps, transaction, conversation.key)
}

/**
 * Marks a message that has just arrived as read, if another of our devices has read it already. The read receipt is repeated,
 * because we could not answer a device that has asked about this message in the meantime.
 */
export async function applyEarlyRead(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const readAtMs = await findReadAtMs(transaction, key)
  const row = readAtMs !== undefined && (await transaction.get('history', key))
  if (!row) return
  startExpiryTimer(transaction, row, readAtMs)
  transaction.remove('unread', key)
  scheduleReadReceipt(deps, transaction, row, nextCopyDueAtMs(deps, transaction))
  emitUnreadChanged(deps, transaction, row.conversation)
}

function emitUnreadChanged({ name }: MessengerDeps, transaction: Transaction, key: string): void {
  const row = transaction.find('conversations', key)
  if (row && !row.isDeleted)
    transaction.emitAfterCommit({
      kind: 'group-changed',
      conversation: conversationOf(transaction, row, name),
    })
}

/** Returns the unread messages of a conversation, oldest first. */
function readUnreadRows(
  transaction: Transaction,
  conversation: string,
): Promise<readonly UnreadRow[]> {
  return transaction.readPage('unread', conversation, Number.MAX_SAFE_INTEGER, syncedUnreadMax)
}

/** Returns the contents that ask our other devices about our unread messages, whose read receipts may have expired. */
export async function unreadListsOf(
  transaction: Transaction,
  conversation: string,
): Promise<UnreadListContent[]> {
  const all = (await readUnreadRows(transaction, conversation)).map(({ key }) =>
    messageFromKey(key),
  )
  const lists: UnreadListContent[] = []
  for (let from = 0; from < all.length; from += locallyDeletedMax)
    lists.push({ kind: 'unread-list', messages: all.slice(from, from + locallyDeletedMax) })
  return lists
}

/** Repeats the read receipts for those of another device's unread messages that were read here, and deletes those that are gone. */
export async function handleUnreadList(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  { messages }: UnreadListContent,
): Promise<void> {
  const gone: DeletedMessage[] = []
  for (const message of messages) {
    const key = await findMessageKey(transaction, conversation, message.writer, message.id)
    const row = await transaction.get('history', key)
    if (row) await repeatReadReceipt(deps, transaction, row)
    else if ((await findEarlyUpdates(transaction, key)).isDeleted) gone.push(message)
  }
  if (gone.length === 0) return
  await sendToOwnDevices(deps, transaction, {
    kind: 'local-deletion',
    conversation,
    messages: gone,
  })
  await makeOwnCopiesDueWithin(deps, transaction, 0)
}

/** Sends the read receipt for a message again, if it was read. A transferred or deleted message is not unread, but may not have been read. */
export async function repeatReadReceipt(
  deps: MessengerDeps,
  transaction: Transaction,
  row: HistoryRow,
  atMs: number = deps.clock.nowMs(),
): Promise<void> {
  if (row.direction === 'out') return
  const isRead =
    (!row.isBrought && !row.isDeleted && !(await transaction.get('unread', row.key))) ||
    (await findReadAtMs(transaction, row.key)) !== undefined
  if (isRead) scheduleReadReceipt(deps, transaction, row, atMs)
}
