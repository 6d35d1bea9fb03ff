/** Keeps a suspended member from making every message in its group fail. */
import { suspensionOf } from '../contacts/suspended-names.js'
import { putDeliveries } from '../conversations/history.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { Transaction } from '../store/transactions.js'

/**
 * Removes a suspended name from the recipients of a message, whose state then describes the other members.
 * @returns False if the message has to fail instead, because it has no other recipient or our own name is suspended.
 */
export async function dropSuspendedRecipient(
  deps: MessengerDeps,
  transaction: Transaction,
  { text, recipient }: OutboxRow,
): Promise<boolean> {
  if (text === undefined || suspensionOf(deps, deps.name) !== undefined) return false
  const row = await transaction.get('history', text)
  const { [recipient]: _, ...others } = row?.deliveries ?? {}
  if (row === undefined || Object.keys(others).length === 0) return false
  await putDeliveries(transaction, row, others)
  return true
}
