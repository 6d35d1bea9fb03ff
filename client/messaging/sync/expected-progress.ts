/** Updates the progress that a device has reported in a gap request, so that an answer leaves out what it has received since. */

import type { NumberRange, StreamProgress } from '../content/content-extensions.js'
import { answerEntriesMax, type StreamPart } from '../content/sync-content.js'
import { type MessengerDeps, messageKeyOf } from '../runtime/messenger-deps.js'
import type { Reader } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { readJournal } from '../streams/journal.js'
import { withRange } from '../streams/number-ranges.js'
import {
  findByDevice,
  ownStreamOf,
  streamsRowOf,
  updateStreamsRow,
  withoutDevice,
} from '../streams/streams.js'

export function withReceived(
  reported: readonly StreamProgress[],
  device: Uint8Array,
  ranges: readonly NumberRange[],
): StreamProgress[] {
  let { received = [], unshown = [] } = findByDevice(reported, device) ?? {}
  for (const { first, last, tag } of ranges) received = withRange(received, { first, last, tag })
  return [...withoutDevice(reported, device), { device, received, unshown }]
}

/** Returns what a device will report once it has received an answer. */
export function progressAfter(
  reported: readonly StreamProgress[],
  parts: readonly StreamPart[],
): readonly StreamProgress[] {
  return parts.reduce(
    (progress, { device, entries }) => withReceived(progress, device, entries),
    reported,
  )
}

/** Applies a report to the answer that its sender waits for. A report from before the request may predate a restore. */
export function updatePendingAnswer(
  transaction: Transaction,
  key: string,
  reader: Uint8Array,
  { device, received }: StreamProgress,
  arrivedAtMs: number,
): void {
  const { answers } = streamsRowOf(transaction, key)
  const pending = findByDevice(answers, reader)
  if (!pending?.streams || arrivedAtMs <= (pending.reportedAtMs ?? Infinity)) return
  const streams = withReceived(pending.streams, device, received)
  if (streams.some((one) => one.received.length > answerEntriesMax)) return
  updateStreamsRow(transaction, key, {
    answers: [...withoutDevice(answers, reader), { ...pending, streams }],
  })
}

/** Returns the numbers of our stream whose envelopes a device can read, and that had not been posted when it asked. */
export async function numbersUnderWay(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { name, joinedEpoch = 0 }: Reader,
  askedAtMs: number,
): Promise<NumberRange[]> {
  const messages = new Set<string>()
  for (const { text, recipient, epoch = 0, postedAtMs = Infinity } of transaction.list('outbox'))
    if (text && recipient === name && epoch >= joinedEpoch && postedAtMs > askedAtMs)
      messages.add(text)
  if (messages.size === 0) return []
  const { device, highest } = ownStreamOf(deps, streamsRowOf(transaction, key))
  const rows = await readJournal(
    transaction,
    key,
    device,
    { first: 1, last: highest },
    2 * answerEntriesMax,
  )
  return rows
    .filter(({ id }) => id && messages.has(messageKeyOf(key, deps.name, id)))
    .map(({ place = 0, tag }) => ({ first: place, last: place, tag }))
}
