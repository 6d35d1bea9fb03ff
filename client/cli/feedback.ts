/**
 * Progress output for the user while a command runs. It goes to stderr, so that it never mixes with the data on stdout.
 */

import { shortAddress } from '../core/errors.js'
import type { Stage } from '../core/events.js'
import { showDuration } from '../core/show-time.js'
import type { RookeryEvent } from '../library/rookery.js'
import { plainLine } from './plain-text.js'

/** A progress update of a running command. It is also the payload of the JSON-RPC notification `progress`. */
export interface Told {
  /** The description of the step that is starting. */
  readonly doing?: string
  /** The progress of the current step, such as `2 of 5`. */
  readonly progress?: string
  /** A line to print permanently, unlike the spinner's text. */
  readonly line?: string
  /** Whether `line` is printed only with `--verbose`. */
  readonly isMinor?: boolean
}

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

const stageTexts: Readonly<Record<Stage, string>> = {
  asking: 'Getting the list of members',
  'looking-up': 'Looking up the name',
  working: 'Computing the proof of work',
  registering: 'Registering',
  'waiting-for-decision': 'Waiting for the members to confirm',
}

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

/** Converts a library event to a progress update, which is empty if the user need not see the event. */
export function toldOf(event: RookeryEvent): Told {
  if (event.kind === 'stage') return { doing: stageTexts[event.stage] }
  if (event.kind === 'working') {
    return { progress: `${event.tried} of about ${event.expected} tries` }
  }
  if (event.kind === 'repeat') {
    const line = `Node ${shortAddress(event.node)} did not answer. Trying again.`
    return { progress: `no answer yet, attempt ${event.attempt}`, line, isMinor: true }
  }
  const line = lineOf(event)
  return line === undefined ? {} : { line }
}

function lineOf(event: RookeryEvent): string | undefined {
  switch (event.kind) {
    case 'next-node':
      return `Node ${shortAddress(event.node)} could not help: ${event.reason.message}`
    case 'misbehaviour':
      return `Warning: ${event.reason.message} This node will not be used again.`
    case 'clock-skew':
      return skewText(event)
    case 'key-changed':
      return `Warning: the owner key of '${event.name}' changed. Seen before: ${event.formerHolder.fingerprint}. Now: ${event.holder.fingerprint}.`
    case 'resuming':
      return `An earlier ${event.action} of '${event.name}' is not confirmed yet. Sending it again.`
    case 'signing-again':
      return `Signing again: ${event.reason}`
    default:
      return undefined
  }
}

function skewText({ aheadMs, isSigned }: Extract<RookeryEvent, { kind: 'clock-skew' }>): string {
  const side = aheadMs > 0 ? 'ahead of' : 'behind'
  const what = isSigned ? "so the node's time is used" : 'too far to sign anything'
  return `Warning: this computer's clock is ${showDuration(Math.abs(aheadMs))} ${side} the node's, ${what}. Check it.`
}
