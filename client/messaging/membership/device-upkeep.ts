/**
 * Lets every member keep the devices of the other members up to date, so that they need not wait for an admin.
 *
 * Members accept the removal of a device only if its name has dropped it, and an admin's new device only if it is listed.
 * They accept any other new device, because a late reader cannot tell whether it was listed then. Such a device has no
 * role to abuse. If it is not listed, members show nothing from it, and remove it.
 *
 * An older client would refuse such a commit. So each device of one must be unlisted first, like that of a retired name.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import type { ReceivedCommit } from '../mls/receive-commit.js'
import type { Device } from '../mls/roles.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { ConfirmationNeeded, LookupNeeded } from '../runtime/name-cache.js'
import { goneForDevicesMs } from '../runtime/timings.js'
import type { GroupChangeRow, GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'
import { doesChangeTargetLeaf } from './change-targets.js'
import { hasKey, isUnlistedByContact, memberDevicesOf } from './group-states.js'
import { mayReaddAutomatically } from './membership.js'
import { removedAtMs } from './removed-senders.js'

/** Returns the devices that must be unlisted before any member may change the devices of others. */
export function devicesBlockingUpkeep({
  members,
  upkeep,
  devicesWithoutUpkeep,
}: GroupRow): Device[] {
  if (upkeep) return []
  return members.filter(
    ({ deviceKey }) =>
      devicesWithoutUpkeep === undefined || hasKey(devicesWithoutUpkeep, deviceKey),
  )
}

/** Whether any member may change the devices of a name, unless a device blocks that. */
function isOpenToUpkeep(group: GroupRow, name: string): boolean {
  return memberDevicesOf(group, name).length > 0 || group.roles?.seniority.includes(name) === true
}

/**
 * Whether a name no longer lists a device. A wrong "no" would refuse an honest commit, so it needs a new and confirmed answer.
 * @throws LookupNeeded
 */
export function isDropped({ nameCache }: MessengerDeps, { name, deviceKey }: Device): boolean {
  if (!hasKey(nameCache.cachedRegistrationOf(name)?.devices ?? [], deviceKey)) return true
  if (!nameCache.wasJustAsked(name)) throw new LookupNeeded(name, { isFresh: true })
  if (nameCache.isUnconfirmed(name)) throw new ConfirmationNeeded(name)
  return false
}

/**
 * Whether a device is listed by a member who is still in the group, and not by a new holder of that name.
 * @throws LookupNeeded
 */
export function isNewDeviceOfMember(
  { nameCache }: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  { name, deviceKey }: Device,
): boolean {
  nameCache.requireRecentLookup(name)
  return (
    nameCache.isDeviceListed(name, deviceKey) &&
    reading.find('contacts', name)?.keyChange !== 'claimed-again' &&
    !isDeparting(reading, group, name)
  )
}

/**
 * Like `isNewDeviceOfMember`, for an earlier time. Nodes serve only a name's newest registration, so any device may have been
 * listed before that one, unless we have seen it unlisted.
 * @throws LookupNeeded
 */
export function mayHaveBeenNewDevice(
  { nameCache }: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  { name, deviceKey }: Device,
  atMs: number,
): boolean {
  nameCache.requireRecentLookup(name)
  const { unlistedAtMs, retiredAtMs, keyChange } = reading.find('contacts', name) ?? {}
  const replacedAtMs = retiredAtMs ?? nameCache.cachedRegistrationOf(name)?.issuedAtMs ?? 0
  return (
    atMs < (unlistedAtMs?.[bytesToHex(deviceKey)] ?? replacedAtMs) &&
    keyChange !== 'claimed-again' &&
    !isDeparting(reading, group, name)
  )
}

function isDeparting(reading: RowReader, group: GroupRow, name: string): boolean {
  return group.members.some(
    (leaf) => leaf.name === name && removedAtMs(reading, group, leaf) !== undefined,
  )
}

/** Whether a device has not replaced its leaf since it was added, so that its Welcome may have expired. */
export function mayLackWelcome(
  { upkeep }: Pick<GroupRow, 'upkeep'>,
  deviceKey: Uint8Array,
): boolean {
  return hasKey(upkeep?.neverUpdated ?? [], deviceKey)
}

/** Whether none of our other devices can have taken part in a group. A device replaces its leaf soon after the user accepts. */
export function isOwnNameNew(
  { name, engine }: MessengerDeps,
  group: Pick<GroupRow, 'members' | 'epoch' | 'creator' | 'upkeep'>,
): boolean {
  const others = memberDevicesOf(group, name).filter((key) => !equalBytes(key, engine.deviceKey))
  return (
    group.epoch === 1 ||
    (group.creator !== name && others.every((key) => mayLackWelcome(group, key)))
  )
}

/**
 * Whether any member may add, remove or re-add this device, unless a device blocks that. The verdict depends only on the agreed state.
 * @param staying The devices of the group after the commit.
 */
export function isUpkeepAllowed(
  group: GroupRow,
  staying: readonly Device[],
  { name, deviceKey }: Device,
): boolean {
  const keys = staying.filter((one) => one.name === name).map((one) => one.deviceKey)
  if (!isOpenToUpkeep(group, name) || keys.length === 0) return false
  // A device that has joined can sign a rejoin request, and is re-added only with one.
  const isReadded = hasKey(keys, deviceKey) && hasKey(memberDevicesOf(group, name), deviceKey)
  return !isReadded || (!group.roles?.admins.includes(name) && mayLackWelcome(group, deviceKey))
}

/**
 * Whether this device makes a pending change to another member's device without being an admin.
 * @param changes All changes of the same commit.
 */
export function isOwnUpkeepJustified(
  { timeMs, name: ownName }: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  { want, name, deviceKey }: GroupChangeRow,
  changes: readonly GroupChangeRow[],
): boolean {
  const contact = reading.find('contacts', name)
  if (deviceKey === undefined || contact === undefined || !isOpenToUpkeep(group, name)) return false
  const isGone = (one: Device): boolean =>
    one.name === ownName
      ? changes.some((change) => change.deviceKey && doesChangeTargetLeaf('remove', change, one))
      : isUnlistedByContact(reading, one.name, one.deviceKey) ||
        reading.find('contacts', one.name)?.retiredAtMs !== undefined
  if (!devicesBlockingUpkeep(group).every(isGone)) return false
  const leaves = group.members.filter((leaf) => leaf.name === name)
  if (isDeparting(reading, group, name)) return false
  if (leaves.length === 0) return want === 'add' && mayReaddAutomatically(group, contact)
  if (want === 'renew') return isUpkeepAllowed(group, group.members, { name, deviceKey })
  const hasListedLeaf = leaves.some((leaf) => hasKey(contact.devices, leaf.deviceKey))
  // An admin's own device goes first, because late readers can check its commit more easily. But it may stay closed for good.
  if (hasListedLeaf && group.roles?.admins.includes(name))
    return want === 'add' && timeMs() - (contact.devicesSinceMs ?? 0) > goneForDevicesMs
  // A name that was claimed again, or that we know only from devices which it never listed, may be a different person.
  const provesMembership = (leaf: Device): boolean =>
    !hasKey(group.unchecked ?? [], leaf.deviceKey) || hasKey(group.planted ?? [], leaf.deviceKey)
  if (!hasListedLeaf && (contact.keyChange === 'claimed-again' || !leaves.some(provesMembership)))
    return false
  if (want === 'add') return true
  const getsDevice = changes.some((one) => one.want === 'add' && one.name === name && one.deviceKey)
  return !hasKey(contact.devices, deviceKey) && (hasListedLeaf || getsDevice)
}

/**
 * Returns the keys of the unlisted devices that members have added under the names of other members.
 * @param unlisted The devices that the commit adds although their names do not list them.
 */
export function plantedDevicesAfter(
  before: GroupRow,
  { committer }: ReceivedCommit,
  unlisted: readonly Device[],
): Uint8Array[] {
  const { planted = [], roles } = before
  if (roles === undefined || roles.admins.includes(committer.name)) return [...planted]
  // An older client lets a member add a device again on request, and must reach the same verdicts afterwards.
  const isNew = ({ name, deviceKey }: Device): boolean =>
    before.upkeep !== undefined || !hasKey(memberDevicesOf(before, name), deviceKey)
  const isPlanted = (one: Device): boolean =>
    one.name === committer.name
      ? hasKey(planted, committer.deviceKey)
      : isOpenToUpkeep(before, one.name) && isNew(one)
  return [...planted, ...unlisted.filter(isPlanted).map(({ deviceKey }) => deviceKey)]
}

/**
 * Whether a planted device could decide that `name` takes over as admin: it may pose as that member, or have displaced a
 * longer-standing one. The takeover waits until a member has removed it.
 */
export function isSuccessionTampered(
  { roles, members, planted = [] }: GroupRow,
  name: string,
): boolean {
  const line = roles?.seniority.slice(0, roles.seniority.indexOf(name) + 1) ?? []
  const candidates = line.filter((one) => !roles?.admins.includes(one))
  return members.some((leaf) => candidates.includes(leaf.name) && hasKey(planted, leaf.deviceKey))
}
