/** A group and its successors are one chat, and a message can reach a device in two of them (`resend-in-successor.ts`). */

import { latestSuccessorKeyOf, predecessorsOf } from '../membership/membership.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import { earlyUpdates } from '../store/seen-records.js'
import type { Transaction } from '../store/transactions.js'

/** Returns the key under which a message of the chat is stored or was deleted, or else its key in `conversation`. */
export async function findMessageKey(
  transaction: Transaction,
  conversation: string,
  writer: string,
  id: Uint8Array,
): Promise<string> {
  const latest = latestSuccessorKeyOf(transaction, conversation)
  const earlier = conversation.startsWith('@') ? [] : predecessorsOf(transaction, latest)
  const chat = earlier.length === 0 ? [] : [conversation, latest, ...earlier.map(({ key }) => key)]
  const keys = [...new Set(chat)].map((one) => messageKeyOf(one, writer, id))
  for (const key of keys) if (await transaction.get('history', key)) return key
  for (const key of keys) if ((await earlyUpdates.get(transaction, key))?.isDeleted) return key
  return messageKeyOf(conversation, writer, id)
}
