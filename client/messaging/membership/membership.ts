/**
 * Answers questions about a group's membership where it differs from the MLS tree. See docs/protocol/messages.md,
 * "Removals".
 */

import { hasMoved } from '../mls/sequencer-move.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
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

/** Returns the key of the group that has automatically taken over from `key`, or `key` itself. */
export function latestSuccessorKeyOf(reading: RowReader, key: string): string {
  return keyAndSuccessorsOf(reading, key).at(-1) ?? key
}

/** Returns the latest successor of a group that we know of, if any. We may not have joined it. Of rivals, the lower id wins. */
export function knownSuccessorOf(reading: RowReader, key: string): string | undefined {
  const latest = latestSuccessorKeyOf(reading, key)
  const { successorOffers = [] } = reading.find('conversations', latest) ?? {}
  const [offered] = successorOffers.map((offer) => offer.key).sort()
  return offered ?? (latest === key ? undefined : latest)
}

/**
 * Returns `key`, and then the groups that have automatically taken over from it. A device that never joined `key` stores its
 * messages in one of those, and our other devices must name them accordingly.
 */
export function keyAndSuccessorsOf(reading: RowReader, key: string): string[] {
  const keys = [key]
  for (const current of keys) {
    const next = reading.find('conversations', current)?.continuedIn
    if (next !== undefined && !keys.includes(next) && reading.find('conversations', next))
      keys.push(next)
  }
  return keys
}

/** Returns the name that has created a group, and may turn admins on. */
export function founderOf(reading: RowReader, { conversation, creator, epoch }: GroupRow): string {
  return (hasMoved(epoch) && reading.find('conversations', conversation)?.creator) || creator
}

/**
 * Whether the creator of a group may be unable to announce it as the successor of `old`, so that a member of both groups does so.
 * Either that name has lost its devices there, or the announcement is for the device that has replaced them.
 * @param newcomers The names of the receivers, if their devices may have joined `old` after the announcement.
 */
export function needsRelayedAnnouncement(
  reading: RowReader,
  old: GroupRow,
  key: string,
  newcomers: readonly string[],
): boolean {
  const { creator = '' } = reading.find('conversations', key) ?? {}
  const { formerMembers = [] } = reading.find('conversations', old.conversation) ?? {}
  const isGone =
    memberDevicesOf(old, creator).length === 0 &&
    [...formerMembers, ...possibleMembersWithoutDevice(old)].includes(creator)
  return old.upkeep !== undefined && (isGone || newcomers.includes(creator))
}

/** Returns the groups from which the group `key` has automatically taken over. They are shown as one chat with it. */
export function predecessorsOf(reading: RowReader, key: string): ConversationRow[] {
  return reading
    .list('conversations')
    .filter(
      (row) => row.continuedIn && row.key !== key && latestSuccessorKeyOf(reading, row.key) === key,
    )
}

/** Returns the keys of the other groups that are shown as one chat with the group `key`, the latest first. */
export function otherGroupsOfChat(reading: RowReader, key: string): string[] {
  if (key.startsWith('@')) return []
  const latest = latestSuccessorKeyOf(reading, key)
  const keys = [latest, ...predecessorsOf(reading, latest).map((row) => row.key)]
  return keys.filter((one) => one !== key)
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
