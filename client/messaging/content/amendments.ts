/** What is said about a text that was said before. Only programs that know it may get any. */
import { expectTime } from '../../../proto/codec.js'
import { expectNormalName } from '../../../proto/names/names.js'
import type * as wire from '../../../proto/wire.js'
import { isEmoji } from './emoji.js'
import { malformed, readId } from './read-fields.js'
import { readText, type TextContent, writeText } from './text-content.js'

/** Of each name the latest one counts. */
export interface ReactionContent {
  readonly kind: 'reaction'
  /** 16 random bytes, which a receipt names. */
  readonly id: Uint8Array
  /** Who wrote the text. */
  readonly writer: string
  /** Id of the text. */
  readonly of: Uint8Array
  /** Empty: taken back. */
  readonly emoji: string
  /** By the sender's clock, ms since 1970. */
  readonly sentAtMs: number
}

/** A text of the sender as it is now. Whoever has not got it yet gets it by this. */
export interface EditContent extends Omit<TextContent, 'kind'> {
  readonly kind: 'edit'
  /** Of this edit: 16 random bytes, which a receipt names beside the id of the text. */
  readonly id: Uint8Array
  /** Id of the text. */
  readonly of: Uint8Array
  /** By the sender's clock. Later than all that the sender knew of it. */
  readonly editedAtMs: number
}

/** A text of the sender that nobody is to show any more. */
export interface DeletionContent {
  readonly kind: 'deletion'
  /** 16 random bytes, which a receipt names. */
  readonly id: Uint8Array
  /** Id of the text. */
  readonly of: Uint8Array
  /** The author of the text, if an admin deletes it. Absent: the sender. */
  readonly writer?: string
}

export function writeEdit({ id, of, editedAtMs, ...text }: EditContent) {
  return { id, text: writeText({ ...text, id: of }), editedAtMs }
}

export function readEdit(message: wire.EditContent.$Properties): EditContent {
  const { id: of, kind: _, ...text } = readText(message.text ?? {})
  const editedAtMs = expectTime(message.editedAtMs, 'Edited at')
  return { kind: 'edit', id: readId(message.id, 'Edit'), of, ...text, editedAtMs }
}

export function readDeletion({
  id,
  text,
  writer,
}: wire.DeletionContent.$Properties): DeletionContent {
  return {
    kind: 'deletion',
    id: readId(id, 'Deletion'),
    of: readId(text, 'Deleted text'),
    ...(writer && { writer: expectNormalName(writer) }),
  }
}

export function writeReaction(content: ReactionContent): wire.ReactionContent.$Properties {
  const { id, writer, of: text, emoji, sentAtMs } = content
  return { id, writer, text, ...(emoji === '' ? {} : { emoji }), sentAtMs }
}

export function readReaction(message: wire.ReactionContent.$Properties): ReactionContent {
  const emoji = message.emoji ?? ''
  if (emoji !== '' && !isEmoji(emoji)) throw malformed('Reaction: not one emoji.')
  return {
    kind: 'reaction',
    id: readId(message.id, 'Reaction'),
    writer: expectNormalName(message.writer ?? ''),
    of: readId(message.text, 'Text of a reaction'),
    emoji,
    sentAtMs: expectTime(message.sentAtMs, 'Sent at'),
  }
}
