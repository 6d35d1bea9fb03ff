/**
 * Decides whether a Welcome may replace the state of a group that this device is already in. Nothing in a Welcome proves that it
 * continues that group: anybody who knows the group's id can create another group with the same id, members and higher epoch.
 */
import type { GroupDescription } from '../mls/group.js'
import { areSameSettings } from '../mls/roles.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { GroupRow } from '../store/message-store.js'
import type { Reading } from '../store/transactions.js'
import { hasKey, leavesOf } from './group-states.js'
import { removedAtMs } from './removed-senders.js'
import { isAdmin, isLongInDoubt, isUnansweredAfterAbsence, may } from './roles/permissions.js'

/** `renewal`: the Welcome is followed because it keeps the roles. Its sender may not send a second one that changes them. */
export type WelcomeTrust = 'full' | 'renewal' | 'none'

export function trustInWelcome(
  parts: MessengerParts,
  reading: Reading,
  known: GroupRow,
  welcome: GroupDescription,
  sender: string,
): WelcomeTrust {
  // The keys of an epoch that we know would encrypt twice.
  if (welcome.epoch <= known.epoch || !isMember(parts, reading, known, sender)) return 'none'
  const doubt = reading.find('doubts', known.key)
  // An admin adds a device again to give it the roles that it has missed.
  const bringsRoles = known.roles === undefined && isAdmin(welcome, sender)
  // While no member has written, the commit of our first Welcome may have lost its place, so that we are invited again.
  if (doubt === undefined && known.isConfirmed && !bringsRoles) return 'none'
  if (may(known, sender, 'manage') || sender === parts.name) return 'full'
  // Any member can make us doubt our state. Only a real absence shows that the roles may have changed without us.
  if (doubt?.isAfterAbsence || known.inviter === sender) return 'full'
  const isExpected =
    doubt?.renewedBy === sender || (doubt?.isForgotten && isLongInDoubt(parts, reading, known.key))
  return isExpected && keepsRoles(known, welcome) ? 'renewal' : 'none'
}

/** An admin must also keep a device in the group. Otherwise a member would succeed her. */
function keepsRoles(known: GroupRow, { roles, members }: GroupDescription): boolean {
  if (!known.roles || !roles || !areSameSettings(roles, known.roles)) return false
  return members.some(
    ({ name, deviceKey }) => isAdmin(known, name) && hasKey(leavesOf(known, name), deviceKey),
  )
}

/** A sender whom we do not know as a member may have joined while we were away, or may be a former member. */
function isMember(parts: MessengerParts, reading: Reading, known: GroupRow, name: string): boolean {
  const leaves = known.members.filter((leaf) => leaf.name === name)
  if (leaves.some((leaf) => removedAtMs(reading, known, leaf) === undefined)) return true
  return name === parts.name || isUnansweredAfterAbsence(parts, reading, known.key)
}
