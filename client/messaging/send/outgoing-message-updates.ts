/** Sends message updates (reactions, edits and deletions) in the same way as messages. */
import { activeGroupOf } from '../membership/group-states.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { mustQueueAsDraft, pendingRecipientsOf, queueForLaterEncryption } from './drafts.js'
import { encryptAndQueueMessage } from './outgoing-messages.js'

/** Encrypts and queues a message update, or stores it as a draft if it cannot be sent yet. */
export async function queueMessageUpdate(
  deps: MessengerDeps,
  transaction: Transaction,
  row: HistoryRow,
): Promise<void> {
  const conversation = transaction.find('conversations', row.conversation)
  if (conversation?.standing !== 'open') return
  const group = activeGroupOf(transaction, conversation)
  if (group === undefined || mustQueueAsDraft(transaction, group)) {
    return queueForLaterEncryption(deps, transaction, row)
  }
  await encryptAndQueueMessage(deps, transaction, group, row, pendingRecipientsOf(row))
}
