/** Fallbacks for recipients whose older client does not support edits, attachments, forwarded messages or albums. */
import { captionLengthMax, textLengthMax } from '../../../proto/limits.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { EditContent, TextContent } from '../content/content.js'

/**
 * Removes the presentation fields. The parts of an album become separate messages, and a forwarded message begins with
 * a line that says so, unless its text leaves no room for that line.
 */
export function withoutPresentation(content: TextContent | EditContent): TextContent | EditContent {
  const { isForwarded, album: _, ...plain } = content
  if (!isForwarded) return plain
  const text = plain.text === '' ? 'Forwarded' : `Forwarded:\n${plain.text}`
  return text.length > (plain.file ? captionLengthMax : textLengthMax) ? plain : { ...plain, text }
}

/**
 * Converts an edit or a message with an attachment into a plain text message. It keeps the content's id, so that the
 * receipt confirms the original.
 */
export function toFallbackText(content: TextContent | EditContent): TextContent {
  const { id, text, file, replyTo } = content
  const body = file === undefined ? text : [attachmentFallbackText(file), text].join('\n').trimEnd()
  const isEdit = content.kind === 'edit'
  const marked = isEdit ? `Edited: ${body}` : body
  return {
    kind: 'text',
    id,
    text: marked.length > textLengthMax ? body : marked,
    sentAtMs: isEdit ? content.editedAtMs : content.sentAtMs,
    ...(replyTo && { replyTo }),
  }
}

function attachmentFallbackText({ type, name }: AttachedFile): string {
  if (type.startsWith('image/')) return 'Photo: update to see it'
  if (type.startsWith('audio/') && name === '') return 'Voice message: update to hear it'
  return `File${name === '' ? '' : ` "${name}"`}: update to see it`
}
