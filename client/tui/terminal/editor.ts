/** The input editor of the chat: a text and a cursor position, which each key transforms into a new state. */

import type { Key } from './keyboard.js'
import { firstGrapheme, graphemesOf, toSafeText } from './width.js'

export interface EditorState {
  readonly text: string
  /** The cursor's offset in UTF-16 code units. It is never inside a grapheme. */
  readonly cursor: number
}

export const emptyEditor: EditorState = { text: '', cursor: 0 }

export function editorWithCursorAtEnd(text: string): EditorState {
  return { text, cursor: text.length }
}

/**
 * Applies a key. Returns undefined if it is not an editing key, or would move above the first line or below the last.
 */
export function applyEditingKey(editor: EditorState, key: Key): EditorState | undefined {
  if (key.kind === 'text') return insertAtCursor(editor, key.text)
  switch (key.name) {
    case 'new-line':
      return insertAtCursor(editor, '\n')
    case 'backspace':
      return eraseFromCursorTo(editor, previousGraphemeOffset(editor))
    case 'delete':
      return eraseFromCursorTo(editor, nextGraphemeOffset(editor))
    case 'erase-word':
      return eraseFromCursorTo(editor, previousWordStartOffset(editor))
    case 'erase-before':
      return eraseFromCursorTo(editor, lineStartOffset(editor))
    case 'erase-after':
      return eraseFromCursorTo(editor, lineEndOffset(editor))
    case 'left':
      return withCursor(editor, previousGraphemeOffset(editor))
    case 'right':
      return withCursor(editor, nextGraphemeOffset(editor))
    case 'home':
      return withCursor(editor, lineStartOffset(editor))
    case 'end':
      return withCursor(editor, lineEndOffset(editor))
    case 'word-left':
      return withCursor(editor, previousWordStartOffset(editor))
    case 'word-right':
      return withCursor(editor, nextWordEndOffset(editor))
    case 'line-up':
      return lineStartOffset(editor) === 0
        ? undefined
        : withCursor(editor, cursorOffsetOneLineUp(editor))
    case 'line-down':
      return lineEndOffset(editor) === editor.text.length
        ? undefined
        : withCursor(editor, cursorOffsetOneLineDown(editor))
    default:
      return undefined
  }
}

function withCursor({ text }: EditorState, cursor: number): EditorState {
  return { text, cursor }
}

function insertAtCursor({ text, cursor }: EditorState, typed: string): EditorState {
  const shown = toSafeText(typed)
  const joined = text.slice(0, cursor) + shown + text.slice(cursor)
  // An inserted joiner or accent may have merged two graphemes, which would leave the cursor inside one.
  return { text: joined, cursor: snapToGrapheme(joined, cursor + shown.length) }
}

/**
 * Moves an offset to the end of the grapheme that contains it. Only its line is segmented, because a grapheme never
 * spans lines.
 */
function snapToGrapheme(text: string, cursor: number): number {
  let end = lineStartOffset({ text, cursor })
  for (const grapheme of graphemesOf(text.slice(end, lineEndOffset({ text, cursor })))) {
    if (end >= cursor) break
    end += grapheme.length
  }
  return end
}

function eraseFromCursorTo({ text, cursor }: EditorState, to: number): EditorState {
  const [from, until] = to < cursor ? [to, cursor] : [cursor, to]
  const left = text.slice(0, from) + text.slice(until)
  return { text: left, cursor: snapToGrapheme(left, from) }
}

function previousGraphemeOffset(editor: EditorState): number {
  const { text, cursor } = editor
  const begin = lineStartOffset(editor)
  if (begin === cursor) return Math.max(0, cursor - 1)
  return cursor - (graphemesOf(text.slice(begin, cursor)).at(-1)?.length ?? 0)
}

function nextGraphemeOffset({ text, cursor }: EditorState): number {
  return cursor + firstGrapheme(text.slice(cursor)).length
}

function lineStartOffset({ text, cursor }: EditorState): number {
  if (cursor === 0) return 0
  return text.lastIndexOf('\n', cursor - 1) + 1
}

function lineEndOffset({ text, cursor }: EditorState): number {
  const end = text.indexOf('\n', cursor)
  return end === -1 ? text.length : end
}

/**
 * Returns the start of the word before the cursor. It scans backwards, because a regular expression anchored at the
 * cursor would be tried from every character.
 */
function previousWordStartOffset({ text, cursor }: EditorState): number {
  let begin = text.slice(0, cursor).trimEnd().length
  while (begin > 0 && !isWhitespace(text[begin - 1])) begin--
  return begin
}

function nextWordEndOffset({ text, cursor }: EditorState): number {
  let end = text.length - text.slice(cursor).trimStart().length
  while (end < text.length && !isWhitespace(text[end])) end++
  return end
}

function isWhitespace(unit: string | undefined): boolean {
  return unit !== undefined && /\s/u.test(unit)
}

function cursorOffsetOneLineUp(editor: EditorState): number {
  const { text } = editor
  const end = lineStartOffset(editor) - 1
  return offsetInLine(text, lineStartOffset({ text, cursor: end }), cursorColumnInGraphemes(editor))
}

function cursorOffsetOneLineDown(editor: EditorState): number {
  return offsetInLine(editor.text, lineEndOffset(editor) + 1, cursorColumnInGraphemes(editor))
}

/** Returns the number of graphemes before the cursor in its line. */
function cursorColumnInGraphemes(editor: EditorState): number {
  return graphemesOf(editor.text.slice(lineStartOffset(editor), editor.cursor)).length
}

function offsetInLine(text: string, begin: number, column: number): number {
  const line = text.slice(begin, lineEndOffset({ text, cursor: begin }))
  return begin + graphemesOf(line).slice(0, column).join('').length
}
