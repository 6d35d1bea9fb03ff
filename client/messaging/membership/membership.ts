/**
 * Answers questions about a group's membership where it differs from the MLS tree. See docs/protocol/messages.md,
 * "Removals".
 */

import { hasMoved } from '../mls/sequencer-move.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { hasKey, memberDevicesOf } from './group-states.js'

/** Whether a member has announced the removal of `name`, and no commit has made it yet. */
export function hasUncommittedRemoval({ removals = [] }: GroupRow, name: string): boolean {
  return removals.some((removal) => removal.name === name)
}

/** Whether `name` is a member that has no device in the group for now. */
export function isMemberWithoutDevice({ awaited = [] }: GroupRow, name: string): boolean {
  return awaited.includes(name)
}

/** Returns the members without a device, including those whose removal this device may have missed. */
export function possibleMembersWithoutDevice({ awaited = [], doubted = [] }: GroupRow): string[] {
  return [...awaited, ...doubted]
}

/** Whether a name has devices in the group, but its registration lists only other ones. */
export function hasOnlyUnlistedDevices(group: GroupRow, { key, devices }: ContactRow): boolean {
  const leaves = memberDevicesOf(group, key)
  return leaves.length > 0 && devices.length > 0 && !leaves.some((leaf) => hasKey(devices, leaf))
}

/**
 * Whether this device automatically adds a name again once it trusts the key. This is the only place that decides it. A
 * name that was retired and claimed again may belong to a different person, who needs an invitation.
 */
export function mayReaddAutomatically(group: GroupRow, contact: ContactRow): boolean {
  return isMemberWithoutDevice(group, contact.key) && contact.keyChange !== 'claimed-again'
}

/** Returns the sorted names that messages are sent to, including our own. */
export function recipientNamesWithOwn(group: GroupRow): string[] {
  const names = new Set(group.members.map(({ name }) => name))
  return [...names].filter((name) => !hasUncommittedRemoval(group, name)).sort()
}

/** Whether our user has left a group, or has been removed from it. */
export function isFormerMember(reading: RowReader, key: string): boolean {
  const { standing } = reading.find('conversations', key) ?? {}
  return standing === 'left' || standing === 'removed'
}

/** Returns the name that has created a group, and may turn admins on. */
export function founderOf(reading: RowReader, { conversation, creator, epoch }: GroupRow): string {
  return (hasMoved(epoch) && reading.find('conversations', conversation)?.creator) || creator
}

/** Ends the membership of a name that has no device in the group, because it has left or was removed. */
export function stopAwaiting(transaction: Transaction, key: string, name: string): void {
  const group = transaction.find('groups', key)
  const without = (names: readonly string[] = []): string[] => names.filter((one) => one !== name)
  if (group && possibleMembersWithoutDevice(group).includes(name))
    transaction.put('groups', {
      ...group,
      awaited: without(group.awaited),
      doubted: without(group.doubted),
    })
}
