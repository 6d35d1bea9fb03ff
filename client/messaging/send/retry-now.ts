/**
 * Cuts the backoff of failed sends short. It grows to ten minutes, which is too long when a recipient is probably
 * reachable again or the user is waiting.
 */

import { isOnlyLeafUpdatePending } from '../membership/pending-changes.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { AwaitsRecipient } from '../store/rows/queue-rows.js'
import type { Transaction } from '../store/transactions.js'
import { retryNowAtMs } from './unreachable-names.js'

/**
 * Makes postponed drafts, envelopes and commits due now, and resets their attempts, so that the next retry follows soon
 * even if the current one fails. Rows that were refused permanently are skipped, and keep their much later retry.
 * @param conversation Limits the retries to one conversation. Defaults to all.
 */
export function makePostponedWorkDueNow(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation?: string,
): void {
  const { clock, timings } = deps
  const nowMs = clock.nowMs()
  const shouldRetry = (row: RetryState, of: string | undefined) =>
    row.attempts > 0 &&
    (row.unreadyAtMs !== undefined || row.dueAtMs <= nowMs + timings.repeatMaxMs) &&
    (conversation === undefined || conversation === of)
  const resetBackoff = (row: RetryState) =>
    row.unreadyAtMs === undefined
      ? { attempts: 0, dueAtMs: Math.min(row.dueAtMs, nowMs) }
      : { dueAtMs: retryNowAtMs(deps, row) }
  const conversationOf = (group: string) => transaction.find('groups', group)?.conversation
  for (const row of transaction.list('drafts')) {
    if (shouldRetry(row, row.conversation))
      transaction.put('drafts', { ...row, ...resetBackoff(row) })
  }
  for (const row of transaction.list('outbox')) {
    if (row.stage !== 'waiting' || !shouldRetry(row, conversationOf(row.group))) continue
    transaction.put('outbox', { ...row, ...resetBackoff(row) })
  }
  for (const row of transaction.list('pendingCommits')) {
    // A leaf update is not retried early. While the sequencer is down, every command would wait for it before exiting.
    if (isOnlyLeafUpdatePending(transaction, row.key)) continue
    if (shouldRetry(row, conversationOf(row.key)))
      transaction.put('pendingCommits', { ...row, ...resetBackoff(row) })
  }
}

/**
 * Makes the drafts of a conversation due at once, because a Welcome has supplied the MLS group that they waited for.
 */
export function retryDraftsNow(
  { clock }: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): void {
  const nowMs = clock.nowMs()
  for (const row of transaction.list('drafts')) {
    if (row.conversation !== conversation) continue
    transaction.put('drafts', { ...row, dueAtMs: Math.min(row.dueAtMs, nowMs) })
  }
}

interface RetryState extends AwaitsRecipient {
  readonly attempts: number
  readonly dueAtMs: number
}
