/** The outcome of a test file or a check. */

/** Numbers of test cases. A check counts as one. */
export interface PassFailSkipCounts {
  readonly pass: number
  readonly fail: number
  readonly skip: number
}

export interface FileOrCheckResult {
  readonly name: string
  readonly counts: PassFailSkipCounts
  /** Output that a developer needs to see: failures with their diagnostics, and skipped tests. */
  readonly lines: readonly string[]
  readonly wallMs: number
  /** Processor time. On Linux it includes child processes that have ended. */
  readonly cpuMs?: number
}

/** The message with which a test process reports a finished file. */
export interface FileReport {
  readonly counts: PassFailSkipCounts
  readonly hasAssertions: boolean
  /** The file's output in the TAP format. */
  readonly output: string
  readonly cpuMs: number
}

export function formatTotals(results: readonly FileOrCheckResult[]): string {
  const sum = (key: keyof PassFailSkipCounts): number =>
    results.reduce((total, { counts }) => total + counts[key], 0)
  const skipped = sum('skip') > 0 ? `, ${sum('skip')} skipped` : ''
  return `${sum('pass')} passed, ${sum('fail')} failed${skipped}`
}

/** Returns the lines of TAP output that report a failure, its diagnostics, a skipped test, or a `label: value` comment. */
export function failureSkipAndFigureLines(output: string): string[] {
  const lines: string[] = []
  /** The line that ends the current block of diagnostics. A diff inside it may contain `...` with a deeper indent. */
  let blockEnd: string | undefined
  let previous = ''
  for (const line of output.split('\n')) {
    if (/^\s*not ok /.test(previous) && /^\s*---$/.test(line)) blockEnd = line.replace('---', '...')
    if (blockEnd !== undefined || /^\s*not ok |# SKIP|^\s*# (?!Subtest)\w+:/.test(line)) {
      lines.push(line)
    }
    if (line === blockEnd) blockEnd = undefined
    previous = line
  }
  return lines
}
