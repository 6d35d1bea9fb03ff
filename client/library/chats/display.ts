/** Display helpers: the title of a conversation, a duration in whole units, and the time to show for a message. */
import type { Conversation, Message } from '../../messaging/events.js'

/** Returns the title under which a conversation is shown. */
export function displayTitleOf({
  kind,
  title,
  key,
}: Pick<Conversation, 'kind' | 'title' | 'key'>): string {
  return kind === 'pair' ? key.slice(1) : title
}

const units = [
  ['week', 604_800_000],
  ['day', 86_400_000],
  ['hour', 3_600_000],
  ['minute', 60_000],
  ['second', 1_000],
] as const

/** Expresses a duration in the largest unit that divides it evenly. */
export function toLargestWholeUnit(ms: number): {
  readonly count: number
  readonly unit: (typeof units)[number][0]
} {
  const [unit, unitMs] = units.find(([, length]) => ms >= length && ms % length === 0) ?? [
    'second',
    1_000,
  ]
  return { count: Math.round(ms / unitMs), unit }
}

/**
 * Returns the time to show for a message. It follows the message's position in the history (`place`), and is never
 * later than its arrival, so that a sender's wrong clock cannot move it.
 */
export function shownAtMs({ place, arrivedAtMs }: Pick<Message, 'place' | 'arrivedAtMs'>): number {
  return place === 0 ? arrivedAtMs : Math.min(Math.floor(place / 1_000), arrivedAtMs)
}
