/** What a conversation is called, and when a message is shown to be from. */
import type { Conversation, Message } from '../../messaging/events.js'

/** Returns the title under which a conversation is shown. */
export function titleOf({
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

/** In the largest unit that it has a whole number of. */
export function durationOf(ms: number): {
  readonly count: number
  readonly unit: (typeof units)[number][0]
} {
  const [unit, unitMs] = units.find(([, one]) => ms >= one && ms % one === 0) ?? ['second', 1_000]
  return { count: Math.round(ms / unitMs), unit }
}

/** Where it stands. No sender's clock puts it elsewhere. */
export function shownAtMs({ place, arrivedAtMs }: Pick<Message, 'place' | 'arrivedAtMs'>): number {
  return place === 0 ? arrivedAtMs : Math.min(Math.floor(place / 1_000), arrivedAtMs)
}
