/** Determines whose home nodes store a message's file. `FileNodes` also considers retired and suspended names. */
import type { Conversation, Message } from '../events.js'

/**
 * Returns the name whose home nodes store the file, and whose quota it uses. That is the recipient of a direct message.
 * In a group it is the creator, or the sender if the creator has left.
 * @param group Undefined if the conversation is not a group, or is unknown to this device.
 */
export function quotaOwnerOf(
  { conversation, sender }: Pick<Message, 'conversation' | 'sender'>,
  group: Pick<Conversation, 'creator' | 'members'> | undefined,
  ownName: string,
): string {
  if (conversation.startsWith('@')) return sender === ownName ? conversation.slice(1) : ownName
  const isCreatorMember = group?.creator === ownName || group?.members.includes(group.creator)
  return group !== undefined && isCreatorMember ? group.creator : sender
}
