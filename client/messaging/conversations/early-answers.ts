/**
 * What a recipient says of a text can come to another device of its writer before the text itself, whose copy waits for
 * minutes. It is kept until then, among the letters that are known.
 */

import { describeReason } from '../../../proto/reasons.js'
import type { Delivery } from '../store/message-store.js'
import { seenShelf, type Transaction } from '../store/transactions.js'

const answers = ['delivered', 'held', 'refused'] as const
export type Answer = (typeof answers)[number]

const keyOf = (text: string, name: string, answer: Answer) => `${answer} ${text}>${name}`

/** @param text key of a history row that is not there yet */
export function keepAnswer(
  transaction: Transaction,
  text: string,
  name: string,
  answer: Answer,
): void {
  const place = transaction.nextNumber()
  transaction.put('seen', { key: keyOf(text, name, answer), shelf: seenShelf, place })
}

/** What is known of a text of ours that comes only now. */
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
