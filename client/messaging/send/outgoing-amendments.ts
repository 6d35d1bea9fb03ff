/**
 * Sends message updates in the same way as messages. Reactions are delayed first, because a prompt one would show nodes
 * who answers whom.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { writingGroup } from '../groups/group-states.js'
import { type MessengerParts, textKey } from '../runtime/messenger-parts.js'
import { randomDelayMs } from '../runtime/timings.js'
import type { AmendedText, HistoryRow, OwedRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { isBehindDrafts, putDraft, recipientsOf } from './drafts.js'
import { queueText } from './outgoing-messages.js'

/** Encrypts and queues a message update, or stores it as a draft if it cannot be sent yet. */
export async function queueAmendment(
  parts: MessengerParts,
  transaction: Transaction,
  row: HistoryRow,
): Promise<void> {
  const conversation = transaction.find('conversations', row.conversation)
  if (conversation?.standing !== 'open') return
  const group = writingGroup(transaction, conversation)
  if (group === undefined || isBehindDrafts(transaction, group)) {
    return putDraft(parts, transaction, row)
  }
  await queueText(parts, transaction, group, row, recipientsOf(row, group))
}

/**
 * Schedules a reaction to be sent with those that are already pending. A pending reaction to the same message is
 * replaced and never sent.
 */
export async function owe(
  parts: MessengerParts,
  transaction: Transaction,
  { conversation, id, amends }: HistoryRow,
): Promise<void> {
  const { clock, random, timings } = parts
  const key = `${conversation}/reactions`
  const before = transaction.find('owed', key)
  const ids: Uint8Array[] = []
  for (const one of before?.ids ?? []) {
    const row = await transaction.get('history', textKey(conversation, parts.name, one))
    if (row?.amends === undefined) continue
    if (isSameText(row.amends, amends)) transaction.remove('history', row.key)
    else ids.push(one)
  }
  const dueAtMs = before?.dueAtMs ?? clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
  const about = 'reactions' as const
  transaction.put('owed', { key, conversation, name: '', ids: [...ids, id], dueAtMs, about })
}

function isSameText(one: AmendedText, other: AmendedText | undefined): boolean {
  return other !== undefined && one.writer === other.writer && equalBytes(one.id, other.id)
}

export async function queueReactions(
  parts: MessengerParts,
  transaction: Transaction,
  { key, conversation, ids }: OwedRow,
): Promise<void> {
  transaction.remove('owed', key)
  for (const id of ids) {
    const row = await transaction.get('history', textKey(conversation, parts.name, id))
    if (row !== undefined) await queueAmendment(parts, transaction, row)
  }
}

/** Queues all pending reactions at once, because the client is about to exit. */
export async function hurryReactions(
  parts: MessengerParts,
  transaction: Transaction,
): Promise<void> {
  for (const owed of transaction.list('owed')) {
    if (owed.about === 'reactions') await queueReactions(parts, transaction, owed)
  }
}
