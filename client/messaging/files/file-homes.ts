/** At whose home nodes a file waits. Senders and recipients find the same ones. */
import type { Conversation, Message } from '../events.js'

/**
 * The recipient; in a group its creator, or the sender when the creator has left.
 * @param group undefined: it is no group, or not known here
 */
export function roomOwner(
  { conversation, sender }: Pick<Message, 'conversation' | 'sender'>,
  group: Pick<Conversation, 'creator' | 'members'> | undefined,
  ownName: string,
): string {
  if (conversation.startsWith('@')) return sender === ownName ? conversation.slice(1) : ownName
  const isThere = group?.creator === ownName || group?.members.includes(group.creator)
  return group !== undefined && isThere ? group.creator : sender
}
