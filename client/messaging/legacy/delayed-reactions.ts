/** Migrates the unsent reactions of earlier versions. */

import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import { queueMessageUpdate } from '../send/outgoing-message-updates.js'
import type { PendingReceiptRow } from '../store/rows/queue-rows.js'
import type { Transaction } from '../store/transactions.js'

/** Queues the reactions that an earlier version, which delayed them like receipts, has stored as pending. */
export async function queuePendingReactions(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, conversation, ids }: PendingReceiptRow,
): Promise<void> {
  transaction.remove('pendingReceipts', key)
  for (const id of ids) {
    const row = await transaction.get('history', messageKeyOf(conversation, deps.name, id))
    if (row !== undefined) await queueMessageUpdate(deps, transaction, row)
  }
}
