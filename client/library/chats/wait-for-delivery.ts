/** Tracks an outgoing message until it reaches the delivery state that the caller waits for. */

import type { Message } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Delivery, DeliveryState } from '../../messaging/store/rows/history-rows.js'
import { firstDeliveryCheckMs } from '../limits.js'
import { type WaitLimits, waitForCondition } from '../messenger/wait-for-condition.js'

/** The delivery state of a message, overall and for each recipient. */
export interface DeliveryProgress {
  readonly state?: DeliveryState | undefined
  readonly deliveries?: Readonly<Record<string, Delivery>> | undefined
}

/** The delivery states that end the wait, for each value of the option `wait`. */
export const statesEndingWait = {
  stored: ['queued', 'stored', 'held', 'delivered', 'expired', 'failed'],
  delivered: ['held', 'delivered', 'expired', 'failed'],
} as const satisfies Readonly<Record<string, readonly DeliveryState[]>>

/**
 * Whether the message has reached the state `wait` for every recipient. Recipients that are `waiting` with a reason are
 * skipped, because that can take days.
 */
export function hasReachedState(
  { state, deliveries = {} }: Message,
  wait: keyof typeof statesEndingWait,
): boolean {
  const endStates: readonly DeliveryState[] = statesEndingWait[wait]
  if (state !== 'waiting') return state !== undefined && endStates.includes(state)
  return Object.values(deliveries).every(
    (delivery) =>
      endStates.includes(delivery.state) ||
      (delivery.state === 'waiting' && delivery.reason !== undefined),
  )
}

/**
 * Sends a message with `write`, and waits until it reaches the state `wait`.
 * @returns The message in its latest state, also if the timeout passes or a signal is aborted first.
 */
export async function sendAndWait(
  messenger: Pick<Messenger, 'onEvent' | 'checkDeliveries'>,
  write: () => Promise<Message>,
  wait: keyof typeof statesEndingWait,
  limits: WaitLimits,
): Promise<Message> {
  const changed = new Map<string, Message>()
  // Subscribe before sending, because the state can change before `write` resolves.
  const unsubscribe = messenger.onEvent((event) => {
    if (event.kind === 'state-change') changed.set(event.message.key, event.message)
  })
  let checkTimer: ReturnType<typeof setTimeout> | undefined
  try {
    const written = await write()
    const latest = () => changed.get(written.key) ?? written
    const scheduleCheck = (delayMs: number) => {
      checkTimer = setTimeout(() => {
        // Errors are ignored, because the next timer checks again.
        messenger.checkDeliveries(written.conversation).catch(() => undefined)
        scheduleCheck(2 * delayMs)
      }, delayMs)
    }
    if (wait === 'delivered') scheduleCheck(firstDeliveryCheckMs)
    await waitForCondition(messenger, limits, () => hasReachedState(latest(), wait) || undefined)
    return latest()
  } finally {
    clearTimeout(checkTimer)
    unsubscribe()
  }
}

/**
 * Returns why a message failed or is waiting, or which node has reported its delivery. With several recipients, it
 * returns the reason of the one with the least progress.
 */
export function deliveryStateReasonOf({
  state,
  deliveries = {},
}: DeliveryProgress): string | undefined {
  return Object.values(deliveries).find((delivery) => delivery.state === state && delivery.reason)
    ?.reason
}
