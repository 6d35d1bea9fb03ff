/**
 * Handles our messages that a recipient withholds (`held`) because its user has not accepted us. They are resent once
 * the recipient asks for them, or otherwise shows that it no longer withholds messages.
 */

import { explain } from '../../../proto/reasons.js'
import { deliveryFromReceipt } from '../conversations/early-receipts.js'
import { deliveryTo, readHistoryRows, recordDeliveryReport } from '../conversations/history.js'
import { groupForSendingReceipts } from '../membership/group-states.js'
import { type MessengerDeps, messageKeyOf } from '../runtime/messenger-deps.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { updatesPartitionOf } from '../store/update-rows.js'
import { queueForLaterEncryption } from './drafts.js'
import { outboxKeyOf } from './outgoing-envelopes.js'
import { queueHistoryRow } from './outgoing-messages.js'

/**
 * Handles a recipient's report that it has withheld or refused a message.
 * @returns False if the message is waiting to be sent or resent, so that the report cannot refer to this attempt.
 */
export async function handleWithheldOrRefused(
  transaction: Transaction,
  conversation: string,
  text: string,
  name: string,
  answer: 'held' | 'refused',
): Promise<boolean> {
  if (isWaitingToSend(transaction, text, name)) return false
  await recordDeliveryReport(
    transaction,
    text,
    name,
    deliveryFromReceipt(answer, name),
    'recipient',
  )
  if (answer === 'held') markWithheldBy(transaction, conversation, name)
  const outboxKey = outboxKeyOf(text, name)
  if (transaction.find('outbox', outboxKey) !== undefined) transaction.remove('outbox', outboxKey)
  return true
}

/**
 * Records that a name withholds messages of ours. Without this record, the history would have to be searched for them
 * on each of its receipts.
 */
export function markWithheldBy(transaction: Transaction, conversation: string, name: string): void {
  const row = transaction.find('conversations', conversation)
  if (row === undefined || row.heldBy?.includes(name)) return
  transaction.put('conversations', { ...row, heldBy: [...(row.heldBy ?? []), name] })
}

/** Whether a message is waiting to be sent to a name. */
function isWaitingToSend(reading: RowReader, text: string, name: string): boolean {
  const isDraft = reading.find('drafts', text) !== undefined
  return isDraft || reading.find('outbox', outboxKeyOf(text, name))?.stage === 'waiting'
}

/**
 * Handles a recipient's request to resend the messages that it withheld.
 * @param ids The messages that the requesting device lacks, even if another device of the name has confirmed them.
 */
export async function handleResendRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  name: string,
  ids: readonly Uint8Array[],
): Promise<void> {
  await requeueWithheldAsDrafts(deps, transaction, conversation, name)
  for (const id of ids) {
    const text = await transaction.get('history', messageKeyOf(conversation, deps.name, id))
    // Only an original recipient gets the message, so a member cannot request messages from before it joined.
    const before = deliveryTo(text, name)
    const group = groupForSendingReceipts(transaction, conversation)
    if (text === undefined || before === undefined || group === undefined) continue
    if (before.state === 'held' || isWaitingToSend(transaction, text.key, name)) continue
    await queueHistoryRow(deps, transaction, group, text, { names: [name], isExpendable: true })
  }
}

/**
 * Resends the withheld messages that precede those that a name has just confirmed. A client that withholds one message
 * withholds all later ones, so the confirmation shows that it has stopped. Its resend request was lost, or the
 * withholding device is gone.
 */
export async function resendWithheldBefore(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  name: string,
  confirmed: readonly string[],
): Promise<void> {
  if (!transaction.find('conversations', conversation)?.heldBy?.includes(name)) return
  let last = 0
  for (const key of confirmed)
    last = Math.max(last, (await transaction.get('history', key))?.place ?? 0)
  await requeueWithheldAsDrafts(deps, transaction, conversation, name, last)
}

/**
 * Queues the messages that a name has withheld as drafts again.
 * @param before Only messages before this history position are resent.
 */
async function requeueWithheldAsDrafts(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  name: string,
  before = Number.MAX_SAFE_INTEGER,
): Promise<void> {
  const isHeld = ({ deliveries }: HistoryRow) => deliveries?.[name]?.state === 'held'
  const all = await readHistoryRows(transaction, conversation, isHeld)
  all.push(...(await readHistoryRows(transaction, updatesPartitionOf(conversation), isHeld)))
  const row = transaction.find('conversations', conversation)
  if (all.length === 0 && row?.heldBy !== undefined) {
    const { heldBy, ...others } = row
    const rest = heldBy.filter((one) => one !== name)
    transaction.put('conversations', rest.length > 0 ? { ...others, heldBy: rest } : others)
  }
  const reason = explain({ code: 'recipient-accepts-now', name })
  for (const { key, place = 0 } of all) {
    const isInOutbox =
      isWaitingToSend(transaction, key, name) ||
      transaction.find('outbox', outboxKeyOf(key, name)) !== undefined
    if (place >= before || isInOutbox) continue
    await recordDeliveryReport(transaction, key, name, { state: 'held', ...reason }, 'recipient')
    queueForLaterEncryption(deps, transaction, { key, conversation })
  }
}
