/**
 * Decides whether a Welcome may replace the state of a group that this device is already in. Nothing in a Welcome proves that it
 * continues that group: anybody who knows the group's id can create another group with the same id, members and higher epoch.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { hasKeyChanged } from '../contacts/contacts.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import {
  hasPermission,
  isAdmin,
  isResyncUnanswered,
  isUnansweredAfterAbsence,
  mayRecreateGroup,
} from '../membership/permissions.js'
import { removedAtMs } from '../membership/removed-senders.js'
import type { GroupDescription } from '../mls/group.js'
import { describeGroup } from '../mls/group.js'
import type { JoinResult } from '../mls/joining.js'
import { areSameSettings } from '../mls/roles.js'
import { isOnLaterBranch } from '../mls/sequencer-move.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { directConversationKey } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'
import { heldCommitOf } from './commits/commit-order.js'
import { resyncStateOf } from './resync/resync-state.js'

/**
 * How far a Welcome is trusted. With `renewal`, it is accepted only because it keeps the roles, and its sender may not
 * send a second one that changes them.
 */
export type WelcomeTrust = 'full' | 'renewal' | 'none'

/** @throws LookupNeeded */
export function trustInWelcome(
  deps: MessengerDeps,
  reading: RowReader,
  known: GroupRow,
  welcome: GroupDescription,
  sender: string,
): WelcomeTrust {
  // Rejoining an epoch that we already had would reuse its encryption keys.
  if (welcome.epoch <= known.epoch || !countsWelcomeSenderAsMember(deps, reading, known, sender))
    return 'none'
  // Members on our own branch may have confirmed our state meanwhile. The sender could have moved the group anyway.
  const isOpen = reading.find('conversations', known.conversation)?.standing === 'open'
  const isMove = known.upkeep && isOpen && isOnLaterBranch(welcome.epoch, known.epoch)
  if (isMove && mayRecreateGroup(deps, reading, known, sender)) return 'full'
  const resync = reading.find('resyncs', known.key)
  // An admin adds a device again to give it the roles that it has missed.
  const bringsRoles = known.roles === undefined && isAdmin(welcome, sender)
  // Until another member has written, a second Welcome is plausible: the commit of our first one may have lost its
  // slot.
  if (resync === undefined && known.isConfirmed && !bringsRoles) return 'none'
  if (hasPermission(known, sender, 'manage') || sender === deps.name) return 'full'
  // Any member can trigger a resync. Only a real absence shows that the roles may have changed without us.
  if (resync?.isAfterAbsence || known.inviter === sender) return 'full'
  // If the member who removed our leaf withholds the Welcome, another member sends one. The commit stays held for as long
  // as the sequencer is silent. Without the log, a restored device cannot see that it has lost a commit of its own.
  const isExpected =
    resync?.renewedBy !== undefined ||
    (resync?.isAfterGap && resyncStateOf(reading, known.key) === 'asking-members') ||
    (resync?.isForgotten &&
      (heldCommitOf(reading, known.key)?.isRenewal || isResyncUnanswered(deps, reading, known.key)))
  return isExpected && keepsRolesAndAdminDevice(known, welcome) ? 'renewal' : 'none'
}

/**
 * Whether the Welcome keeps the roles and at least one device of an admin. Without such a device, another member would
 * take over as admin.
 */
function keepsRolesAndAdminDevice(known: GroupRow, { roles, members }: GroupDescription): boolean {
  if (!known.roles || !roles || !areSameSettings(roles, known.roles)) return false
  return members.some(
    ({ name, deviceKey }) =>
      isAdmin(known, name) && hasKey(memberDevicesOf(known, name), deviceKey),
  )
}

/**
 * Whether the sender of a Welcome counts as a member. One that we do not know may have joined while we were away, or
 * may be a former member, so it counts only if no known member has answered.
 */
function countsWelcomeSenderAsMember(
  deps: MessengerDeps,
  reading: RowReader,
  known: GroupRow,
  name: string,
): boolean {
  // The new holder of a retired name has none of the rights of its leaves.
  const contact = reading.find('contacts', name)
  if (contact?.keyChange === 'claimed-again' && hasKeyChanged(contact)) return false
  const leaves = known.members.filter((leaf) => leaf.name === name)
  if (leaves.some((leaf) => removedAtMs(reading, known, leaf) === undefined)) return true
  return name === deps.name || isUnansweredAfterAbsence(deps, reading, known.key)
}

/**
 * Whether the sender of a Welcome is listed. For a contact's invitation to a new conversation it is enough that the sender
 * was certainly listed when the Welcome reached our mailbox, because a device that was online would have joined then.
 * @throws LookupNeeded
 */
export function isInviterVerified(
  deps: MessengerDeps,
  reading: RowReader,
  { group, inviter: { name, deviceKey } }: JoinResult,
  arrivedAtMs: number,
): boolean {
  if (deps.nameCache.isDeviceListed(name, deviceKey)) return true
  const { groupId, kind } = describeGroup(group)
  const key = bytesToHex(groupId)
  const contact = reading.find('contacts', name)
  if (name === deps.name || contact === undefined || contact.isBlocked) return false
  // The Welcome must replace nothing, least of all a group that the contact's new device has created.
  if (
    reading.find('groups', key) ||
    reading.find('conversations', kind === 'pair' ? directConversationKey(name) : key)
  )
    return false
  return arrivedAtMs < (contact.earliestRemovalMs?.[bytesToHex(deviceKey)] ?? 0)
}
