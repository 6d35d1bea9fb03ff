/** Wraps styled text into terminal lines. */
import { graphemesOf, widthOf } from './width.js'

export interface Span<Look> {
  readonly text: string
  readonly look: Look
}

interface Cell<Look> extends Span<Look> {
  readonly width: number
}

/** The width of a tab stop, as is common in editors. */
const tabColumns = 4
/** The zero-width space. Khmer, Thai and other scripts without spaces may use it to mark the end of a word. */
const zeroWidthSpace = '\u200b'

/**
 * Wraps spans into lines of a given width. A line feed starts a new line, and a tab advances to the next tab stop.
 * @param at With `words`, lines break at spaces where possible, and the space at a break is dropped.
 */
export function wrap<Look>(
  spans: readonly Span<Look>[],
  columns: number,
  at: 'words' | 'anywhere' = 'words',
): Span<Look>[][] {
  const lines: Cell<Look>[][] = []
  let line: Cell<Look>[] = []
  let width = 0
  const end = () => {
    lines.push(line)
    line = []
    width = 0
  }
  for (const { text, look } of spans) {
    for (const grapheme of graphemesOf(text)) {
      if (grapheme === '\n') {
        end()
        continue
      }
      const cell = cellOf(grapheme, look, width)
      if (width + cell.width > columns && line.length > 0) {
        if (at === 'words' && isSpace(cell)) {
          end()
          continue
        }
        const carried = at === 'words' ? detachLastWord(line, columns / 2) : []
        end()
        line = carried
        width = widthOfCells(carried)
      }
      line.push(cell)
      width += cell.width
    }
  }
  end()
  return lines.map(mergeCells)
}

/**
 * Measures a grapheme, and expands a tab to spaces.
 * @param before The width of the line so far.
 */
function cellOf<Look>(grapheme: string, look: Look, before: number): Cell<Look> {
  if (!grapheme.startsWith('\t')) return { text: grapheme, look, width: widthOf(grapheme) }
  const width = tabColumns - (before % tabColumns)
  return { text: ' '.repeat(width), look, width }
}

/** Whether a cell is a space, or a tab that was expanded to several spaces. */
function isSpace<Look>({ text }: Cell<Look>): boolean {
  return text.startsWith(' ')
}

/**
 * Removes the last word and the space before it from a line, and returns the word. It removes nothing if the word is
 * wider than `columnsMax`, as in scripts without spaces.
 */
function detachLastWord<Look>(line: Cell<Look>[], columnsMax: number): Cell<Look>[] {
  const last = line.findLastIndex((cell) => isSpace(cell) || cell.text.endsWith(zeroWidthSpace))
  const end = line[last]
  if (end === undefined || last === 0) return []
  const word = line.slice(last + 1)
  if (widthOfCells(word) > columnsMax) return []
  line.length = isSpace(end) ? last : last + 1
  return word
}

function widthOfCells<Look>(cells: readonly Cell<Look>[]): number {
  return cells.reduce((sum, { width }) => sum + width, 0)
}

function mergeCells<Look>(line: readonly Cell<Look>[]): Span<Look>[] {
  const spans: Span<Look>[] = []
  for (const { text, look } of line) {
    const last = spans.at(-1)
    if (last?.look === look) spans[spans.length - 1] = { text: last.text + text, look }
    else spans.push({ text, look })
  }
  return spans
}

/** Returns a row unchanged if it fits, and otherwise the part that fits. */
export function truncateRow<Look>(
  row: readonly Span<Look>[],
  columns: number,
): readonly Span<Look>[] {
  const width = row.reduce((sum, { text }) => sum + widthOf(text), 0)
  return width <= columns ? row : (wrap(row, columns, 'anywhere')[0] ?? [])
}
