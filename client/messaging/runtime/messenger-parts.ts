/** What all files of a messenger work with, and the small functions that they share. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import type { Opener } from '../../core/hpke.js'
import type { Clock, RandomBytes } from '../../core/ports.js'
import { backgroundDeadline, type Deadline } from '../../core/waiting.js'
import type { HomeState, Mail } from '../mail/mail.js'
import type { Engine } from '../mls/engine.js'
import type { Transactions } from '../store/transactions.js'
import type { NameCache } from './name-cache.js'
import { backoffMs, type Timings } from './timings.js'

export interface MessengerParts {
  readonly name: string
  readonly federationId: Uint8Array
  readonly engine: Engine
  /** Opens envelopes for this device. */
  readonly opener: Opener
  readonly transactions: Transactions
  readonly nameCache: NameCache
  readonly mail: Mail
  /** Our home nodes, as they stand now. */
  readonly homes: () => readonly HomeState[]
  readonly clock: Clock
  /** The time by the nodes' clocks, by which our texts are dated. */
  readonly timeMs: () => number
  /** The earliest time that it can be: nothing is given up before it. */
  readonly earliestTimeMs: () => number
  /** Whether that is more than what this computer's clock says: a node has been reached since this was opened. */
  readonly isTimeKnown: () => boolean
  readonly random: RandomBytes
  readonly timings: Timings
  /** Whether contacts are told our mixnet address, and written to at theirs. */
  readonly isDirect: boolean
  /** Fires when the messenger is closed. */
  readonly signal: AbortSignal
}

export function callDeadline({ clock, timings, signal }: MessengerParts): Deadline {
  return backgroundDeadline(clock, timings.callTimeoutMs, signal)
}

/** When something that failed so many times is tried again. */
export function repeatAtMs(parts: MessengerParts, attempts: number): number {
  const { clock, timings, random } = parts
  return clock.nowMs() + backoffMs(attempts, timings.repeatFromMs, timings.repeatMaxMs, random)
}

/** Whether one of our home nodes answers now. */
export function isOnline({ homes }: Pick<MessengerParts, 'homes'>): boolean {
  return homes().some(({ state }) => state === 'live')
}

/**
 * Whether a text of ours has waited in vain for as long as any does. Only the time of the nodes can say so, since a clock
 * that is ahead for an hour must cost nobody a text: while none is there, it goes on waiting.
 */
export function isPast(parts: MessengerParts, madeAtMs: number): boolean {
  const { earliestTimeMs, timings } = parts
  return isOnline(parts) && earliestTimeMs() - madeAtMs > timings.outboxMs
}

/** No clock of nodes is further ahead. */
const aheadMsMax = 86_400_000

/**
 * Whether somebody says that he has set something long after now. The later one of two settings counts: this one gives way to any
 * other, or nobody could ever change it again.
 */
export function isFromFuture({ timeMs }: MessengerParts, setAtMs: number): boolean {
  return setAtMs > timeMs() + aheadMsMax
}

/** The longest pause before a repeat, a check or catching up. */
export function delayMsMaxOf({ catchUpMs, checkMaxMs, repeatMaxMs }: Timings): number {
  return Math.max(catchUpMs, checkMaxMs, repeatMaxMs)
}

/**
 * When something is due that was put off by `delayMsMax` at most. If it seems to be due later, the clock was ahead when it
 * was put off, and it is due now.
 */
export function dueWithin({ clock }: MessengerParts, dueAtMs: number, delayMsMax: number): number {
  return dueAtMs > clock.nowMs() + delayMsMax ? 0 : dueAtMs
}

/**
 * Whether a repeat can help later. If not, the error's sentence says why.
 * @throws the error itself when it does not come from asking nodes: it is a fault or a bug
 */
export function canRepeat(error: unknown): boolean {
  if (!(error instanceof ClientError)) throw error
  switch (error.code) {
    case 'refused':
      return error.details.refusal?.retry ?? true
    case 'unknown-name':
    case 'no-mailbox':
    case 'no-device':
    case 'key-changed':
    case 'invalid-name':
    case 'invalid-input':
      return false
    case 'memory':
      throw error
    default:
      return true
  }
}

export function sentenceOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

export function pairKey(name: string): string {
  return `@${name}`
}

/** Texts of one sender have ids of their own; nobody can take another's. */
export function textKey(conversation: string, sender: string, id: Uint8Array): string {
  return `${conversation}/${sender}/${bytesToHex(id)}`
}
