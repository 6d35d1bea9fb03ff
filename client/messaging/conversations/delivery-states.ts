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
  const merged = reporter === 'user' ? reported : mergeReport(before, reported, reporter)
  // A later envelope that expires says nothing about an earlier one that was fetched.
  const isUncertain = [before, reported].some((one) => confirmationOf(one) === false)
  const isAnswered = ['delivered', 'held', 'failed'].includes(merged.state)
  const { isConfirmed: _, ...plain } = merged
  const next: Delivery = isUncertain && !isAnswered ? { ...plain, isConfirmed: false } : plain
  const isSame =
    next.state === before.state &&
    next.reason === before.reason &&
    next.isConfirmed === before.isConfirmed
  return isSame ? undefined : next
}

/** Whether the recipient's own client has confirmed the delivery. */
export function hasReceipt({ state, reason }: Delivery): boolean {
  return state === 'delivered' && reason === undefined
}

function confirmationOf(delivery: Delivery): boolean | undefined {
  return delivery.state === 'delivered' ? hasReceipt(delivery) : delivery.isConfirmed
}

/** Returns the fields of a `Message` for stored deliveries, which have `isConfirmed` only where their state does not imply it. */
export function deliveryFieldsOf(stored: Readonly<Record<string, Delivery>>): {
  state: DeliveryState
  deliveries: Record<string, Delivery>
} {
  const deliveries = Object.entries(stored).map(([name, delivery]): [string, Delivery] => {
    const isConfirmed = confirmationOf(delivery)
    return [name, isConfirmed === undefined ? delivery : { ...delivery, isConfirmed }]
  })
  return { state: overallDeliveryState(stored), deliveries: Object.fromEntries(deliveries) }
}

function mergeReport(before: Delivery, reported: Delivery, reporter: Reporter): Delivery {
  if (hasReceipt(before)) return before
  if (reporter === 'recipient' || reported.state === 'delivered') return reported
  if (before.state === 'delivered') return before
  const [from, to] = [progressOrder.indexOf(before.state), progressOrder.indexOf(reported.state)]
  if (from === -1) return before
  if (to === -1 || to >= from) return reported
  // The state stays as it is, but takes the reason that the message is waiting for.
  return reported.reason === undefined ? before : { ...reported, state: before.state }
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
