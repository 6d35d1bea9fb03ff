/**
 * A device can be closed after its own copy has left, but before a recipient's mailbox has accepted the message. No number reveals
 * that message to the recipient. So the user's other devices ask such names for a report, and supply what it lacks.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { StreamProgress } from '../content/content-extensions.js'
import { hasKey } from '../membership/group-states.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { Stream, StreamsRow } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { scheduleRequest } from '../streams/gap-requests.js'
import { containsRange } from '../streams/number-ranges.js'
import {
  findByDevice,
  streamsRowOf,
  supportingDevicesOf,
  updateStreamsRow,
} from '../streams/streams.js'

function checkedStreamsOf({ streams, checkedDevices = [] }: StreamsRow): Stream[] {
  return streams.filter(({ device }) => hasKey(checkedDevices, device))
}

/** Records what a name has of our other devices and we lack so far. Own copies are delayed, so receipts often overtake them. */
export function recordEarlyReport(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
  reported: readonly StreamProgress[],
): void {
  if (name === deps.name) return
  const row = streamsRowOf(transaction, key)
  const { earlyReports = [] } = row
  const early = supportingDevicesOf(row, deps.name).flatMap((device) => {
    const last = findByDevice(reported, device)?.received.at(-1)?.last ?? 0
    return last > (findByDevice(row.streams, device)?.highest ?? 0) ? [{ name, device, last }] : []
  })
  if (early.length === 0) return
  const kept = earlyReports.filter((one) => one.name !== name || !findByDevice(early, one.device))
  updateStreamsRow(transaction, key, { earlyReports: [...kept, ...early] })
}

/** Asks the names that have not acknowledged the last content of another of our devices. */
export function askAboutStrandedContents(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  const row = streamsRowOf(transaction, key)
  // A name with an older client gets contents without numbers, and so never acknowledges any.
  const olderNames = row.readers.flatMap(({ name, isSupported }) => (isSupported ? [] : name))
  const readers = row.readers.filter(({ name }) => name !== deps.name && !olderNames.includes(name))
  const streams = checkedStreamsOf(row)
  const hasAcknowledged = (name: string, { acknowledged = {}, device, highest }: Stream): boolean =>
    readers.some(
      (one) => one.name === name && (acknowledged[bytesToHex(one.device)] ?? 0) >= highest,
    ) ||
    (row.earlyReports ?? []).some(
      (one) => one.name === name && equalBytes(one.device, device) && one.last >= highest,
    )
  const laggingNames = [...new Set(readers.map(({ name }) => name))].filter(
    (name) => !streams.every((stream) => hasAcknowledged(name, stream)),
  )
  const earlyReports = (row.earlyReports ?? []).filter(
    ({ name, device }) =>
      readers.some((one) => one.name === name) && findByDevice(row.readers, device),
  )
  // Each device needs its own answer, also one that is still away when another of its name has acknowledged the content.
  const laggingDevices = readers
    .filter(
      ({ name, device }) => laggingNames.includes(name) || hasKey(row.laggingDevices ?? [], device),
    )
    .map(({ device }) => device)
  updateStreamsRow(transaction, key, { strandedCheckAtMs: undefined, laggingDevices, earlyReports })
  for (const name of laggingNames) scheduleRequest(deps, transaction, key, name, { isProbe: true })
}

/**
 * Returns whether the report of a device that we have asked lacks the last content of another of our devices. Only its first report
 * counts, because the answer has a report too, and two devices could otherwise answer each other for ever.
 */
export function reportsStrandedContents(
  transaction: Transaction,
  key: string,
  reporter: Uint8Array,
  reported: readonly StreamProgress[],
): boolean {
  const row = streamsRowOf(transaction, key)
  const { laggingDevices = [] } = row
  if (!hasKey(laggingDevices, reporter)) return false
  updateStreamsRow(transaction, key, {
    laggingDevices: laggingDevices.filter((one) => !equalBytes(one, reporter)),
  })
  return checkedStreamsOf(row).some(({ device, highest }) => {
    const { received = [] } = findByDevice(reported, device) ?? {}
    return !containsRange(received, { first: highest, last: highest })
  })
}
