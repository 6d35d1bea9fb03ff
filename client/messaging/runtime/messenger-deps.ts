/** The dependencies that all modules of a messenger receive, and the small helpers that they share. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { suspendedRefusalCode } from '../../../proto/orders/refusal.js'
import { backgroundDeadline, type Deadline } from '../../core/deadlines.js'
import { ClientError } from '../../core/errors.js'
import type { Opener } from '../../core/hpke.js'
import type { Clock, RandomBytes } from '../../core/ports.js'
import type { HomeState, Mail } from '../mail/mail.js'
import type { DeviceMlsEngine } from '../mls/engine.js'
import type { TransactionRunner } from '../store/transactions.js'
import type { NameCache } from './name-cache.js'
import { jitteredBackoffMs, type Timings } from './timings.js'

export interface MessengerDeps {
  readonly name: string
  readonly federationId: Uint8Array
  readonly engine: DeviceMlsEngine
  /** Opens envelopes that are sealed for this device. */
  readonly opener: Opener
  readonly transactions: TransactionRunner
  readonly nameCache: NameCache
  readonly mail: Mail
  /** Returns the current state of our home nodes. */
  readonly homes: () => readonly HomeState[]
  readonly clock: Clock
  /** When the messenger was opened, by the monotonic clock. */
  readonly openedAtMs: number
  /** Returns the time by the nodes' clocks, with which our messages are dated. */
  readonly timeMs: () => number
  /** Returns a lower bound of the current time. Timeouts that abandon work use it, so that they never fire early. */
  readonly earliestTimeMs: () => number
  /**
   * Whether a node has been reached since the messenger was opened, so that the time rests on more than this computer's
   * clock.
   */
  readonly isTimeKnown: () => boolean
  readonly random: RandomBytes
  readonly timings: Timings
  /** Whether direct mode is on: contacts are given our mixnet address, and we send to theirs. */
  readonly isDirect: boolean
  /** The name of this device until the user chooses one, or empty for none. */
  readonly deviceName: string
  /** Aborts when the messenger is closed. */
  readonly signal: AbortSignal
}

export function newRequestDeadline({ clock, timings, signal }: MessengerDeps): Deadline {
  return backgroundDeadline(clock, timings.callTimeoutMs, signal)
}

/** Returns when to retry an operation that has failed this number of times. */
export function retryAtMs(deps: MessengerDeps, attempts: number): number {
  const { clock, timings, random } = deps
  return (
    clock.nowMs() + jitteredBackoffMs(attempts, timings.repeatFromMs, timings.repeatMaxMs, random)
  )
}

/** Whether at least one of our home nodes is currently reachable. */
export function isAnyHomeNodeOnline({ homes }: Pick<MessengerDeps, 'homes'>): boolean {
  return homes().some(({ state }) => state === 'live')
}

/**
 * Returns the time to record as `madeAtMs` of an outgoing message. It is never earlier than the nodes' time, or a local
 * clock that is weeks behind would make the message expire at its first failure.
 */
export function queueTimeMs({ clock, timeMs }: MessengerDeps): number {
  return Math.max(clock.nowMs(), timeMs())
}

/**
 * Whether an outgoing message has waited longer than `outboxMs`. Only the nodes' time decides that, because a local
 * clock that is ahead for an hour must not cost a message. So while no node is reachable, the message keeps waiting.
 */
export function hasOutboxExpired(deps: MessengerDeps, madeAtMs: number): boolean {
  const { earliestTimeMs, timings } = deps
  return isAnyHomeNodeOnline(deps) && earliestTimeMs() - madeAtMs > timings.outboxMs
}

/** The most that a node's clock can be ahead. */
const clockAheadMsMax = 86_400_000

/**
 * Whether a setting claims a time far in the future. Normally the later of two settings wins, but such a setting yields
 * to any other. Otherwise it could never be changed again.
 */
export function isFromFuture({ timeMs }: MessengerDeps, setAtMs: number): boolean {
  return setAtMs > timeMs() + clockAheadMsMax
}

/** Dates a change after the setting that it replaces, even if the clocks disagree, unless that setting's date is impossible. */
export function nextSettingTimeMs(deps: MessengerDeps, knownMs: number): number {
  return Math.max(Math.floor(deps.timeMs()), isFromFuture(deps, knownMs) ? 0 : knownMs + 1)
}

/** Returns the longest delay before a retry, a delivery check or a request for missing commits. */
export function longestRetryDelayMs({ catchUpMs, checkMaxMs, repeatMaxMs }: Timings): number {
  return Math.max(catchUpMs, checkMaxMs, repeatMaxMs)
}

/**
 * Returns the due time of work that was postponed by at most `delayMsMax`. If it seems to be due later than that, the
 * clock was ahead when it was postponed, so it is due now.
 */
export function clampDueTime(
  { clock }: MessengerDeps,
  dueAtMs: number,
  delayMsMax: number,
): number {
  return dueAtMs > clock.nowMs() + delayMsMax ? 0 : dueAtMs
}

/** Rethrows a failure of the store or a bug. The failure of a node request passes. */
export function rethrowIfFault(error: unknown): asserts error is ClientError {
  if (!(error instanceof ClientError) || error.code === 'memory') throw error
}

/**
 * Whether a failed operation may succeed when it is retried. If not, the error's message says why.
 * @throws the error itself if it is a failure of the store or a bug, rather than that of a node request
 */
export function isRetryable(error: unknown): boolean {
  rethrowIfFault(error)
  switch (error.code) {
    case 'refused':
      // No lookup has confirmed this suspension, so the node may not have heard of a lift yet.
      if (error.details.refusal?.code === suspendedRefusalCode) return true
      return error.details.refusal?.retry ?? true
    case 'unknown-name':
    case 'no-mailbox':
    case 'no-device':
    case 'key-changed':
    case 'suspended':
    case 'invalid-name':
    case 'invalid-input':
      return false
    default:
      return true
  }
}

export function errorMessageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error)
}

export function directConversationKey(name: string): string {
  return `@${name}`
}

/**
 * Returns the key of a message. It includes the sender, so that no member can take over the id of another's message.
 */
export function messageKeyOf(conversation: string, sender: string, id: Uint8Array): string {
  return `${conversation}/${sender}/${bytesToHex(id)}`
}

/** Whether a cached lookup has confirmed that nobody holds a name. */
export function isKnownUnregistered({ mail }: MessengerDeps, name: string): boolean {
  const answer = mail.remembered(name)
  return answer !== undefined && answer.addressee === undefined && !answer.isUnconfirmed
}
