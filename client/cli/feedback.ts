/**
 * Progress output for the user while a command runs. It goes to stderr, so that it never mixes with the data on stdout.
 */

import type { RookeryEvent } from '../library/index.js'
import { type ProgressUpdate, progressUpdateOf } from '../rpc/progress.js'
import { sanitizeLine } from '../tui/text/plain-text.js'
import { firstReminderMs, reminderIntervalMs } from './limits.js'

export interface Feedback {
  /** Prints a permanent line. */
  show(line: string): void
  /** Starts a step. A terminal shows a spinner; any other stream gets a line once the step has taken two seconds. */
  doing(text: string): void
  /** Sets the progress text of the current step. */
  progress(text: string): void
  tell(update: ProgressUpdate): void
  onEvent(event: RookeryEvent): void
  /** Ends the current step and removes the spinner. */
  done(): void
  /** Redirects lines to a callback and suppresses the spinner, until the returned function is called. */
  redirect(onLine: (line: string) => void): () => void
}

export interface FeedbackOptions {
  readonly stream: { write(text: string): unknown; readonly isTTY?: boolean }
  readonly verbose: boolean
}

const spinnerMs = 120
const frames = ['⠋', '⠙', '⠹', '⠸', '⠼', '⠴', '⠦', '⠧', '⠇', '⠏']

export function createFeedback({ stream, verbose }: FeedbackOptions): Feedback {
  const isTerminal = stream.isTTY === true
  let current: { text: string; readonly sinceMs: number } | undefined
  let detail = ''
  let timer: NodeJS.Timeout | undefined
  let frame = 0
  let diverted: ((line: string) => void) | undefined

  function clearSpinnerLine(): void {
    if (isTerminal && current !== undefined) stream.write('\r\u001b[2K')
  }

  function printLine(line: string): void {
    if (diverted !== undefined) {
      diverted(line)
      return
    }
    clearSpinnerLine()
    stream.write(`${sanitizeLine(line)}\n`)
  }

  function currentActivityText(): string {
    return current === undefined ? '' : `${current.text}${detail === '' ? '' : ` (${detail})`}`
  }

  function drawSpinnerFrame(): void {
    frame = (frame + 1) % frames.length
    stream.write(`\r\u001b[2K${frames[frame]} ${currentActivityText()}`)
  }

  function printStillWorkingReminder(): void {
    if (current === undefined) return
    const seconds = Math.round((performance.now() - current.sinceMs) / 1_000)
    stream.write(`${currentActivityText()} … ${seconds} s\n`)
    timer = setTimeout(printStillWorkingReminder, reminderIntervalMs)
  }

  function endActivity(): void {
    clearSpinnerLine()
    clearInterval(timer)
    timer = undefined
    current = undefined
  }

  function startActivity(text: string): void {
    endActivity()
    detail = ''
    if (diverted !== undefined) return
    current = { text, sinceMs: performance.now() }
    if (verbose) printLine(text)
    timer = isTerminal
      ? setInterval(drawSpinnerFrame, spinnerMs)
      : setTimeout(printStillWorkingReminder, firstReminderMs)
  }

  function setProgressDetail(text: string): void {
    detail = text
  }

  function showProgressUpdate(update: ProgressUpdate): void {
    if (update.doing !== undefined) startActivity(update.doing)
    if (update.progress !== undefined) setProgressDetail(update.progress)
    if (update.line !== undefined && (verbose || !update.isMinor)) printLine(update.line)
  }

  function redirectLines(onLine: (line: string) => void): () => void {
    endActivity()
    diverted = onLine
    return () => {
      diverted = undefined
    }
  }

  return {
    show: printLine,
    doing: startActivity,
    progress: setProgressDetail,
    tell: showProgressUpdate,
    onEvent: (event) => showProgressUpdate(progressUpdateOf(event)),
    done: endActivity,
    redirect: redirectLines,
  }
}
