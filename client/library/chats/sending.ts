/** A text on its way, followed until it is as far as its writer wants. */

import type { Message } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { Delivery, DeliveryState } from '../../messaging/store/message-store.js'
import { type Until, waitingFor } from '../messenger/waiting-for.js'

/** How far a text is, to each name that it is for. */
export interface Progress {
  readonly state?: DeliveryState | undefined
  readonly deliveries?: Readonly<Record<string, Delivery>> | undefined
}

/** By what somebody waits for: the states that end it. */
export const enoughFor = {
  stored: ['queued', 'stored', 'held', 'delivered', 'expired', 'failed'],
  delivered: ['held', 'delivered', 'expired', 'failed'],
} as const satisfies Readonly<Record<string, readonly DeliveryState[]>>

/**
 * Whether a text has come as far as somebody waits for, to all who can be written to: those of whom it is said what it
 * waits for are no matter of seconds.
 */
export function isEnough(
  { state, deliveries = {} }: Message,
  wait: keyof typeof enoughFor,
): boolean {
  const enough: readonly DeliveryState[] = enoughFor[wait]
  if (state !== 'waiting') return state !== undefined && enough.includes(state)
  return Object.values(deliveries).every(
    (one) => enough.includes(one.state) || (one.state === 'waiting' && one.reason !== undefined),
  )
}

/** Whoever waits for a delivery asks for it after this long, then ever more rarely. */
const askingFromMs = 1_000

/**
 * Writes a text and follows it.
 * @returns the message as it is when that is enough, or when the time is up or a signal fires
 */
export async function followText(
  messenger: Pick<Messenger, 'onEvent' | 'checkDeliveries'>,
  write: () => Promise<Message>,
  wait: keyof typeof enoughFor,
  until: Until,
): Promise<Message> {
  const changed = new Map<string, Message>()
  // From before it is written: it may come far before we hear that it was.
  const stop = messenger.onEvent((event) => {
    if (event.kind === 'state-change') changed.set(event.message.key, event.message)
  })
  let asking: ReturnType<typeof setTimeout> | undefined
  try {
    const written = await write()
    const now = () => changed.get(written.key) ?? written
    const askIn = (delayMs: number) => {
      asking = setTimeout(() => {
        // Who cannot be asked now is asked again.
        messenger.checkDeliveries(written.conversation).catch(() => undefined)
        askIn(2 * delayMs)
      }, delayMs)
    }
    if (wait === 'delivered') askIn(askingFromMs)
    await waitingFor(messenger, until, () => isEnough(now(), wait) || undefined)
    return now()
  } finally {
    clearTimeout(asking)
    stop()
  }
}

/** Why a text failed or waits, or by whose word it is delivered: of the recipient that is least far. */
export function reasonOf({ state, deliveries = {} }: Progress): string | undefined {
  return Object.values(deliveries).find((one) => one.state === state && one.reason)?.reason
}
