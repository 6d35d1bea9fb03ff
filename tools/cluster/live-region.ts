/** A region at the bottom of a terminal that is redrawn in place, while other output scrolls by above it. */
import { truncateLine } from './table.js'

export interface LiveRegion {
  /** Replaces the lines of the region. */
  draw(lines: readonly string[]): void
  /** Prints a permanent line above the region. */
  say(text: string): void
  /** Leaves the region on the screen as it is. Further output begins below it. */
  leave(): void
}

/** The part of a terminal stream that is needed here. */
export interface TerminalOutput {
  readonly columns?: number
  readonly rows?: number
  write(text: string): unknown
}

export function createLiveRegion(screen: TerminalOutput): LiveRegion {
  let drawn: readonly string[] = []
  // Moves the cursor up to the region's first line, and erases everything below it.
  const clear = (): string => (drawn.length === 0 ? '' : `\u001b[${drawn.length}A\u001b[J`)
  const draw = (before: string, lines: readonly string[]): void => {
    const width = screen.columns ?? 80
    // The region is limited to the window's height, because the cursor cannot reach lines that have scrolled out.
    const fitting = lines.slice(0, Math.max(1, (screen.rows ?? 24) - 1))
    const text = fitting.map((line) => `${truncateLine(line, width)}\n`).join('')
    screen.write(`${clear()}${before}${text}`)
    drawn = fitting
  }
  return {
    draw: (lines) => draw('', lines),
    say: (text) => draw(`${text}\n`, drawn),
    leave: () => {
      drawn = []
    },
  }
}
