/** What a person reads while a command works: on stderr, and never in the way of the data on stdout. */

import type { RookeryEvent } from '../library/index.js'
import { type Told, toldOf } from '../rpc/progress.js'
import { plainLine } from '../tui/text/plain-text.js'

export interface Feedback {
  /** A line that stays. */
  show(line: string): void
  /** What is being done now: a spinner on a terminal, a line after two seconds anywhere else. */
  doing(text: string): void
  /** How far that is. */
  progress(text: string): void
  tell(told: Told): void
  onEvent(event: RookeryEvent): void
  /** Takes the spinner away. */
  done(): void
  /** Lines go there, and no spinner is shown, until the returned function is called. */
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
