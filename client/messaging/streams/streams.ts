/** Reads and writes the stored streams of a conversation. */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { devicesMax } from '../../../proto/limits.js'
import type { NumberRange, StreamReport } from '../content/content-extensions.js'
import { reportedRangesMax, streamsMax } from '../content/content-extensions.js'
import { hasKey } from '../membership/group-states.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { groupPictures } from '../store/group-records.js'
import type { JournalRow, Reader, Stream, StreamsRow } from '../store/rows/stream-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { missingRanges, understated, withoutRanges } from './number-ranges.js'

export const emptyStreamsRow: Omit<StreamsRow, 'key'> = {
  streams: [],
  readers: [],
  requests: [],
  answers: [],
  nextIndex: 0,
  first: 1,
}

export function streamsRowOf(reading: RowReader, key: string): StreamsRow {
  return reading.find('streams', key) ?? { key, ...emptyStreamsRow }
}

export function updateStreamsRow(
  transaction: Transaction,
  key: string,
  changes: Partial<StreamsRow>,
): void {
  transaction.put('streams', { ...streamsRowOf(transaction, key), ...changes })
}

/** Whether this device has recently returned from an absence in which envelopes may have expired. */
export function hasJustReturned(
  { timeMs, timings }: MessengerDeps,
  { absence }: StreamsRow,
): boolean {
  return absence !== undefined && timeMs() - absence.untilMs < timings.awayMs
}

interface HasDevice {
  readonly device: Uint8Array
}

export function findByDevice<Item extends HasDevice>(
  items: readonly Item[],
  device: Uint8Array,
): Item | undefined {
  return items.find((item) => equalBytes(item.device, device))
}

export function withoutDevice<Item extends HasDevice>(
  items: readonly Item[],
  device: Uint8Array,
): Item[] {
  return items.filter((item) => !equalBytes(item.device, device))
}

/** Returns the stream of a device, which is empty if nothing is known of it. */
export function streamOf(
  row: StreamsRow,
  { name, deviceKey: device }: Pick<Member, 'name' | 'deviceKey'>,
): Stream {
  const known = findByDevice(row.streams, device)
  return known?.name === name ? known : { name, device, received: [], unshown: [], highest: 0 }
}

export function hasGap({ received, highest }: Stream, from = 1): boolean {
  return missingRanges(received, from, highest).length > 0
}

/** Whether numbers are missing that were certainly meant for this device. */
export function hasExpectedGap(stream: Stream): boolean {
  return stream.expectedFrom !== undefined && hasGap(stream, stream.expectedFrom)
}

/** Whether a device was in the conversation, or listed by a member, when a content was sent. */
export function wasReader(
  { device, fromIndex, listedAtMs = Infinity }: Pick<Reader, 'device' | 'fromIndex' | 'listedAtMs'>,
  { inheritedReaders = [] }: Stream,
  { index, atMs, place = 0 }: JournalRow,
): boolean {
  if (index < 0) return place >= (findByDevice(inheritedReaders, device)?.first ?? Infinity)
  return index >= fromIndex || atMs >= listedAtMs
}

export function ownStreamOf({ name, engine }: MessengerDeps, row: StreamsRow): Stream {
  return streamOf(row, { name, deviceKey: engine.deviceKey })
}

/** Stores a stream. If there are too many, that of the former device that has been silent for longest is dropped. */
export function putStream(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  stream: Stream,
): void {
  const row = streamsRowOf(transaction, key)
  let others = withoutDevice(row.streams, stream.device)
  const oldest =
    others.length >= streamsMax &&
    withoutDevice(others, deps.engine.deviceKey).find(
      ({ device }) => !findByDevice(row.readers, device),
    )
  if (oldest) {
    others = withoutDevice(others, oldest.device)
    transaction.removeBelowPosition(
      'journal',
      journalPartitionOf(key, oldest.device),
      Number.MAX_SAFE_INTEGER,
    )
  }
  updateStreamsRow(transaction, key, { streams: [...others, stream] })
}

export function journalPartitionOf(conversation: string, device: Uint8Array): string {
  return `${conversation}/${bytesToHex(device.subarray(0, 16))}`
}

/**
 * Removes the journal of a conversation whose messages are all gone. The streams stay, so nothing is requested again.
 * @param kept These rows stay, and so do the later ones of their stream, because an answer lists numbers without holes.
 */
export function clearJournal(
  transaction: Transaction,
  key: string,
  kept: readonly JournalRow[] = [],
): void {
  for (const { device } of streamsRowOf(transaction, key).streams) {
    const shelf = journalPartitionOf(key, device)
    const numbers = kept.filter((row) => row.shelf === shelf).map(({ place = 0 }) => place)
    transaction.removeBelowPosition('journal', shelf, Math.min(Number.MAX_SAFE_INTEGER, ...numbers))
  }
}

/** Forgets the note for the present gaps if the user has deleted it. Only a later gap then gets a new one. */
export function dismissGapNote(
  transaction: Transaction,
  key: string,
  isDeleted: (note: string) => boolean,
): void {
  const { note, streams } = streamsRowOf(transaction, key)
  if (note === undefined || !isDeleted(note)) return
  updateStreamsRow(transaction, key, {
    note: undefined,
    streams: streams.map((one) =>
      one.expectedFrom === undefined ? one : { ...one, expectedFrom: one.highest + 1 },
    ),
  })
}

/**
 * Ends the streams of a conversation that this device is no longer in. While its history stays, so does the journal, for a return.
 * Our own last number always stays, because starting again would look like a restore. So do the keys of the devices that have
 * not acknowledged it, because only they are told of a loss after a return.
 */
export function endStreams(
  transaction: Transaction,
  key: string,
  ownDevice: Uint8Array | undefined,
): void {
  const conversation = transaction.find('conversations', key)
  const row = streamsRowOf(transaction, key)
  const { absence, unheard, nextIndex, readers, deletedBeforeIndex } = row
  const streams = row.streams.map(({ expectedFrom: _, ...stream }) => stream)
  const own = ownDevice && findByDevice(streams, ownDevice)
  const hasHistory = conversation !== undefined && !conversation.isDeleted
  if (!hasHistory) clearJournal(transaction, key)
  transaction.remove('streams', key)
  const formerReaders = readers.map(({ name, device, isSupported, fromIndex }) => ({
    name,
    device,
    isSupported,
    fromIndex,
  }))
  if (hasHistory) {
    const kept = { streams, absence, unheard, nextIndex, formerReaders, deletedBeforeIndex }
    updateStreamsRow(transaction, key, kept)
  } else if (own) {
    const behind = (key.startsWith('@') ? [] : (row.formerReaders ?? readers))
      .filter(({ device }) => (own.acknowledged?.[bytesToHex(device)] ?? 0) < own.highest)
      .map(({ device, fromIndex }) => ({ device, fromIndex }))
    updateStreamsRow(transaction, key, {
      streams: [{ ...own, acknowledged: {} }],
      nextIndex,
      formerReaders: behind,
      deletedBeforeIndex: nextIndex,
    })
  }
}

/** Returns the devices of a name that answer gap requests, without this one. */
export function supportingDevicesOf({ readers }: StreamsRow, name: string): Uint8Array[] {
  return readers
    .filter((reader) => reader.name === name && reader.isSupported)
    .map(({ device }) => device)
}

/** Returns the received numbers without the withheld ones, as far as a report has room for further ranges. */
function withoutWithheld({ received, withheld = [] }: Stream): readonly NumberRange[] {
  const room = reportedRangesMax - received.length
  return room > 0 ? withoutRanges(received, withheld.slice(-room)) : received
}

/** Returns our cumulative receipt for a name. */
export function reportFor(
  deps: MessengerDeps,
  row: StreamsRow,
  name: string,
  { hasAllStreams = false } = {},
): StreamReport {
  const { highest: number, received } = ownStreamOf(deps, row)
  // The name's other devices can vouch for what we have refused from a lost one.
  const { lostEarlier = [] } = deps.transactions.find('contacts', name) ?? {}
  // Our other devices may know a stream only from us, and learn here that it has a gap.
  const isNoted = (one: Stream): boolean =>
    name === deps.name && one.name !== name && hasExpectedGap(one)
  const streams = hasAllStreams
    ? row.streams
    : [...row.streams.filter(isNoted), ...row.streams.filter((one) => one.name === name)]
  return {
    ...(number > 0 && {
      head: { number, tag: received[0]?.tag ?? 0, previousTag: 0, first: row.first },
    }),
    streams: streams.slice(hasAllStreams ? 0 : -devicesMax).map((stream) => ({
      device: stream.device,
      received: understated(
        name === deps.name || hasKey(lostEarlier, stream.device)
          ? withoutWithheld(stream)
          : stream.received,
        reportedRangesMax,
      ),
      unshown: name === deps.name ? [] : stream.unshown,
    })),
  }
}

/** Returns the time of a conversation's title as a receipt states it, which is 1 for the first title. */
export function titleTimeOf(reading: RowReader, key: string): number {
  return reading.find('conversations', key)?.titleSetAtMs || 1
}

/** Returns the time of a group's picture, or 0 if it has never had one. */
export function pictureTimeOf(reading: RowReader, key: string): number {
  return groupPictures.find(reading, key)?.atMs ?? 0
}
