/** Display helpers: the title of a conversation and the time to show for a message. */
import type { Conversation, Message } from '../../messaging/events.js'

/** Returns the title under which a conversation is shown. */
export function displayTitleOf({
  kind,
  title,
  key,
  isNotes,
}: Pick<Conversation, 'kind' | 'title' | 'key'> & {
  readonly isNotes?: boolean | undefined
}): string {
  if (isNotes) return 'Notes to self'
  return kind === 'pair' ? key.slice(1) : title
}

/**
 * Returns the time to show for a message. It follows the message's position in the history (`place`), and is never
 * later than its arrival, so that a sender's wrong clock cannot move it.
 */
export function shownAtMs({ place, arrivedAtMs }: Pick<Message, 'place' | 'arrivedAtMs'>): number {
  return place === 0 ? arrivedAtMs : Math.min(Math.floor(place / 1_000), arrivedAtMs)
}
