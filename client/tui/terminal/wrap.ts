/** Wraps styled text into terminal lines. */
import { graphemesOf, textWidthInColumns } from './width.js'

export interface StyledSpan<Look> {
  readonly text: string
  readonly look: Look
}

interface MeasuredGrapheme<Look> extends StyledSpan<Look> {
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
export function wrapSpansIntoLines<Look>(
  spans: readonly StyledSpan<Look>[],
  columns: number,
  at: 'words' | 'anywhere' = 'words',
): StyledSpan<Look>[][] {
  const lines: MeasuredGrapheme<Look>[][] = []
  let line: MeasuredGrapheme<Look>[] = []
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
      const cell = measureGrapheme(grapheme, look, width)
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
  return lines.map(mergeCellsIntoSpans)
}

/**
 * Measures a grapheme, and expands a tab to spaces.
 * @param before The width of the line so far.
 */
function measureGrapheme<Look>(
  grapheme: string,
  look: Look,
  before: number,
): MeasuredGrapheme<Look> {
  if (!grapheme.startsWith('\t'))
    return { text: grapheme, look, width: textWidthInColumns(grapheme) }
  const width = tabColumns - (before % tabColumns)
  return { text: ' '.repeat(width), look, width }
}

/** Whether a cell is a space, or a tab that was expanded to several spaces. */
function isSpace<Look>({ text }: MeasuredGrapheme<Look>): boolean {
  return text.startsWith(' ')
}

/**
 * Removes the last word and the space before it from a line, and returns the word. It removes nothing if the word is
 * wider than `columnsMax`, as in scripts without spaces.
 */
function detachLastWord<Look>(
  line: MeasuredGrapheme<Look>[],
  columnsMax: number,
): MeasuredGrapheme<Look>[] {
  const last = line.findLastIndex((cell) => isSpace(cell) || cell.text.endsWith(zeroWidthSpace))
  const end = line[last]
  if (end === undefined || last === 0) return []
  const word = line.slice(last + 1)
  if (widthOfCells(word) > columnsMax) return []
  line.length = isSpace(end) ? last : last + 1
  return word
}

function widthOfCells<Look>(cells: readonly MeasuredGrapheme<Look>[]): number {
  return cells.reduce((sum, { width }) => sum + width, 0)
}

function mergeCellsIntoSpans<Look>(line: readonly MeasuredGrapheme<Look>[]): StyledSpan<Look>[] {
  const spans: StyledSpan<Look>[] = []
  for (const { text, look } of line) {
    const last = spans.at(-1)
    if (last?.look === look) spans[spans.length - 1] = { text: last.text + text, look }
    else spans.push({ text, look })
  }
  return spans
}

/** Returns a row unchanged if it fits, and otherwise the part that fits. */
export function truncateRow<Look>(
  row: readonly StyledSpan<Look>[],
  columns: number,
): readonly StyledSpan<Look>[] {
  const width = row.reduce((sum, { text }) => sum + textWidthInColumns(text), 0)
  return width <= columns ? row : (wrapSpansIntoLines(row, columns, 'anywhere')[0] ?? [])
}
