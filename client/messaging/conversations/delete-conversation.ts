/**
 * Mutes, pins, archives and deletes conversations. A deleted conversation keeps its MLS keys, so a later message
 * reopens it with an empty history.
 */
import { ClientError } from '../../core/errors.js'
import type { DecisionContent } from '../content/content.js'
import type { ConversationMarks } from '../events.js'
import { leaveGroup } from '../groups/change-group.js'
import { groupsOf } from '../groups/group-states.js'
import { dismiss, takeDeclining, takeUp } from '../receive/strangers.js'
import { historyPageMax, rememberedTextsMax } from '../runtime/limits.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import { tellOwnDevices } from '../send/own-devices.js'
import type { ConversationRow, HistoryRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { rememberDeleted } from './early-amendments.js'
import { clearHistory } from './message-removal.js'
import { conversationOf } from './views.js'

/** The longest time by which a message's position in the history can precede its arrival. */
const lateMsMax = 30 * 86_400_000
/** The allowed difference between the times at which two of our devices date the same message. */
const sameTextMs = 2_000
/** The time within which a message reaches this device after it arrived in a mailbox that we are reading. */
const onItsWayMs = 60_000
const placesPerMs = 1_000

/**
 * Returns a conversation that exists and is not deleted.
 * @throws ClientError `unknown-name`
 */
function expectShown(reading: Reading, key: string): ConversationRow {
  const row = reading.find('conversations', key)
  if (row !== undefined && !row.isDeleted) return row
  throw new ClientError('unknown-name', 'Conversation not found.')
}

/**
 * Archives or unarchives a conversation.
 * @param archived Undefined to move the conversation back to the main list.
 * @throws ClientError `unknown-name`
 */
export function archive(
  parts: MessengerParts,
  key: string,
  archived: ConversationRow['archived'],
): Promise<void> {
  return change(parts, key, ({ archived: _, ...others }) =>
    archived === undefined ? others : { ...others, archived },
  )
}

/**
 * Mutes or pins a conversation, or undoes that.
 * @throws ClientError `unknown-name`
 */
export function mark(parts: MessengerParts, key: string, marks: ConversationMarks): Promise<void> {
  return change(parts, key, (row) => {
    const { isMuted = row.isMuted ?? false, isPinned = row.isPinned ?? false } = marks
    // A new message does not bring a muted conversation back from the archive.
    const archived = isMuted ? 'always' : 'until-text'
    const isMeant = row.archived !== undefined && marks.isMuted !== undefined
    return { ...row, isMuted, isPinned, ...(isMeant && { archived }) }
  })
}

function change(
  parts: MessengerParts,
  key: string,
  changed: (row: ConversationRow) => ConversationRow,
): Promise<void> {
  return parts.transactions.step(async (transaction) => {
    const after = changed(expectShown(transaction, key))
    transaction.put('conversations', after)
    const conversation = conversationOf(transaction, after, parts.name)
    transaction.tell({ kind: 'group-changed', conversation })
  })
}

/**
 * Deletes a conversation on this device and tells our other devices to do the same. A group is left first.
 * @throws ClientError `unknown-name`
 */
export async function deleteConversation(parts: MessengerParts, key: string): Promise<void> {
  if (expectShown(parts.transactions, key).standing === 'request') return dismiss(parts, key)
  await parts.transactions.step(async (transaction) => {
    const row = expectShown(transaction, key)
    const atMs = await deletedUntil(parts, transaction, key)
    const isPair = row.kind === 'pair'
    const name = isPair ? key.slice(1) : ''
    const content = { kind: 'decision', decision: 'cleared', name, atMs } as const
    await tellOwnDevices(parts, transaction, key, content, { isUrgent: !isPair })
    if (!isPair) await leaveGroup(parts, transaction, row)
    await clear(parts, transaction, key, Number.POSITIVE_INFINITY, atMs)
  })
}

/**
 * Handles the deletion of a conversation on another of our devices. Messages after `atMs` stay, because that device may
 * not have had them.
 */
export async function takeClearing(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: string,
  { name, atMs }: DecisionContent,
): Promise<void> {
  const key = name === '' ? conversation : `@${name}`
  const isRequest = transaction.find('conversations', key)?.standing === 'request'
  if (isRequest && name === '') return takeDeclining(transaction, key)
  takeUp(parts, transaction, key)
  const row = transaction.find('conversations', key)
  if (row === undefined) return
  // The other device has already sent the leave note to the group.
  if (row.kind === 'group' && row.standing === 'open') {
    transaction.put('conversations', { ...row, standing: 'left' })
  }
  await clear(parts, transaction, key, atMs, atMs)
}

/**
 * Returns a time for the message on which all our devices agree. Our own messages use their send time, because their
 * copies reach our other devices late.
 */
export function saidAtMs({ direction, sentAtMs, arrivedAtMs }: HistoryRow): number {
  return direction === 'out' ? sentAtMs : arrivedAtMs
}

/**
 * Returns the time up to which our other devices delete the conversation. It is the time of the last message here, or
 * later if those devices cannot have a message that this one lacks.
 */
async function deletedUntil(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
): Promise<number> {
  const last = await transaction.page(key, Number.MAX_SAFE_INTEGER, historyPageMax)
  // A message that arrived late is sorted by its send time, so it may not be on the last page.
  const all = [...last, ...(await newest(parts, transaction, key))]
  const times = all.flatMap((row) => (row.kind === 'text' ? [saidAtMs(row)] : []))
  if (times.length === 0) return parts.timeMs()
  const lastMs = times.reduce((latest, atMs) => Math.max(latest, atMs), 0)
  const isRead = parts
    .homes()
    .some(({ state, readAtMs }) => state === 'live' && readAtMs !== undefined)
  const groups = groupsOf(transaction, key)
  const isWaiting = transaction.list('waiting').some(({ group }) => groups.includes(group))
  if (!isRead || isWaiting) return lastMs
  // The cutoff extends towards the present, because messages that have expired here may still exist on another device.
  const nowMs = parts.timeMs()
  return Math.max(lastMs, Math.min(lastMs + sameTextMs, nowMs), nowMs - onItsWayMs)
}

/**
 * Returns the rows from `lateMsMax` before `untilMs` onwards, newest first. No older row can have arrived after
 * `untilMs`.
 */
async function newest(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  untilMs = Number.POSITIVE_INFINITY,
): Promise<HistoryRow[]> {
  const from = beginOfNewest(parts, untilMs)
  const rows: HistoryRow[] = []
  let before = Number.MAX_SAFE_INTEGER
  for (let count = historyPageMax; count === historyPageMax && before > from; ) {
    const page = await transaction.page(key, before, historyPageMax)
    rows.push(...page.filter(({ place = 0 }) => place >= from))
    before = page.at(-1)?.place ?? 0
    count = page.length
  }
  return rows
}

/**
 * Returns the rows before a position, about as many as can be remembered as deleted. They must be remembered because
 * their authors can edit them at any time.
 */
async function lastBefore(
  transaction: Transaction,
  key: string,
  place: number,
): Promise<HistoryRow[]> {
  const rows: HistoryRow[] = []
  while (rows.length < rememberedTextsMax) {
    const page = await transaction.page(key, rows.at(-1)?.place ?? place, historyPageMax)
    rows.push(...page)
    if (page.length < historyPageMax) break
  }
  return rows
}

/** Returns the history position at which the range of `recentRows` begins. */
function beginOfNewest({ timeMs }: MessengerParts, untilMs: number): number {
  return Math.max(0, Math.floor(Math.min(timeMs(), untilMs) - lateMsMax)) * placesPerMs
}

/**
 * Clears the history of a conversation, and marks the conversation as deleted if no message remains.
 * @param untilMs Later messages stay.
 * @param deletedUntilMs Copies of our own messages up to this time are dropped, whenever they arrive.
 */
async function clear(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  untilMs: number,
  deletedUntilMs: number,
): Promise<void> {
  const rows = await newest(parts, transaction, key, untilMs)
  const isWhole = !rows.some((row) => row.kind === 'text' && saidAtMs(row) > untilMs)
  const gone = isWhole ? rows : rows.filter((row) => saidAtMs(row) <= untilMs)
  const staying = isWhole ? [] : rows.filter((row) => saidAtMs(row) > untilMs)
  const below = beginOfNewest(parts, untilMs)
  rememberDeleted(transaction, [...gone, ...(await lastBefore(transaction, key, below))])
  await clearHistory(transaction, key, { gone, staying, below, untilMs })
  const row = transaction.find('conversations', key)
  if (row === undefined) return
  const { archived: _, heldBy: __, ...others } = row
  const after = { ...others, deletedUntilMs: Math.max(deletedUntilMs, row.deletedUntilMs ?? 0) }
  if (!isWhole) transaction.put('conversations', after)
  // Without an MLS group, no message can ever reopen the conversation.
  else if (row.kind === 'group' && row.groups.length === 0) transaction.remove('conversations', key)
  else transaction.put('conversations', { ...after, isDeleted: true })
  transaction.tell({ kind: 'conversation-deleted', conversation: key })
}
