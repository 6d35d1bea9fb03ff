/** Where the lines of a text break on a terminal. */
import { graphemesOf, widthOf } from './width.js'

export interface Piece<Look> {
  readonly text: string
  readonly look: Look
}

interface Cell<Look> extends Piece<Look> {
  readonly width: number
}

/** As many as editors show of a tab. */
const tabColumns = 4
/** Khmer, Thai and others write no spaces, and may tell with it where a word ends. */
const wordEnd = '\u200b'

/**
 * Breaks pieces into lines of so many columns. Line feeds begin new lines, tabs go to the next stop.
 * @param at words: at spaces where there are any, and the space that a line broke at is left out
 */
export function wrap<Look>(
  pieces: readonly Piece<Look>[],
  columns: number,
  at: 'words' | 'anywhere' = 'words',
): Piece<Look>[][] {
  const lines: Cell<Look>[][] = []
  let line: Cell<Look>[] = []
  let width = 0
  const end = () => {
    lines.push(line)
    line = []
    width = 0
  }
  for (const { text, look } of pieces) {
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
        const carried = at === 'words' ? afterLastWord(line, columns / 2) : []
        end()
        line = carried
        width = widthOfCells(carried)
      }
      line.push(cell)
      width += cell.width
    }
  }
  end()
  return lines.map(joined)
}

/** @param before columns of the line so far */
function cellOf<Look>(grapheme: string, look: Look, before: number): Cell<Look> {
  if (!grapheme.startsWith('\t')) return { text: grapheme, look, width: widthOf(grapheme) }
  const width = tabColumns - (before % tabColumns)
  return { text: ' '.repeat(width), look, width }
}

/** A tab is several. */
function isSpace<Look>({ text }: Cell<Look>): boolean {
  return text.startsWith(' ')
}

/**
 * Takes the word that a line ends with off it, and the space before that; nothing when the word is longer than
 * words are, as in writings without spaces.
 */
function afterLastWord<Look>(line: Cell<Look>[], columnsMax: number): Cell<Look>[] {
  const last = line.findLastIndex((cell) => isSpace(cell) || cell.text.endsWith(wordEnd))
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

function joined<Look>(line: readonly Cell<Look>[]): Piece<Look>[] {
  const pieces: Piece<Look>[] = []
  for (const { text, look } of line) {
    const last = pieces.at(-1)
    if (last?.look === look) pieces[pieces.length - 1] = { text: last.text + text, look }
    else pieces.push({ text, look })
  }
  return pieces
}

/** A row as it is, or what fits of it. */
export function cutRow<Look>(row: readonly Piece<Look>[], columns: number): readonly Piece<Look>[] {
  const width = row.reduce((sum, { text }) => sum + widthOf(text), 0)
  return width <= columns ? row : (wrap(row, columns, 'anywhere')[0] ?? [])
}
