/** Merges reports about the delivery of a message to one recipient, and decides which report takes precedence. */
import type { Delivery, DeliveryState } from '../store/rows/history-rows.js'

/**
 * The source of a delivery report.
 * - `node`: a node.
 * - `recipient`: the recipient's client, by an encrypted receipt or by the lack of one.
 * - `user`: the author, who retries the message.
 */
export type Reporter = 'node' | 'recipient' | 'user'

/**
 * The delivery states in order of progress. The other states are final, unless the user retries or the recipient itself
 * reports.
 */
const progressOrder: readonly DeliveryState[] = [
  'waiting',
  'sent',
  'queued',
  'stored',
  'held',
  'delivered',
]

/**
 * Returns the delivery state after a report. A node's report never moves the state back, because answers overtake each
 * other and a message may be resent. A `delivered` state can be corrected only if it rests on a node's report alone,
 * which its `reason` indicates.
 * @returns Undefined if nothing changes.
 */
export function deliveryAfterReport(
  before: Delivery,
  reported: Delivery,
  reporter: Reporter,
): Delivery | undefined {
  const next = reporter === 'user' ? reported : mergeReport(before, reported, reporter)
  const isSame = next.state === before.state && next.reason === before.reason
  return isSame ? undefined : next
}

function mergeReport(before: Delivery, reported: Delivery, reporter: Reporter): Delivery {
  const isProven = before.state === 'delivered' && before.reason === undefined
  if (isProven) return before
  if (reporter === 'recipient' || reported.state === 'delivered') return reported
  if (before.state === 'delivered') return before
  const [from, to] = [progressOrder.indexOf(before.state), progressOrder.indexOf(reported.state)]
  if (from === -1) return before
  if (to === -1 || to >= from) return reported
  // The state stays as it is, but takes the reason that the message is waiting for.
  return reported.reason === undefined ? before : { state: before.state, reason: reported.reason }
}

/** All delivery states, from the one that needs the most attention to the one that needs none. */
export const deliveryStates: readonly DeliveryState[] = ['failed', 'expired', ...progressOrder]

/** Returns the overall state of a message: the least advanced one among its recipients. */
export function overallDeliveryState(
  deliveries: Readonly<Record<string, Delivery>>,
): DeliveryState {
  const states = Object.values(deliveries).map(({ state }) => state)
  return deliveryStates.find((state) => states.includes(state)) ?? 'delivered'
}
