/**
 * Progress output for the user while a command runs. It goes to stderr, so that it never mixes with the data on stdout.
 */

import type { RookeryEvent } from '../library/index.js'
import { type Told, toldOf } from '../rpc/progress.js'
import { plainLine } from '../tui/text/plain-text.js'

export interface Feedback {
  /** Prints a permanent line. */
  show(line: string): void
  /** Starts a step. A terminal shows a spinner; any other stream gets a line once the step has taken two seconds. */
  doing(text: string): void
  /** Sets the progress text of the current step. */
  progress(text: string): void
  tell(told: Told): void
  onEvent(event: RookeryEvent): void
  /** Ends the current step and removes the spinner. */
  done(): void
  /** Redirects lines to a callback and suppresses the spinner, until the returned function is called. */
  divert(take: (line: string) => void): () => void
}

export interface FeedbackOptions {
  readonly stream: { write(text: string): unknown; readonly isTTY?: boolean }
  readonly verbose: boolean
}

const spinnerMs = 120
const silentMs = 2_000
const remindMs = 10_000
const frames = ['⠋', '⠙', '⠹', '⠸', '⠼', '⠴', '⠦', '⠧', '⠇', '⠏']

export function createFeedback({ stream, verbose }: FeedbackOptions): Feedback {
  const isTerminal = stream.isTTY === true
  let current: { text: string; readonly sinceMs: number } | undefined
  let detail = ''
  let timer: NodeJS.Timeout | undefined
  let frame = 0
  let diverted: ((line: string) => void) | undefined

  function clear(): void {
    if (isTerminal && current !== undefined) stream.write('\r\u001b[2K')
  }

  function show(line: string): void {
    if (diverted !== undefined) {
      diverted(line)
      return
    }
    clear()
    stream.write(`${plainLine(line)}\n`)
  }

  function textNow(): string {
    return current === undefined ? '' : `${current.text}${detail === '' ? '' : ` (${detail})`}`
  }

  function draw(): void {
    frame = (frame + 1) % frames.length
    stream.write(`\r\u001b[2K${frames[frame]} ${textNow()}`)
  }

  function remind(): void {
    if (current === undefined) return
    const seconds = Math.round((performance.now() - current.sinceMs) / 1_000)
    stream.write(`${textNow()} … ${seconds} s\n`)
    timer = setTimeout(remind, remindMs)
  }

  function done(): void {
    clear()
    clearInterval(timer)
    timer = undefined
    current = undefined
  }

  function doing(text: string): void {
    done()
    detail = ''
    if (diverted !== undefined) return
    current = { text, sinceMs: performance.now() }
    if (verbose) show(text)
    timer = isTerminal ? setInterval(draw, spinnerMs) : setTimeout(remind, silentMs)
  }

  function progress(text: string): void {
    detail = text
  }

  function tell(told: Told): void {
    if (told.doing !== undefined) doing(told.doing)
    if (told.progress !== undefined) progress(told.progress)
    if (told.line !== undefined && (verbose || !told.isMinor)) show(told.line)
  }

  function divert(take: (line: string) => void): () => void {
    done()
    diverted = take
    return () => {
      diverted = undefined
    }
  }

  return { show, doing, progress, tell, onEvent: (event) => tell(toldOf(event)), done, divert }
}
