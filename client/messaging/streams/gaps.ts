/** Records the numbers that arrive, and notices gaps. */

import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Content } from '../content/content.js'
import type { NumberRange, StreamPosition } from '../content/content-extensions.js'
import { reportedRangesMax } from '../content/content-extensions.js'
import type { StreamPart } from '../content/sync-content.js'
import type { Member } from '../mls/group.js'
import { storedRangesMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { gapNoteDelayMs, strandedCheckMs } from '../runtime/timings.js'
import type { StreamsRow } from '../store/rows/stream-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { scheduleRequest } from './gap-requests.js'
import { putJournalRow } from './journal.js'
import {
  containsRange,
  overstated,
  understated,
  withoutRanges,
  withRange,
} from './number-ranges.js'
import {
  findByDevice,
  hasExpectedGap,
  hasGap,
  hasJustReturned,
  putStream,
  streamOf,
  streamsRowOf,
  updateStreamsRow,
} from './streams.js'

type Author = Pick<Member, 'name' | 'deviceKey'>

export interface Arrival {
  readonly range: NumberRange
  readonly previousTag: number
  /** The content, if this device has accepted it. */
  readonly content: Content | undefined
  /** True if a message or its update was held back, or if its author may have deleted it locally. */
  readonly isWithheld?: boolean
  readonly atMs: number
}

/** Records numbers of another device's stream. The caller then calls `reviewGaps`. */
export function recordArrival(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  author: Author,
  { range, previousTag, content, isWithheld, atMs }: Arrival,
): void {
  const stream = streamOf(streamsRowOf(transaction, key), author)
  // Numbers of our own stream would hide that a restore has made us use some twice.
  if (equalBytes(stream.device, deps.engine.deviceKey)) return
  const { withheld: earlier = [] } = stream
  // A message that was answered as empty can still come, if it is resent for another of our devices.
  const isAwaited =
    containsRange(earlier, range) || (content && containsRange(stream.unshown, range))
  if (containsRange(stream.received, range) && !isAwaited) return
  const withheld = isWithheld
    ? withRange(earlier, { ...range, tag: 0 })
    : withoutRanges(earlier, [range])
  const unshown = content ? stream.unshown : withRange(stream.unshown, { ...range, tag: 0 })
  putStream(deps, transaction, key, {
    ...stream,
    highest: Math.max(stream.highest, range.last),
    received: understated(withRange(stream.received, range, previousTag), storedRangesMax),
    unshown: overstated(unshown, reportedRangesMax),
    ...((isWithheld || stream.withheld) && { withheld: withheld.slice(-storedRangesMax) }),
  })
  if (content)
    putJournalRow(transaction, key, stream, {
      number: range.last,
      tag: range.tag,
      previousTag,
      content,
      atMs,
    })
}

/**
 * Records that a device has reached a position, and schedules requests if that opens a gap.
 * @param isArriving Whether the content of this position is the one that is being handled.
 */
export function recordHead(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  author: Author,
  { number, first }: StreamPosition,
  isArriving: boolean,
): void {
  const row = streamsRowOf(transaction, key)
  const stream = streamOf(row, author)
  if (number <= stream.highest && stream.expectedFrom !== undefined) return
  const isAllExpected = (): boolean =>
    isNewAndAllForUs(row, author) || mayFirstHideContents(deps, transaction, row, author)
  const highest = Math.max(stream.highest, number)
  putStream(deps, transaction, key, {
    ...stream,
    highest,
    expectedFrom: stream.expectedFrom ?? (isAllExpected() ? 1 : first),
  })
  if (isArriving && author.name === deps.name) scheduleStrandedCheck(deps, transaction, key, author)
  if (number <= stream.highest + (isArriving ? 1 : 0)) return
  for (const name of new Set([deps.name, author.name]))
    scheduleRequest(deps, transaction, key, name)
}

/** Schedules or postpones the check of `../sync/stranded-contents.ts`, after another of our devices has written. */
export function scheduleStrandedCheck(
  { clock }: MessengerDeps,
  transaction: Transaction,
  key: string,
  { deviceKey }: Author,
): void {
  const {
    strandedCheckAtMs,
    checkedDevices = [],
    laggingDevices = [],
  } = streamsRowOf(transaction, key)
  const isOpen = strandedCheckAtMs !== undefined || laggingDevices.length > 0
  const others = checkedDevices.filter((one) => isOpen && !equalBytes(one, deviceKey))
  updateStreamsRow(transaction, key, {
    strandedCheckAtMs: clock.nowMs() + strandedCheckMs,
    checkedDevices: [...others, deviceKey],
  })
}

/** Whether we have nothing from a device yet, and it has not joined before us. All that it has written is then for us. */
function isNewAndAllForUs(row: StreamsRow, author: Author): boolean {
  return (
    streamOf(row, author).highest === 0 &&
    findByDevice(row.readers, author.deviceKey)?.joinedEpoch !== undefined
  )
}

/**
 * Whether contents below the `first` of a position may have been meant for us, as a founding member or during our absence.
 * That number moves with each device that joins.
 */
function mayFirstHideContents(
  deps: MessengerDeps,
  reading: RowReader,
  row: StreamsRow,
  author: Author,
): boolean {
  const { kind, joinedEpoch } = reading.find('conversations', row.key) ?? {}
  if (joinedEpoch !== 1 && !hasJustReturned(deps, row)) return false
  // A direct conversation may have begun in a group whose Welcome has expired, and in which we have seen nobody join.
  const wasAbsent = reading.list('homeNodes').some(({ returnedAtMs }) => returnedAtMs)
  if (kind === 'pair' && joinedEpoch === 1 && wasAbsent) return true
  return row.readers.some((one) => one.name !== author.name && one.joinedEpoch !== undefined)
}

/**
 * Expects the start of a stream that we first see in another device's answer. That device may have joined later than we have.
 * @param before The streams before that answer.
 */
export function expectStartOfStream(
  deps: MessengerDeps,
  transaction: Transaction,
  before: StreamsRow,
  { name, device: deviceKey }: StreamPart,
): void {
  const stream = streamOf(streamsRowOf(transaction, before.key), { name, deviceKey })
  if (stream.highest === 0 || !isNewAndAllForUs(before, { name, deviceKey })) return
  putStream(deps, transaction, before.key, { ...stream, expectedFrom: 1 })
  if (hasGap(stream)) scheduleRequest(deps, transaction, before.key, name)
}

/**
 * Expects the numbers between the contents that another device than their author has passed on. That device lacks them too.
 * @param noted What that device has, if it shows a note for the stream. A gap just before the contents then counts as well.
 */
export function expectNumbersBetween(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { name, device: deviceKey, entries }: StreamPart,
  noted?: readonly NumberRange[],
): void {
  const stream = streamOf(streamsRowOf(transaction, key), { name, deviceKey })
  const start = entries.find(({ content }) => content)?.first
  const isAfterGap = start !== undefined && start > 1 && noted?.some(({ first }) => first === start)
  const expectedFrom = isAfterGap ? start - 1 : start
  if (stream.expectedFrom === undefined && expectedFrom && hasGap(stream, expectedFrom))
    putStream(deps, transaction, key, { ...stream, expectedFrom })
}

/** Turns the withheld messages of a name into a gap once they are wanted, so that the chat has a note until all have come. */
export function expectWithheldMessages(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
): void {
  const { streams, note } = streamsRowOf(transaction, key)
  for (const stream of streams) {
    if (stream.name !== name || !stream.withheld?.length) continue
    const opened = { ...stream, received: withoutRanges(stream.received, stream.withheld) }
    putStream(deps, transaction, key, opened)
    scheduleRequest(deps, transaction, key, name)
    if (note === undefined && hasExpectedGap(opened))
      updateStreamsRow(transaction, key, { noteDueAtMs: deps.clock.nowMs() + gapNoteDelayMs })
  }
}

/** Stops expecting the withheld messages of a request that the user has dismissed. */
export function forgetWithheldMessages(transaction: Transaction, key: string): void {
  const { streams } = streamsRowOf(transaction, key)
  if (streams.some(({ withheld }) => withheld))
    updateStreamsRow(transaction, key, {
      streams: streams.map(({ withheld: _, ...stream }) => stream),
    })
}
