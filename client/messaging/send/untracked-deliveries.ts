/**
 * Ends the delivery states that nothing on this device would ever change. Only the device that has sent a message learns that it
 * has failed or expired, so a copy from another device or from a backup would otherwise seem to be on its way for good.
 */

import { explain } from '../../../proto/reasons.js'
import { reasonOf } from '../../core/errors.js'
import { overallDeliveryState } from '../conversations/delivery-states.js'
import { messageFromRow } from '../conversations/history.js'
import type { Message } from '../events.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { Delivery, HistoryRow } from '../store/rows/history-rows.js'
import { outboxKeyOf } from './outgoing-envelopes.js'

export function shownMessageOf(deps: MessengerDeps, row: HistoryRow): Message {
  return withUntrackedDeliveriesEnded(deps, messageFromRow(row))
}

/** Returns a message as it is shown: an untracked delivery is unconfirmed once its time is over. A late receipt still corrects it. */
export function withUntrackedDeliveriesEnded(deps: MessengerDeps, message: Message): Message {
  const { transactions, earliestTimeMs, timings } = deps
  const { key, upload, isAfterRemoval, sentAtMs, arrivedAtMs } = message
  // The message of a removed device must not invite the user to send it again.
  if (!message.deliveries || upload || isAfterRemoval || transactions.find('drafts', key))
    return message
  if (earliestTimeMs() - Math.max(sentAtMs, arrivedAtMs) <= timings.outboxMs) return message
  const deliveries = Object.fromEntries(
    Object.entries(message.deliveries).map(([name, delivery]): [string, Delivery] =>
      isUnderWay(delivery) && !transactions.find('outbox', outboxKeyOf(key, name))
        ? [name, { state: 'expired', isConfirmed: false, ...explain({ code: 'no-receipt', name }) }]
        : [name, delivery],
    ),
  )
  return { ...message, deliveries, state: overallDeliveryState(deliveries) }
}

/** `stored` is final once the user has left the group, because no receipt can reach her. */
function isUnderWay(delivery: Delivery): boolean {
  const isFinal = reasonOf(delivery)?.code.endsWith('-after-own-leave')
  return ['waiting', 'sent', 'queued', 'stored'].includes(delivery.state) && !isFinal
}
