/**
 * Remembers the messages that the user has deleted one by one, so that no resend, edit or history transfer brings them
 * back. The records are never pruned.
 */

import { hexToBytes } from '../../../proto/basics/bytes.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { DeletedMessage } from '../content/own-device-content.js'
import { deletedMessageIdsMax } from '../runtime/limits.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { SeenReader } from '../store/seen-records.js'
import { deletedForMe, earlyUpdates } from '../store/seen-records.js'
import type { Transaction } from '../store/transactions.js'

/** The allowed difference between the times at which two devices date the same event, each by its home node's clock. */
export const sameEventMs = 3_600_000

/** Returns the description by which all our devices recognise a message or a system message. */
export function deletedMessageOf(row: HistoryRow): DeletedMessage {
  const { kind, sender: writer, note, text, names = [], sentAtMs } = row
  if (kind === 'text') return { writer, id: row.id, noteAtMs: 0 }
  // The text of an `added` note is ignored, because one device may have missed the reason for the admission.
  const event = [note, names.join(), note === 'added' ? '' : text].join('\n')
  const id = sha256(new TextEncoder().encode(event)).slice(0, messageIdBytes)
  return { writer, id, noteAtMs: Math.max(1, Math.floor(sentAtMs)) }
}

export function rememberDeletedForMe(
  transaction: Transaction,
  conversation: string,
  message: DeletedMessage,
): void {
  const listedIn = message.noteAtMs === 0 ? conversation : undefined
  deletedForMe.put(transaction, recordKeyOf(conversation, message), listedIn)
}

/** Returns the messages that the user has deleted last in a conversation, oldest first and without system messages. */
export async function recentlyDeletedForMe(
  transaction: Transaction,
  conversation: string,
): Promise<DeletedMessage[]> {
  const keys = await deletedForMe.newest(transaction, conversation, deletedMessageIdsMax)
  return keys.map(messageFromKey).reverse()
}

/** Returns the author and the id with which the key of a message ends. */
export function messageFromKey(key: string): DeletedMessage {
  const [writer = '', id = ''] = key.split('/').slice(-2)
  return { writer, id: hexToBytes(id), noteAtMs: 0 }
}

/** Whether a row that comes from another store is a message or system message that was deleted in this one. */
export function wasDeleted(store: SeenReader, row: HistoryRow): Promise<boolean> {
  return isRememberedAsDeleted(store, row.conversation, deletedMessageOf(row))
}

export async function isRememberedAsDeleted(
  store: SeenReader,
  conversation: string,
  message: DeletedMessage,
): Promise<boolean> {
  for (const offsetMs of message.noteAtMs === 0 ? [0] : [-sameEventMs, 0, sameEventMs]) {
    const near = { ...message, noteAtMs: message.noteAtMs + offsetMs }
    if ((await earlyUpdates.get(store, recordKeyOf(conversation, near)))?.isDeleted) return true
  }
  return false
}

function recordKeyOf(conversation: string, { writer, id, noteAtMs }: DeletedMessage): string {
  const key = messageKeyOf(conversation, writer, id)
  return noteAtMs === 0 ? key : `${key} ${Math.floor(noteAtMs / sameEventMs)}`
}
