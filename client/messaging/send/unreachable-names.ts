/**
 * Handles names that are registered but cannot receive messages yet, because they list no home node or none of their
 * devices has logged in. Messages for them wait, and are retried less and less often.
 */
import { ClientError } from '../../core/errors.js'
import type { RecipientInfo } from '../mail/mail.js'
import { clampDueTime, type MessengerDeps } from '../runtime/messenger-deps.js'
import { jitteredBackoffMs } from '../runtime/timings.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { AwaitsRecipient, OutboxRow } from '../store/rows/queue-rows.js'

interface RetryState extends AwaitsRecipient {
  readonly attempts: number
  readonly dueAtMs: number
}

/**
 * Asserts that a name has a home node.
 * @throws ClientError `no-mailbox`
 */
export function assertHasMailbox({ name, homeNodes }: RecipientInfo): void {
  if (homeNodes.length > 0) return
  throw new ClientError('no-mailbox', `'${name}' has no home node and cannot receive messages.`)
}

/** Whether an envelope was moved out of its conversation's queue, because it waits for a person to act. */
export function hasOwnQueue({ key, lane }: OutboxRow): boolean {
  return lane === key
}

export function isNoMailboxOrDeviceError(error: unknown): boolean {
  return error instanceof ClientError && ['no-mailbox', 'no-device'].includes(error.code)
}

/**
 * Whether a send that failed should wait for a person to act instead of failing. That holds if the recipient is
 * unreachable. After a key change it holds in two cases: a message that was sent before may have arrived and has not
 * failed, and the user would never see that a reaction or a deletion has failed.
 * @param message The history row that could not be sent.
 */
export function shouldWaitForUser(
  error: unknown,
  { timesAgain = 0, recipient = '' }: { timesAgain?: number; recipient?: string },
  message: Pick<HistoryRow, 'amends' | 'deliveries'> | undefined,
): boolean {
  const isKeyChanged = error instanceof ClientError && error.code === 'key-changed'
  const isFailureVisible = message?.amends === undefined || message.amends.what === 'edit'
  const state = message?.deliveries?.[recipient]?.state
  const wasSent = timesAgain > 0 || state === 'stored' || state === 'delivered'
  return isNoMailboxOrDeviceError(error) || (isKeyChanged && (wasSent || !isFailureVisible))
}

/**
 * Returns the retry state of a row whose recipient is unreachable. Earlier failures for other reasons do not count
 * towards the backoff.
 */
export function nextUnreachableRetry(
  { clock, timings, random }: MessengerDeps,
  { attempts: before, unreadyAtMs }: RetryState,
): Required<RetryState> {
  const nowMs = clock.nowMs()
  const attempts = unreadyAtMs === undefined ? 1 : before + 1
  const delayMs = jitteredBackoffMs(attempts, timings.unreadyFromMs, timings.unreadyMaxMs, random)
  return { attempts, unreadyAtMs: nowMs, dueAtMs: nowMs + delayMs }
}

/** Returns when a postponed row is due, correcting for a clock that was changed meanwhile. */
export function retryDueAtOf(deps: MessengerDeps, { dueAtMs, unreadyAtMs }: RetryState): number {
  const { repeatMaxMs, unreadyMaxMs } = deps.timings
  return clampDueTime(deps, dueAtMs, unreadyAtMs === undefined ? repeatMaxMs : unreadyMaxMs)
}

/**
 * Returns when to retry an unreachable recipient while the user is active: sooner than planned, but not again for each
 * of several commands in a row.
 */
export function retryNowAtMs(
  { clock, timings }: MessengerDeps,
  { dueAtMs, unreadyAtMs = 0 }: RetryState,
): number {
  return Math.min(dueAtMs, Math.max(clock.nowMs(), unreadyAtMs + timings.unreadyFromMs))
}
