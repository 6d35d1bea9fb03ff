/**
 * An older client confirms a message only once, and after an absence does so in an epoch whose keys the sender has deleted.
 * Only another copy of the message makes it send a second receipt.
 */

import { dayMs } from '../../../proto/basics/days.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { Transaction } from '../store/transactions.js'
import { streamsRowOf } from '../streams/streams.js'

/** A reader who never returns costs four further envelopes for each message of the last minutes before the absence. */
const renewedAgeMsMax = 60 * dayMs

/** Whether to replace the expired copy of a group message that an older client has fetched but not confirmed. */
export async function awaitsLateReceipt(
  { timeMs }: MessengerDeps,
  transaction: Transaction,
  { group, recipient, text = '', madeAtMs }: OutboxRow,
): Promise<boolean> {
  // A home node must not cause a stream of copies by reporting each as expired at once.
  if (timeMs() - madeAtMs < dayMs) return false
  const message = await transaction.get('history', text)
  return (
    message?.conversation === group &&
    message.deliveries?.[recipient]?.state === 'delivered' &&
    timeMs() - message.sentAtMs < renewedAgeMsMax &&
    streamsRowOf(transaction, group).readers.some(
      ({ name, isSupported }) => name === recipient && !isSupported,
    )
  )
}
