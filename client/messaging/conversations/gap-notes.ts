/** Writes the notes that mark missing messages in a conversation. One note stands for a whole gap. */

import { concatBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { dayMs } from '../../../proto/basics/days.js'
import { messageIdBytes } from '../../../proto/limits.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { NumberRange, StreamPosition } from '../content/content-extensions.js'
import { hasKey } from '../membership/group-states.js'
import type { Member } from '../mls/group.js'
import { type MessengerDeps, messageKeyOf } from '../runtime/messenger-deps.js'
import { gapNoteDelayMs } from '../runtime/timings.js'
import type { OwnLoss, Stream } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { probeAfterSignOfLoss, scheduleRequest } from '../streams/gap-requests.js'
import { readJournal } from '../streams/journal.js'
import { doTagsAgree } from '../streams/number-ranges.js'
import { areOwnContentsReturned } from '../streams/orphans.js'
import {
  findByDevice,
  hasExpectedGap,
  hasGap,
  streamOf,
  streamsRowOf,
  updateStreamsRow,
} from '../streams/streams.js'
import {
  isOfAbsence,
  mayAnswer,
  overdueReadersOf,
  recordUnheardDevices,
  unheardWithoutNote,
} from '../streams/unheard-devices.js'
import { addSystemMessage } from './history.js'
import { positionFromTimestamps } from './message-positions.js'
import { removeMessages } from './message-removal.js'

/** The number of notes for unreadable messages that are removed once their gaps are filled. Earlier ones stay. */
const removableNotesMax = 16

/** Schedules the note for a new gap in the streams, and removes the notes whose gaps are filled. */
export async function reviewGaps(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const { streams, readers, note, noteDueAtMs, unreadable } = streamsRowOf(transaction, key)
  const isNoted = note !== undefined || noteDueAtMs !== undefined
  const isMissing = streams.some(hasExpectedGap)
  if (isMissing && !isNoted)
    updateStreamsRow(transaction, key, { noteDueAtMs: deps.clock.nowMs() + gapNoteDelayMs })
  const isAwaited = (device: Uint8Array): boolean => {
    const reader = findByDevice(readers, device)
    return reader !== undefined && mayAnswer(deps, transaction, key, reader)
  }
  const hasMoreToSupply = (device: Uint8Array): boolean =>
    isAwaited(device) && hasGapOfUnknownStart(streams, findByDevice(readers, device)?.name)
  const isAnswered =
    unreadable !== undefined &&
    !unreadable.devices.some(isAwaited) &&
    !unreadable.suppliers?.some(hasMoreToSupply)
  // A gap may stay for ever. Once it has its own note, the other notes do not wait for it.
  if (isMissing ? !isAnswered || note === undefined : !isNoted && !isAnswered) return
  updateStreamsRow(transaction, key, {
    ...(!isMissing && { note: undefined, noteDueAtMs: undefined }),
    ...(isAnswered && { unreadable: undefined }),
  })
  await removeUnusedNotes(deps, transaction, key, [note ?? [], unreadable?.notes ?? []].flat())
}

/** Removes those of some notes that no longer stand for any gap. */
export async function removeUnusedNotes(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  notes: readonly string[],
): Promise<void> {
  if (notes.length === 0) return
  const { note, unreadable, unheard = [] } = streamsRowOf(transaction, key)
  const used = [note, ...(unreadable?.notes ?? []), ...unheard.map((one) => one.note)]
  const unused = new Set(notes.filter((one) => !used.includes(one)))
  const rows = await Promise.all([...unused].map((one) => transaction.get('history', one)))
  await removeMessages(
    deps,
    transaction,
    rows.filter((row) => row !== undefined),
  )
}

/** Marks the start of our absence, if a device that may have written during it does not answer. */
export async function noteUnheardDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const overdue = overdueReadersOf(deps, transaction, streamsRowOf(transaction, key))
  const readers = overdue.flatMap(({ reader, atMs }) => (atMs <= deps.timeMs() ? reader : []))
  recordUnheardDevices(deps, transaction, key, readers)
  const row = streamsRowOf(transaction, key)
  const unnoted = unheardWithoutNote(transaction, row)
  if (unnoted[0] === undefined) return
  const { sinceMs } = unnoted[0]
  const note =
    row.unheard?.find((one) => one.note && isOfAbsence(one, { sinceMs }))?.note ??
    (await findOrAddNote(deps, transaction, key, sinceMs)).key
  updateStreamsRow(transaction, key, {
    unheard: row.unheard?.map((one) => (unnoted.includes(one) ? { ...one, note } : one)),
  })
}

/** Shows the one note that stands for all gaps in the streams of a conversation. */
export async function showGapNote(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): Promise<void> {
  const { key: note } = await findOrAddNote(deps, transaction, conversation, deps.timeMs())
  updateStreamsRow(transaction, conversation, { note, noteDueAtMs: undefined })
}

/** Records that a device has supplied everything that it wrote, including any message that we could not decrypt. */
export function recordCompleteAnswer(
  transaction: Transaction,
  key: string,
  device: Uint8Array,
): void {
  const { unreadable } = streamsRowOf(transaction, key)
  if (unreadable === undefined) return
  const isOther = (one: Uint8Array): boolean => !equalBytes(one, device)
  const { notes, devices, suppliers = [] } = unreadable
  updateStreamsRow(transaction, key, {
    unreadable: { notes, devices: devices.filter(isOther), suppliers: suppliers.filter(isOther) },
  })
}

/**
 * Marks the place of a message that this device will never decrypt. Its author is unknown, and anyone who knows the
 * group's id can forge it. So the losses of one day share a note, and so do losses with no message between them.
 * @param epoch The message's epoch, if its keys are deleted.
 * @returns Whether a note was added.
 */
export async function noteUnreadableMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  arrivedAtMs: number,
  epoch = Infinity,
): Promise<boolean> {
  const { kind } = transaction.find('conversations', conversation) ?? {}
  if (kind === undefined) return false
  const { readers, unreadable } = streamsRowOf(transaction, conversation)
  // The note lasts until all devices that may answer have done so. Without any, a former member could leave one for ever.
  if (kind === 'group' && !readers.some((one) => mayAnswer(deps, transaction, conversation, one)))
    return false
  const authors = readers.filter(
    ({ device, reportedEpoch = 0 }) =>
      reportedEpoch <= epoch || hasKey(unreadable?.devices ?? [], device),
  )
  // If no device is left, a restored one has gone back to that epoch.
  const awaited = authors.length > 0 ? authors : readers
  probeAfterSignOfLoss(deps, transaction, conversation)
  return noteUntilAnswered(
    deps,
    transaction,
    conversation,
    arrivedAtMs,
    awaited.map(({ device }) => device),
  )
}

/** Marks the gap before a content whose predecessor is not the one that we have. Its author was restored, and has reused numbers. */
export async function noteIfNumberWasReused(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { sender, arrivedAtMs }: { readonly sender: Member; readonly arrivedAtMs: number },
  { number, previousTag }: StreamPosition,
): Promise<void> {
  const row = streamsRowOf(transaction, key)
  const { device, received } = streamOf(row, sender)
  const before = { first: number - 1, last: number - 1 }
  const known =
    received.find(({ last }) => last === before.last) ??
    (await readJournal(transaction, key, device, before, 1))[0]
  if (doTagsAgree(known?.tag ?? 0, previousTag) || !transaction.find('conversations', key)) return
  const others = (row.unreadable?.devices ?? []).filter((one) => !equalBytes(one, device))
  scheduleRequest(deps, transaction, key, sender.name, { isProbe: true })
  await noteUntilAnswered(deps, transaction, key, arrivedAtMs, [...others, device])
}

/**
 * Keeps a note until a device has sent the rest of its answer. That is needed for a stream that it only passes on, because only
 * the author states which numbers were meant for us.
 */
export async function noteIncompleteAnswer(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { name, deviceKey }: Member,
): Promise<void> {
  const { streams, note, unreadable } = streamsRowOf(transaction, key)
  const { notes = [], devices = [], suppliers = [] } = unreadable ?? {}
  const isNeeded = hasGapOfUnknownStart(streams, name)
  if (!isNeeded || hasKey(suppliers, deviceKey) || !transaction.find('conversations', key)) return
  const shown =
    notes.length > 0
      ? notes
      : [note ?? (await findOrAddNote(deps, transaction, key, deps.timeMs())).key]
  updateStreamsRow(transaction, key, {
    unreadable: { notes: shown, devices, suppliers: [...suppliers, deviceKey] },
  })
}

function hasGapOfUnknownStart(streams: readonly Stream[], name: string | undefined): boolean {
  return streams.some((one) => one.name === name && one.expectedFrom === undefined && hasGap(one))
}

/** Shows a note until these devices have answered our request, and returns whether it is new. */
async function noteUntilAnswered(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  atMs: number,
  devices: readonly Uint8Array[],
): Promise<boolean> {
  const { key, isNew } = await findOrAddNote(deps, transaction, conversation, atMs)
  const { notes: earlier = [], suppliers = [] } =
    streamsRowOf(transaction, conversation).unreadable ?? {}
  const notes = [...new Set([...earlier, key])].slice(-removableNotesMax)
  updateStreamsRow(transaction, conversation, { unreadable: { notes, devices, suppliers } })
  return isNew
}

/**
 * Notes that this device was restored, and has lost contents of its own, up to the end of a reported range.
 * @returns The devices that seemed to have all lost contents until this report.
 */
export async function noteOwnContentsLost(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  { last, tag }: NumberRange,
): Promise<OwnLoss['unaware']> {
  const { name: sender, engine } = deps
  const { ownLoss, readers } = streamsRowOf(transaction, conversation)
  // A member who has been away reports the same loss later.
  if (
    last <= (ownLoss?.last ?? 0) ||
    (await areOwnContentsReturned(deps, transaction, conversation, tag))
  )
    return []
  const isBlocked = transaction.find('contacts', conversation.slice(1))?.isBlocked
  if (transaction.find('conversations', conversation)?.standing !== 'open' || isBlocked) return []
  // Any member can claim such a loss, so a week has at most one note.
  const id = noteIdOf(engine.deviceKey, `restored ${Math.floor(deps.timeMs() / dayMs / 7)}`)
  const note = messageKeyOf(conversation, sender, id)
  const spared = ownLoss?.spared ?? []
  const unaware =
    ownLoss?.note === note
      ? [...ownLoss.unaware, ...spared]
      : readers.map(({ name, device }) => ({ name, device }))
  updateStreamsRow(transaction, conversation, { ownLoss: { note, last, tag, unaware } })
  if ((await transaction.get('history', note)) === undefined)
    addSystemMessage(deps, transaction, {
      conversation,
      note: 'messages-lost',
      sender,
      names: [sender],
      id,
    })
  return spared
}

/** Removes that note once another of our devices has returned the contents. */
export async function reviewOwnLoss(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<void> {
  const { ownLoss } = streamsRowOf(transaction, key)
  if (!ownLoss || !(await areOwnContentsReturned(deps, transaction, key, ownLoss.tag))) return
  updateStreamsRow(transaction, key, { ownLoss: undefined })
  const note = await transaction.get('history', ownLoss.note)
  if (note) await removeMessages(deps, transaction, [note])
}

/** The id includes the device, because each device has its own gaps. */
function noteIdOf(device: Uint8Array, label: string): Uint8Array {
  return sha256(concatBytes(device, new TextEncoder().encode(label))).slice(0, messageIdBytes)
}

async function findOrAddNote(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  atMs: number,
): Promise<{ key: string; isNew: boolean }> {
  const { name: sender, engine, timeMs } = deps
  const [previous] = await transaction.readHistoryPage(
    conversation,
    positionFromTimestamps(atMs + 1, atMs + 1, 0),
    1,
  )
  if (previous?.note === 'messages-lost' && previous.names === undefined)
    return { key: previous.key, isNew: false }
  const id = noteIdOf(engine.deviceKey, `${Math.floor(timeMs() / dayMs)}`)
  const key = messageKeyOf(conversation, sender, id)
  const isNew = (await transaction.get('history', key)) === undefined
  if (isNew)
    addSystemMessage(deps, transaction, { conversation, note: 'messages-lost', sender, id, atMs })
  return { key, isNew }
}
