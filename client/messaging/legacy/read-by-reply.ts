/** Infers what the user has read on an older client, which does not report that reliably. */
import { lifetimeMsOf, putWithExpiry } from '../conversations/message-expiry.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'

const pageRows = 50

/**
 * Starts the timers of the messages before a reply that the user wrote on an older client. The reply suggests that they
 * were read there.
 */
export async function startExpiryOnReply(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, place = 0, sentAtMs }: Pick<HistoryRow, 'conversation' | 'place' | 'sentAtMs'>,
): Promise<void> {
  if (transaction.find('conversations', conversation)?.nextEndMs === undefined) return
  const readAtMs = Math.min(sentAtMs, deps.timeMs())
  // Paging stops when a page changes nothing: if its messages were read already, so were the older ones.
  for (let before = place, isMore = true; isMore;) {
    const page = await transaction.readHistoryPage(conversation, before, pageRows)
    before = page.at(-1)?.place ?? 0
    isMore = false
    for (const row of page) {
      const { direction, lifetime, endsAtMs, arrivedAtMs } = row
      if (direction === 'out' || lifetime === undefined || arrivedAtMs > readAtMs) continue
      const endMs = readAtMs + lifetimeMsOf(lifetime)
      if (endMs >= (endsAtMs ?? 0)) continue
      putWithExpiry(transaction, row, endMs)
      isMore = page.length === pageRows
    }
  }
}
