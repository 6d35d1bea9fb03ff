/**
 * Names that somebody holds and nobody can write to yet: they list no home node, or no device of theirs has logged in.
 * Texts for them wait, and ask ever more rarely whether that has changed.
 */
import { ClientError } from '../../core/errors.js'
import type { Addressee } from '../mail/mail.js'
import { dueWithin, type MessengerParts } from '../runtime/messenger-parts.js'
import { backoffMs } from '../runtime/timings.js'
import type { ForUnready, HistoryRow } from '../store/message-store.js'

interface Tried extends ForUnready {
  readonly attempts: number
  readonly dueAtMs: number
}

/** @throws ClientError `no-mailbox` */
export function expectMailbox({ name, homeNodes }: Addressee): void {
  if (homeNodes.length > 0) return
  throw new ClientError('no-mailbox', `'${name}' has no home node and cannot receive messages.`)
}

export function isUnreachable(error: unknown): boolean {
  return error instanceof ClientError && ['no-mailbox', 'no-device'].includes(error.code)
}

/**
 * Whether it can be done once somebody has done something. Some of it waits until the user has accepted a new key: a text that was
 * said before may be there already, and has not failed; and of a reaction or a deletion nobody would see that it has.
 * @param said the row of the history that could not be sent
 */
export function isForLater(
  error: unknown,
  { timesAgain = 0, recipient = '' }: { timesAgain?: number; recipient?: string },
  said: Pick<HistoryRow, 'amends' | 'deliveries'> | undefined,
): boolean {
  const isForNewKey = error instanceof ClientError && error.code === 'key-changed'
  const isSeen = said?.amends === undefined || said.amends.what === 'edit'
  const state = said?.deliveries?.[recipient]?.state
  const wasSent = timesAgain > 0 || state === 'stored' || state === 'delivered'
  return isUnreachable(error) || (isForNewKey && (wasSent || !isSeen))
}

/** When to try a row again whose name is unreachable. Failures for other reasons do not count. */
export function askLater(
  { clock, timings, random }: MessengerParts,
  { attempts: before, unreadyAtMs }: Tried,
): Required<Tried> {
  const nowMs = clock.nowMs()
  const attempts = unreadyAtMs === undefined ? 1 : before + 1
  const delayMs = backoffMs(attempts, timings.unreadyFromMs, timings.unreadyMaxMs, random)
  return { attempts, unreadyAtMs: nowMs, dueAtMs: nowMs + delayMs }
}

/** When a row that was put off is due, even if the clock was set meanwhile. */
export function dueAtOf(parts: MessengerParts, { dueAtMs, unreadyAtMs }: Tried): number {
  const { repeatMaxMs, unreadyMaxMs } = parts.timings
  return dueWithin(parts, dueAtMs, unreadyAtMs === undefined ? repeatMaxMs : unreadyMaxMs)
}

/** When a row is due once a user is there: sooner, but not again for each of several commands in a row. */
export function retryNowAtMs(
  { clock, timings }: MessengerParts,
  { dueAtMs, unreadyAtMs = 0 }: Tried,
): number {
  return Math.min(dueAtMs, Math.max(clock.nowMs(), unreadyAtMs + timings.unreadyFromMs))
}
