/**
 * Read receipts tell only the user's other devices that a disappearing message was read. They travel as ordinary
 * receipts to the user's own name. Older clients accept those, and find no message with their ids.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { randomDelayMs } from '../runtime/timings.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import { seenPartition, type Transaction } from '../store/transactions.js'

/**
 * Returns the id by which a read receipt names a message. The hashed key includes the sender, so a member who reuses
 * the id of another member's message cannot make that message count as read.
 */
export function readReceiptIdOf(messageKey: string): Uint8Array {
  return sha256(new TextEncoder().encode(`read ${messageKey}`)).slice(0, messageIdBytes)
}

/** Schedules a read receipt. It is delayed and batched like any receipt. */
export function scheduleReadReceipt(
  { name, clock, random, timings }: MessengerDeps,
  transaction: Transaction,
  { key: messageKey, conversation }: HistoryRow,
): void {
  if ((transaction.find('contacts', name)?.devices.length ?? 0) < 2) return
  const key = `${conversation}/${name}/read`
  const before = transaction.find('owed', key)
  const dueAtMs = before?.dueAtMs ?? clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
  const id = readReceiptIdOf(messageKey)
  // A receipt that lists an id twice is malformed.
  if (before?.ids.some((one) => equalBytes(one, id))) return
  const ids = [...(before?.ids ?? []), id]
  transaction.put('owed', { key, conversation, name, ids, dueAtMs, about: 'read' })
}

/** Makes all pending read receipts due. */
export function flushReadReceipts(transaction: Transaction): void {
  for (const row of transaction.list('owed')) {
    if (row.about === 'read') transaction.put('owed', { ...row, dueAtMs: 0 })
  }
}

/**
 * Remembers a read receipt that has overtaken its message.
 * @param readId The result of `readReceiptIdOf`, in hex.
 */
export function storeEarlyRead(transaction: Transaction, readId: string, readAtMs: number): void {
  const place = transaction.nextNumber()
  transaction.put('seen', { key: `read ${readId}`, shelf: seenPartition, place, readAtMs })
}

/** Returns when another device read a message that arrives only now, if one did. */
export async function earlyReadAtMs(
  transaction: Transaction,
  messageKey: string,
): Promise<number | undefined> {
  return (await transaction.get('seen', `read ${bytesToHex(readReceiptIdOf(messageKey))}`))
    ?.readAtMs
}
