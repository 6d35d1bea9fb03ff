/**
 * Lets every member keep the devices of the other members up to date, so that they need not wait for an admin.
 *
 * Registrations change, and members read a commit at different times, so they could not agree on whether a device was listed.
 * The rule for commits therefore only limits the damage: admins are exempt, and every name keeps a device. Each member then
 * compares the result with the registration, and repairs it with the same right.
 */
import type { ReceivedCommit } from '../mls/messages.js'
import type { Device } from '../mls/roles.js'
import type { GroupChangeRow, GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'
import { hasKey, memberDevicesOf } from './group-states.js'
import { removedAtMs } from './removed-senders.js'

/** Whether any member may change the devices of a name. A forged device of an admin would have the admin's role. */
function isOpenToUpkeep(group: GroupRow, name: string): boolean {
  if (group.upkeep === undefined || group.roles?.admins.includes(name)) return false
  return memberDevicesOf(group, name).length > 0
}

/** Whether a device has not replaced its leaf since it was added, so that its Welcome may have expired. */
export function mayLackWelcome({ upkeep }: GroupRow, deviceKey: Uint8Array): boolean {
  return hasKey(upkeep?.neverUpdated ?? [], deviceKey)
}

/**
 * Whether any member may add, remove or re-add this device. The verdict depends only on the agreed state.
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
  return !isReadded || mayLackWelcome(group, deviceKey)
}

/**
 * Whether this device makes a pending change to another member's device without being an admin.
 * @param changes All changes of the same commit.
 */
export function isOwnUpkeepJustified(
  reading: RowReader,
  group: GroupRow,
  { want, name, deviceKey }: GroupChangeRow,
  changes: readonly GroupChangeRow[],
): boolean {
  const contact = reading.find('contacts', name)
  if (deviceKey === undefined || contact === undefined || !isOpenToUpkeep(group, name)) return false
  const leaves = group.members.filter((leaf) => leaf.name === name)
  if (leaves.some((leaf) => removedAtMs(reading, group, leaf) !== undefined)) return false
  if (want === 'renew') return mayLackWelcome(group, deviceKey)
  const hasListedLeaf = leaves.some((leaf) => hasKey(contact.devices, leaf.deviceKey))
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
  const isPlanted = ({ name }: Device): boolean =>
    name === committer.name ? hasKey(planted, committer.deviceKey) : isOpenToUpkeep(before, name)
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
  return members.some((leaf) => line.includes(leaf.name) && hasKey(planted, leaf.deviceKey))
}
