/** A group and its successors are one chat, and a message can reach a device in two of them (`resend-in-successor.ts`). */

import { readerNamesOf } from '../membership/removed-senders.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import { earlyUpdates } from '../store/seen-records.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { keyAndSuccessorsOf, otherGroupsOfChat } from './successor-chain.js'

/**
 * Returns the key under which a message of the chat is stored or was deleted, or else its key in `conversation`.
 * @param sender The name that wants to change the message. Groups that it is not in are searched only if
 *   `conversation` has replaced them.
 */
export async function findMessageKey(
  transaction: Transaction,
  conversation: string,
  writer: string,
  id: Uint8Array,
  sender?: string,
): Promise<string> {
  const others = otherGroupsOfChat(transaction, conversation)
  if (sender === writer) others.push(...possibleRivalsOf(transaction, conversation))
  const chat = others.length === 0 ? [] : [conversation, ...others]
  const mayChange = (key: string): boolean => {
    if (sender === undefined || keyAndSuccessorsOf(transaction, key).includes(conversation))
      return true
    const group = transaction.find('groups', key)
    return group !== undefined && readerNamesOf(transaction, group).includes(sender)
  }
  const keys = [...new Set(chat)].filter(mayChange).map((one) => messageKeyOf(one, writer, id))
  for (const key of keys) if (await transaction.get('history', key)) return key
  for (const key of keys) if ((await earlyUpdates.get(transaction, key))?.isDeleted) return key
  return messageKeyOf(conversation, writer, id)
}

/** Whether a message is stored in a later group of the chat, where its writer may not change it. */
export async function isOutOfWritersReach(
  transaction: Transaction,
  conversation: string,
  writer: string,
  id: Uint8Array,
): Promise<boolean> {
  if (keyAndSuccessorsOf(transaction, conversation).length === 1) return false
  const key = await findMessageKey(transaction, conversation, writer, id)
  return (
    key !== messageKeyOf(conversation, writer, id) &&
    key !== (await findMessageKey(transaction, conversation, writer, id, writer))
  )
}

/**
 * Returns the other groups with the same title. A new device can join two successors of one group, and get the resent messages in
 * both before it learns that they are rivals.
 */
function possibleRivalsOf(reading: RowReader, key: string): string[] {
  const { kind, title } = reading.find('conversations', key) ?? {}
  if (kind !== 'group') return []
  return reading
    .list('conversations')
    .filter((row) => row.kind === 'group' && row.title === title && row.key !== key)
    .map((row) => row.key)
}
