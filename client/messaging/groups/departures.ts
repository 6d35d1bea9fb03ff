/**
 * Handles names that lose their last device in a commit. After `recover`, members remove the old devices of a name
 * before they trust its new one. That does not remove the person, who is added again once a member accepts the new key.
 *
 * A receiver cannot infer this from the registration alone: a person who was really removed could replace their devices
 * before a slow member reads the commit. So the committer marks the leaves that it removes only because they are no
 * longer listed.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { groupDevicesMax } from '../../../proto/limits.js'
import { addSystemMessage } from '../conversations/history.js'
import { hasKey, memberDevicesOf, memberNamesOf } from '../membership/group-states.js'
import {
  commitEndOfMembership,
  isKeptByCommits,
  updateKeptNames,
} from '../membership/kept-names.js'
import { possibleMembersWithoutDevice, stopAwaiting } from '../membership/membership.js'
import {
  dropPendingChanges,
  isRemovalQueued,
  joinedUnreplacedGroups,
  ownTurnIndex,
  pendingChangeRowKey,
  queueGroupChange,
  syncGroupsWithRegistration,
  unseenSequence,
} from '../membership/pending-changes.js'
import { hasPermission } from '../membership/permissions.js'
import { removedAtMs } from '../membership/removed-senders.js'
import type { Member } from '../mls/group.js'
import { supportsAnnouncedRemovals } from '../mls/leaf-capabilities.js'
import type { ReceiveResult } from '../mls/messages.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { unprovenDepartures } from '../store/group-records.js'
import type { GroupRow, LeafRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { findByDevice, streamsRowOf } from '../streams/streams.js'
import { canMove } from './commits/sequencer-moves.js'
import { isUnconfirmedAfterAbsence } from './resync/resync-state.js'

/** The reason why a commit removed devices. */
export interface DeviceRemovalReason {
  /** Indices of the removed leaves that their names no longer list. */
  readonly unlisted: readonly number[]
  /** Indices of the leaves that the committer has marked as unlisted, whether or not we agree. */
  readonly marked: readonly number[]
  /** The names that had no device, and whose membership the commit ends. */
  readonly ended: readonly string[]
  /** Whether the names of `unlisted` remain members. False after a commit of an older client, which gives no reason. */
  readonly mayReturn: boolean
}

/** Whether we remove a leaf only because its name no longer lists the device. */
export function isOnlyUnlisted(reading: RowReader, group: GroupRow, leaf: LeafRow): boolean {
  const contact = reading.find('contacts', leaf.name)
  if (contact === undefined || contact.sequence === unseenSequence) return false
  return (
    !hasKey(contact.devices, leaf.deviceKey) &&
    !isRemovalAnnouncedOrQueued(reading, group, leaf.name)
  )
}

function isRemovalAnnouncedOrQueued(reading: RowReader, group: GroupRow, name: string): boolean {
  return isDepartureAlreadyShown(reading, group, name) || isRemovalQueued(reading, group.key, name)
}

/** Whether the chat already shows that the name has left or was removed. */
export function isDepartureAlreadyShown(
  reading: RowReader,
  group: GroupRow,
  name: string,
): boolean {
  return group.members.some(
    (leaf) => leaf.name === name && removedAtMs(reading, group, leaf) !== undefined,
  )
}

/**
 * Returns why a received commit removed devices. The committer's marks are checked against the registrations, so that a
 * member cannot disguise a removal.
 * @throws LookupNeeded
 */
export function deviceRemovalReasonOf(
  { nameCache }: MessengerDeps,
  reading: RowReader,
  before: GroupRow,
  after: GroupRow,
  {
    group,
    committer,
    removed,
    unlistedLeaves,
    ended = [],
  }: Extract<ReceiveResult, { kind: 'commit' }>,
): DeviceRemovalReason {
  const isMarking = supportsAnnouncedRemovals(group, committer.leafIndex)
  const unlisted = removed
    .filter(
      ({ name }) =>
        memberDevicesOf(after, name).length === 0 &&
        !isRemovalAnnouncedOrQueued(reading, before, name),
    )
    .filter(({ leafIndex }) => !isMarking || unlistedLeaves.includes(leafIndex))
    .filter(({ name, deviceKey }) => nameCache.hasDroppedDevice(name, deviceKey))
  // While our own leaf lacks support for announced removals, we would not be told if a member removed the name
  // afterwards.
  const mayReturn = isMarking && supportsAnnouncedRemovals(group, after.ownLeaf)
  return {
    unlisted: unlisted.map(({ leafIndex }) => leafIndex),
    marked: unlistedLeaves,
    ended,
    mayReturn,
  }
}

/**
 * Decides what becomes of each name that has no device left after a commit.
 * @returns the names whose departure the chat must not attribute to the committer
 */
export function handleNamesWithoutDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  after: GroupRow,
  reason: DeviceRemovalReason,
  { isOwn }: { readonly isOwn: boolean },
): string[] {
  const { unlisted, mayReturn } = reason
  updateKeptNames(transaction, before, reason)
  const explained: string[] = []
  for (const name of memberNamesOf(before).filter(
    (one) => memberDevicesOf(after, one).length === 0,
  )) {
    const leaves = before.members.filter((leaf) => leaf.name === name)
    const isUnlisted = leaves.every(({ leafIndex }) => unlisted.includes(leafIndex))
    if (!isUnlisted || isRemovalAnnouncedOrQueued(transaction, before, name)) {
      dropDeviceAdditions(transaction, after.key, name)
      commitEndOfMembership(deps, transaction, after.key, name)
      if (
        isDepartureAlreadyShown(transaction, before, name) ||
        showUnprovenDeparture(deps, transaction, after, name)
      )
        explained.push(name)
      // The next commit may invite the name again, before this device gets to its own removal of it.
      transaction.remove('pendingChanges', pendingChangeRowKey(after.key, { want: 'remove', name }))
      continue
    }
    explained.push(name)
    const { conversation } = after
    if (conversation.startsWith('@')) continue
    const note = { conversation, note: 'left', sender: name, text: 'no-device' } as const
    addSystemMessage(deps, transaction, { ...note, names: [name] })
    // A leaf that we never saw listed may be forged. But without admins, its forger could as well have invited the name.
    const wasMember =
      !before.roles || leaves.some(({ deviceKey }) => !hasKey(before.unchecked ?? [], deviceKey))
    // Another member's commit may be weeks old, and the announcement of a later removal may have expired in our mailbox.
    if (!isOwn && isUnconfirmedAfterAbsence(transaction, after.key)) {
      dropDeviceAdditions(transaction, after.key, name)
      if (mayReturn && wasMember) doubtMembers(transaction, after.key, [name])
    } else if (mayReturn && wasMember) keepAsMemberWithoutDevice(deps, transaction, after.key, name)
  }
  return explained
}

/** Shows the leave note that we could not verify, now that a commit has followed it. Returns whether there was one. */
function showUnprovenDeparture(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, conversation }: GroupRow,
  name: string,
): boolean {
  const departure = unprovenDepartures.find(transaction, key, name)
  if (departure === undefined || departure.isReported) return false
  addSystemMessage(deps, transaction, {
    conversation,
    note: 'left',
    sender: name,
    names: [name],
    atMs: departure.atMs,
  })
  return true
}

/**
 * Handles a leave note that may or may not be its sender's own, because the name has replaced all its devices at a time that
 * we do not know. The note removes nobody. But we leave it to those who know better to add the name's new devices.
 */
export function handleUnprovenLeaveNote(
  transaction: Transaction,
  group: GroupRow,
  { name, deviceKey }: Member,
  atMs: number,
): void {
  const contact = transaction.find('contacts', name)
  if (contact === undefined || group.conversation.startsWith('@')) return
  const leaves = memberDevicesOf(group, name)
  const wasInGroup = hasKey(leaves, deviceKey) || possibleMembersWithoutDevice(group).includes(name)
  if (!wasInGroup || leaves.some((key) => hasKey(contact.devices, key))) return
  if (atMs >= (contact.unlistedAtMs?.[bytesToHex(deviceKey)] ?? contact.devicesSinceMs ?? Infinity))
    return
  unprovenDepartures.put(transaction, group.key, { atMs }, name)
  dropDeviceAdditions(transaction, group.key, name)
}

/**
 * Treats the departures that a member reports like unproven leave notes. The member may lie, so a report counts only for a name that
 * was in the group before this device, and until this device hears from it.
 */
export function recordReportedDepartures(
  transaction: Transaction,
  { key, conversation, roles }: GroupRow,
  names: readonly string[],
  atMs: number,
): void {
  const { readers, streams } = streamsRowOf(transaction, conversation)
  for (const name of roles ? names : []) {
    const devices = readers.filter((reader) => reader.name === name)
    const isKnown = devices.some(
      (one) => one.joinedEpoch || one.reportedEpoch || findByDevice(streams, one.device),
    )
    if (devices.length === 0 || isKnown || unprovenDepartures.find(transaction, key, name)) continue
    unprovenDepartures.put(transaction, key, { atMs, isReported: true }, name)
    const { devices: listed = [] } = transaction.find('contacts', name) ?? {}
    if (!devices.some(({ device }) => hasKey(listed, device)))
      dropDeviceAdditions(transaction, key, name)
  }
}

/** Drops the pending additions of a removed name's devices, so that it does not come back with a new device. */
function dropDeviceAdditions(transaction: Transaction, group: string, name: string): void {
  dropPendingChanges(
    transaction,
    group,
    (one) => one.want === 'add' && one.name === name && one.deviceKey !== undefined,
  )
}

/**
 * Keeps the membership of a name that has no device in the group. `syncGroupsWithRegistration` adds its devices once
 * that is allowed.
 */
export function keepAsMemberWithoutDevice(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
): void {
  const group = transaction.find('groups', key)
  if (group === undefined || unprovenDepartures.find(transaction, key, name)) return
  const awaited = [...(group.awaited ?? []), name].slice(-groupDevicesMax)
  transaction.put('groups', { ...group, awaited })
  const contact = transaction.find('contacts', name)
  if (contact !== undefined) syncGroupsWithRegistration(deps, transaction, contact)
}

/** Stops counting names without a device as members, because we may have missed the announcement of their removal. */
export function doubtMembers(
  transaction: Transaction,
  key: string,
  names: readonly string[] = [],
): void {
  const group = transaction.find('groups', key)
  if (group === undefined || names.length === 0) return
  transaction.put('groups', {
    ...group,
    awaited: group.awaited?.filter((name) => !names.includes(name)) ?? [],
    doubted: [...(group.doubted ?? []), ...names].slice(-groupDevicesMax),
  })
}

/**
 * Counts doubted names as members again. In a group with admins, the commits must have kept them.
 * @param names The names that another member awaits. Without it, only the commits decide, so our state must be current.
 */
export function confirmDoubtedMembers(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  names?: readonly string[],
): void {
  const group = transaction.find('groups', key)
  if (group?.doubted === undefined) return
  for (const name of group.doubted) {
    if (names && !names.includes(name)) continue
    if ((group.roles || !names) && !isKeptByCommits(group, name)) continue
    stopAwaiting(transaction, key, name)
    keepAsMemberWithoutDevice(deps, transaction, key, name)
  }
}

/** Removes a retired name from the groups in which our role allows that. No message can reach it any more. */
export function removeRetiredName(
  deps: MessengerDeps,
  name: string,
  sequence: number,
): Promise<void> {
  return deps.transactions.step(async (transaction) => {
    const isOutdated = sequence <= (transaction.find('contacts', name)?.sequence ?? unseenSequence)
    if (name === deps.name || isOutdated || deps.nameCache.isUnconfirmed(name)) return
    for (const group of joinedUnreplacedGroups(transaction)) {
      const gone = memberDevicesOf(group, name)
      if (gone.length === 0 || !canMove(group) || !hasPermission(group, deps.name, 'manage'))
        continue
      const delayMs = ownTurnIndex(group, '', gone) * deps.timings.turnMs
      for (const deviceKey of gone)
        queueGroupChange(deps, transaction, group.key, { want: 'remove', name, deviceKey, delayMs })
    }
  })
}
