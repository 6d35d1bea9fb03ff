/**
 * Message updates: reactions, edits and deletions of an earlier message. They must be sent only to clients that support
 * them.
 */
import { expectTimestampMs } from '../../../proto/codec.js'
import { expectNormalName } from '../../../proto/names/names.js'
import type * as wire from '../../../proto/wire.js'
import { isSingleEmoji } from './emoji.js'
import { expectMessageId, malformedError } from './read-fields.js'
import { type TextContent, textContentFromWire, textContentToWire } from './text-content.js'

/** A reaction to a message. Only the latest reaction of each name counts. */
export interface ReactionContent {
  readonly kind: 'reaction'
  /** The id of this reaction, by which a receipt confirms it: 16 random bytes. */
  readonly id: Uint8Array
  /** The author of the message that is reacted to. */
  readonly writer: string
  /** The id of the message that is reacted to. */
  readonly of: Uint8Array
  /** The emoji, or an empty string to withdraw the reaction. */
  readonly emoji: string
  /** The time of sending by the sender's clock, in ms since 1970. */
  readonly sentAtMs: number
}

/**
 * The complete new version of one of the sender's messages. A recipient that lacks the original gets the message
 * through the edit.
 */
export interface EditContent extends Omit<TextContent, 'kind'> {
  readonly kind: 'edit'
  /** The id of this edit: 16 random bytes. A receipt lists it together with the id of the message. */
  readonly id: Uint8Array
  /** The id of the edited message. */
  readonly of: Uint8Array
  /** The time of the edit by the sender's clock. It is later than every version of the message that the sender knew. */
  readonly editedAtMs: number
}

/** A request that all members stop showing a message. */
export interface DeletionContent {
  readonly kind: 'deletion'
  /** The id of this deletion, by which a receipt confirms it: 16 random bytes. */
  readonly id: Uint8Array
  /** The id of the deleted message. */
  readonly of: Uint8Array
  /** The author of the message, if an admin deletes it. Absent if the sender is the author. */
  readonly writer?: string
}

export function editToWire({ id, of, editedAtMs, ...text }: EditContent) {
  return { id, text: textContentToWire({ ...text, id: of }), editedAtMs }
}

export function editFromWire(message: wire.EditContent.$Properties): EditContent {
  const { id: of, kind: _, ...text } = textContentFromWire(message.text ?? {})
  const editedAtMs = expectTimestampMs(message.editedAtMs, 'Edited at')
  return { kind: 'edit', id: expectMessageId(message.id, 'Edit'), of, ...text, editedAtMs }
}

export function deletionFromWire({
  id,
  text,
  writer,
}: wire.DeletionContent.$Properties): DeletionContent {
  return {
    kind: 'deletion',
    id: expectMessageId(id, 'Deletion'),
    of: expectMessageId(text, 'Deleted text'),
    ...(writer && { writer: expectNormalName(writer) }),
  }
}

export function reactionToWire(content: ReactionContent): wire.ReactionContent.$Properties {
  const { id, writer, of: text, emoji, sentAtMs } = content
  return { id, writer, text, ...(emoji === '' ? {} : { emoji }), sentAtMs }
}

export function reactionFromWire(message: wire.ReactionContent.$Properties): ReactionContent {
  const emoji = message.emoji ?? ''
  if (emoji !== '' && !isSingleEmoji(emoji)) throw malformedError('Reaction: not one emoji.')
  return {
    kind: 'reaction',
    id: expectMessageId(message.id, 'Reaction'),
    writer: expectNormalName(message.writer ?? ''),
    of: expectMessageId(message.text, 'Text of a reaction'),
    emoji,
    sentAtMs: expectTimestampMs(message.sentAtMs, 'Sent at'),
  }
}
