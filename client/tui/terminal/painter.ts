/**
 * Puts rows on a terminal's screen. Each stands at its own place, and what is wider there than we think is cut off at the
 * edge (`other-screen.ts`): whatever a terminal makes of a character, the other rows stay where they are.
 */
import type { Look } from './lay-out.js'
import type { Piece } from './wrap.js'

export type RowLook = Look | 'title' | 'cursor'
export type Row = readonly Piece<RowLook>[]

/**
 * SGR codes where there are 256 colours. Each of these can be read on black and on white (a contrast of 4 at least); the
 * first sixteen are another colour in each theme.
 */
export const manyColours: Readonly<Record<RowLook, string>> = {
  plain: '',
  cursor: '',
  title: '1',
  quiet: '38;5;243',
  alarm: '1;38;5;161',
  own: '1;38;5;31',
  'peer-0': '1;38;5;28',
  'peer-1': '1;38;5;130',
  'peer-2': '1;38;5;133',
  'peer-3': '1;38;5;62',
}

const fewColours: Readonly<Record<RowLook, string>> = {
  plain: '',
  cursor: '',
  title: '1',
  quiet: '2',
  alarm: '1;31',
  own: '1;36',
  'peer-0': '1;35',
  'peer-1': '1;35',
  'peer-2': '1;35',
  'peer-3': '1;35',
}

const esc = '\u001b'
const hideCursor = `${esc}[?25l`
const showCursor = `${esc}[?25h`
const keepPlace = `${esc}7`
const goToPlace = `${esc}8`

export interface Painter {
  /** All rows of the screen. */
  paint(rows: readonly Row[]): void
  /** The screen may show anything now: everything is drawn anew the next time. */
  forget(): void
}

/** @param colourDepth in bits, as Node.js tells it; 1: none */
export function createPainter(write: (text: string) => void, colourDepth: number): Painter {
  const codes = colourDepth >= 8 ? manyColours : colourDepth > 1 ? fewColours : undefined
  let shown: readonly string[] | undefined
  return {
    paint(rows) {
      const painted = rows.map((row) => row.map((piece) => paintedPiece(piece, codes)).join(''))
      const before = shown ?? []
      const changes = painted.flatMap((text, i) =>
        text === before[i] ? [] : [`${esc}[${i + 1};1H${esc}[K${text}`],
      )
      const clearing = shown === undefined ? `${esc}[2J` : ''
      shown = painted
      if (changes.length === 0) return
      write([hideCursor, clearing, ...changes, goToPlace, showCursor].join(''))
    },
    forget() {
      shown = undefined
    },
  }
}

function paintedPiece(
  { text, look }: Piece<RowLook>,
  codes: Readonly<Record<RowLook, string>> | undefined,
): string {
  // The terminal's own cursor: input methods and screen readers follow it.
  if (look === 'cursor') return keepPlace + text
  const code = codes?.[look] ?? ''
  return code === '' || text === '' ? text : `${esc}[${code}m${text}${esc}[m`
}
