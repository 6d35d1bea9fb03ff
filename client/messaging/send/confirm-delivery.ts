/** Ends the tracking of a message that its recipient has confirmed. */

import { recordDeliveryReport } from '../conversations/history.js'
import { startOwnExpiry } from '../conversations/message-expiry.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { Transaction } from '../store/transactions.js'
import { outboxKeyOf } from './outgoing-envelopes.js'

/** @param key The key of our message or message update. */
export async function confirmDelivery(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
): Promise<void> {
  await recordDeliveryReport(transaction, key, name, { state: 'delivered' }, 'recipient')
  // The expiry timer starts here too, because the node's acknowledgement may arrive later or never.
  await startOwnExpiry(deps, transaction, key)
  const outboxKey = outboxKeyOf(key, name)
  if (transaction.find('outbox', outboxKey) !== undefined) transaction.remove('outbox', outboxKey)
}
