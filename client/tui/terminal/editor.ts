/** The input editor of the chat: a text and a cursor position, which each key transforms into a new state. */

import type { Key } from './keyboard.js'
import { firstGrapheme, graphemesOf, toSafeText } from './width.js'

export interface Editor {
  readonly text: string
  /** The cursor's offset in UTF-16 code units. It is never inside a grapheme. */
  readonly cursor: number
}

export const emptyEditor: Editor = { text: '', cursor: 0 }

export function editorWith(text: string): Editor {
  return { text, cursor: text.length }
}

/**
 * Applies a key. Returns undefined if it is not an editing key, or would move above the first line or below the last.
 */
export function edit(editor: Editor, key: Key): Editor | undefined {
  if (key.kind === 'text') return insert(editor, key.text)
  switch (key.name) {
    case 'new-line':
      return insert(editor, '\n')
    case 'backspace':
      return erase(editor, previousOffset(editor))
    case 'delete':
      return erase(editor, nextOffset(editor))
    case 'erase-word':
      return erase(editor, wordBegin(editor))
    case 'erase-before':
      return erase(editor, lineBegin(editor))
    case 'erase-after':
      return erase(editor, lineEnd(editor))
    case 'left':
      return withCursor(editor, previousOffset(editor))
    case 'right':
      return withCursor(editor, nextOffset(editor))
    case 'home':
      return withCursor(editor, lineBegin(editor))
    case 'end':
      return withCursor(editor, lineEnd(editor))
    case 'word-left':
      return withCursor(editor, wordBegin(editor))
    case 'word-right':
      return withCursor(editor, wordEnd(editor))
    case 'line-up':
      return lineBegin(editor) === 0 ? undefined : withCursor(editor, offsetAbove(editor))
    case 'line-down':
      return lineEnd(editor) === editor.text.length
        ? undefined
        : withCursor(editor, offsetBelow(editor))
    default:
      return undefined
  }
}

function withCursor({ text }: Editor, cursor: number): Editor {
  return { text, cursor }
}

function insert({ text, cursor }: Editor, typed: string): Editor {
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
  let end = lineBegin({ text, cursor })
  for (const grapheme of graphemesOf(text.slice(end, lineEnd({ text, cursor })))) {
    if (end >= cursor) break
    end += grapheme.length
  }
  return end
}

function erase({ text, cursor }: Editor, to: number): Editor {
  const [from, until] = to < cursor ? [to, cursor] : [cursor, to]
  const left = text.slice(0, from) + text.slice(until)
  return { text: left, cursor: snapToGrapheme(left, from) }
}

function previousOffset(editor: Editor): number {
  const { text, cursor } = editor
  const begin = lineBegin(editor)
  if (begin === cursor) return Math.max(0, cursor - 1)
  return cursor - (graphemesOf(text.slice(begin, cursor)).at(-1)?.length ?? 0)
}

function nextOffset({ text, cursor }: Editor): number {
  return cursor + firstGrapheme(text.slice(cursor)).length
}

function lineBegin({ text, cursor }: Editor): number {
  if (cursor === 0) return 0
  return text.lastIndexOf('\n', cursor - 1) + 1
}

function lineEnd({ text, cursor }: Editor): number {
  const end = text.indexOf('\n', cursor)
  return end === -1 ? text.length : end
}

/**
 * Returns the start of the word before the cursor. It scans backwards, because a regular expression anchored at the
 * cursor would be tried from every character.
 */
function wordBegin({ text, cursor }: Editor): number {
  let begin = text.slice(0, cursor).trimEnd().length
  while (begin > 0 && !isSpace(text[begin - 1])) begin--
  return begin
}

function wordEnd({ text, cursor }: Editor): number {
  let end = text.length - text.slice(cursor).trimStart().length
  while (end < text.length && !isSpace(text[end])) end++
  return end
}

function isSpace(unit: string | undefined): boolean {
  return unit !== undefined && /\s/u.test(unit)
}

function offsetAbove(editor: Editor): number {
  const { text } = editor
  const end = lineBegin(editor) - 1
  return offsetInLine(text, lineBegin({ text, cursor: end }), columnOf(editor))
}

function offsetBelow(editor: Editor): number {
  return offsetInLine(editor.text, lineEnd(editor) + 1, columnOf(editor))
}

/** Returns the number of graphemes before the cursor in its line. */
function columnOf(editor: Editor): number {
  return graphemesOf(editor.text.slice(lineBegin(editor), editor.cursor)).length
}

function offsetInLine(text: string, begin: number, column: number): number {
  const line = text.slice(begin, lineEnd({ text, cursor: begin }))
  return begin + graphemesOf(line).slice(0, column).join('').length
}
