/** Renders the input editor as screen rows. If it has too many, only those around the cursor are shown. */

import type { EditorState } from './editor.js'
import type { Row, RowStyle } from './painter.js'
import { firstGrapheme, truncateToWidth } from './width.js'
import { type StyledSpan, wrapSpansIntoLines } from './wrap.js'

const prompt = '> '
const rowsMax = 6

export function renderEditorRows(editor: EditorState, columns: number): readonly Row[] {
  const textColumns = Math.max(1, columns - prompt.length)
  if (editor.text === '') {
    const hint = truncateToWidth('Write here. Enter sends, /help lists commands.', textColumns - 1)
    const pieces: StyledSpan<RowStyle>[] = [
      { text: prompt, look: 'quiet' },
      { text: ' ', look: 'cursor' },
      { text: hint, look: 'quiet' },
    ]
    return [pieces]
  }
  const { before, after, isFirst } = visibleLinesAroundCursor(editor)
  const under = firstGrapheme(after)
  const isBreak = under === '\n' || under === ''
  const rows = wrapSpansIntoLines<RowStyle>(
    [
      { text: before, look: 'plain' },
      { text: isBreak ? ' ' : under, look: 'cursor' },
      { text: isBreak ? after : after.slice(under.length), look: 'plain' },
    ],
    textColumns,
    'anywhere',
  )
  const at = rows.findIndex((row) => row.some(({ look }) => look === 'cursor'))
  const begin = Math.max(0, Math.min(at - rowsMax + 2, rows.length - rowsMax))
  return rows.slice(begin, begin + rowsMax).map((row, i): Row => {
    const isPrompt = isFirst && begin + i === 0
    return [{ text: isPrompt ? prompt : ' '.repeat(prompt.length), look: 'quiet' }, ...row]
  })
}

/** Returns as many lines on each side of the cursor as could be visible, so that the others need not be measured. */
function visibleLinesAroundCursor({ text, cursor }: EditorState) {
  let begin = cursor
  let end = cursor
  for (let i = 0; i < rowsMax && begin > 0; i++) begin = text.lastIndexOf('\n', begin - 1)
  for (let i = 0; i < rowsMax && end < text.length; i++) {
    const next = text.indexOf('\n', end + 1)
    end = next === -1 ? text.length : next
  }
  const isFirst = begin <= 0
  return {
    before: text.slice(isFirst ? 0 : begin + 1, cursor),
    after: text.slice(cursor, end),
    isFirst,
  }
}
