/**
 * Keeps receipts that arrive before the message they refer to. That happens when another of our devices wrote the
 * message, because its copy is delayed by minutes. The receipts wait in the table `seen`, beside the ids of handled
 * envelopes.
 */

import { explain } from '../../../proto/reasons.js'
import type { Delivery } from '../store/rows/history-rows.js'
import { seenPartition, type Transaction } from '../store/transactions.js'

const receiptKinds = ['delivered', 'held', 'refused'] as const
export type ReceiptKind = (typeof receiptKinds)[number]

const keyOf = (text: string, name: string, answer: ReceiptKind) => `${answer} ${text}>${name}`

/**
 * Stores a recipient's receipt for a message of ours that is not stored yet.
 * @param text The key that the message's history row will have.
 */
export function storeEarlyReceipt(
  transaction: Transaction,
  text: string,
  name: string,
  answer: ReceiptKind,
): void {
  const place = transaction.nextNumber()
  transaction.put('seen', { key: keyOf(text, name, answer), shelf: seenPartition, place })
}

/** Returns the initial delivery state for a copy of our own message: that of an early receipt, or else `sent`. */
export async function deliveryFromEarlyReceipt(
  transaction: Transaction,
  text: string,
  name: string,
): Promise<Delivery> {
  for (const answer of receiptKinds) {
    const row = await transaction.get('seen', keyOf(text, name, answer))
    if (row !== undefined) return deliveryFromReceipt(answer, name)
  }
  return { state: 'sent' }
}

export function deliveryFromReceipt(answer: ReceiptKind, name: string): Delivery {
  switch (answer) {
    case 'delivered':
      return { state: 'delivered' }
    case 'held':
      return { state: 'held', ...explain({ code: 'recipient-not-accepted', name }) }
    case 'refused':
      return { state: 'failed', ...explain({ code: 'recipient-cannot-show', name }) }
  }
}
