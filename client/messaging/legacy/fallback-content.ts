/** Fallbacks for recipients whose older client does not support edits, attachments, forwarded messages or albums. */
import { captionLengthMax, textLengthMax } from '../../../proto/limits.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { Content, EditContent, TextContent } from '../content/content.js'
import type { HistoryRow } from '../store/rows/history-rows.js'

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

/** Returns the plain text that older clients get instead of a content, or undefined if they get nothing. */
export function fallbackTextForOlderClients(
  row: HistoryRow,
  content: Content,
): TextContent | undefined {
  if (content.kind !== 'text' && content.kind !== 'edit') return undefined
  if (row.amends !== undefined || content.kind === 'text') return toFallbackText(content)
  // The edited message is sent under its original id. Recipients that have it ignore it, and the others get the current
  // text.
  return toFallbackText({ ...content, kind: 'text', id: row.id })
}
