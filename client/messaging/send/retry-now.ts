/**
 * Cuts the backoff of failed sends short. It grows to ten minutes, which is too long when a recipient is probably
 * reachable again or the user is waiting.
 */

import { isOnlyUpdating } from '../groups/pending-changes.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { ForUnready } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { retryNowAtMs } from './unreachable-names.js'

/**
 * Makes postponed drafts, envelopes and commits due now, and resets their attempts, so that the next retry follows soon
 * even if the current one fails. Rows that were refused permanently are skipped, and keep their much later retry.
 * @param conversation Limits the retries to one conversation. Defaults to all.
 */
export function retryNow(
  parts: MessengerParts,
  transaction: Transaction,
  conversation?: string,
): void {
  const { clock, timings } = parts
  const nowMs = clock.nowMs()
  const isMeant = (row: Tried, of: string | undefined) =>
    row.attempts > 0 &&
    (row.unreadyAtMs !== undefined || row.dueAtMs <= nowMs + timings.repeatMaxMs) &&
    (conversation === undefined || conversation === of)
  const anew = (row: Tried) =>
    row.unreadyAtMs === undefined
      ? { attempts: 0, dueAtMs: Math.min(row.dueAtMs, nowMs) }
      : { dueAtMs: retryNowAtMs(parts, row) }
  const conversationOf = (group: string) => transaction.find('groups', group)?.conversation
  for (const row of transaction.list('drafts')) {
    if (isMeant(row, row.conversation)) transaction.put('drafts', { ...row, ...anew(row) })
  }
  for (const row of transaction.list('outbox')) {
    if (row.stage !== 'waiting' || !isMeant(row, conversationOf(row.group))) continue
    transaction.put('outbox', { ...row, ...anew(row) })
  }
  for (const row of transaction.list('pendings')) {
    // A leaf update is not retried early. While the sequencer is down, every command would wait for it before exiting.
    if (isOnlyUpdating(transaction, row.key)) continue
    if (isMeant(row, conversationOf(row.key))) transaction.put('pendings', { ...row, ...anew(row) })
  }
}

/**
 * Makes the drafts of a conversation due at once, because a Welcome has supplied the MLS group that they waited for.
 */
export function retryDraftsNow(
  { clock }: MessengerParts,
  transaction: Transaction,
  conversation: string,
): void {
  const nowMs = clock.nowMs()
  for (const row of transaction.list('drafts')) {
    if (row.conversation !== conversation) continue
    transaction.put('drafts', { ...row, dueAtMs: Math.min(row.dueAtMs, nowMs) })
  }
}

interface Tried extends ForUnready {
  readonly attempts: number
  readonly dueAtMs: number
}
