/**
 * Passes the unacknowledged ends of a user's streams on with a backup or a history transfer. The new device can then answer a member
 * who has missed them, as if it had been there. The rows hold no text, so the messages must come with them.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { MessageStore } from '../store/message-store.js'
import type { JournalRow, Stream, StreamsRow } from '../store/rows/stream-rows.js'
import { findByDevice, journalPartitionOf, wasReader, withoutDevice } from './streams.js'

const rowsPerStreamMax = 1_000
const rowsMax = 20_000

export interface InheritedRow extends Omit<JournalRow, 'key' | 'shelf' | 'place' | 'index'> {
  readonly number: number
}

export interface InheritedStream {
  readonly conversation: string
  readonly device: Uint8Array
  readonly readers: NonNullable<Stream['inheritedReaders']>
  readonly rows: readonly InheritedRow[]
}

/** Returns what the devices of a name have written and some reader has not acknowledged, from the latest conversations first. */
export async function collectUnacknowledged(
  store: Pick<MessageStore, 'all' | 'page'>,
  name: string,
): Promise<InheritedStream[]> {
  const all = [...(await store.all('streams'))]
  const collected: InheritedStream[] = []
  let room = rowsMax
  for (const row of all.sort((a, b) => (b.lastSentAtMs ?? 0) - (a.lastSentAtMs ?? 0))) {
    for (const stream of row.streams.filter((one) => one.name === name)) {
      const limit = Math.min(room, rowsPerStreamMax)
      const end = await readUnacknowledged(store, row, stream, limit)
      room -= end.rows.length
      if (end.rows.length > 0) collected.push(end)
    }
  }
  return collected
}

async function readUnacknowledged(
  store: Pick<MessageStore, 'page'>,
  { key: conversation, readers: present }: StreamsRow,
  stream: Stream,
  limit: number,
): Promise<InheritedStream> {
  const { device, highest, acknowledged = {}, inheritedReaders = [] } = stream
  // A restored device has no readers until it is added to the conversation.
  const devices =
    present.length > 0
      ? present.filter(({ isSupported }) => isSupported)
      : inheritedReaders.map((one) => ({ device: one.device, fromIndex: Infinity }))
  const lagging = withoutDevice(devices, device).map((one) => ({
    ...one,
    last: acknowledged[bytesToHex(one.device)] ?? 0,
  }))
  const count = Math.min(limit, highest - Math.min(highest, ...lagging.map(({ last }) => last)))
  const shelf = journalPartitionOf(conversation, device)
  const latest = count > 0 ? await store.page('journal', shelf, highest + 1, count) : []
  const readers = lagging.flatMap((reader) => {
    const end = latest.findIndex(
      (one) => (one.place ?? 0) <= reader.last || !wasReader(reader, stream, one),
    )
    const first = latest[(end < 0 ? latest.length : end) - 1]?.place
    return first === undefined ? [] : [{ device: reader.device, first }]
  })
  const first = Math.min(...readers.map((one) => one.first))
  const rows = latest
    .map(({ key: _, shelf: __, index: ___, place: number = 0, atMs, ...row }) => ({
      ...row,
      number,
      atMs: Math.floor(atMs),
    }))
    .filter(({ number }) => number >= first)
  return { conversation, device, readers, rows }
}

/**
 * Returns the stream and the journal rows that the new device stores.
 * @param known The same stream on that device, if it has one. Its progress stays, so that it still requests what it has missed.
 */
export function inheritStream(
  name: string,
  { conversation, device, readers, rows }: InheritedStream,
  known?: Stream,
): { stream: Stream; rows: JournalRow[] } {
  const { number: last, tag } = rows.reduce((a, b) => (b.number > a.number ? b : a), {
    number: 0,
    tag: 0,
  })
  const earlier = (known?.inheritedReaders ?? []).filter(
    (one) => !findByDevice(readers, one.device),
  )
  const shelf = journalPartitionOf(conversation, device)
  return {
    stream: {
      ...(known ?? {
        name,
        device,
        highest: last,
        received: [{ first: 1, last, tag }],
        unshown: [],
      }),
      inheritedReaders: [...earlier, ...readers],
    },
    rows: rows.map(({ number: place, ...row }) => ({
      ...row,
      key: `${shelf}/${place}`,
      shelf,
      place,
      index: -1,
    })),
  }
}
