/** Records the numbers that arrive, notices gaps, and schedules the requests for them. */

import { equalBytes } from '../../../proto/basics/bytes.js'
import type { Content } from '../content/content.js'
import type { NumberRange, StreamPosition } from '../content/content-extensions.js'
import { reportedRangesMax } from '../content/content-extensions.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import type { Member } from '../mls/group.js'
import { probeRepeatsMax, storedRangesMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import {
  forkCheckIntervalMs,
  gapNoteDelayMs,
  longestDelayMs,
  probeIntervalMs,
  randomDelayMs,
  reorderingMs,
} from '../runtime/timings.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { PendingRequest, Stream, StreamsRow } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { putJournalRow } from './journal.js'
import {
  containsRange,
  missingRanges,
  overstated,
  understated,
  withoutRanges,
  withRange,
} from './number-ranges.js'
import {
  findByDevice,
  putStream,
  streamOf,
  streamsRowOf,
  supportingDevicesOf,
  updateStreamsRow,
} from './streams.js'

type Author = Pick<Member, 'name' | 'deviceKey'>

export interface Arrival {
  readonly range: NumberRange
  readonly previousTag: number
  /** The content, if this device has accepted it. */
  readonly content: Content | undefined
  /** True if a message or its update was held back. */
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
  // A device that has not joined before us has written everything for us.
  const hasSeenJoin =
    stream.highest === 0 && findByDevice(row.readers, author.deviceKey)?.joinedEpoch !== undefined
  // `first` moves with each member who joins, so it may hide what the author has written to us during our absence.
  const mayBeMoved =
    row.absence !== undefined &&
    deps.timeMs() - row.absence.untilMs < deps.timings.awayMs &&
    row.readers.some(({ name, joinedEpoch }) => name !== author.name && joinedEpoch !== undefined)
  if (number <= stream.highest && stream.expectedFrom !== undefined) return
  const highest = Math.max(stream.highest, number)
  putStream(deps, transaction, key, {
    ...stream,
    highest,
    expectedFrom: stream.expectedFrom ?? (hasSeenJoin || mayBeMoved ? 1 : first),
  })
  if (number <= stream.highest + (isArriving ? 1 : 0)) return
  for (const name of new Set([deps.name, author.name]))
    scheduleRequest(deps, transaction, key, name)
}

export function hasGap({ received, highest }: Stream, from = 1): boolean {
  return missingRanges(received, from, highest).length > 0
}

/** Whether numbers are missing that were certainly meant for this device. */
export function hasExpectedGap(stream: Stream): boolean {
  return stream.expectedFrom !== undefined && hasGap(stream, stream.expectedFrom)
}

/** Whether a device of a name may have written a message that we could not decrypt, and has not answered since. */
export function hasUnansweredProbe(row: StreamsRow, name: string): boolean {
  return supportingDevicesOf(row, name).some((device) =>
    row.unreadable?.devices.some((one) => equalBytes(one, device)),
  )
}

/** Returns the delay of a request or an answer. One to another name waits like a receipt, and for the same reason. */
export function syncDelayMs({ name: own, timings, random }: MessengerDeps, name: string): number {
  return name === own ? 0 : randomDelayMs(timings.receiptDelayMs, random)
}

/** Schedules a request to the devices of a name. It first waits for envelopes that others have overtaken. */
export function scheduleRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
  flags: Pick<PendingRequest, 'isProbe' | 'isKeyReused'> = {},
  { notBeforeMs = 0, waitMs = reorderingMs } = {},
): void {
  const row = streamsRowOf(transaction, key)
  if (supportingDevicesOf(row, name).length === 0) return
  const before = row.requests.find((request) => request.name === name)
  const earliestMs = Math.max(notBeforeMs, deps.clock.nowMs() + waitMs)
  const isSoon =
    before?.attempts === 0 &&
    before.dueAtMs <= earliestMs + longestDelayMs(deps.timings.receiptDelayMs)
  const dueAtMs = isSoon ? before.dueAtMs : earliestMs + syncDelayMs(deps, name)
  const others = row.requests.filter((request) => request !== before)
  updateStreamsRow(transaction, key, {
    requests: [...others, { ...before, ...flags, name, dueAtMs, attempts: 0 }],
  })
}

/** Repeats a request soon whose first repeat has got no answer either. It keeps its count, and one that has ended is sent once. */
export function hastenRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
): void {
  const { requests } = streamsRowOf(transaction, key)
  const before = requests.find((request) => request.name === name)
  if (before && before.attempts <= 1) return
  // After the last repeat, two devices with lasting gaps could otherwise make each other ask for ever.
  if (!before && !hasUnansweredProbe(streamsRowOf(transaction, key), name)) return
  const dueAtMs = Math.min(
    before?.dueAtMs ?? Infinity,
    deps.clock.nowMs() + reorderingMs + syncDelayMs(deps, name),
  )
  const request = { name, attempts: probeRepeatsMax - 1, ...before, dueAtMs, isHastened: true }
  updateStreamsRow(transaction, key, {
    requests: [...requests.filter((one) => one !== before), request],
  })
}

/** Asks all members, because this device may have missed the last contents of any stream, which no number reveals. */
export function probeAllMembers(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  notBeforeMs = 0,
): void {
  for (const name of new Set(streamsRowOf(transaction, key).readers.map((reader) => reader.name)))
    scheduleRequest(deps, transaction, key, name, { isProbe: true }, { notBeforeMs })
}

/** Asks all members after a sign of loss that another member can forge. So the rate of such requests is limited. */
export function probeAfterSignOfLoss(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  const nowMs = deps.clock.nowMs()
  const { probedAtMs: lastMs = 0, probedEarlierAtMs = 0 } = streamsRowOf(transaction, key)
  const isScheduled = lastMs + reorderingMs > nowMs && lastMs <= nowMs + probeIntervalMs
  // A fork can swallow the first round, so one more may follow sooner.
  const isRare = lastMs - probedEarlierAtMs > 4 * probeIntervalMs
  const probedAtMs = isScheduled
    ? lastMs
    : Math.max(nowMs, Math.min(lastMs, nowMs) + (isRare ? forkCheckIntervalMs : probeIntervalMs))
  if (!isScheduled) updateStreamsRow(transaction, key, { probedAtMs, probedEarlierAtMs: lastMs })
  probeAllMembers(deps, transaction, key, probedAtMs)
}

/** Asks in every conversation for the contents whose envelopes have expired since `sinceMs`. */
export function probeAfterAbsence(
  deps: MessengerDeps,
  transaction: Transaction,
  sinceMs: number,
): void {
  for (const { key } of transaction.list('streams'))
    probeConversationAfterAbsence(deps, transaction, key, sinceMs)
}

export function probeConversationAfterAbsence(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  sinceMs: number,
): void {
  const { requests, absence } = streamsRowOf(transaction, key)
  const earlierMs = requests.length > 0 && absence ? absence.sinceMs : sinceMs
  updateStreamsRow(transaction, key, {
    absence: { sinceMs: Math.min(sinceMs, earlierMs), untilMs: deps.timeMs() },
  })
  probeAllMembers(deps, transaction, key)
}

/** Tells the devices that a commit has added again how far our stream is, because they may have lost all of it. */
export function probeRejoinedDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
): void {
  for (const { name, deviceKey } of added) {
    if (hasKey(memberDevicesOf(before, name), deviceKey))
      scheduleRequest(deps, transaction, before.conversation, name, { isProbe: true })
  }
}

/**
 * Turns the withheld messages between the shown ones of an accepted request into a gap, which gets a note. Home nodes are read in
 * any order, so a request need not hold the first messages.
 */
export function expectWithheldMessages(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  const { streams, note } = streamsRowOf(transaction, key)
  for (const stream of streams) {
    const lastShown = withoutRanges(stream.received, stream.unshown).at(-1)?.last ?? 0
    const holes = (stream.withheld ?? []).filter(({ last }) => last < lastShown)
    if (holes.length === 0) continue
    putStream(deps, transaction, key, {
      ...stream,
      received: withoutRanges(stream.received, holes),
    })
    scheduleRequest(deps, transaction, key, stream.name)
    if (note === undefined)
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
