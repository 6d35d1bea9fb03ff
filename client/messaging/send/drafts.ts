/**
 * Texts that are written and not encrypted yet: the pair they are for is still to be made, or many letters of their group
 * wait to leave. A draft is small, a letter for each of a hundred people is not.
 */

import { describeReason } from '../../../proto/reasons.js'
import { tellProfile } from '../contacts/tell-profile.js'
import { putDelivery } from '../conversations/history.js'
import { namesOf, writingGroup } from '../groups/group-states.js'
import { draftsAtOnceMax, lettersOfGroupMax } from '../runtime/limits.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { DraftRow, GroupRow, HistoryRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { queueText } from './outgoing-messages.js'
import { isWaitingCopy } from './own-copies.js'

/** @param timesAgain how often the text was said before, and not confirmed */
export function putDraft(
  parts: MessengerParts,
  transaction: Transaction,
  { key, conversation }: Pick<HistoryRow, 'key' | 'conversation'>,
  timesAgain = 0,
): void {
  const nowMs = parts.clock.nowMs()
  const place = transaction.nextNumber()
  transaction.put('drafts', {
    key,
    place,
    conversation,
    madeAtMs: nowMs,
    attempts: 0,
    dueAtMs: nowMs,
    ...(timesAgain > 0 && { timesAgain }),
  })
}

/** In the order in which they were written. */
export function draftsOf(reading: Reading, conversation: string): DraftRow[] {
  const own = reading.list('drafts').filter((draft) => draft.conversation === conversation)
  return own.sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
}

/** Whether what is written now has to wait for what was written before. */
export function isBehindDrafts(reading: Reading, group: GroupRow): boolean {
  return draftsOf(reading, group.conversation).length > 0 || isCrowded(reading, group.key)
}

/** Whether so many letters of a group wait that its next texts stay drafts. */
export function isCrowded(reading: Reading, group: string): boolean {
  let count = 0
  for (const row of reading.list('outbox')) {
    if (row.group === group && row.stage === 'waiting' && !isWaitingCopy(row)) count += 1
  }
  return count >= lettersOfGroupMax
}

/** Texts that no node has yet, each counted once however many people it is for. */
export function countUnsent(reading: Reading): number {
  const texts = new Set(reading.list('drafts').map(({ key }) => key))
  for (const row of reading.list('outbox')) {
    const { text, stage } = row
    if (text !== undefined && stage === 'waiting' && !isWaitingCopy(row)) texts.add(text)
  }
  return texts.size
}

/**
 * Encrypts the first drafts of a conversation, as many as one step should and the outbox has room for.
 * @returns false: there is no group to say them in
 */
export async function queueDrafts(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: string,
): Promise<boolean> {
  const group = writingGroup(transaction, transaction.find('conversations', conversation))
  if (group === undefined) return false
  for (const draft of draftsOf(transaction, conversation).slice(0, draftsAtOnceMax)) {
    if (isCrowded(transaction, group.key)) break
    transaction.remove('drafts', draft.key)
    const row = await transaction.get('history', draft.key)
    const current = transaction.find('groups', group.key)
    if (row === undefined || current === undefined) continue
    await queueText(parts, transaction, current, row, recipientsOf(row, current), draft.timesAgain)
    await tellProfile(parts, transaction, conversation)
  }
  return true
}

/** Who does not have it and is still there. */
export function recipientsOf(
  { conversation, deliveries = {} }: HistoryRow,
  group: GroupRow,
): string[] {
  if (conversation.startsWith('@')) return [conversation.slice(1)]
  const members = namesOf(group)
  return Object.entries(deliveries).flatMap(([name, { state }]) => {
    const isMeant = state === 'waiting' || state === 'held'
    return isMeant && members.includes(name) ? [name] : []
  })
}

/** The drafts of a group; whoever is no longer in it cannot say them. */
export async function runGroupDrafts(parts: MessengerParts, conversation: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const isOpen = transaction.find('conversations', conversation)?.standing === 'open'
    if (isOpen && (await queueDrafts(parts, transaction, conversation))) return
    const reason = describeReason({ code: 'own-leave' })
    for (const draft of draftsOf(transaction, conversation)) {
      transaction.remove('drafts', draft.key)
      const row = await transaction.get('history', draft.key)
      for (const name of Object.keys(row?.deliveries ?? {})) {
        await putDelivery(transaction, draft.key, name, { state: 'failed', reason })
      }
    }
  })
}
