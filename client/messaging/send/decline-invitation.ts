/** Declines an invitation to a group: this device sends a leave note, and another member commits its removal. */

import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { randomBelow } from '../runtime/timings.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { encryptAndQueueContent } from './outgoing-messages.js'

/**
 * Sends the leave note. The group's keys are kept until our removal is committed, so that members who write meanwhile
 * can be told that their messages are withheld.
 */
export async function declineInvitation(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const group = transaction.find('groups', key)
  if (group === undefined) return
  const { timings, random } = deps
  // The note is delayed, so that nodes do not see one mailbox answer another.
  const delayMs = randomBelow(Math.min(timings.receiptDelayMs, timings.repeatMaxMs), random)
  const content = { kind: 'group-note', note: 'left', text: '' } as const
  await encryptAndQueueContent(deps, transaction, group, content, { delayMs, isLasting: true })
}

/** Whether the note that declines a group has yet to leave. Another Welcome then only replaces our leaf, and is no new invitation. */
export function isBeingDeclined(reading: RowReader, key: string): boolean {
  const { conversation = '@' } = reading.find('groups', key) ?? {}
  if (conversation.startsWith('@') || reading.find('conversations', conversation)) return false
  return reading
    .list('outbox')
    .some((row) => row.group === key && row.stage === 'waiting' && row.wantsLongRetention)
}
