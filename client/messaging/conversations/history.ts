/**
 * Stores messages and notes (system messages) as history rows, and converts them to the public `Message`.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { messageIdBytes, timeMsMax } from '../../../proto/limits.js'
import type { AttachedFile } from '../content/attached-file.js'
import type { MessageLifetime } from '../content/message-lifetime.js'
import type { Presentation } from '../content/message-presentation.js'
import { sanitizeFileName } from '../content/safe-file-name.js'
import type { EditedText, Message } from '../events.js'
import { absentSinceMs } from '../membership/own-absence.js'
import { historyPageMax } from '../runtime/limits.js'
import { type MessengerDeps, messageKeyOf } from '../runtime/messenger-deps.js'
import { lacksEdit, lastEdit } from '../store/message-versions.js'
import type {
  Delivery,
  HistoryRow,
  MessageVersion,
  NoteKind,
  Upload,
} from '../store/rows/history-rows.js'
import type { Transaction } from '../store/transactions.js'
import { deliveryAfterReport, deliveryFieldsOf, type Reporter } from './delivery-states.js'
import { consumeEarlyUpdates } from './early-message-updates.js'
import { isDeletedGroup, unhideConversation } from './hidden-conversations.js'
import { copyExpiryMs, putWithExpiry, unreadExpiryMs } from './message-expiry.js'
import {
  ageMaxMs,
  chooseMessagePosition,
  clockAheadMsMax,
  positionFromTimestamps,
} from './message-positions.js'
import { nonEmptyReactionsSorted } from './reactions.js'
import { unreadRowOf } from './unread-messages.js'

/** The number of recent messages that a new message of ours is dated after. */
const recentMessagesMax = 20

/**
 * Returns the arrival time of a message, limited to the last 30 days, or to a longer absence that has just ended.
 * @param storedAtMs When the home node stored it, by that node's clock, which may be wrong.
 */
export function clampedArrivalTimeMs(
  deps: MessengerDeps,
  storedAtMs: number = deps.timeMs(),
): number {
  const earliestMs = Math.min(
    deps.earliestTimeMs() - ageMaxMs,
    absentSinceMs(deps, deps.transactions),
  )
  return Math.max(earliestMs, Math.min(storedAtMs, deps.timeMs()))
}

/**
 * Returns the send time for a new message of ours. It is later than the stored messages, so that every member sorts the
 * message after them even if clocks differ. It is also later than the last deletion of the conversation, or our other
 * devices would drop the copy.
 */
export async function nextSendTimeMs(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): Promise<number> {
  const last = await transaction.readHistoryPage(
    conversation,
    Number.MAX_SAFE_INTEGER,
    recentMessagesMax,
  )
  const recentTimesMs = last.map(({ sentAtMs, arrivedAtMs }) => {
    return sentAtMs <= arrivedAtMs + clockAheadMsMax ? sentAtMs : arrivedAtMs
  })
  const { lastSentAtMs = 0 } = transaction.find('streams', conversation) ?? {}
  if (lastSentAtMs <= deps.timeMs() + clockAheadMsMax) recentTimesMs.push(lastSentAtMs)
  const { deletedUntilMs = 0 } = transaction.find('conversations', conversation) ?? {}
  const nextMs = Math.max(deps.timeMs(), deletedUntilMs + 1, ...recentTimesMs.map((ms) => ms + 1))
  // A received message may carry the largest valid time, which must not be exceeded.
  return Math.min(nextMs, timeMsMax)
}

export interface NewMessage extends Presentation {
  readonly conversation: string
  readonly sender: string
  readonly id: Uint8Array
  readonly text: string
  readonly sentAtMs: number
  readonly arrivedAtMs: number
  readonly replyTo?: Uint8Array | undefined
  readonly file?: AttachedFile | undefined
  readonly upload?: Upload | undefined
  readonly deliveries?: Readonly<Record<string, Delivery>>
  readonly isDoubtful?: boolean
  readonly isAfterRemoval?: boolean
  readonly isBrought?: boolean
  readonly arrivals?: Readonly<Record<string, number>>
  /** Set if the message first arrives in an edit. */
  readonly versions?: readonly MessageVersion[]
  readonly lifetime?: MessageLifetime | undefined
  readonly unconfirmedLifetime?: MessageLifetime | undefined
  /** True if the user has just written the message on this device. */
  readonly isWrittenHere?: boolean
}

export async function addMessageToHistory(
  deps: MessengerDeps,
  transaction: Transaction,
  input: NewMessage,
): Promise<HistoryRow> {
  const {
    conversation,
    sender,
    id,
    replyTo,
    file,
    upload,
    deliveries,
    isDoubtful,
    lifetime,
    unconfirmedLifetime,
    isWrittenHere,
    ...others
  } = input
  const key = messageKeyOf(conversation, sender, id)
  const { reactions, lostEditAtMs } = isWrittenHere
    ? {}
    : await consumeEarlyUpdates(transaction, key)
  const row: HistoryRow = {
    key,
    shelf: conversation,
    place: await chooseMessagePosition(deps, transaction, input),
    kind: 'text',
    direction: sender === deps.name ? 'out' : 'in',
    conversation,
    sender,
    id,
    ...others,
    ...(replyTo && { replyTo }),
    ...(file && { file: { ...file, name: sanitizeFileName(file.name) } }),
    ...(upload && { upload }),
    ...(deliveries && { deliveries }),
    ...(isDoubtful && { isDoubtful }),
    ...(reactions && { reactions }),
    ...(lostEditAtMs && { lostEditAtMs }),
    ...(lifetime && { lifetime }),
    ...(unconfirmedLifetime && { unconfirmedLifetime }),
  }
  putNewRowAndEmit(transaction, row)
  // The timer of our own message starts only when it has been sent, unless it has no recipients.
  const isUnsent = isWrittenHere && Object.keys(deliveries ?? {}).length > 0
  const endsAtMs = isUnsent
    ? undefined
    : (row.direction === 'in' ? unreadExpiryMs : copyExpiryMs)(deps, row)
  if (endsAtMs !== undefined) putWithExpiry(transaction, row, endsAtMs)
  unhideConversation(transaction, conversation, deps.name, isWrittenHere ? undefined : row)
  return row
}

function putNewRowAndEmit(transaction: Transaction, row: HistoryRow): void {
  transaction.put('history', row)
  if (row.direction === 'in') transaction.put('unread', unreadRowOf(row))
  transaction.emitAfterCommit({ kind: 'message', message: messageFromRow(row) })
}

/** Stores a changed version of an existing message, and emits `message-changed`. */
export function putChangedMessage(transaction: Transaction, row: HistoryRow): void {
  transaction.put('history', row)
  const { conversation } = row
  transaction.emitAfterCommit({
    kind: 'message-changed',
    conversation,
    message: messageFromRow(row),
  })
}

export interface NewNote {
  readonly conversation: string
  readonly note: NoteKind
  readonly sender: string
  readonly names?: readonly string[]
  readonly text?: string
  /** The time of the note. Defaults to the current time. */
  readonly atMs?: number
  /** The id of the note. Defaults to a random one. */
  readonly id?: Uint8Array
}

export function addSystemMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  newNote: NewNote,
): void {
  const { conversation, note, sender, names, text = '' } = newNote
  if (isDeletedGroup(transaction, conversation)) return
  // A backup accepts only whole milliseconds.
  const atMs = Math.floor(newNote.atMs ?? deps.timeMs())
  const id = newNote.id ?? deps.random(messageIdBytes)
  const row: HistoryRow = {
    key: messageKeyOf(conversation, sender, id),
    shelf: conversation,
    place: positionFromTimestamps(atMs, atMs, transaction.nextNumber()),
    kind: 'note',
    direction: sender === deps.name ? 'out' : 'in',
    conversation,
    sender,
    id,
    text,
    note,
    ...(names && { names }),
    sentAtMs: atMs,
    arrivedAtMs: atMs,
  }
  putNewRowAndEmit(transaction, row)
}

/**
 * Records a report about the delivery of a message to one recipient. `delivery-states.ts` decides which report takes
 * precedence.
 */
export async function recordDeliveryReport(
  transaction: Transaction,
  key: string,
  names: string | readonly string[],
  reported: Delivery,
  reporter: Reporter = 'node',
): Promise<void> {
  const row = await transaction.get('history', key)
  const changes = [names].flat().flatMap((name): [string, Delivery][] => {
    const before = deliveryTo(row, name)
    const next = before && deliveryAfterReport(before, reported, reporter)
    return next ? [[name, next]] : []
  })
  if (row === undefined || changes.length === 0) return
  await putDeliveries(transaction, row, { ...row.deliveries, ...Object.fromEntries(changes) })
}

/** Returns the state of our message for one of its recipients. `constructor` is a valid name, so only own properties count. */
export function deliveryTo(row: HistoryRow | undefined, name: string): Delivery | undefined {
  return Object.hasOwn(row?.deliveries ?? {}, name) ? row?.deliveries?.[name] : undefined
}

/** Replaces the delivery states of our own message, and announces the change. */
export async function putDeliveries(
  transaction: Transaction,
  row: HistoryRow,
  deliveries: Readonly<Record<string, Delivery>>,
): Promise<void> {
  const changed: HistoryRow = { ...row, deliveries }
  transaction.put('history', changed)
  if (row.amends !== undefined) return copyEditDeliveries(transaction, changed)
  const message = messageFromRow(changed)
  transaction.emitAfterCommit({ kind: 'state-change', conversation: row.conversation, message })
}

/**
 * Records the upload state of the file in our own message.
 * @param upload Undefined once a node has the whole file.
 */
export async function recordUploadState(
  transaction: Transaction,
  key: string,
  upload: Upload | undefined,
): Promise<void> {
  const row = await transaction.get('history', key)
  if (row?.file === undefined) return
  const { upload: _, ...others } = row
  const changed: HistoryRow = upload === undefined ? others : { ...others, upload }
  transaction.put('history', changed)
  const message = messageFromRow(changed)
  transaction.emitAfterCommit({ kind: 'state-change', conversation: row.conversation, message })
}

/** Copies the delivery states of an edit to the edited message, if it is that message's latest edit. */
async function copyEditDeliveries(
  transaction: Transaction,
  { id, sender, conversation, amends, deliveries }: HistoryRow,
): Promise<void> {
  if (amends?.what !== 'edit' || deliveries === undefined) return
  const text = await transaction.get('history', messageKeyOf(conversation, sender, amends.id))
  const last = text && lastEdit(text)
  if (text === undefined || last === undefined || !equalBytes(last.id, id)) return
  const changed = { ...text, editDeliveries: deliveries }
  transaction.put('history', changed)
  transaction.emitAfterCommit({
    kind: 'state-change',
    conversation,
    message: messageFromRow(changed),
  })
}

/**
 * Returns all matching rows of a conversation, oldest first, however long its history is.
 * @param conversation The key of the conversation, or the partition that holds its message updates.
 */
export async function readHistoryRows(
  transaction: Transaction,
  conversation: string,
  matches: (row: HistoryRow) => boolean = () => true,
): Promise<HistoryRow[]> {
  const rows: HistoryRow[] = []
  let before = Number.MAX_SAFE_INTEGER
  for (let count = historyPageMax; count === historyPageMax;) {
    const page = await transaction.readHistoryPage(conversation, before, historyPageMax)
    rows.push(...page.filter(matches))
    before = page.at(-1)?.place ?? 0
    count = page.length
  }
  return rows.reverse()
}

export function messageFromRow(row: HistoryRow): Message {
  const { key, conversation, kind, direction, sender, text, note, names, deliveries } = row
  const { sentAtMs, arrivedAtMs, place = 0, isDoubtful = false, replyTo, file, isDeleted } = row
  const { upload, isBrought, isAfterRemoval, isForwarded, album } = row
  const reactions = nonEmptyReactionsSorted(row.reactions)
  const edited = editHistoryOf(row)
  return {
    key,
    id: bytesToHex(row.id),
    conversation,
    // A deleted message is presented as a note.
    kind: isDeleted ? 'note' : kind,
    direction,
    sender,
    text,
    ...(isDeleted && { note: 'deleted' }),
    ...(note && { note }),
    ...(names && { names }),
    ...(replyTo && { replyTo: bytesToHex(replyTo) }),
    ...(file && { file }),
    ...(upload && { upload }),
    ...(isForwarded && { isForwarded }),
    ...(album && { album: { ...album, id: bytesToHex(album.id) } }),
    sentAtMs,
    arrivedAtMs,
    place,
    isDoubtful,
    ...(isAfterRemoval && { isAfterRemoval }),
    ...(isBrought && { isBrought }),
    ...(edited && { edited }),
    ...(lacksEdit(row) && { isEditMissing: true }),
    ...(reactions.length > 0 && { reactions }),
    ...(deliveries && deliveryFieldsOf(deliveries)),
  }
}

function editHistoryOf(row: HistoryRow): EditedText | undefined {
  const last = lastEdit(row)
  if (last === undefined) return undefined
  const { versions = [], editDeliveries: deliveries } = row
  return {
    atMs: last.atMs,
    earlier: versions.slice(0, -1).map(({ text, atMs }) => ({ text, atMs })),
    ...(deliveries && deliveryFieldsOf(deliveries)),
  }
}
