/**
 * Retries at once. After failures the pauses grow up to ten minutes: too long when somebody can probably be reached
 * again, or while a user waits.
 */

import { isOnlyUpdating } from '../groups/pending-changes.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { ForUnready } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { retryNowAtMs } from './unreachable-names.js'

/**
 * Makes what was put off due now, and counts its attempts anew: when the one under way fails, the next follows soon.
 * Leaves out what was refused for good, which is tried again much later.
 * @param conversation whose texts and changes are meant; those of all when absent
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
    // A command would wait for it before it ends, each time, while the sequencer is down.
    if (isOnlyUpdating(transaction, row.key)) continue
    if (isMeant(row, conversationOf(row.key))) transaction.put('pendings', { ...row, ...anew(row) })
  }
}

/** Somebody else has begun the conversation: the texts that waited for it can leave now. */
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
