/**
 * No number reveals the last contents of a stream. So after an absence, each device of a conversation has to state its last number,
 * or a device that was there has to answer for it. This file tracks the devices for which neither has happened.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { dayMs } from '../../../proto/basics/days.js'
import { hasKey } from '../membership/group-states.js'
import { absentSinceMs, isBackAfterAbsence, lastReturnAtMs } from '../membership/own-absence.js'
import type { Member } from '../mls/group.js'
import { isKnownUnregistered, type MessengerDeps } from '../runtime/messenger-deps.js'
import { silentDeviceMs } from '../runtime/timings.js'
import { removedDevices } from '../store/group-records.js'
import type { Reader, StreamsRow, UnheardDevice } from '../store/rows/stream-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { findByDevice, streamsRowOf, updateStreamsRow } from './streams.js'

const unheardDevicesMax = 32

interface Absence {
  readonly sinceMs: number
  /** A time before all that this device has read since its return. An absence is recorded only after that reading. */
  readonly endMs: number
  /** The devices that have a note from an earlier absence, and have been silent since. They get no second one. */
  readonly noted: readonly UnheardDevice[]
}

function lastAbsenceOf(
  deps: MessengerDeps,
  reading: RowReader,
  row: StreamsRow,
): Absence | undefined {
  const { sinceMs = Infinity, latestSinceMs = sinceMs, untilMs = 0 } = row.absence ?? {}
  const [fromMs, toMs] = isBackAfterAbsence(deps, reading)
    ? [absentSinceMs(deps, reading), deps.timeMs()]
    : [latestSinceMs, untilMs]
  if (fromMs === Infinity) return undefined
  const noted = (row.unheard ?? []).filter(({ note }) => note)
  return { sinceMs: fromMs, endMs: Math.max(fromMs, toMs - dayMs), noted }
}

/** The start of an absence is first estimated, so it may differ from the recorded one. */
export function isOfAbsence(one: UnheardDevice, { sinceMs }: Pick<Absence, 'sinceMs'>): boolean {
  return one.sinceMs > sinceMs - dayMs
}

/** Returns false for a device that is unlisted, or whose name has retired or left. It stays a reader until a commit removes it. */
export function mayAnswer(
  deps: MessengerDeps,
  reading: RowReader,
  key: string,
  { name, device }: Reader,
): boolean {
  const id = bytesToHex(device)
  return (
    !isKnownUnregistered(deps, name) &&
    reading.find('contacts', name)?.earliestRemovalMs?.[id] === undefined &&
    removedDevices.find(reading, key, id) === undefined
  )
}

function isSettled({ settledAtMs = 0 }: Reader, { endMs }: Absence): boolean {
  return settledAtMs >= endMs
}

/** Whether a reader may have written during an absence, and we still wait for its last number. An older client has none. */
function isAwaited(
  deps: MessengerDeps,
  reading: RowReader,
  key: string,
  reader: Reader,
  absence: Absence,
): boolean {
  const { name, device, isSupported } = reader
  if (!isSupported || isSettled(reader, absence) || findByDevice(absence.noted, device))
    return false
  const { unlistedAtMs, retiredAtMs = Infinity } = reading.find('contacts', name) ?? {}
  const id = bytesToHex(device)
  const leftAtMs = removedDevices.find(reading, key, id)?.atMs || Infinity
  const goneAtMs = Math.min(unlistedAtMs?.[id] ?? retiredAtMs, leftAtMs)
  return goneAtMs >= absence.sinceMs || mayAnswer(deps, reading, key, reader)
}

function withSettled(
  { timeMs }: MessengerDeps,
  readers: readonly Reader[],
  settled: readonly Reader[],
  { endMs }: Absence,
): Reader[] {
  const settledAtMs = Math.max(timeMs(), endMs)
  return readers.map((one) => (settled.includes(one) ? { ...one, settledAtMs } : one))
}

/** Waits for the last numbers of devices that have joined by a commit that we have missed, because their messages may have expired too. */
export function awaitLateDevices(
  transaction: Transaction,
  key: string,
  added: readonly Pick<Member, 'deviceKey'>[],
): void {
  const { readers } = streamsRowOf(transaction, key)
  const keys = added.map(({ deviceKey }) => deviceKey)
  if (!readers.some(({ device }) => hasKey(keys, device))) return
  updateStreamsRow(transaction, key, {
    readers: readers.map((one) =>
      hasKey(keys, one.device) ? { ...one, settledAtMs: undefined } : one,
    ),
  })
}

/** Stops waiting for the last numbers of these readers, and records those that have not stated them since our absence. */
export function recordUnheardDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  readers: readonly Reader[],
): void {
  const row = streamsRowOf(transaction, key)
  const absence = lastAbsenceOf(deps, transaction, row)
  const awaited = readers.filter(
    (one) => absence && isAwaited(deps, transaction, key, one, absence),
  )
  if (absence === undefined || awaited.length === 0) return
  const earlier = (row.unheard ?? []).filter((one) => one.note || isOfAbsence(one, absence))
  const added = awaited.map(({ name, device }) => ({ name, device, sinceMs: absence.sinceMs }))
  updateStreamsRow(transaction, key, {
    readers: withSettled(deps, row.readers, awaited, absence),
    unheard: [...earlier, ...added].slice(-unheardDevicesMax),
  })
}

/**
 * Returns the awaited readers that will probably never answer, and when to stop waiting for each, by the nodes' clocks. A user who
 * is merely away gets no note. But a device that stays silent while its name is online may have been wiped without being removed.
 */
export function overdueReadersOf(
  deps: MessengerDeps,
  reading: RowReader,
  row: StreamsRow,
): { reader: Reader; atMs: number }[] {
  const { key, readers, absence: { untilMs } = {} } = row
  const absence = untilMs === undefined ? undefined : lastAbsenceOf(deps, reading, row)
  if (untilMs === undefined || absence === undefined) return []
  const hasSettledDevice = (name: string): boolean =>
    readers.some((one) => one.name === name && isSettled(one, absence))
  const awaited = readers.filter((reader) => isAwaited(deps, reading, key, reader, absence))
  return awaited.flatMap((reader) => {
    if (!mayAnswer(deps, reading, key, reader)) return { reader, atMs: untilMs }
    return hasSettledDevice(reader.name) ? { reader, atMs: untilMs + silentDeviceMs } : []
  })
}

/** Returns the unheard devices that need a note and have none. None does unless a mailbox has had a gap. */
export function unheardWithoutNote(
  reading: RowReader,
  { unheard, absence }: StreamsRow,
): UnheardDevice[] {
  if (unheard === undefined || absence === undefined) return []
  const sinceMs = absence.latestSinceMs ?? absence.sinceMs
  const hasGap = reading
    .list('homeNodes')
    .some(({ gapWarnedAtMs = 0 }) => gapWarnedAtMs > sinceMs - dayMs)
  return unheard.filter((one) => hasGap && one.note === undefined && isOfAbsence(one, { sinceMs }))
}

/** Returns the field of an answer that says since when this device has had every envelope, unless it doubts that now. */
export function completenessOf(
  deps: MessengerDeps,
  reading: RowReader,
  { joinedAtMs = 1, unreadable }: StreamsRow,
): { completeSinceMs?: number } {
  if (unreadable || isBackAfterAbsence(deps, reading)) return {}
  return { completeSinceMs: Math.ceil(Math.max(joinedAtMs, lastReturnAtMs(reading))) }
}

/**
 * Records that a device has stated its last number.
 * @param witnessSinceMs The `completeSinceMs` of a last answer. For a later absence, that answer covers the other devices of its
 * sender's name too, and all devices if that name is ours.
 * @returns The notes that have stood for the covered devices.
 */
export function recordHeard(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { sender, arrivedAtMs }: { readonly sender: Member; readonly arrivedAtMs: number },
  witnessSinceMs = Infinity,
): string[] {
  const row = streamsRowOf(transaction, key)
  const absence = lastAbsenceOf(deps, transaction, row)
  // An envelope that a node has kept for longer than others can be older than those that we have lost.
  if (absence === undefined || deps.timeMs() - arrivedAtMs > deps.timings.awayMs) return []
  const isCovered = ({ name, device, sinceMs }: UnheardDevice): boolean =>
    equalBytes(device, sender.deviceKey) ||
    (witnessSinceMs <= sinceMs && [deps.name, name].includes(sender.name))
  const settled = row.readers.filter(
    (one) => !isSettled(one, absence) && isCovered({ ...one, ...absence }),
  )
  const covered = (row.unheard ?? []).filter(isCovered)
  if (settled.length + covered.length === 0) return []
  updateStreamsRow(transaction, key, {
    readers: withSettled(deps, row.readers, settled, absence),
    unheard: row.unheard?.filter((one) => !covered.includes(one)),
  })
  return covered.flatMap(({ note }) => note ?? [])
}
