/**
 * Marking, archiving and deleting whole conversations. Of a deleted one its keys stay: what somebody writes later opens it anew, with nothing
 * of before.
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

/** No text stands further up than this before it came. */
const lateMsMax = 30 * 86_400_000
/** Two devices date the same text by clocks that may differ by so much. */
const sameTextMs = 2_000
/** What came to a mailbox that is read is here after so long. */
const onItsWayMs = 60_000
const placesPerMs = 1_000

/** @throws ClientError `unknown-name` */
function expectShown(reading: Reading, key: string): ConversationRow {
  const row = reading.find('conversations', key)
  if (row !== undefined && !row.isDeleted) return row
  throw new ClientError('unknown-name', 'Conversation not found.')
}

/** @param archived undefined: it stands among the others again @throws ClientError `unknown-name` */
export function archive(
  parts: MessengerParts,
  key: string,
  archived: ConversationRow['archived'],
): Promise<void> {
  return change(parts, key, ({ archived: _, ...others }) =>
    archived === undefined ? others : { ...others, archived },
  )
}

/** @throws ClientError `unknown-name` */
export function mark(parts: MessengerParts, key: string, marks: ConversationMarks): Promise<void> {
  return change(parts, key, (row) => {
    const { isMuted = row.isMuted ?? false, isPinned = row.isPinned ?? false } = marks
    // Nothing new brings a muted one back from the archive.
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

/** Leaves a group first. @throws ClientError `unknown-name` */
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

/** The user has deleted it on another device of ours, which may not have had all that is here. */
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
  // The other device has said there that we leave.
  if (row.kind === 'group' && row.standing === 'open') {
    transaction.put('conversations', { ...row, standing: 'left' })
  }
  await clear(parts, transaction, key, atMs, atMs)
}

/** The same on all of our devices: a copy of what we wrote on another one comes later than it was written. */
export function saidAtMs({ direction, sentAtMs, arrivedAtMs }: HistoryRow): number {
  return direction === 'out' ? sentAtMs : arrivedAtMs
}

/** Until when our other devices delete: the last text that was here, or later if nothing can be there that has not come here. */
async function deletedUntil(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
): Promise<number> {
  const last = await transaction.page(key, Number.MAX_SAFE_INTEGER, historyPageMax)
  // One that came late stands further up.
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
  // Texts that have disappeared here may still be on another device.
  const nowMs = parts.timeMs()
  return Math.max(lastMs, Math.min(lastMs + sameTextMs, nowMs), nowMs - onItsWayMs)
}

/** What may have come, or been written, within the last weeks before that time. */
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

/** As many older rows as can be remembered: their writers can edit them at any time. */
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

/** A place. */
function beginOfNewest({ timeMs }: MessengerParts, untilMs: number): number {
  return Math.max(0, Math.floor(Math.min(timeMs(), untilMs) - lateMsMax)) * placesPerMs
}

/**
 * @param untilMs what was said later stays
 * @param deletedUntilMs what we had written until then stays away, whenever its copy comes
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
  // Nothing can be said there any more.
  else if (row.kind === 'group' && row.groups.length === 0) transaction.remove('conversations', key)
  else transaction.put('conversations', { ...after, isDeleted: true })
  transaction.tell({ kind: 'conversation-deleted', conversation: key })
}
