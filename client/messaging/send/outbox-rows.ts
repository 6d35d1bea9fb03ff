/** The steps on an outbox row that sending (`outbox.ts`) and tracking (`delivery-tracking.ts`) have in common. */

import { welcomeRetentionMs } from '../../../proto/requests/kept-welcomes.js'
import { recordDeliveryReport } from '../conversations/history.js'
import { directConversationKey, type MessengerDeps } from '../runtime/messenger-deps.js'
import type { Delivery } from '../store/rows/history-rows.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { reinviteAfterExpiredWelcome, removeUninvitableDevices } from './invitations.js'
import { restartDirectConversation } from './resend.js'

/**
 * Runs `work` on the current version of an outbox row, if it still exists. A receipt can remove the row before the node
 * has answered.
 */
export function withCurrentRowIfPresent(
  deps: MessengerDeps,
  row: OutboxRow,
  work: (transaction: Transaction, current: OutboxRow) => Promise<void>,
): Promise<void> {
  return deps.transactions.step(async (transaction) => {
    const current = transaction.find('outbox', row.key)
    if (current !== undefined && current.place === row.place) await work(transaction, current)
  })
}

/**
 * Whether the delivery of an envelope is tracked. Only messages and Welcomes to other names are, because nothing else
 * is confirmed.
 */
export function isDeliveryTracked(
  { name }: MessengerDeps,
  { text, invited, recipient }: OutboxRow,
): boolean {
  return (text !== undefined || invited !== undefined) && recipient !== name
}

/** Whether a home node has granted the longer retention of a Welcome. */
export function isKeptWelcome({
  wantsLongRetention,
  untilMs = 0,
  postedAtMs = 0,
}: OutboxRow): boolean {
  return wantsLongRetention === true && untilMs - postedAtMs > welcomeRetentionMs / 2
}

export async function recordDelivery(
  transaction: Transaction,
  row: OutboxRow,
  delivery: Delivery,
): Promise<void> {
  if (row.text !== undefined)
    await recordDeliveryReport(transaction, row.text, row.recipient, delivery)
}

/**
 * Gives up an envelope that will not arrive. If the peer of a direct conversation has never written, it may lack the
 * Welcome too, so the conversation is recreated with the unconfirmed messages. A Welcome to a group is repeated.
 * @param isForGood True if later envelopes will fail too, in which case the invitation is withdrawn instead.
 */
export async function giveUpEnvelope(
  deps: MessengerDeps,
  transaction: Transaction,
  row: OutboxRow,
  { isForGood = false } = {},
): Promise<void> {
  transaction.remove('outbox', row.key)
  const group = transaction.find('groups', row.group)
  if (group === undefined || row.isExpendable) return
  // The peer can still join from a Welcome that waits in its mailbox.
  const isWelcomeWaiting = transaction
    .list('outbox')
    .some((one) => one.group === row.group && one.recipient === row.recipient && isKeptWelcome(one))
  // A new MLS group cannot reach a retired name either, and our own devices still need the present one.
  if ((isWelcomeWaiting || isForGood) && row.invited === undefined) return
  if (isInDirectConversation(transaction, row) && !group.isConfirmed)
    await restartDirectConversation(deps, transaction, group)
  else if (row.invited === undefined) return
  else if (isForGood) await removeUninvitableDevices(deps, transaction, group, row)
  else await reinviteAfterExpiredWelcome(deps, transaction, row)
}

export function isInDirectConversation(
  reading: RowReader,
  { group, recipient }: OutboxRow,
): boolean {
  return reading.find('groups', group)?.conversation === directConversationKey(recipient)
}
