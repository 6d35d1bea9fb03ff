/**
 * Delays the copies of our messages for our other devices. A copy sent together with the recipient's envelope would
 * show nodes who writes to whom. So copies are delayed like receipts, and all waiting copies are sent together. A
 * device that the user is looking at asks for them, and gets them within seconds for as long as it is in use.
 */
import { flushReadReceipts } from '../conversations/read-receipts.js'
import { clampDueTime, type MessengerDeps } from '../runtime/messenger-deps.js'
import { attendedMs, longestDelayMs, randomBelow, randomDelayMs } from '../runtime/timings.js'
import type { OutboxRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'

/** The suffix of the queues for copies. They are separate so that commits do not wait behind copies. */
const copyQueueSuffix = '>copies'

export function ownCopyQueueNameOf(conversation: string): string {
  return `${conversation}${copyQueueSuffix}`
}

/** Whether an outbox row is a copy for our other devices that has not been sent yet. */
export function isWaitingCopy({ lane, stage }: Pick<OutboxRow, 'lane' | 'stage'>): boolean {
  return stage === 'waiting' && lane.endsWith(copyQueueSuffix)
}

/**
 * Returns when to send a new copy. It joins the copies that are already waiting, so that the timing does not reveal how
 * many messages were written or when.
 */
export function nextCopyDueAtMs(deps: MessengerDeps, reading: RowReader): number {
  const { clock, timings, random } = deps
  const before = waitingCopies(reading).map((row) => copyDueAtOf(deps, row))
  if (before.length > 0) return Math.min(...before)
  const { attendedAtMs = 0 } = reading.find('contacts', deps.name) ?? {}
  const isAttended = Math.abs(deps.timeMs() - attendedAtMs) < attendedMs
  const averageMs = isAttended
    ? Math.min(timings.soonReceiptDelayMs, timings.receiptDelayMs)
    : timings.receiptDelayMs
  return clock.nowMs() + randomDelayMs(averageMs, random)
}

/** Records that another of our devices was in use at this time, and sends it the waiting copies. */
export function handleOwnDeviceInUse(
  deps: MessengerDeps,
  transaction: Transaction,
  atMs: number,
): Promise<void> {
  const own = transaction.find('contacts', deps.name)
  if (own) transaction.put('contacts', { ...own, attendedAtMs: atMs })
  return makeOwnCopiesDueWithin(deps, transaction, 0)
}

/** Sends the waiting copies of a conversation now, because our other devices are about to show a reply to them. */
export function releaseCopiesAfterReply(
  { clock }: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): void {
  const copies = waitingCopies(transaction).filter(
    ({ lane }) => lane === ownCopyQueueNameOf(conversation),
  )
  if (!copies.some(({ text }) => text !== undefined)) return
  for (const row of copies) {
    if (row.attempts === 0 && row.dueAtMs > clock.nowMs())
      transaction.put('outbox', { ...row, dueAtMs: clock.nowMs() })
  }
}

/** Returns when a waiting copy is due, correcting for a clock that was changed meanwhile. */
export function copyDueAtOf(deps: MessengerDeps, { dueAtMs }: OutboxRow): number {
  const { receiptDelayMs, repeatMaxMs } = deps.timings
  return clampDueTime(deps, dueAtMs, Math.max(longestDelayMs(receiptDelayMs), repeatMaxMs))
}

/**
 * Makes the waiting copies due within `withinMs`, because the client is about to exit or another device asks for them.
 * Read receipts become due at once.
 */
export async function makeOwnCopiesDueWithin(
  deps: MessengerDeps,
  transaction: Transaction,
  withinMs: number,
): Promise<void> {
  flushReadReceipts(transaction)
  const dueAtMs = deps.clock.nowMs() + randomBelow(withinMs, deps.random)
  for (const row of waitingCopies(transaction)) {
    if (row.dueAtMs > dueAtMs) transaction.put('outbox', { ...row, dueAtMs })
  }
}

function waitingCopies(reading: RowReader): OutboxRow[] {
  return reading.list('outbox').filter(isWaitingCopy)
}
