/** Stores the messages that cannot be decrypted yet, and limits their space. `inbox.ts` retries them. */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { noteUnreadableMessage } from '../conversations/gap-notes.js'
import type { WelcomeAttempt } from '../groups/welcomes.js'
import type { MlsMessageHeader } from '../mls/messages.js'
import {
  foreignWaitingBytesMax,
  waitingBytesMax,
  waitingMessageBytesMin,
  waitingTriesMin,
} from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { overtakingMs, welcomeRetryMs } from '../runtime/timings.js'
import type { WaitingRow } from '../store/rows/queue-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'

/** An MLS message from an opened envelope. */
export interface OpenedMessage extends WelcomeAttempt {
  /** The key of its envelope, by which duplicates are detected. */
  readonly key: string
  readonly message: Uint8Array
  readonly facts: MlsMessageHeader
}

export async function deferMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  incoming: OpenedMessage,
  why: WaitingRow['why'],
): Promise<void> {
  const { clock, timings } = deps
  const nowMs = clock.nowMs()
  const { key, message, facts, arrivedAtMs } = incoming
  const group = facts.kind === 'private' ? bytesToHex(facts.groupId) : ''
  const laterAtMs = nowMs + timings.catchUpMs
  const dueAtMs: Record<WaitingRow['why'], number> = {
    'unknown-group':
      nowMs + Math.max(timings.repeatFromMs, overtakingMs - Math.abs(deps.timeMs() - arrivedAtMs)),
    'future-epoch': laterAtMs,
    'no-room': nowMs + welcomeRetryMs,
    'unread-log': laterAtMs,
    uncertified: nowMs,
    unproven: laterAtMs,
    'in-order': 0,
  }
  transaction.put('waiting', {
    key,
    shelf: group,
    place: transaction.nextNumber(),
    group,
    why,
    message,
    arrivedAtMs,
    attempts: 0,
    epoch: facts.kind === 'private' ? facts.epoch : 0,
    untilMs: nowMs + timings.waitingMs,
    dueAtMs: dueAtMs[why],
  })
  for (const row of excessWaitingMessages(transaction)) await giveUpWaiting(deps, transaction, row)
}

/**
 * Selects the messages that exceed the space. A waiting message is not authenticated, so the order limits what a flood
 * can displace. Messages of unknown groups displace only each other. Among our groups, those that the user has not
 * accepted go first, and then the group that uses most. A group loses its newest messages, never earlier ones.
 */
export function excessWaitingMessages(reading: RowReader): WaitingRow[] {
  const all = reading.list('waiting')
  if (bytesOf(all) <= foreignWaitingBytesMax) return []
  const foreign: WaitingRow[] = []
  const byGroup = new Map<string, { readonly isOpen: boolean; readonly rows: WaitingRow[] }>()
  for (const row of all.sort((a, b) => (a.place ?? 0) - (b.place ?? 0))) {
    const group = reading.find('groups', row.group)
    if (group !== undefined && !byGroup.has(row.group)) {
      const isOpen = reading.find('conversations', group.conversation)?.standing === 'open'
      byGroup.set(row.group, { isOpen, rows: [] })
    }
    const rows = byGroup.get(row.group)?.rows ?? foreign
    rows.push(row)
  }
  const known = [...byGroup.values()]
    .sort((a, b) => Number(a.isOpen) - Number(b.isOpen) || bytesOf(b.rows) - bytesOf(a.rows))
    .flatMap(({ rows }) => rows.reverse())
    // The other messages wait only for a lookup or for their turn, so a flood must not keep them out.
    .sort((a, b) => Number(b.why === 'future-epoch') - Number(a.why === 'future-epoch'))
  return [...firstToDrop(foreign, foreignWaitingBytesMax), ...firstToDrop(known, waitingBytesMax)]
}

/** Returns the first rows, as many as must go for the rest to fit into `bytesMax`. */
function firstToDrop(rows: readonly WaitingRow[], bytesMax: number): WaitingRow[] {
  let count = 0
  for (let bytes = bytesOf(rows); bytes > bytesMax; count++)
    bytes -= bytesOf(rows.slice(count, count + 1))
  return rows.slice(0, count)
}

function bytesOf(rows: readonly WaitingRow[]): number {
  return rows.reduce(
    (sum, { message }) => sum + Math.max(waitingMessageBytesMin, message.length),
    0,
  )
}

/** Whether a row is a Welcome that is still tried at short intervals. */
export function isRecentWelcome({ clock, timings }: MessengerDeps, row: WaitingRow): boolean {
  const deferredAtMs = row.untilMs - timings.waitingMs
  return row.why === 'no-room' && Math.abs(clock.nowMs() - deferredAtMs) < timings.catchUpMs
}

/**
 * Schedules the next attempt for a message, less and less often, or gives it up. Age alone never expires a message of
 * one of our groups: the device may have been closed before it could get the commits.
 */
export async function postponeWaiting(
  deps: MessengerDeps,
  transaction: Transaction,
  row: WaitingRow,
): Promise<void> {
  if (isRecentWelcome(deps, row))
    return transaction.put('waiting', { ...row, dueAtMs: deps.clock.nowMs() + welcomeRetryMs })
  const attempts = row.attempts + 1
  const hasHadChance = attempts > waitingTriesMin || !transaction.find('groups', row.group)
  if (hasHadChance && row.untilMs <= deps.clock.nowMs())
    return giveUpWaiting(deps, transaction, row)
  const { catchUpMs, checkMaxMs } = deps.timings
  const delayMs = Math.min(catchUpMs * (attempts + 1), Math.max(catchUpMs, checkMaxMs))
  transaction.put('waiting', { ...row, attempts, dueAtMs: deps.clock.nowMs() + delayMs })
}

/** Drops a waiting message and marks the gap. An unknown group has no conversation to mark it in. */
export async function giveUpWaiting(
  deps: MessengerDeps,
  transaction: Transaction,
  row: WaitingRow,
): Promise<void> {
  transaction.remove('waiting', row.key)
  const conversation = transaction.find('groups', row.group)?.conversation
  if (conversation === undefined) return
  if (!(await noteUnreadableMessage(deps, transaction, conversation, row.arrivedAtMs))) return
  const sentence = 'A message could not be decrypted, because the keys for it never arrived.'
  transaction.emitAfterCommit({ kind: 'warning', code: 'given-up', sentence, conversation })
}
