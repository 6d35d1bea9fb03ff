/**
 * Delays the copies of our messages for our other devices. A copy sent together with the recipient's envelope would
 * show nodes who writes to whom. So copies are delayed like receipts, and all waiting copies are sent together. A
 * device that the user is looking at asks for them. While it is in use, each new copy also goes straight to its mixnet
 * address, which no node sees.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { flushReadReceipts } from '../conversations/read-receipts.js'
import { clampDueTime, type MessengerDeps } from '../runtime/messenger-deps.js'
import { longestDelayMs, randomBelow, randomDelayMs } from '../runtime/timings.js'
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
  return clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
}

/** Returns the mixnet addresses of our other devices that are in use. */
export function addressesInUse(deps: MessengerDeps, reading: RowReader): string[] {
  const { addresses = {}, devices = [] } = reading.find('contacts', deps.name) ?? {}
  return devices.flatMap((key) => {
    const announced = addresses[bytesToHex(key)]
    return announced && announced.untilMs > deps.timeMs() ? announced.address : []
  })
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
