/** Schedules gap requests. `../sync/outgoing-sync.ts` sends them. */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { dayMs } from '../../../proto/basics/days.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import type { Member } from '../mls/group.js'
import { probeRepeatsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import {
  forkCheckIntervalMs,
  longestDelayMs,
  probeIntervalMs,
  randomDelayMs,
  reorderingMs,
} from '../runtime/timings.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { PendingRequest, StreamsRow } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { streamsRowOf, supportingDevicesOf, updateStreamsRow } from './streams.js'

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
  const earlier = requests.length > 0 ? absence : undefined
  // A gap that is found just after a return belongs to the same absence.
  const isSeparate = earlier === undefined || sinceMs > earlier.untilMs + dayMs
  updateStreamsRow(transaction, key, {
    absence: {
      sinceMs: Math.min(sinceMs, earlier?.sinceMs ?? sinceMs),
      latestSinceMs: Math.min(
        sinceMs,
        isSeparate ? sinceMs : (earlier.latestSinceMs ?? earlier.sinceMs),
      ),
      untilMs: deps.timeMs(),
    },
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

/** Whether a device of a name may have written a message that we could not decrypt, and has not answered since. */
export function hasUnansweredProbe(row: StreamsRow, name: string): boolean {
  return supportingDevicesOf(row, name).some((device) =>
    row.unreadable?.devices.some((one) => equalBytes(one, device)),
  )
}
