/** A text message. An edit contains the same fields. */
import { expectTime } from '../../../proto/codec.js'
import { captionLengthMax, textLengthMax } from '../../../proto/limits.js'
import { type ContactToken, readContactToken } from '../../../proto/requests/contact-tokens.js'
import type * as wire from '../../../proto/wire.js'
import { type AttachedFile, readAttachedFile, writeAttachedFile } from './attached-file.js'
import { type MessageLifetime, readLifetime, writeLifetime } from './message-lifetime.js'
import { malformed, readId } from './read-fields.js'
import { expectShowable } from './showable.js'

export interface TextContent {
  readonly kind: 'text'
  /** The id of the message: 16 random bytes. */
  readonly id: Uint8Array
  /**
   * The body: 1 to 16,000 UTF-16 units of showable text, which may have several lines. With a file it has up to 15,000,
   * and may be empty.
   */
  readonly text: string
  /** The time of sending by the sender's clock, in ms since 1970. */
  readonly sentAtMs: number
  /** The id of the message that this one replies to. */
  readonly replyTo?: Uint8Array
  readonly file?: AttachedFile
  /** The conversation's lifetime setting, as the author knew it. Absent if none had ever been set. */
  readonly lifetime?: MessageLifetime
  /**
   * The sender's contact token (`contactWord` on the wire). The sender's home nodes use it to recognise our envelopes
   * as those of a contact.
   */
  readonly contactWord?: ContactToken
}

export function writeText(content: Omit<TextContent, 'kind'>): wire.TextContent.$Properties {
  const { id, text, sentAtMs, replyTo, file, lifetime, contactWord } = content
  return {
    id,
    ...(text !== '' && { text }),
    sentAtMs,
    ...(replyTo && { replyTo }),
    ...(file && { file: writeAttachedFile(file) }),
    ...(lifetime && { lifetime: writeLifetime(lifetime) }),
    ...(contactWord && { contactWord }),
  }
}

export function readText({
  id,
  text,
  sentAtMs,
  replyTo,
  file,
  lifetime,
  contactWord,
}: wire.TextContent.$Properties): TextContent {
  const body = expectShowable(
    text ?? '',
    file ? captionLengthMax : textLengthMax,
    'paragraphs',
    'Text',
  )
  if (body === '' && !file) throw malformed('Text: empty.')
  return {
    kind: 'text',
    id: readId(id, 'Id'),
    text: body,
    sentAtMs: expectTime(sentAtMs, 'Sent at'),
    ...(replyTo && replyTo.length > 0 ? { replyTo: readId(replyTo, 'Reply to') } : {}),
    ...(file && { file: readAttachedFile(file) }),
    ...(lifetime && { lifetime: readLifetime(lifetime) }),
    ...(contactWord && { contactWord: readContactToken(contactWord) }),
  }
}
