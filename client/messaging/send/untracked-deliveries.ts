/**
 * Ends the delivery states that nothing on this device would ever change. Only the device that has sent a message learns that it
 * has failed or expired, so a copy from another device or from a backup would otherwise seem to be on its way for good.
 */

import { explain } from '../../../proto/reasons.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { Delivery, HistoryRow } from '../store/rows/history-rows.js'
import { outboxKeyOf } from './outgoing-envelopes.js'

/** Returns a row as it is shown: an untracked delivery is unconfirmed once its time is over. A late receipt still corrects it. */
export function withUntrackedDeliveriesEnded(deps: MessengerDeps, row: HistoryRow): HistoryRow {
  const { transactions, earliestTimeMs, timings } = deps
  const { key, deliveries, upload, sentAtMs, arrivedAtMs } = row
  if (!deliveries || upload || transactions.find('drafts', key)) return row
  if (earliestTimeMs() - Math.max(sentAtMs, arrivedAtMs) <= timings.outboxMs) return row
  const shown = Object.entries(deliveries).map(([name, delivery]): [string, Delivery] => {
    if (!isUnderWay(delivery) || transactions.find('outbox', outboxKeyOf(key, name)))
      return [name, delivery]
    const reason = explain({ code: 'no-receipt', name })
    return [name, { state: 'expired', isConfirmed: false, ...reason }]
  })
  return { ...row, deliveries: Object.fromEntries(shown) }
}

/** A `stored` with a reason is final: the user has left the group, and can get no receipt. */
function isUnderWay({ state, reason }: Delivery): boolean {
  return ['waiting', 'sent', 'queued'].includes(state) || (state === 'stored' && !reason)
}
