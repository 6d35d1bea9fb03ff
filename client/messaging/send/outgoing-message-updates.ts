/**
 * Sends message updates in the same way as messages. Reactions are delayed first, because a prompt one would show nodes
 * who answers whom.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { activeGroupOf } from '../groups/group-states.js'
import { type MessengerDeps, messageKeyOf } from '../runtime/messenger-deps.js'
import { randomDelayMs } from '../runtime/timings.js'
import type { HistoryRow, UpdateTarget } from '../store/rows/history-rows.js'
import type { PendingReceiptRow } from '../store/rows/queue-rows.js'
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
  await encryptAndQueueMessage(deps, transaction, group, row, pendingRecipientsOf(row, group))
}

/**
 * Schedules a reaction to be sent with those that are already pending. A pending reaction to the same message is
 * replaced and never sent.
 */
export async function scheduleReaction(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, id, amends }: HistoryRow,
): Promise<void> {
  const { clock, random, timings } = deps
  const key = `${conversation}/reactions`
  const before = transaction.find('owed', key)
  const ids: Uint8Array[] = []
  for (const one of before?.ids ?? []) {
    const row = await transaction.get('history', messageKeyOf(conversation, deps.name, one))
    if (row?.amends === undefined) continue
    if (hasSameTarget(row.amends, amends)) transaction.remove('history', row.key)
    else ids.push(one)
  }
  const dueAtMs = before?.dueAtMs ?? clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
  const about = 'reactions' as const
  transaction.put('owed', { key, conversation, name: '', ids: [...ids, id], dueAtMs, about })
}

function hasSameTarget(one: UpdateTarget, other: UpdateTarget | undefined): boolean {
  return other !== undefined && one.writer === other.writer && equalBytes(one.id, other.id)
}

export async function queuePendingReactions(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, conversation, ids }: PendingReceiptRow,
): Promise<void> {
  transaction.remove('owed', key)
  for (const id of ids) {
    const row = await transaction.get('history', messageKeyOf(conversation, deps.name, id))
    if (row !== undefined) await queueMessageUpdate(deps, transaction, row)
  }
}

/** Queues all pending reactions at once, because the client is about to exit. */
export async function flushReactions(deps: MessengerDeps, transaction: Transaction): Promise<void> {
  for (const pending of transaction.list('owed')) {
    if (pending.about === 'reactions') await queuePendingReactions(deps, transaction, pending)
  }
}
