/** How far a text is on its way to each name: which word counts when several speak of it. */
import type { Delivery, DeliveryState } from '../store/message-store.js'

/** recipient: the recipient's own program, encrypted, or by its silence; user: the writer sends it again. */
export type Reporter = 'node' | 'recipient' | 'user'

/** How far each is. The others are ends, from which only a retry or the recipient's own word leads on. */
const steps: readonly DeliveryState[] = ['waiting', 'sent', 'queued', 'stored', 'held', 'delivered']

/**
 * States never go back, since answers overtake each other and a text may be sent again. One thing can be corrected: a text
 * that is delivered by a node's word alone. A `reason` says that it is.
 * @returns undefined when nothing changes
 */
export function nextDelivery(
  before: Delivery,
  told: Delivery,
  reporter: Reporter,
): Delivery | undefined {
  const next = reporter === 'user' ? told : counted(before, told, reporter)
  const isSame = next.state === before.state && next.reason === before.reason
  return isSame ? undefined : next
}

function counted(before: Delivery, told: Delivery, reporter: Reporter): Delivery {
  const isProven = before.state === 'delivered' && before.reason === undefined
  if (isProven) return before
  if (reporter === 'recipient' || told.state === 'delivered') return told
  if (before.state === 'delivered') return before
  const [from, to] = [steps.indexOf(before.state), steps.indexOf(told.state)]
  if (from === -1) return before
  if (to === -1 || to >= from) return told
  // It is as far as it was, and now waits for something.
  return told.reason === undefined ? before : { state: before.state, reason: told.reason }
}

/** All that there are, from the one that needs most attention to the one that needs none. */
export const deliveryStates: readonly DeliveryState[] = ['failed', 'expired', ...steps]

/** Of all names that a text is for, the one least far. */
export function stateOf(deliveries: Readonly<Record<string, Delivery>>): DeliveryState {
  const states = Object.values(deliveries).map(({ state }) => state)
  return deliveryStates.find((state) => states.includes(state)) ?? 'delivered'
}
