/**
 * When texts of a conversation with a lifetime go. Ours go that long after a node has them, those of others that long after
 * the user has read them on any device (`read-receipts.ts`). Their sender is not told, so an unread one goes in the end, too.
 *
 * Only the time of the nodes removes a text: this computer's clock may be wrong. Until a node has said what time it is, what seems
 * to be over is only hidden. A program that is online soon hears whether the clock was set, or the computer has slept for days.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { TextLifetime } from '../content/text-lifetime.js'
import { historyPageMax } from '../runtime/limits.js'
import { isOnline, type MessengerParts } from '../runtime/messenger-parts.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import type {
  ConversationRow,
  DeliveryState,
  EndingRow,
  HistoryRow,
} from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { keepAmendments } from './early-amendments.js'
import { emitRemoved, removeDependents, removeRows } from './message-removal.js'
import { earlyReadAtMs, keepEarlyRead, oweReadReceipt, readIdOf } from './read-receipts.js'

/** So long after it came, a text counts as read: mailboxes keep texts that nobody fetches as long. */
export const unreadMsMax = 14 * 86_400_000
/** Where a text seems to be over, and nobody says what time it is: it is looked at again after so long. */
const unsureMs = 3_600_000
/** Texts that are looked at together. */
const pageRows = 50
/** The text that goes first has the highest place, since shelves are read from there. */
const placesMax = Number.MAX_SAFE_INTEGER - 1

export function endingRowOf({ key, conversation }: HistoryRow, endsAtMs: number): EndingRow {
  return { key, shelf: conversation, place: placesMax - Math.floor(endsAtMs) }
}

const endOf = ({ place = placesMax }: EndingRow) => placesMax - place

/** What is known of a text before anybody has read it. */
interface Fresh extends Pick<HistoryRow, 'sentAtMs' | 'arrivedAtMs'> {
  readonly lifetime?: TextLifetime | undefined
}

/** @returns undefined: it stays for good */
export function unreadEndMs({ timeMs }: MessengerParts, { lifetime }: Fresh): number | undefined {
  return lifetime?.seconds ? timeMs() + unreadMsMax + msOf(lifetime) : undefined
}

/** Of a text of ours that another device has sent. One of the two clocks may be behind. @returns undefined: it stays for good */
export function copyEndMs(
  { timeMs }: MessengerParts,
  { lifetime, sentAtMs, arrivedAtMs }: Fresh,
): number | undefined {
  if (!lifetime?.seconds) return undefined
  return Math.min(timeMs(), Math.max(sentAtMs, arrivedAtMs)) + msOf(lifetime)
}

export function msOf({ seconds }: TextLifetime): number {
  return seconds * 1_000
}

/** Puts a text that goes then. */
export function putEnding(transaction: Transaction, row: HistoryRow, endsAtMs: number): void {
  transaction.put('history', { ...row, endsAtMs })
  transaction.put('endings', endingRowOf(row, endsAtMs))
  const conversation = transaction.find('conversations', row.conversation)
  if (
    conversation === undefined ||
    endsAtMs >= (conversation.nextEndMs ?? Number.POSITIVE_INFINITY)
  )
    return
  transaction.put('conversations', { ...conversation, nextEndMs: endsAtMs })
}

/** What a text without a word of it has: its writer may not have heard yet what had been set. */
export function lifetimeSince(
  lifetime: TextLifetime | undefined,
  sentAtMs: number,
): TextLifetime | undefined {
  return lifetime !== undefined && sentAtMs >= lifetime.setAtMs ? lifetime : undefined
}

/**
 * Applies a lifetime to messages that were read or written while its announcement waited in our mailbox. Earlier messages
 * stay, whatever time the announcement claims: its sender could backdate it.
 */
export async function endThoseSince(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: string,
  lifetime: TextLifetime,
  announcedAtMs: number,
): Promise<void> {
  if (lifetime.seconds === 0) return
  for (let before = Number.MAX_SAFE_INTEGER, isMore = true; isMore; ) {
    const page = await transaction.page(conversation, before, pageRows)
    for (const row of page) {
      const isMeant = row.kind === 'text' && row.lifetime === undefined && !row.isDeleted
      if (!isMeant || row.arrivedAtMs < announcedAtMs) continue
      if (lifetimeSince(lifetime, row.sentAtMs) === undefined) continue
      const after = { ...row, lifetime }
      const endsAtMs = await endOfKnown(parts, transaction, after)
      if (endsAtMs === undefined) transaction.put('history', after)
      else putEnding(transaction, after, endsAtMs)
    }
    const last = page.at(-1)
    before = last?.place ?? 0
    isMore = page.length === pageRows && (last?.arrivedAtMs ?? 0) >= announcedAtMs
  }
}

/** @returns undefined: it has not left yet */
async function endOfKnown(
  parts: MessengerParts,
  transaction: Transaction,
  row: HistoryRow & { readonly lifetime: TextLifetime },
): Promise<number | undefined> {
  if (row.direction === 'out') {
    const isLeaving = Object.values(row.deliveries ?? {}).some(({ state }) => state === 'waiting')
    return isLeaving ? undefined : copyEndMs(parts, row)
  }
  const isUnread = (await transaction.get('news', row.key)) !== undefined
  return isUnread ? unreadEndMs(parts, row) : parts.timeMs() + msOf(row.lifetime)
}

/** A node has a text of ours, or what we said about one. */
export async function beginEnding(
  parts: MessengerParts,
  transaction: Transaction,
  key: string | undefined,
): Promise<void> {
  const row = key === undefined ? undefined : await transaction.get('history', key)
  if (row?.lifetime === undefined || row.lifetime.seconds === 0 || row.endsAtMs !== undefined)
    return
  // Its file would go with it, and nobody could ever open it.
  if (row.upload?.state === 'waiting') return
  putEnding(transaction, row, parts.timeMs() + msOf(row.lifetime))
}

/** The file of a text of ours has left, or was given up: the text may have left before. */
export async function beginAfterFile(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const { deliveries = {} } = (await transaction.get('history', key)) ?? {}
  const hasLeft = Object.values(deliveries).some(({ state }) => leftStates.includes(state))
  if (hasLeft) await beginEnding(parts, transaction, key)
}

const leftStates: readonly DeliveryState[] = ['queued', 'stored', 'held', 'delivered']

/** Somebody has read these here. */
export async function noteShown(parts: MessengerParts, keys: readonly string[]): Promise<void> {
  const { transactions, timeMs } = parts
  const isMeant = (key: string) => {
    const conversation = key.slice(0, key.indexOf('/'))
    return transactions.find('conversations', conversation)?.nextEndMs !== undefined
  }
  const some = keys.filter(isMeant)
  if (some.length === 0) return
  await transactions.step(async (transaction) => {
    for (const key of some) {
      const row = await transaction.get('history', key)
      if (row === undefined || !startTimer(transaction, row, timeMs())) continue
      if (row.direction === 'in') oweReadReceipt(parts, transaction, row)
    }
  })
}

/** Starts the timer of a message that was read. @returns false if it has no timer, or expires sooner anyway */
function startTimer(transaction: Transaction, row: HistoryRow, readAtMs: number): boolean {
  if (row.lifetime === undefined || row.endsAtMs === undefined) return false
  // It was not read before it arrived, whatever the clock says.
  const endsAtMs = Math.max(readAtMs, row.arrivedAtMs) + msOf(row.lifetime)
  if (endsAtMs >= row.endsAtMs) return false
  putEnding(transaction, row, endsAtMs)
  return true
}

/**
 * Starts the timers of the messages that a receipt from another device of ours lists as read.
 * @param readAtMs when the receipt reached our mailbox, since it carries no time of its own
 */
export async function takeReadReceipt(
  transaction: Transaction,
  { key: conversation, nextEndMs }: ConversationRow,
  ids: readonly Uint8Array[],
  readAtMs: number,
): Promise<void> {
  const missing = new Set(ids.map((id) => bytesToHex(id)))
  let before = Number.MAX_SAFE_INTEGER
  for (let isMore = nextEndMs !== undefined; isMore && missing.size > 0; ) {
    const page = await transaction.page(conversation, before, pageRows)
    for (const row of page) {
      if (row.direction === 'out' || row.endsAtMs === undefined) continue
      if (missing.delete(bytesToHex(readIdOf(row.key)))) startTimer(transaction, row, readAtMs)
    }
    before = page.at(-1)?.place ?? 0
    // Older messages count as read already.
    isMore = page.some(({ arrivedAtMs }) => arrivedAtMs > readAtMs - unreadMsMax)
  }
  for (const id of missing) keepEarlyRead(transaction, id, readAtMs)
}

/** Starts the timer of a message that has just arrived, if another device of ours has read it already. */
export async function applyEarlyRead(transaction: Transaction, row: HistoryRow): Promise<void> {
  const readAtMs = await earlyReadAtMs(transaction, row.key)
  if (readAtMs !== undefined) startTimer(transaction, row, readAtMs)
}

/** Whoever answers on another device of ours has read there what came before. */
export async function noteAnswered(
  parts: MessengerParts,
  transaction: Transaction,
  { conversation, place = 0, sentAtMs }: Pick<HistoryRow, 'conversation' | 'place' | 'sentAtMs'>,
): Promise<void> {
  if (transaction.find('conversations', conversation)?.nextEndMs === undefined) return
  const readAtMs = Math.min(sentAtMs, parts.timeMs())
  // What stands above those that were read before was read before, too.
  for (let before = place, isMore = true; isMore; ) {
    const page = await transaction.page(conversation, before, pageRows)
    before = page.at(-1)?.place ?? 0
    isMore = false
    for (const row of page) {
      const { direction, lifetime, endsAtMs, arrivedAtMs } = row
      if (direction === 'out' || lifetime === undefined || arrivedAtMs > readAtMs) continue
      const endMs = readAtMs + msOf(lifetime)
      if (endMs >= (endsAtMs ?? 0)) continue
      putEnding(transaction, row, endMs)
      isMore = page.length === pageRows
    }
  }
}

/** Whoever sleeps for a night has a right clock all the same. After a longer leap the next node that answers is asked for its time. */
const leapMsMax = 86_400_000

/** By what time texts go. @returns isSure: what is over by then is so for good */
export function timeOfEndings(parts: MessengerParts): { nowMs: number; isSure: boolean } {
  const [nowMs, earliestMs] = [parts.timeMs(), parts.earliestTimeMs()]
  const isSure = parts.isTimeKnown()
  if (nowMs - earliestMs <= leapMsMax) return { nowMs, isSure }
  return isOnline(parts) ? { nowMs: earliestMs, isSure } : { nowMs, isSure: false }
}

/** Whether nobody is to see it any more. */
export function isOver({ endsAtMs }: Pick<HistoryRow, 'endsAtMs'>, nowMs: number): boolean {
  return endsAtMs !== undefined && endsAtMs <= nowMs
}

export function dueEndings(parts: MessengerParts): WorkQueue[] {
  const { transactions, clock } = parts
  const { nowMs } = timeOfEndings(parts)
  return transactions.list('conversations').flatMap(({ key, nextEndMs }) => {
    if (nextEndMs === undefined) return []
    return [{ queue: key, dueAtMs: clock.nowMs() + Math.max(0, nextEndMs - nowMs) }]
  })
}

/** All conversations are looked at anew: only now is it known what time it is. */
export function lookAtEndings(transaction: Transaction): void {
  for (const row of transaction.list('conversations'))
    if (row.nextEndMs !== undefined) transaction.put('conversations', { ...row, nextEndMs: 0 })
}

/** Removes what is over in a conversation. */
export async function runEndings(parts: MessengerParts, key: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const { nowMs, isSure } = timeOfEndings(parts)
    const rows = await transaction.endings(key, Number.MAX_SAFE_INTEGER, historyPageMax)
    const over = rows.filter((row) => endOf(row) <= nowMs)
    const expired = await messagesOf(transaction, over)
    if (isSure) await removeExpired(parts, transaction, over, expired)
    for (const message of expired) emitRemoved(transaction, message)
    const [next] = await transaction.endings(key, placesMax - nowMs, 1)
    const conversation = transaction.find('conversations', key)
    if (conversation === undefined) return
    const { nextEndMs: _, ...others } = conversation
    const nextEndMs = next && endOf(next)
    if (isSure && over.length === historyPageMax) {
      transaction.put('conversations', { ...others, nextEndMs: 0 })
    } else if (nextEndMs !== undefined) {
      transaction.put('conversations', { ...others, nextEndMs })
    } else if (!isSure && over.length > 0) {
      transaction.put('conversations', { ...others, nextEndMs: nowMs + unsureMs })
    } else {
      transaction.put('conversations', others)
    }
  })
}

/** Returns the messages that these rows belong to, without our edits and reactions. */
async function messagesOf(
  transaction: Transaction,
  endings: readonly EndingRow[],
): Promise<HistoryRow[]> {
  const rows = await Promise.all(endings.map(({ key }) => transaction.get('history', key)))
  return rows.flatMap((row) => (row === undefined || row.amends !== undefined ? [] : [row]))
}

async function removeExpired(
  parts: MessengerParts,
  transaction: Transaction,
  endings: readonly EndingRow[],
  messages: readonly HistoryRow[],
): Promise<void> {
  await removeDependents(parts, transaction, messages)
  for (const { key } of endings) removeRows(transaction, key)
  // A message does not come back when it is sent again or edited.
  for (const { key } of messages) keepAmendments(transaction, key, { isDeleted: true })
}
