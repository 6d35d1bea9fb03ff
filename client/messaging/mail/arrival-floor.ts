/**
 * Limits how far back a node can date an envelope. The time of arrival decides whether a removed device still had its rights, and
 * a new envelope cannot have arrived before this device last emptied the mailbox.
 */
import type { WaitingMessage } from '../../../proto/requests/messages.js'
import type { Context } from '../../core/context.js'
import type { ReceivedEnvelope } from './mail.js'

/** Covers the usual differences between clocks, and a push that a fetch has overtaken. */
const toleranceMs = 600_000

/** Returns a time that has passed by both this device's clock and those of the nodes. */
export function certainTimeMs({ clock, federation }: Context): number {
  return Math.min(clock.nowMs(), federation.earliestTimeMs)
}

/** @param emptiedAtMs The `certainTimeMs` from before the last complete fetch, or 0 if there was none. */
export function toReceivedEnvelope(
  { messageId, envelope, storedAtMs }: WaitingMessage,
  emptiedAtMs: number,
): ReceivedEnvelope {
  return { messageId, envelope, storedAtMs: Math.max(storedAtMs, emptiedAtMs - toleranceMs) }
}
