/**
 * Expires disappearing messages. The timer of our own message starts when a node has accepted it. That of a received
 * message starts when the user reads it on any device (`read-receipts.ts`). Its sender is not told about that, so an
 * unread message eventually expires too. The table `expiries` holds the expiry times.
 *
 * Messages are deleted only by the nodes' time, because the local clock may be wrong. Until a node has reported the
 * time, messages that seem expired are only hidden. A client that is online soon learns whether the clock was changed
 * or the computer slept for days.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { isSameLifetime, type MessageLifetime } from '../content/message-lifetime.js'
import { historyPageMax } from '../runtime/limits.js'
import { isAnyHomeNodeOnline, type MessengerDeps } from '../runtime/messenger-deps.js'
import {
  expiryClockJumpMsMax,
  expiryRecheckDelayMs,
  expiryUnreadMsMax,
} from '../runtime/timings.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import { unconfirmedLifetimes } from '../store/group-records.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { DeliveryState, ExpiryRow, HistoryRow } from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { storeEarlyUpdates } from './early-message-updates.js'
import {
  emitRemoved,
  removeFilesAndOwnUpdates,
  removeRowsWithMessageKey,
} from './message-removal.js'
import { readReceiptIdOf } from './read-receipts.js'

/** The number of history rows that are read at once. */
const pageRows = 50
/**
 * Expiry times are subtracted from this position. Partitions are read from the highest position, so the message that
 * expires first is read first.
 */
const positionMax = Number.MAX_SAFE_INTEGER - 1

export function expiryRowOf({ key, conversation }: HistoryRow, endsAtMs: number): ExpiryRow {
  return { key, shelf: conversation, place: positionMax - Math.floor(endsAtMs) }
}

const expiryOf = ({ place = positionMax }: ExpiryRow) => positionMax - place

/** The fields that determine the expiry of a message that has not been read yet. */
interface ExpiryInput extends Pick<HistoryRow, 'sentAtMs' | 'arrivedAtMs'> {
  readonly lifetime?: MessageLifetime | undefined
}

/** Returns when a received message expires if it is never read, or undefined if it has no lifetime. */
export function unreadExpiryMs(
  deps: MessengerDeps,
  { lifetime, arrivedAtMs }: ExpiryInput,
): number | undefined {
  if (!lifetime?.seconds) return undefined
  const nowMs = Math.max(currentTimeForExpiry(deps).nowMs, arrivedAtMs)
  return nowMs + expiryUnreadMsMax + lifetimeMsOf(lifetime)
}

/**
 * Returns when the copy of a message from another of our devices expires. It counts from the later of the send time and
 * the arrival time, because either clock may be behind.
 * @returns Undefined if the message has no lifetime.
 */
export function copyExpiryMs(
  { timeMs }: MessengerDeps,
  { lifetime, sentAtMs, arrivedAtMs }: ExpiryInput,
): number | undefined {
  if (!lifetime?.seconds) return undefined
  return Math.min(timeMs(), Math.max(sentAtMs, arrivedAtMs)) + lifetimeMsOf(lifetime)
}

export function lifetimeMsOf({ seconds }: MessageLifetime): number {
  return seconds * 1_000
}

/** Stores a history row and schedules it to expire at `endsAtMs`. */
export function putWithExpiry(transaction: Transaction, row: HistoryRow, endsAtMs: number): void {
  transaction.put('history', { ...row, endsAtMs })
  transaction.put('expiries', expiryRowOf(row, endsAtMs))
  const conversation = transaction.find('conversations', row.conversation)
  if (
    conversation === undefined ||
    endsAtMs >= (conversation.nextEndMs ?? Number.POSITIVE_INFINITY)
  )
    return
  transaction.put('conversations', { ...conversation, nextEndMs: endsAtMs })
}

/**
 * Returns the conversation's lifetime if it was set before the message was sent. It applies to a message that states no
 * lifetime, whose author may not have received the setting yet.
 */
export function applicableLifetime(
  lifetime: MessageLifetime | undefined,
  sentAtMs: number,
): MessageLifetime | undefined {
  return lifetime !== undefined && sentAtMs >= lifetime.setAtMs ? lifetime : undefined
}

/**
 * Applies a lifetime to messages that were read or written while its announcement waited in our mailbox. Earlier messages
 * stay, whatever time the announcement claims: its sender could backdate it. The exception is a message that has stated
 * exactly this setting itself.
 */
export async function applyLifetimeSince(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  lifetime: MessageLifetime,
  announcedAtMs: number,
): Promise<void> {
  const { seconds, setAtMs } = lifetime
  const mayBeStated = unconfirmedLifetimes.find(transaction, conversation) !== undefined
  if (seconds === 0 && !mayBeStated) return
  const sinceMs = mayBeStated ? Math.min(setAtMs, announcedAtMs) : announcedAtMs
  const isAffected = (row: HistoryRow): boolean =>
    isSameLifetime(lifetime, row.unconfirmedLifetime) ||
    (seconds > 0 &&
      row.lifetime === undefined &&
      row.arrivedAtMs >= announcedAtMs &&
      applicableLifetime(lifetime, row.sentAtMs) !== undefined)
  for (let before = Number.MAX_SAFE_INTEGER, isMore = true; isMore;) {
    const page = await transaction.readHistoryPage(conversation, before, pageRows)
    for (const row of page) {
      if (row.kind !== 'text' || row.isDeleted || !isAffected(row)) continue
      const { endsAtMs: formerEndMs, unconfirmedLifetime: _, ...after } = { ...row, lifetime }
      if (formerEndMs !== undefined) transaction.remove('expiries', row.key)
      const endsAtMs = seconds > 0 ? await storedExpiryMs(deps, transaction, after) : undefined
      if (endsAtMs === undefined) transaction.put('history', after)
      else putWithExpiry(transaction, after, endsAtMs)
    }
    const last = page.at(-1)
    before = last?.place ?? 0
    isMore = page.length === pageRows && (last?.arrivedAtMs ?? 0) >= sinceMs
  }
}

/**
 * Returns when a stored message expires under the lifetime that it has just been given, or undefined if it is ours and
 * not sent yet.
 */
async function storedExpiryMs(
  deps: MessengerDeps,
  transaction: Transaction,
  row: HistoryRow & { readonly lifetime: MessageLifetime },
): Promise<number | undefined> {
  if (row.direction === 'out') {
    const isUnsent = Object.values(row.deliveries ?? {}).some(({ state }) => state === 'waiting')
    return isUnsent || row.upload?.state === 'waiting' ? undefined : copyExpiryMs(deps, row)
  }
  const isUnread = (await transaction.get('unread', row.key)) !== undefined
  if (isUnread) return unreadExpiryMs(deps, row)
  return timerStartMs(deps, transaction, row) + lifetimeMsOf(row.lifetime)
}

/** Starts the timer of our own message or message update, once a node or the recipient has it. */
export async function startOwnExpiry(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string | undefined,
): Promise<void> {
  const row = key === undefined ? undefined : await transaction.get('history', key)
  if (row?.lifetime === undefined || row.lifetime.seconds === 0 || row.endsAtMs !== undefined)
    return
  // The timer waits for the upload. Otherwise the file could be deleted with the message before any recipient can
  // download it.
  if (row.upload?.state === 'waiting') return
  putWithExpiry(transaction, row, timerStartMs(deps, transaction, row) + lifetimeMsOf(row.lifetime))
}

/**
 * Returns the present time as the start of a message's timer. After a jump of the clock, the computer has usually slept, and an
 * earlier start would delete the message too soon. If the clock turns out to be wrong, `correctLateTimers` starts the timer again.
 */
export function timerStartMs(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, lifetime }: HistoryRow,
): number {
  const nowMs = deps.timeMs()
  const row = transaction.find('conversations', conversation)
  if (row && lifetime?.seconds && !isTimeConfirmed(deps))
    transaction.put('conversations', {
      ...row,
      unconfirmedStartMs: Math.max(nowMs, row.unconfirmedStartMs ?? 0),
    })
  return nowMs
}

function isTimeConfirmed({ isTimeKnown, timeMs, earliestTimeMs }: MessengerDeps): boolean {
  return isTimeKnown() && timeMs() - earliestTimeMs() <= expiryClockJumpMsMax
}

/** Starts the timers of a conversation now if they were started at a time that has not come yet. The next check follows at once. */
async function correctLateTimers(
  deps: MessengerDeps,
  transaction: Transaction,
  { unconfirmedStartMs = 0, ...conversation }: ConversationRow,
): Promise<void> {
  const { key } = conversation
  transaction.put('conversations', { ...conversation, nextEndMs: 0 })
  const nowMs = deps.timeMs()
  for (let before = Number.MAX_SAFE_INTEGER, isMore = unconfirmedStartMs > nowMs; isMore;) {
    const page = await transaction.readHistoryPage(key, before, pageRows)
    for (const row of page) {
      const endsAtMs = row.lifetime?.seconds ? nowMs + lifetimeMsOf(row.lifetime) : Infinity
      if ((row.endsAtMs ?? 0) <= endsAtMs) continue
      // A transferred message has no row in `unread`, even if nobody has read it.
      const mayBeUnread =
        row.direction === 'in' && (row.isBrought || (await transaction.get('unread', row.key)))
      if (!mayBeUnread) putWithExpiry(transaction, row, endsAtMs)
    }
    before = page.at(-1)?.place ?? 0
    // The timers of older messages have started by now, whether they were read or not.
    isMore = page.some(({ arrivedAtMs }) => arrivedAtMs > nowMs - expiryUnreadMsMax)
  }
}

/**
 * Starts the timer of our own message after its upload has finished or failed, if the message itself was sent before
 * that.
 */
export async function startExpiryAfterUpload(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const { deliveries = {} } = (await transaction.get('history', key)) ?? {}
  const wasSent = Object.values(deliveries).some(({ state }) => sentStates.includes(state))
  if (wasSent) await startOwnExpiry(deps, transaction, key)
}

const sentStates: readonly DeliveryState[] = ['queued', 'stored', 'held', 'delivered']

/** Starts the timer of a message that was read. @returns false if it has no timer, or expires sooner anyway */
export function startExpiryTimer(
  transaction: Transaction,
  row: HistoryRow,
  readAtMs: number,
): boolean {
  if (row.lifetime === undefined || row.endsAtMs === undefined) return false
  // The read time is at least the arrival time, even if the clocks disagree.
  const endsAtMs = Math.max(readAtMs, row.arrivedAtMs) + lifetimeMsOf(row.lifetime)
  if (endsAtMs >= row.endsAtMs) return false
  putWithExpiry(transaction, row, endsAtMs)
  return true
}

/**
 * Starts the timers of the messages that a receipt from another device of ours lists as read.
 * @param readAtMs when the receipt reached our mailbox, since it carries no time of its own
 */
export async function startExpiryFromReadReceipt(
  transaction: Transaction,
  { key: conversation, nextEndMs }: ConversationRow,
  ids: readonly Uint8Array[],
  readAtMs: number,
): Promise<void> {
  const missing = new Set(ids.map((id) => bytesToHex(id)))
  let before = Number.MAX_SAFE_INTEGER
  for (let isMore = nextEndMs !== undefined; isMore && missing.size > 0;) {
    const page = await transaction.readHistoryPage(conversation, before, pageRows)
    for (const row of page) {
      if (row.direction === 'out' || row.endsAtMs === undefined) continue
      if (missing.delete(bytesToHex(readReceiptIdOf(row.key))))
        startExpiryTimer(transaction, row, readAtMs)
    }
    before = page.at(-1)?.place ?? 0
    // Paging stops at messages so old that they already count as read.
    isMore = page.some(({ arrivedAtMs }) => arrivedAtMs > readAtMs - expiryUnreadMsMax)
  }
}

/**
 * Returns the current time for expiring messages. If `isSure` is false, messages that have expired by that time may be
 * hidden but not deleted.
 */
export function currentTimeForExpiry(deps: MessengerDeps): { nowMs: number; isSure: boolean } {
  const [nowMs, earliestMs] = [deps.timeMs(), deps.earliestTimeMs()]
  const isSure = deps.isTimeKnown()
  if (nowMs - earliestMs <= expiryClockJumpMsMax) return { nowMs, isSure }
  return isAnyHomeNodeOnline(deps) ? { nowMs: earliestMs, isSure } : { nowMs, isSure: false }
}

/** Whether the message has expired and must no longer be shown. */
export function hasExpired({ endsAtMs }: Pick<HistoryRow, 'endsAtMs'>, nowMs: number): boolean {
  return endsAtMs !== undefined && endsAtMs <= nowMs
}

export function expiryDueTimes(deps: MessengerDeps): WorkQueue[] {
  const { transactions, clock } = deps
  const { nowMs } = currentTimeForExpiry(deps)
  return transactions.list('conversations').flatMap(({ key, nextEndMs, unconfirmedStartMs }) => {
    if (unconfirmedStartMs !== undefined && isTimeConfirmed(deps))
      return [{ queue: key, dueAtMs: 0 }]
    if (nextEndMs === undefined) return []
    return [{ queue: key, dueAtMs: clock.nowMs() + Math.max(0, nextEndMs - nowMs) }]
  })
}

/** Makes the expiry check of every conversation due. Call it when the nodes' time becomes known. */
export function makeAllExpiryChecksDue(transaction: Transaction): void {
  for (const row of transaction.list('conversations'))
    if (row.nextEndMs !== undefined) transaction.put('conversations', { ...row, nextEndMs: 0 })
}

/** Removes the expired messages of a conversation, and schedules the next check. */
export async function runDueMessageExpiry(deps: MessengerDeps, key: string): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const row = transaction.find('conversations', key)
    if (row?.unconfirmedStartMs !== undefined && isTimeConfirmed(deps))
      return correctLateTimers(deps, transaction, row)
    const { nowMs, isSure } = currentTimeForExpiry(deps)
    const over = await dueExpiriesOf(transaction, key, nowMs)
    const expired = await messagesOfExpiryRows(transaction, over)
    if (isSure) await removeExpired(deps, transaction, over, expired)
    for (const message of expired) emitRemoved(transaction, message)
    const [next] = await transaction.readPage('expiries', key, positionMax - nowMs, 1)
    const conversation = transaction.find('conversations', key)
    if (conversation === undefined) return
    const { nextEndMs: _, ...others } = conversation
    const nextEndMs = next && expiryOf(next)
    if (isSure && over.length === historyPageMax) {
      transaction.put('conversations', { ...others, nextEndMs: 0 })
    } else if (nextEndMs !== undefined) {
      transaction.put('conversations', { ...others, nextEndMs })
    } else if (!isSure && over.length > 0) {
      transaction.put('conversations', { ...others, nextEndMs: nowMs + expiryRecheckDelayMs })
    } else {
      transaction.put('conversations', others)
    }
  })
}

/** Returns up to a page of due expiries. Usually one is due, so the page starts small. */
async function dueExpiriesOf(
  transaction: Transaction,
  key: string,
  nowMs: number,
): Promise<ExpiryRow[]> {
  for (let limit = 2; ; limit = Math.min(10 * limit, historyPageMax)) {
    const rows = await transaction.readPage('expiries', key, Number.MAX_SAFE_INTEGER, limit)
    const due = rows.filter((row) => expiryOf(row) <= nowMs)
    if (due.length < limit || limit === historyPageMax) return due
  }
}

/** Returns the messages that these expiry rows belong to, without our own edits and reactions. */
async function messagesOfExpiryRows(
  transaction: Transaction,
  expiries: readonly ExpiryRow[],
): Promise<HistoryRow[]> {
  const rows = await Promise.all(expiries.map(({ key }) => transaction.get('history', key)))
  return rows.flatMap((row) => (row === undefined || row.amends !== undefined ? [] : [row]))
}

async function removeExpired(
  deps: MessengerDeps,
  transaction: Transaction,
  expiries: readonly ExpiryRow[],
  messages: readonly HistoryRow[],
): Promise<void> {
  await removeFilesAndOwnUpdates(deps, transaction, messages)
  for (const { key } of expiries) removeRowsWithMessageKey(transaction, key)
  // Asking nodes for the delivery state would be wasted, since the message can neither show it nor be sent again.
  const expired = new Set(expiries.map(({ key }) => key))
  for (const { key, stage, text = '' } of transaction.list('outbox')) {
    if (stage === 'taken' && expired.has(text)) transaction.remove('outbox', key)
  }
  // The messages are remembered as deleted, so that a resend or an edit does not bring them back.
  for (const { key } of messages) storeEarlyUpdates(transaction, key, { isDeleted: true })
}
