/**
 * Read receipts tell only the user's other devices that a message was read. They travel as ordinary
 * receipts to the user's own name. Older clients accept those, and find no message with their ids.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import { keyAndSuccessorsOf } from '../legacy/successor-chain.js'
import { activeGroupOf } from '../membership/group-states.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import { readReceipts } from '../store/seen-records.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { deletedMessageOf } from './deleted-for-me.js'

/**
 * Returns the id by which a read receipt names a message. The hashed key includes the sender, so a member who reuses
 * the id of another member's message cannot make that message count as read.
 */
export function readReceiptIdOf(messageKey: string): Uint8Array {
  return sha256(new TextEncoder().encode(`read ${messageKey}`)).slice(0, messageIdBytes)
}

/** Returns the id for a message or a system message. The second is named by its event, which all devices know. */
export function readIdOfRow(row: HistoryRow): Uint8Array {
  return readReceiptIdOf(messageKeyOf(row.conversation, row.sender, deletedMessageOf(row).id))
}

/** Schedules a read receipt. If one is pending, the message joins it and keeps its time. */
export function scheduleReadReceipt(
  { name }: MessengerDeps,
  transaction: Transaction,
  row: HistoryRow,
  atMs: number,
): void {
  if ((transaction.find('contacts', name)?.devices.length ?? 0) < 2) return
  for (const conversation of keyAndSuccessorsOf(transaction, row.conversation)) {
    const key = `${conversation}/${name}/read`
    const before = transaction.find('pendingReceipts', key)
    const dueAtMs = before?.dueAtMs ?? atMs
    const id = readIdOfRow({ ...row, conversation })
    // A receipt that lists an id twice is malformed.
    if (before?.ids.some((one) => equalBytes(one, id))) continue
    const ids = [...(before?.ids ?? []), id]
    transaction.put('pendingReceipts', { key, conversation, name, ids, dueAtMs, about: 'read' })
  }
}

/** Makes all pending read receipts due. */
export function flushReadReceipts(transaction: Transaction): void {
  for (const row of transaction.list('pendingReceipts')) {
    if (row.about === 'read') transaction.put('pendingReceipts', { ...row, dueAtMs: 0 })
  }
}

/**
 * Remembers a read receipt, which may have overtaken its message or may have to be repeated.
 * @param readId The result of `readReceiptIdOf`, in hex.
 */
export function storeReadReceipt(transaction: Transaction, readId: string, readAtMs: number): void {
  readReceipts.put(transaction, readId, { readAtMs })
}

/** Returns when one of our devices read a message, if a read receipt says so. */
export async function findReadAtMs(
  transaction: Transaction,
  messageKey: string,
): Promise<number | undefined> {
  return (await readReceipts.get(transaction, bytesToHex(readReceiptIdOf(messageKey))))?.readAtMs
}

/** Whether our devices can no longer write to each other in a conversation. */
export function isClosed(reading: RowReader, row: ConversationRow): boolean {
  return row.standing === 'left' || activeGroupOf(reading, row) === undefined
}
