/**
 * Keeps the contents that their author has lost in a restore. Their numbers are used again, so each device moves them to an
 * orphan stream. That stream is passed on like one of a former device, which also returns the contents to their author.
 */

import { concatBytes, equalBytes } from '../../../proto/basics/bytes.js'
import { sha256 } from '../../../proto/signatures/sha256.js'
import type { Content } from '../content/content.js'
import type { StreamProgress } from '../content/content-extensions.js'
import type { StreamEntry, StreamPart } from '../content/sync-content.js'
import { journalRowsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { Reader } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { readJournal } from './journal.js'
import { containsRange, doTagsAgree, missingRanges } from './number-ranges.js'
import {
  findByDevice,
  journalPartitionOf,
  putStream,
  streamOf,
  streamsRowOf,
  updateStreamsRow,
  withoutDevice,
} from './streams.js'

/** An orphan stream's id begins like the key of its author, so that the marks for a lost device apply to its messages. */
const prefixBytes = 8
/** The number of journal rows that are searched for returned contents. */
const searchedRowsMax = 1_000

export function orphanStreamIdOf({ engine }: MessengerDeps, author: Uint8Array): Uint8Array {
  const digest = sha256(concatBytes(author, engine.deviceKey))
  return concatBytes(author.subarray(0, prefixBytes), digest).slice(0, author.length)
}

/**
 * Forgets the numbers of a stream, and moves the contents that the reset does not list to the orphan stream.
 * @returns The entries to apply.
 */
export async function resetStream(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { name, device, entries }: StreamPart,
): Promise<readonly StreamEntry[]> {
  const streams = streamsRowOf(transaction, key)
  const stream = streamOf(streams, { name, deviceKey: device })
  putStream(deps, transaction, key, {
    ...stream,
    received: [],
    unshown: [],
    withheld: [],
    highest: 0,
    acknowledged: {},
  })
  // An entry without a tag has the numbers that we have acknowledged. If we were restored too, we may have other contents for them.
  const kept = entries[0]?.first === 1 && entries[0].tag === 0 ? entries[0] : undefined
  const next = kept && entries.find((entry) => entry.first === kept.last + 1)
  const [known] = kept
    ? await readJournal(transaction, key, device, { first: kept.last, last: kept.last }, 1)
    : []
  const isKeptValid = doTagsAgree(known?.tag ?? 0, next?.previousTag ?? 0)
  const first = kept && isKeptValid ? kept.last + 1 : 1
  const rows = await readJournal(
    transaction,
    key,
    device,
    { first, last: stream.highest },
    journalRowsMax,
  )
  const listed = new Set(entries.map(({ tag }) => tag))
  const deviceKey = orphanStreamIdOf(deps, device)
  const orphans = streamOf(streams, { name, deviceKey })
  const shelf = journalPartitionOf(key, deviceKey)
  let { highest } = orphans
  for (const row of rows.filter(({ tag }) => !listed.has(tag)).reverse()) {
    transaction.remove('journal', row.key)
    if (highest === journalRowsMax) continue
    highest += 1
    transaction.put('journal', { ...row, key: `${shelf}/${highest}`, shelf, place: highest })
  }
  if (highest > orphans.highest)
    putStream(deps, transaction, key, {
      ...orphans,
      highest,
      received: [{ first: 1, last: highest, tag: 0 }],
    })
  return isKeptValid ? entries : entries.slice(1)
}

/** Whether this device has its lost content with that tag again, and all that it wrote between its copy and that one. */
export async function areOwnContentsReturned(
  { name, engine }: MessengerDeps,
  transaction: Transaction,
  key: string,
  lastTag: number,
): Promise<boolean> {
  const prefix = engine.deviceKey.subarray(0, prefixBytes)
  const { streams } = streamsRowOf(transaction, key)
  const ours = streams.filter(
    (one) => one.name === name && equalBytes(one.device.subarray(0, prefixBytes), prefix),
  )
  if (withoutDevice(ours, engine.deviceKey).length === 0) return false
  const previousTags = new Map<number, number>()
  for (const { device, highest: last } of ours) {
    // The chain ends at a content that was never lost.
    const isKept = equalBytes(device, engine.deviceKey)
    for (const row of await readJournal(
      transaction,
      key,
      device,
      { first: 1, last },
      searchedRowsMax,
    ))
      if (isKept || !previousTags.has(row.tag))
        previousTags.set(row.tag, isKept ? 0 : row.previousTag)
  }
  let tag: number | undefined = lastTag
  for (let steps = previousTags.size; tag && steps > 0; steps--) tag = previousTags.get(tag)
  return tag === 0
}

/**
 * Returns the note for a device that lacks any of our lost contents, once. Their numbers are in use again, so it sees no gap.
 * @param stale The device's report of our stream, if that has lost numbers. It passes their contents on to its other devices.
 */
export function takeLossNoteFor(
  transaction: Transaction,
  key: string,
  { name, device }: Reader,
  stale: StreamProgress | undefined,
): Content[] {
  const { ownLoss } = streamsRowOf(transaction, key)
  if (ownLoss === undefined || !findByDevice(ownLoss.unaware, device)) return []
  const end = { first: ownLoss.last, last: ownLoss.last }
  const hasContents =
    stale !== undefined &&
    missingRanges(stale.received, 1, end.last).length === 0 &&
    !containsRange(stale.unshown, end)
  const unaware = withoutDevice(ownLoss.unaware, device).filter(
    (one) => !hasContents || one.name !== name,
  )
  const spared = [
    ...(ownLoss.spared ?? []),
    ...ownLoss.unaware.filter((one) => hasContents && one.name === name),
  ]
  updateStreamsRow(transaction, key, { ownLoss: { ...ownLoss, unaware, spared } })
  return hasContents ? [] : [{ kind: 'history-note', note: 'messages-lost', text: '' }]
}
