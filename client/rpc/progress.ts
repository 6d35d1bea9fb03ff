/** Progress reports of a running request, and how events of the library become such reports. */

import { showDuration } from '../../proto/basics/show-time.js'
import { type Stage, shortAddress } from '../library/helpers.js'
import type { RookeryEvent } from '../library/index.js'

/** A progress update of a running command. It is also the payload of the JSON-RPC notification `progress`. */
export interface ProgressUpdate {
  /** The description of the step that is starting. */
  readonly doing?: string
  /** The progress of the current step, such as `2 of 5`. */
  readonly progress?: string
  /** A line to print permanently, unlike the spinner's text. */
  readonly line?: string
  /** Whether `line` is printed only with `--verbose`. */
  readonly isMinor?: boolean
}

/** Shows progress to the user of this process. */
export interface ProgressOutput {
  /** Shows a line that stays on the screen. */
  show(line: string): void
  tell(told: ProgressUpdate): void
}

const stageTexts: Readonly<Record<Stage, string>> = {
  asking: 'Getting the list of members',
  'looking-up': 'Looking up the name',
  working: 'Computing the proof of work',
  registering: 'Registering',
  'waiting-for-decision': 'Waiting for the members to confirm',
}

/** Converts a library event to a progress update, which is empty if the user need not see the event. */
export function progressUpdateOf(event: RookeryEvent): ProgressUpdate {
  if (event.kind === 'stage') return { doing: stageTexts[event.stage] }
  if (event.kind === 'working') {
    return { progress: `${event.tried} of about ${event.expected} tries` }
  }
  if (event.kind === 'repeat') {
    const line = `Node ${shortAddress(event.node)} did not answer. Trying again.`
    return { progress: `no answer yet, attempt ${event.attempt}`, line, isMinor: true }
  }
  const line = describeEventForUser(event)
  return line === undefined ? {} : { line }
}

function describeEventForUser(event: RookeryEvent): string | undefined {
  switch (event.kind) {
    case 'next-node':
      return `Node ${shortAddress(event.node)} could not help: ${event.reason.message}`
    case 'misbehaviour':
      return `Warning: ${event.reason.message} This node will not be used again.`
    case 'clock-skew':
      return formatClockSkewWarning(event)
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

function formatClockSkewWarning({
  aheadMs,
  isSigned,
}: Extract<RookeryEvent, { kind: 'clock-skew' }>): string {
  const side = aheadMs > 0 ? 'ahead of' : 'behind'
  const what = isSigned ? "so the node's time is used" : 'too far to sign anything'
  return `Warning: this computer's clock is ${showDuration(Math.abs(aheadMs))} ${side} the node's, ${what}. Check it.`
}
