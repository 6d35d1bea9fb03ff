/**
 * Keeps receipts that arrive before the message they refer to. That happens when another of our devices wrote the
 * message, because its copy is delayed by minutes. The receipts wait in the table `seen`, beside the ids of handled
 * envelopes.
 */

import { describeReason } from '../../../proto/reasons.js'
import type { Delivery } from '../store/message-store.js'
import { seenShelf, type Transaction } from '../store/transactions.js'

const answers = ['delivered', 'held', 'refused'] as const
export type Answer = (typeof answers)[number]

const keyOf = (text: string, name: string, answer: Answer) => `${answer} ${text}>${name}`

/**
 * Stores a recipient's receipt for a message of ours that is not stored yet.
 * @param text The key that the message's history row will have.
 */
export function keepAnswer(
  transaction: Transaction,
  text: string,
  name: string,
  answer: Answer,
): void {
  const place = transaction.nextNumber()
  transaction.put('seen', { key: keyOf(text, name, answer), shelf: seenShelf, place })
}

/** Returns the initial delivery state for a copy of our own message: that of an early receipt, or else `sent`. */
export async function answerBefore(
  transaction: Transaction,
  text: string,
  name: string,
): Promise<Delivery> {
  for (const answer of answers) {
    const row = await transaction.get('seen', keyOf(text, name, answer))
    if (row !== undefined) return deliveryBy(answer, name)
  }
  return { state: 'sent' }
}

export function deliveryBy(answer: Answer, name: string): Delivery {
  switch (answer) {
    case 'delivered':
      return { state: 'delivered' }
    case 'held':
      return { state: 'held', reason: `'${name}' has not accepted your message request yet.` }
    case 'refused':
      return { state: 'failed', reason: describeReason({ code: 'recipient-cannot-show', name }) }
  }
}
