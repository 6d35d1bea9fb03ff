/**
 * Keeps receipts that arrive before the message they refer to. That happens when another of our devices wrote the
 * message, because its copy is delayed by minutes.
 */

import { explain } from '../../../proto/reasons.js'
import type { Delivery } from '../store/rows/history-rows.js'
import { earlyReceipts } from '../store/seen-records.js'
import type { Transaction } from '../store/transactions.js'

const receiptKinds = ['delivered', 'held', 'refused'] as const
export type ReceiptKind = (typeof receiptKinds)[number]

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
  earlyReceipts[answer].put(transaction, `${text}>${name}`)
}

/** Returns the initial delivery state for a copy of our own message: that of an early receipt, or else `sent`. */
export async function deliveryFromEarlyReceipt(
  transaction: Transaction,
  text: string,
  name: string,
): Promise<Delivery> {
  for (const answer of receiptKinds) {
    const row = await earlyReceipts[answer].get(transaction, `${text}>${name}`)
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
