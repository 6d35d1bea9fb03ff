/**
 * Copies of what we say, for our own other devices. Beside the letter to its recipient, a copy would show nodes who writes to
 * whom. So copies wait like receipts, and all that wait leave together. Whoever looks at another device of ours need not
 * wait: it asks for them.
 */
import { flushReadReceipts } from '../conversations/read-receipts.js'
import { dueWithin, type MessengerParts } from '../runtime/messenger-parts.js'
import { drawnBelow, longestDelayMs, randomDelayMs } from '../runtime/timings.js'
import type { OutboxRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'

/** Copies have lanes of their own: changes of groups do not wait for them. */
const laneEnd = '>copies'

export function copyLane(conversation: string): string {
  return `${conversation}${laneEnd}`
}

/** Whether a letter is a copy that still waits here. */
export function isWaitingCopy({ lane, stage }: Pick<OutboxRow, 'lane' | 'stage'>): boolean {
  return stage === 'waiting' && lane.endsWith(laneEnd)
}

/** Those that wait already take the next one along: nothing tells then how many there were, or when they were written. */
export function copyDueAtMs(parts: MessengerParts, reading: Reading): number {
  const { clock, timings, random } = parts
  const before = waitingCopies(reading).map((row) => copyDueAtOf(parts, row))
  if (before.length > 0) return Math.min(...before)
  return clock.nowMs() + randomDelayMs(timings.receiptDelayMs, random)
}

/** When it leaves, even if the clock was set meanwhile. */
export function copyDueAtOf(parts: MessengerParts, { dueAtMs }: OutboxRow): number {
  const { receiptDelayMs, repeatMaxMs } = parts.timings
  return dueWithin(parts, dueAtMs, Math.max(longestDelayMs(receiptDelayMs), repeatMaxMs))
}

/** Lets them leave within so long, since the program ends or another device asks. Read receipts leave at once. */
export async function hurryCopies(
  parts: MessengerParts,
  transaction: Transaction,
  withinMs: number,
): Promise<void> {
  flushReadReceipts(transaction)
  const dueAtMs = parts.clock.nowMs() + drawnBelow(withinMs, parts.random)
  for (const row of waitingCopies(transaction)) {
    if (row.dueAtMs > dueAtMs) transaction.put('outbox', { ...row, dueAtMs })
  }
}

function waitingCopies(reading: Reading): OutboxRow[] {
  return reading.list('outbox').filter(isWaitingCopy)
}
