/**
 * Tracks when devices lost the right to send. MLS keeps the keys of recent epochs for late messages, so a removed device can
 * still produce messages that decrypt. Its messages are judged by the time at which they reached our mailbox, which the sender
 * cannot choose.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { removalRecordLifetimeMs } from '../runtime/timings.js'
import { earlierRemovals, type RemovalDoubts, removedDevices } from '../store/group-records.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { hasKey, memberDevicesOf, memberNamesOf } from './group-states.js'
import {
  hasUncommittedRemoval,
  isMemberWithoutDevice,
  possibleMembersWithoutDevice,
  recipientNamesWithOwn,
} from './membership.js'
import { unseenSequence } from './pending-changes.js'

type Device = Pick<Member, 'deviceKey'>

const longAgo = Number.NEGATIVE_INFINITY

const idOf = ({ deviceKey }: Device): string => bytesToHex(deviceKey)

/** Records that devices were removed from a group, or have left it. An earlier record of the same device stays. */
export function recordRemovedDevices(
  transaction: Transaction,
  group: string,
  devices: readonly Pick<Member, 'name' | 'deviceKey'>[],
  atMs: number,
  doubts: RemovalDoubts = {},
): void {
  for (const device of devices) {
    const earlier = removedDevices.find(transaction, group, idOf(device))
    removedDevices.put(
      transaction,
      group,
      { ...earlier, name: device.name, atMs: Math.min(atMs, earlier?.atMs ?? atMs), ...doubts },
      idOf(device),
    )
  }
}

/** Dates a name's removal by its announcement, after the commit has overtaken that through another mailbox. */
export function backdateRemoval(
  { timings }: MessengerDeps,
  transaction: Transaction,
  group: string,
  name: string,
  announcedAtMs: number,
): void {
  for (const { id } of removedDevices.list(transaction).filter((one) => one.group === group)) {
    const record = removedDevices.find(transaction, group, id)
    // A much later commit may end another membership of that name.
    if (record?.name === name && record.atMs - announcedAtMs < 2 * timings.removalTakeoverMs)
      removedDevices.put(
        transaction,
        group,
        { ...record, atMs: Math.min(record.atMs, announcedAtMs), isUnexplained: false },
        id,
      )
  }
}

/** Whether a name has left the group, and no commit has removed its devices yet. That can take weeks if no admin is online. */
export function hasLeftWithoutCommit(reading: RowReader, group: GroupRow, name: string): boolean {
  const leaves = group.members.filter((leaf) => leaf.name === name)
  return (
    leaves.length > 0 && leaves.every((leaf) => removedDevices.find(reading, group.key, idOf(leaf)))
  )
}

/** Returns the names that have left a group with admins, and wait for an admin's commit. */
export function departedNamesOf(reading: RowReader, group: GroupRow): string[] {
  if (group.roles === undefined) return []
  return memberNamesOf(group).filter((name) => hasLeftWithoutCommit(reading, group, name))
}

/** Returns the sorted names that get the user's messages in a group, including our own. Names that have left get none. */
export function readerNamesOf(reading: RowReader, group: GroupRow): string[] {
  return recipientNamesWithOwn(group).filter((name) => !hasLeftWithoutCommit(reading, group, name))
}

/**
 * Records the devices that a commit removed, clears the records of those that it added, and deletes expired records.
 * @param origin The group that the commit was made for. A removal that it has undone never counted.
 */
export function updateRemovalsAfterCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  after: GroupRow,
  origin: GroupRow,
): void {
  const nowMs = deps.timeMs()
  const missingFrom = ({ members }: GroupRow) => {
    const keys = members.map(({ deviceKey }) => deviceKey)
    return ({ deviceKey }: Device): boolean => !hasKey(keys, deviceKey)
  }
  const current = new Set(after.members.map(idOf))
  // A device that this commit removes may have left long ago, and must keep that time.
  const kept = new Set([...current, ...before.members.map(idOf)])
  for (const { group, id, atMs } of removedDevices.list(transaction)) {
    const isExpired = nowMs - atMs > removalRecordLifetimeMs && !kept.has(id)
    if (isExpired && group === after.key)
      for (const records of [removedDevices, earlierRemovals])
        records.remove(transaction, group, id)
  }
  for (const removed of before.members.filter(missingFrom(after))) {
    const announcedMs = before.removals?.find(({ name }) => name === removed.name)?.atMs
    recordRemovedDevices(transaction, after.key, [removed], announcedMs ?? nowMs)
  }
  for (const added of after.members.filter(missingFrom(before))) {
    const { atMs } = removedDevices.find(transaction, after.key, idOf(added)) ?? {}
    const wasOut = ![...memberNamesOf(origin), ...possibleMembersWithoutDevice(before)].includes(
      added.name,
    )
    if (atMs !== undefined && wasOut)
      earlierRemovals.put(transaction, after.key, { atMs, rejoinedEpoch: after.epoch }, idOf(added))
    removedDevices.remove(transaction, after.key, idOf(added))
    // A commit that has crossed a leave note does not bring the name back.
    const sibling = before.members.find(
      (leaf) => leaf.name === added.name && current.has(idOf(leaf)),
    )
    const departure = sibling && removedDevices.find(transaction, after.key, idOf(sibling))
    if (departure && hasLeftWithoutCommit(transaction, before, added.name))
      recordRemovedDevices(transaction, after.key, [added], departure.atMs)
  }
}

/**
 * Clears the removal records of a group's members after a Welcome has replaced a stale state. They may have been
 * removed and added again meanwhile.
 */
export function clearRemovalsOfMembers(
  transaction: Transaction,
  { key, members }: Pick<GroupRow, 'key' | 'members'>,
): void {
  for (const member of members) {
    removedDevices.remove(transaction, key, idOf(member))
  }
}

/** Returns the field of a contact that says when its devices were unlisted, after a registration that lists `devices`. */
export function unlistedTimesFieldAfter(
  before: ContactRow,
  devices: readonly Uint8Array[],
  atMs: number,
): Pick<ContactRow, 'unlistedAtMs'> {
  const listed = devices.map(bytesToHex)
  const earlier = Object.entries(before.unlistedAtMs ?? {}).filter(
    ([, ms]) => atMs - ms <= removalRecordLifetimeMs,
  )
  const all = [...earlier, ...before.devices.map((key) => [bytesToHex(key), atMs] as const)]
  const unlisted = all.filter(([device]) => !listed.includes(device))
  if (unlisted.length === 0 && before.unlistedAtMs === undefined) return {}
  return { unlistedAtMs: Object.fromEntries(unlisted) }
}

/**
 * Returns the field of a contact that lists the devices which were lost at an unknown time. That is so if the owner key was
 * replaced, as `devices lost` does, and we have missed a registration: only the time of the newest one is known.
 */
export function withLostEarlier(
  before: ContactRow,
  after: Pick<ContactRow, 'ownerKey' | 'sequence' | 'devices'>,
): Pick<ContactRow, 'lostEarlier'> {
  const hasMissed =
    after.sequence > before.sequence + 1 && !equalBytes(after.ownerKey, before.ownerKey)
  const known = (before.lostEarlier ?? []).filter((key) => before.unlistedAtMs?.[bytesToHex(key)])
  const lostEarlier = [...known, ...(hasMissed ? before.devices : [])].filter(
    (key) => !hasKey(after.devices, key),
  )
  return lostEarlier.length > 0 || before.lostEarlier ? { lostEarlier } : {}
}

/**
 * Returns the time at which the name's registration stopped listing the device, if it has.
 * @throws LookupNeeded
 */
export function unlistedAtMs(
  deps: MessengerDeps,
  reading: RowReader,
  { name, deviceKey }: Pick<Member, 'name' | 'deviceKey'>,
): number | undefined {
  const contact = reading.find('contacts', name)
  if (contact === undefined || contact.sequence === unseenSequence) return undefined
  if (hasKey(contact.devices, deviceKey)) {
    // A retired name may have been registered again with the same device.
    if (contact.retiredAtMs !== undefined) deps.nameCache.requireRecentLookup(name)
    return contact.retiredAtMs
  }
  const atMs = contact.unlistedAtMs?.[bytesToHex(deviceKey)]
  if (atMs !== undefined) return atMs
  // The device may be newer than the registration that we have.
  return deps.nameCache.isDeviceListed(name, deviceKey) ? undefined : longAgo
}

/** Returns the time at which the device left the group or was removed, if it was. */
export function removedAtMs(
  reading: RowReader,
  group: GroupRow,
  sender: Pick<Member, 'name' | 'deviceKey'>,
): number | undefined {
  const recordedMs = removedDevices.find(reading, group.key, idOf(sender))?.atMs
  const announcedMs = group.removals?.find(({ name }) => name === sender.name)?.atMs
  // The earlier time counts, or a removed member could postpone it by saying that it has left.
  const knownMs = [recordedMs, announcedMs].filter((ms) => ms !== undefined)
  if (knownMs.length > 0) return Math.min(...knownMs)
  if (!hasKey(memberDevicesOf(group, sender.name), sender.deviceKey)) return longAgo
  return removedInSuccessorAtMs(reading, group, sender)
}

/** Returns when a device's name was removed from a successor. A recreated group is still read, but later removals are made there only. */
export function removedInSuccessorAtMs(
  reading: RowReader,
  group: GroupRow,
  sender: Pick<Member, 'name' | 'deviceKey'>,
): number | undefined {
  const visited = new Set<string>()
  let key = reading.find('conversations', group.conversation)?.successor
  while (key !== undefined && !visited.has(key)) {
    visited.add(key)
    const successor = reading.find('conversations', key)
    const next = reading.find('groups', key)
    const isOut =
      next === undefined ||
      (memberDevicesOf(next, sender.name).length === 0 && !isMemberWithoutDevice(next, sender.name))
    if (isOut && successor?.formerMembers?.includes(sender.name)) {
      return removedDevices.find(reading, key, idOf(sender))?.atMs ?? longAgo
    }
    key = successor?.successor
  }
  return undefined
}

/** Returns when the membership ended in which a device has written, if its name was invited again after that epoch. */
export function earlierRemovalAtMs(
  reading: RowReader,
  { key }: GroupRow,
  sender: Device,
  epoch: number,
): number | undefined {
  const record = earlierRemovals.find(reading, key, idOf(sender))
  return record && epoch < record.rejoinedEpoch ? record.atMs : undefined
}

/** Whether a message for a name can still be delivered in a group, now or when the name has a device there again. */
export function isDeliverableTo(reading: RowReader, group: GroupRow, name: string): boolean {
  const isReader =
    memberDevicesOf(group, name).length > 0 &&
    !hasUncommittedRemoval(group, name) &&
    !hasLeftWithoutCommit(reading, group, name)
  return isReader || possibleMembersWithoutDevice(group).includes(name)
}

/** Whether a device was lost at an unknown time, so that even its early messages may be a thief's. */
export function mayBeLost(reading: RowReader, { name, deviceKey }: Member): boolean {
  return hasKey(reading.find('contacts', name)?.lostEarlier ?? [], deviceKey)
}

/** Returns the doubts about a device's removal. One from the log may precede every message in our mailbox. */
export function removalDoubtsOf(
  reading: RowReader,
  { key }: GroupRow,
  device: Device,
): RemovalDoubts {
  return removedDevices.find(reading, key, idOf(device)) ?? {}
}
