/**
 * Manages drafts: messages that the user has sent but that are not encrypted yet. Either their direct conversation has
 * no MLS group yet, or too many envelopes of their group are waiting. A draft is small, unlike an envelope for each of
 * a hundred members.
 */

import { explain } from '../../../proto/reasons.js'
import { recordDeliveryReport } from '../conversations/history.js'
import { activeGroupOf } from '../membership/group-states.js'
import { draftsAtOnceMax, envelopesPerGroupMax } from '../runtime/limits.js'
import { type MessengerDeps, queueTimeMs } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { DraftRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { encryptAndQueueMessage } from './outgoing-messages.js'
import { isWaitingCopy } from './own-copies.js'
import { queueProfileIfNeeded } from './send-profile.js'
import { hasOwnQueue } from './unreachable-names.js'

/**
 * Queues a stored message to be encrypted later.
 * @param timesAgain How often the message has been resent for lack of a receipt.
 */
export function queueForLaterEncryption(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, conversation }: Pick<HistoryRow, 'key' | 'conversation'>,
  timesAgain = 0,
): void {
  const nowMs = deps.clock.nowMs()
  const place = transaction.nextNumber()
  transaction.put('drafts', {
    key,
    place,
    conversation,
    madeAtMs: queueTimeMs(deps),
    attempts: 0,
    dueAtMs: nowMs,
    ...(timesAgain > 0 && { timesAgain }),
  })
}

/** Returns the drafts of a conversation in the order in which they were queued. */
export function draftsOf(reading: RowReader, conversation: string): DraftRow[] {
  const own = reading.list('drafts').filter((draft) => draft.conversation === conversation)
  return own.sort((a, b) => (a.place ?? 0) - (b.place ?? 0))
}

/** Whether a new message must become a draft, because earlier messages of its conversation are still waiting. */
export function mustQueueAsDraft(reading: RowReader, group: GroupRow): boolean {
  return draftsOf(reading, group.conversation).length > 0 || isOutboxFull(reading, group.key)
}

/** Whether so many envelopes of a group are waiting that its next messages stay drafts. */
export function isOutboxFull(reading: RowReader, group: string): boolean {
  const rows = reading.list('outbox')
  const refused = new Set(
    rows.filter((row) => row.isMailboxFull && row.stage === 'waiting').map((row) => row.recipient),
  )
  let count = 0
  for (const row of rows) {
    // Envelopes that wait for one member must not stop the messages to the others, or to our own devices.
    if (hasOwnQueue(row) || refused.has(row.recipient)) continue
    if (row.group === group && row.stage === 'waiting' && !isWaitingCopy(row)) count += 1
  }
  return count >= envelopesPerGroupMax
}

/** Counts the messages that no node has accepted yet. Each counts once, however many recipients it has. */
export function countUnsentMessages(reading: RowReader): number {
  const texts = new Set(reading.list('drafts').map(({ key }) => key))
  for (const row of reading.list('outbox')) {
    const { text, stage } = row
    if (text !== undefined && stage === 'waiting' && !isWaitingCopy(row)) texts.add(text)
  }
  return texts.size
}

/**
 * Encrypts the oldest drafts of a conversation, up to the limits per transaction and of the outbox.
 * @returns False if the conversation has no MLS group to send them in.
 */
export async function encryptOldestDrafts(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): Promise<boolean> {
  const group = activeGroupOf(transaction, transaction.find('conversations', conversation))
  if (group === undefined) return false
  for (const draft of draftsOf(transaction, conversation).slice(0, draftsAtOnceMax)) {
    if (isOutboxFull(transaction, group.key)) break
    if (await encryptDraft(deps, transaction, group.key, draft))
      await queueProfileIfNeeded(deps, transaction, conversation)
  }
  return true
}

/** Encrypts the deletions for everybody among the drafts of a group that we are leaving, however full the outbox is. */
export async function encryptDeletionDrafts(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  for (const draft of draftsOf(transaction, group.conversation)) {
    const row = await transaction.get('history', draft.key)
    if (row?.amends?.what === 'deletion') await encryptDraft(deps, transaction, group.key, draft)
  }
}

/** Replaces a draft with its envelopes, and returns false if its message is gone. */
async function encryptDraft(
  deps: MessengerDeps,
  transaction: Transaction,
  groupKey: string,
  { key, timesAgain }: DraftRow,
): Promise<boolean> {
  transaction.remove('drafts', key)
  const row = await transaction.get('history', key)
  const group = transaction.find('groups', groupKey)
  if (row === undefined || group === undefined) return false
  await encryptAndQueueMessage(deps, transaction, group, row, pendingRecipientsOf(row), timesAgain)
  return true
}

/** Returns the recipients that still need a message. */
export function pendingRecipientsOf({ conversation, deliveries = {} }: HistoryRow): string[] {
  if (conversation.startsWith('@')) return [conversation.slice(1)]
  return Object.entries(deliveries).flatMap(([name, { state }]) =>
    state === 'waiting' || state === 'held' ? [name] : [],
  )
}

/** Encrypts the drafts of a group. If we are no longer a member, their messages are marked as failed. */
export async function runGroupDrafts(deps: MessengerDeps, conversation: string): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const isOpen = transaction.find('conversations', conversation)?.standing === 'open'
    if (isOpen && (await encryptOldestDrafts(deps, transaction, conversation))) return
    const reason = explain({ code: 'own-leave' })
    for (const draft of draftsOf(transaction, conversation)) {
      transaction.remove('drafts', draft.key)
      const row = await transaction.get('history', draft.key)
      for (const name of Object.keys(row?.deliveries ?? {})) {
        await recordDeliveryReport(transaction, draft.key, name, { state: 'failed', ...reason })
      }
    }
  })
}
