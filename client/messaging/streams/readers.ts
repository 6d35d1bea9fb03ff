/** Tracks since when each device of a conversation reads it. That limits what the device can request. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { streamsMax } from '../content/content-extensions.js'
import {
  groupForSendingReceipts,
  groupForSyncing,
  hasKey,
  isUnlistedByContact,
  peekMlsState,
} from '../membership/group-states.js'
import { isUnvouchedAdmin } from '../membership/relayed-settings.js'
import { departedNamesOf } from '../membership/removed-senders.js'
import type { Member, MlsGroupHandle } from '../mls/group.js'
import { supportsStreams } from '../mls/leaf-capabilities.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Reader } from '../store/rows/stream-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { scheduleRequest } from './gap-requests.js'
import {
  findByDevice,
  ownStreamOf,
  streamsRowOf,
  supportingDevicesOf,
  updateStreamsRow,
} from './streams.js'
import { recordUnheardDevices } from './unheard-devices.js'

/**
 * Makes the readers match the devices of the group in which the conversation is written. A further device of a member gets
 * an answer without asking, because members learn of it late, and have not encrypted their latest messages for it. So does
 * any new device of a direct conversation with a lifetime, which may join by a new MLS group instead of a commit, and
 * any device that joins between a leave note and its commit, or that might take our word for settings that we do not know.
 */
export function updateReaders(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  state: MlsGroupHandle,
): void {
  if (groupForSyncing(transaction, group.conversation)?.key !== group.key) return
  const row = streamsRowOf(transaction, group.conversation)
  const leaves = group.members.filter(({ leafIndex }) => leafIndex !== group.ownLeaf)
  const { recoveringNames: recovering = [] } = row
  const readers = leaves.map(({ name, deviceKey: device, leafIndex }): Reader => {
    const isSupported = supportsStreams(state, leafIndex)
    const known = findByDevice(row.readers, device)
    if (known?.name === name && known.isSupported === isSupported) return known
    const contact = transaction.find('contacts', name)
    const wasMember =
      name === deps.name ||
      recovering.includes(name) ||
      row.readers.some((reader) => reader.name === name)
    const isFurther =
      !known && isSupported && wasMember && contact && hasKey(contact.devices, device)
    const listed = isFurther && { listedAtMs: listedSinceMs(contact, device) }
    const isFounding = group.epoch === 1 && !row.key.startsWith('@')
    const joined = !known && (row.readers.length > 0 || isFounding) && { joinedEpoch: group.epoch }
    const fromIndex = findByDevice(row.formerReaders ?? [], device)?.fromIndex ?? row.nextIndex
    return {
      name,
      device,
      isSupported,
      fromIndex,
      settledAtMs: deps.timeMs(),
      ...listed,
      ...joined,
    }
  })
  // A name that has lost all its devices here continues in a new MLS group. What its new devices get depends on the former ones.
  if (groupForSendingReceipts(transaction, row.key) === undefined)
    readers.push(
      ...row.readers.filter(
        ({ name, device }) => name !== deps.name && !findByDevice(readers, device),
      ),
    )
  const added = readers.filter((reader) => !row.readers.includes(reader))
  if (added.length === 0 && readers.length === row.readers.length) return
  const unknownNames = namesUnknownSinceRestore(transaction, added)
  const { kind, lifetime } = transaction.find('conversations', row.key) ?? {}
  const hasNotice =
    departedNamesOf(transaction, group).length > 0 || isUnvouchedAdmin(deps, transaction, group)
  const further = added.filter(
    ({ listedAtMs }) =>
      ((listedAtMs !== undefined || hasNotice) && row.readers.length > 0) ||
      (kind === 'pair' && lifetime),
  )
  const staying = new Set(readers.map(({ device }) => bytesToHex(device)))
  const streams = row.streams.map(({ acknowledged = {}, ...stream }) => ({
    ...stream,
    acknowledged: Object.fromEntries(
      Object.entries(acknowledged).filter(([device]) => staying.has(device)),
    ),
  }))
  const unlisted = row.readers
    .filter(({ name, device }) => isUnlistedByContact(transaction, name, device))
    .map(({ name }) => name)
  const recoveringNames = [...new Set([...recovering, ...unlisted])]
    .filter((name) => !readers.some((reader) => reader.name === name))
    .slice(-streamsMax)
  updateStreamsRow(transaction, row.key, {
    recoveringNames,
    streams,
    readers,
    formerReaders: undefined,
    ...(row.readers.length === 0 && { joinedAtMs: deps.timeMs() }),
    // Our own new device gets its answer before a note would be due.
    ...(added.some(({ name }) => name !== deps.name) && {
      first: ownStreamOf(deps, row).highest + 1,
    }),
  })
  const gone = row.readers.filter((reader) => !readers.includes(reader))
  recordUnheardDevices(deps, transaction, row.key, gone)
  scheduleUnaskedAnswers(
    deps,
    transaction,
    row.key,
    further.map(({ device }) => device),
  )
  for (const name of unknownNames)
    scheduleRequest(deps, transaction, row.key, name, { isProbe: true })
}

/** Schedules an unasked answer, which has the user's settings, for each of our other devices in a conversation. */
export function scheduleOwnSnapshots(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  const devices = supportingDevicesOf(streamsRowOf(transaction, key), deps.name)
  scheduleUnaskedAnswers(deps, transaction, key, devices)
}

export function scheduleUnaskedAnswers(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  devices: readonly Uint8Array[],
): void {
  const row = streamsRowOf(transaction, key)
  const added = devices
    .filter((device) => !findByDevice(row.answers, device))
    .map((device) => ({ device, dueAtMs: deps.clock.nowMs() }))
  if (added.length > 0) updateStreamsRow(transaction, key, { answers: [...row.answers, ...added] })
}

/** Returns the names that a restored device meets for the first time. Their answers reveal any chat that the restore has erased. */
function namesUnknownSinceRestore(reading: RowReader, added: readonly Reader[]): Set<string> {
  if (!reading.list('homeNodes').some(({ resyncedAtMs }) => resyncedAtMs)) return new Set()
  const names = new Set(added.map(({ name }) => name))
  for (const { key, readers } of reading.list('streams')) {
    if (reading.find('conversations', key)?.standing !== 'open') continue
    for (const { name } of readers) names.delete(name)
  }
  return names
}

/** Returns since when a name may have listed one of its devices. */
export function listedSinceMs(contact: ContactRow, device: Uint8Array): number {
  return contact.earliestListingMs?.[bytesToHex(device)] ?? contact.devicesSinceMs ?? 0
}

/** Updates the readers from the stored state of a group. */
export async function refreshReaders(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  updateReaders(deps, transaction, group, await peekMlsState(deps, transaction, group.key))
}

/** Whether a device has been removed and added again since it wrote in an epoch. */
export function hasRejoinedSince(
  reading: RowReader,
  { conversation }: GroupRow,
  { deviceKey }: Member,
  epoch: number,
): boolean {
  return (
    epoch < (findByDevice(streamsRowOf(reading, conversation).readers, deviceKey)?.joinedEpoch ?? 0)
  )
}

/** Records that a name has left or was removed. If it is invited again, it must not request the time in between. */
export function endRecovery(transaction: Transaction, key: string, name: string): void {
  const { recoveringNames: names = [] } = streamsRowOf(transaction, key)
  if (names.includes(name))
    updateStreamsRow(transaction, key, { recoveringNames: names.filter((one) => one !== name) })
}

/** Records that a device has stated its last number, which covers all that it has written in earlier epochs. */
export function recordReportedEpoch(
  transaction: Transaction,
  key: string,
  { deviceKey }: Member,
  reportedEpoch: number,
): void {
  const { readers } = streamsRowOf(transaction, key)
  const reader = findByDevice(readers, deviceKey)
  // A direct conversation has several MLS groups, whose epochs cannot be compared.
  if (key.startsWith('@') || !reader || reportedEpoch <= (reader.reportedEpoch ?? 0)) return
  updateStreamsRow(transaction, key, {
    readers: readers.map((one) => (one === reader ? { ...one, reportedEpoch } : one)),
  })
}
