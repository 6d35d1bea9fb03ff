/** Selects the contents that answer a gap request. This file alone decides which device may get which message. */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { repeatReadReceipt } from '../account/read-state.js'
import type { Content } from '../content/content.js'
import { decodeContent, encodeContent } from '../content/content.js'
import type { NumberRange, StreamProgress } from '../content/content-extensions.js'
import { reportedRangesMax } from '../content/content-extensions.js'
import type { StreamEntry, StreamPart } from '../content/sync-content.js'
import { answerEntriesMax } from '../content/sync-content.js'
import { hasReceipt } from '../conversations/delivery-states.js'
import { type EarlyUpdates, findEarlyUpdates } from '../conversations/early-message-updates.js'
import { deliveryTo } from '../conversations/history.js'
import { hasExpired } from '../conversations/message-expiry.js'
import { findMessageKey } from '../legacy/message-keys.js'
import { answerBytesMax, journalRowsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { messageKeyOf } from '../runtime/messenger-deps.js'
import { resendAgeMsMax } from '../runtime/timings.js'
import { lacksEdit } from '../store/message-versions.js'
import type { HistoryRow } from '../store/rows/history-rows.js'
import type { JournalRow, Reader, Stream } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { readJournal, rebuildContent, rebuildReaction } from '../streams/journal.js'
import { containsRange, missingRanges } from '../streams/number-ranges.js'
import {
  findByDevice,
  ownStreamOf,
  streamsRowOf,
  wasReader,
  withoutDevice,
} from '../streams/streams.js'
import { findUnknownRange } from './reports.js'

/** An upper bound of the bytes that an entry or a part needs apart from its content and recipients. */
const framingBytes = 64

/** The largest entry that may overtake the rest of a large gap. */
const earlyUpdateBytesMax = 1_000

interface Selection {
  readonly deps: MessengerDeps
  readonly transaction: Transaction
  readonly key: string
  readonly reader: Reader
  readonly askedAtMs: number
  /** The entries and bytes that the answer has so far. */
  count: number
  bytes: number
  hasMore: boolean
}

/**
 * Returns as much of what a device lacks as fits one answer, the latest contents first. Another name gets only the streams of our name.
 * @param reported Undefined for a new device, which has not asked.
 */
export async function selectStreamParts(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  reader: Reader,
  reported: readonly StreamProgress[] | undefined,
  askedAtMs: number,
): Promise<{ parts: StreamPart[]; bytes: number; hasMore: boolean }> {
  const selection: Selection = {
    deps,
    transaction,
    key,
    reader,
    askedAtMs,
    count: 0,
    bytes: 0,
    hasMore: false,
  }
  const row = streamsRowOf(transaction, key)
  const own = ownStreamOf(deps, row)
  const parts = [await ownPart(selection, own, findByDevice(reported ?? [], own.device))]
  for (const stream of withoutDevice(withoutDevice(row.streams, own.device), reader.device)) {
    if (reader.name !== deps.name && stream.name !== deps.name) continue
    if (reported)
      parts.push(await forwardedPart(selection, stream, findByDevice(reported, stream.device)))
    else if (reader.listedAtMs)
      parts.push(await forwardedPart(selection, stream, undefined, reader.fromIndex))
  }
  const { bytes, hasMore } = selection
  return {
    parts: parts.filter(({ entries, isReset }) => isReset || entries.length > 0),
    bytes,
    hasMore,
  }
}

/** Settles every missing number of our own stream, with or without a content. */
async function ownPart(
  selection: Selection,
  own: Stream,
  progress: StreamProgress | undefined,
): Promise<StreamPart> {
  const { transaction, key, reader } = selection
  const isReset =
    progress !== undefined &&
    (await findUnknownRange(transaction, key, own, progress)) !== undefined
  // The last content is always listed, so that the reader can check the acknowledged numbers against the tag before it.
  const acknowledged = Math.min(own.acknowledged?.[bytesToHex(reader.device)] ?? 0, own.highest - 1)
  const kept =
    isReset && acknowledged > 0 ? [{ first: 1, last: acknowledged, tag: 0, previousTag: 0 }] : []
  const received = isReset ? kept : (progress?.received ?? [])
  const entries: StreamEntry[] = []
  selection.count += kept.length
  // The journal is emptied when we delete a group, to which we may return.
  const { deletedBeforeIndex = Infinity } = streamsRowOf(transaction, key)
  const mayLackDeleted =
    received.length > 0 && !key.startsWith('@') && reader.fromIndex < deletedBeforeIndex
  for (const gap of missingRanges(received, 1, own.highest).reverse()) {
    const rows = await readNextRows(selection, own, gap)
    let rest: StreamEntry = {
      ...gap,
      previousTag: 0,
      // The numbers that remain have no row.
      isLost: gap.first <= own.highest - journalRowsMax || mayLackDeleted,
    }
    for (const row of rows) {
      const isExcluded = isTooOld(selection, own, row) && !(await awaitsReceipt(selection, row))
      if (isExcluded || !wasReader(reader, own, row)) {
        rest = { ...rest, tag: row.tag, isLost: wasReader(reader, own, row) }
        break
      }
      const entry = await entryOf(selection, own, row, await findTarget(selection, row))
      if (!addEntry(selection, entries, entry)) break
      rest = { ...rest, last: (row.place ?? 0) - 1, tag: row.previousTag }
    }
    if (rest.first <= rest.last) addEntry(selection, entries, rest)
  }
  if (selection.hasMore && progress && !isReset)
    await addEarlierUpdates(selection, own, received, entries)
  return { name: own.name, device: own.device, entries: [...kept, ...entries], isReset }
}

/** Adds a few short deletions and edits to a full answer. A large gap takes days, during which the reader would show what they replace. */
async function addEarlierUpdates(
  selection: Selection,
  own: Stream,
  received: readonly NumberRange[],
  entries: StreamEntry[],
): Promise<void> {
  const { transaction, key, reader } = selection
  if (selection.bytes > answerBytesMax) return
  // Each becomes a range of its own, and the reader's reports must not overflow.
  let room = Math.min(answerEntriesMax - selection.count, reportedRangesMax - 1 - received.length)
  if (room <= 0) return
  const rows: JournalRow[] = []
  for (const gap of missingRanges(received, 1, (entries[0]?.first ?? 0) - 1).reverse())
    rows.push(...(await readJournal(transaction, key, own.device, gap, 4 * answerEntriesMax)))
  const missing = new Set(rows.map(({ id }) => id && bytesToHex(id)))
  for (const row of rows) {
    const { id, target } = row
    // A message is its own target, so this also leaves out all that is no update.
    const changesShown =
      id && target && target.what !== 'reaction' && !missing.has(bytesToHex(target.id))
    if (!changesShown || isTooOld(selection, own, row) || !wasReader(reader, own, row)) continue
    const entry = await entryOf(selection, own, row, await findTarget(selection, row))
    if (entry.content === undefined || bytesOf(entry) > earlyUpdateBytesMax) continue
    selection.count += 1
    selection.bytes += bytesOf(entry)
    entries.unshift(entry)
    room -= 1
    if (room === 0) return
  }
}

/**
 * Passes on what we have of another device's stream. Only its author can declare the other numbers empty.
 * @param beforeIndex A further device gets the contents from before it joined unasked, because it cannot know of them.
 */
async function forwardedPart(
  selection: Selection,
  stream: Stream,
  progress: StreamProgress | undefined,
  beforeIndex = Number.POSITIVE_INFINITY,
): Promise<StreamPart> {
  const entries: StreamEntry[] = []
  const isOwn = selection.reader.name === selection.deps.name
  for (const gap of missingRanges(progress?.received ?? [], 1, stream.highest).reverse()) {
    for (const row of await readNextRows(selection, stream, gap)) {
      if (row.index >= beforeIndex) continue
      if (!wasReader(selection.reader, stream, row) || (!isOwn && isTooOld(selection, stream, row)))
        continue
      // A setting is left to its author's name, whose snapshot the other device accepts even if ours may not change it.
      if (row.target === undefined && stream.name !== selection.deps.name) continue
      const message = await findTarget(selection, row)
      // A message that did not come with its number may still exist, so it must not count as deleted.
      if (row.index < 0 && !message && row.target?.what === 'version' && !row.target.editedAtMs)
        continue
      // The message would arrive without its mark.
      if (message?.isAfterRemoval || (message?.isDoubtful && !isOwn)) continue
      const early = message ? undefined : await findEarlyReactions(selection, row)
      const reaction = early && encodeIfValid(rebuildReaction(stream.name, row, early))
      if (early && !reaction) continue
      const arrivedAtMs = Math.floor(message?.arrivedAtMs ?? row.atMs)
      const changedAtMs = Math.ceil(
        Math.max(arrivedAtMs, ...Object.values(message?.arrivals ?? {})),
      )
      const entry = {
        ...(await entryOf(selection, stream, row, message)),
        ...(reaction && { content: reaction }),
        ...(isOwn && { arrivedAtMs, changedAtMs }),
        ...(message?.isDoubtful && { isDoubtful: true }),
        ...(isOwn && message?.sender === stream.name && lostEditOf(message)),
      }
      // Only the device that wrote a message knows for certain whom it was for.
      const isWithheld = !isOwn && message && !message.isDeleted && entry.content === undefined
      if (isWithheld && !(await changesEarlierMessage(selection, stream, row, progress))) continue
      if (!addEntry(selection, entries, entry)) break
      if (message && isOwn) await repeatReadReceipt(selection.deps, selection.transaction, message)
    }
  }
  if (entries.length > 0) selection.bytes += framingBytes + stream.name.length
  return { name: stream.name, device: stream.device, entries, isReset: false }
}

function lostEditOf(message: HistoryRow): Pick<StreamEntry, 'lostEdit'> {
  const { id: of, lostEditAtMs: editedAtMs = 0 } = message
  return lacksEdit(message) ? { lostEdit: { of, editedAtMs } } : {}
}

/** Returns the updates that wait for the message of a reaction, unless that message was deleted. */
async function findEarlyReactions(
  { transaction, key }: Selection,
  { target }: JournalRow,
): Promise<EarlyUpdates | undefined> {
  if (target?.what !== 'reaction') return undefined
  const message = await findMessageKey(transaction, key, target.writer, target.id)
  const early = await findEarlyUpdates(transaction, message)
  return early.isDeleted ? undefined : early
}

/** Whether a content changes a recent message of its stream that was written before the reader joined. */
async function changesEarlierMessage(
  selection: Selection,
  stream: Stream,
  { place = 0, target }: JournalRow,
  progress: StreamProgress | undefined,
): Promise<boolean> {
  const rows = await readNextRows(selection, stream, { first: 1, last: place, tag: 0 })
  const original = target && rows.find(({ id }) => id && equalBytes(id, target.id))
  if (original?.place === undefined) return false
  // We may have fetched the message after the commit. Its author has then declared the number empty.
  const number = { first: original.place, last: original.place }
  return (
    !wasReader(selection.reader, stream, original) || containsRange(progress?.unshown ?? [], number)
  )
}

async function readNextRows(
  { transaction, key, hasMore }: Selection,
  { device }: Stream,
  gap: NumberRange,
): Promise<JournalRow[]> {
  return hasMore ? [] : readJournal(transaction, key, device, gap, 2 * answerEntriesMax)
}

/** A device that has acknowledged a content needs it again only after a restore. A thief must not get all of the past. */
function isTooOld(
  { reader, askedAtMs }: Selection,
  { acknowledged = {} }: Stream,
  { place = 0, atMs }: JournalRow,
): boolean {
  return (
    place <= (acknowledged[bytesToHex(reader.device)] ?? 0) && atMs < askedAtMs - resendAgeMsMax
  )
}

/** Whether we are still delivering a content of ours to the reader's name. A device acknowledges the numbers that it withholds. */
async function awaitsReceipt(
  { deps, transaction, key, reader }: Selection,
  { id }: JournalRow,
): Promise<boolean> {
  const sent = id && (await transaction.get('history', messageKeyOf(key, deps.name, id)))
  const delivery = deliveryTo(sent, reader.name)
  return (
    delivery !== undefined &&
    !hasReceipt(delivery) &&
    delivery.state !== 'failed' &&
    delivery.state !== 'expired'
  )
}

function bytesOf({ content, confirmedBy = [], unconfirmedBy = [] }: StreamEntry): number {
  return (
    framingBytes + (content?.length ?? 0) + [...confirmedBy, ...unconfirmedBy].join('..').length
  )
}

/** Puts an entry before the others, and returns false if the answer is full. */
function addEntry(selection: Selection, entries: StreamEntry[], entry: StreamEntry): boolean {
  const bytes = bytesOf(entry)
  const isTooLong = selection.bytes > 0 && selection.bytes + bytes > answerBytesMax
  selection.hasMore ||= isTooLong || selection.count === answerEntriesMax
  if (selection.hasMore) return false
  selection.count += 1
  selection.bytes += bytes
  entries.unshift(entry)
  return true
}

async function findTarget(
  { deps, transaction, key }: Selection,
  { target }: JournalRow,
): Promise<HistoryRow | undefined> {
  const message =
    target &&
    (await transaction.get(
      'history',
      await findMessageKey(transaction, key, target.writer, target.id),
    ))
  return message && !hasExpired(message, deps.timeMs()) ? message : undefined
}

async function entryOf(
  selection: Selection,
  { name: author, device }: Stream,
  row: JournalRow,
  message: HistoryRow | undefined,
): Promise<StreamEntry> {
  const { deps, transaction, key, reader } = selection
  const { place = 0, tag, previousTag, id, target } = row
  const empty = { first: place, last: place, tag, previousTag }
  // The reader's copy can outlive ours, because its timer starts when it is read.
  if (!message && target?.editedAtMs !== undefined)
    return { ...empty, lostEdit: { of: target.id, editedAtMs: target.editedAtMs } }
  const content = encodeIfValid(rebuildContent(author, row, message))
  if (content === undefined || id === undefined) return empty
  const entry = { ...empty, content }
  if (reader.name !== deps.name) {
    // Only the device that wrote an update has its row. Elsewhere, an edit counts as addressed to the readers of its message.
    const isWrittenHere = equalBytes(device, deps.engine.deviceKey)
    if (!isWrittenHere && target?.what !== 'version') return entry
    const sent = isWrittenHere
      ? await transaction.get('history', messageKeyOf(key, author, id))
      : message
    const delivery = deliveryTo(sent, reader.name)
    return delivery === undefined || delivery.state === 'failed' ? empty : entry
  }
  const deliveries = Object.entries(message?.deliveries ?? {})
  const namesWhere = (isConfirmed: boolean): string[] =>
    deliveries.filter(([, delivery]) => hasReceipt(delivery) === isConfirmed).map(([name]) => name)
  return { ...entry, confirmedBy: namesWhere(true), unconfirmedBy: namesWhere(false) }
}

/** A hostile edit can leave a message that is no valid content, such as one with neither a text nor a file. */
function encodeIfValid(content: Content | undefined): Uint8Array | undefined {
  try {
    return content && encodeContent(content)
  } catch (error) {
    if (error instanceof RefusedError) return undefined
    throw error
  }
}

export function isDisappearing({ content }: StreamEntry): boolean {
  const decoded = content && decodeContent(content)
  return decoded !== undefined && 'lifetime' in decoded && Boolean(decoded.lifetime?.seconds)
}

/**
 * Decides whether a node may keep an answer for months. Disappearing messages then travel `apart`, in an ordinary envelope.
 * A reset stays whole, because no entry may overtake it.
 */
export function splitByRetention(all: readonly StreamPart[]): {
  parts: readonly StreamPart[]
  apart: readonly StreamPart[]
  isLasting: boolean
} {
  const only = (matches: (entry: StreamEntry) => boolean): StreamPart[] =>
    all
      .map((part) => ({ ...part, entries: part.entries.filter(matches) }))
      .filter(({ entries }) => entries.length > 0)
  const disappearing = new Set(all.flatMap(({ entries }) => entries.filter(isDisappearing)))
  const parts = only((entry) => !disappearing.has(entry))
  const apart = only((entry) => disappearing.has(entry))
  const isLasting = parts.some(({ entries }) => entries.some(({ content }) => content))
  if (apart.length === 0) return { parts: all, apart, isLasting }
  return isLasting && !all.some(({ isReset }) => isReset)
    ? { parts, apart, isLasting }
    : { parts: all, apart: [], isLasting: false }
}
