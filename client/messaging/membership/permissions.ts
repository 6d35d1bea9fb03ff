/**
 * Checks permissions in a group with admins. All members must judge a commit alike, or the group would split. So the rules
 * for commits use only the group's agreed state and the commit itself. The exceptions are the *conditional* commits, by which
 * a member acts on a departure or a registration: a takeover, the removal of a dropped device, and an admin's new device.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { ClientError } from '../../core/errors.js'
import { decodeRejoinRequest } from '../content/rejoin-request.js'
import type { ReceivedCommit } from '../mls/receive-commit.js'
import {
  areSameSettings,
  type CommitSummary,
  type Device,
  type MemberRight,
  type Roles,
} from '../mls/roles.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { unlistedTrustMs } from '../runtime/timings.js'
import type { GroupRow, LeafRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'
import {
  devicesBlockingUpkeep,
  isDropped,
  isNewDeviceOfMember,
  isSuccessionTampered,
  isUpkeepAllowed,
  mayHaveBeenNewDevice,
} from './device-upkeep.js'
import { hasKey, memberDevicesOf } from './group-states.js'
import { removedAtMs } from './removed-senders.js'

/**
 * An action that needs permission. `manage` is only for admins, and covers removing members, changing roles or the
 * link, and recreating the group.
 */
export type Action = MemberRight | 'manage'

export function isAdmin(
  group: { readonly roles?: Roles | undefined } | undefined,
  name: string,
): boolean {
  return group?.roles?.admins.includes(name) ?? false
}

/** Whether a member may perform an action. In a group without admins, every member may do everything. */
export function hasPermission(
  group: { readonly roles?: Roles | undefined },
  name: string,
  action: Action,
): boolean {
  if (group.roles === undefined || isAdmin(group, name)) return true
  return action !== 'manage' && group.roles.rights.includes(action)
}

/**
 * Asserts that a member may perform an action.
 * @param what Completes the sentence "Only admins of this group can …".
 * @throws ClientError `refused`
 */
export function assertPermission(
  group: GroupRow,
  name: string,
  action: Action,
  what: string,
): void {
  if (!hasPermission(group, name, action)) {
    throw new ClientError('refused', { code: 'admins-only', action: what })
  }
}

/** Whether the resync of a group has lasted for more than a day without a member confirming our state. */
export function isResyncUnanswered(deps: MessengerDeps, reading: RowReader, key: string): boolean {
  const doubt = reading.find('resyncs', key)
  return doubt !== undefined && deps.timeMs() - doubt.sinceMs > deps.timings.doubtMs / 2
}

/** Whether no member has answered for a day since our long absence. All members whom we knew may have left meanwhile. */
export function isUnansweredAfterAbsence(
  deps: MessengerDeps,
  reading: RowReader,
  key: string,
): boolean {
  return (
    reading.find('resyncs', key)?.isAfterAbsence === true && isResyncUnanswered(deps, reading, key)
  )
}

/**
 * Whether the roles of a group permit a commit.
 * @param group The group before the commit.
 * @param atMs A time at which the commit existed, if one is known. Later events do not justify it.
 * @throws LookupNeeded
 */
export function isCommitAllowed(
  deps: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  commit: CommitSummary,
  atMs = Number.POSITIVE_INFINITY,
): boolean {
  const conditions = conditionsOf(deps, group, commit)
  if (conditions === undefined) return false

  const earliestRemovalMs = (device: Device): number => earliestRemovalMsOf(reading, device)
  return conditions.every((condition) => {
    if (condition.kind === 'listed')
      return isNewDeviceOfMember(deps, reading, group, condition.device)
    if (condition.kind === 'dropped')
      return isDropped(deps, condition.device) && earliestRemovalMs(condition.device) <= atMs
    // A successor who moves the group does not wait until the other members have noticed that the admins are gone.
    if (commit.isMove) requireAdminLookups(deps, group)
    return isAdminSuccessor(deps, reading, group, commit.sender, atMs, earliestRemovalMs)
  })
}

/**
 * Returns the time until which registrations certainly forbade a conditional commit, because they still listed a device that it
 * takes for lost. Departures give no such time: each member dates them by their arrival in its own mailbox.
 * @param arrivedAtMs When we got the commit. Later departures do not count, because the commit's own branch may have caused them.
 */
export function forbiddenUntilMs(
  deps: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  commit: CommitSummary,
  arrivedAtMs = Number.POSITIVE_INFINITY,
): number {
  const { members, olderDevices = [], roles: { seniority = [] } = {} } = group
  const seniors = seniority.slice(0, Math.max(0, seniority.indexOf(commit.sender)))
  const goesFirst = ({ name, deviceKey }: Device): boolean =>
    isAdmin(group, name) || (seniors.includes(name) && !hasKey(olderDevices, deviceKey))
  const hadLeft = (leaf: LeafRow): boolean =>
    (removedAtMs(reading, group, leaf) ?? arrivedAtMs) < arrivedAtMs
  const lost = (conditionsOf(deps, group, commit) ?? []).flatMap((condition): Device[] => {
    if (condition.kind === 'successor')
      return members.filter((leaf) => goesFirst(leaf) && !hadLeft(leaf))
    return condition.kind === 'dropped' ? [condition.device] : []
  })
  return Math.max(0, ...lost.map((device) => earliestRemovalMsOf(reading, device)))
}

/** Returns the earliest time at which a name can have unlisted a device, or 0 if that is unknown. */
function earliestRemovalMsOf(reading: RowReader, { name, deviceKey }: Device): number {
  return reading.find('contacts', name)?.earliestRemovalMs?.[bytesToHex(deviceKey)] ?? 0
}

/**
 * Whether a conditional commit from our absence may have been allowed at the time that it states, although devices have been
 * replaced since.
 * @throws LookupNeeded
 */
export function wasCommitAllowed(
  deps: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  { summary, committer, madeAtMs = 0 }: ReceivedCommit,
): boolean {
  const lostAtMs = ({ name, deviceKey }: Device): number => {
    const {
      earliestRemovalMs,
      unlistedAtMs,
      retiredAtMs = 0,
    } = reading.find('contacts', name) ?? {}
    const id = bytesToHex(deviceKey)
    return name === committer.name
      ? (unlistedAtMs?.[id] ?? retiredAtMs)
      : (earliestRemovalMs?.[id] ?? 0)
  }
  const wasMet = (condition: Condition): boolean => {
    if (condition.kind === 'successor')
      return isAdminSuccessor(deps, reading, group, committer.name, madeAtMs, lostAtMs)
    if (condition.kind === 'dropped') return isDropped(deps, condition.device)
    // This is the committer's word. It counts only while we would accept a Welcome with any roles from the same device.
    return (
      reading.find('resyncs', group.key)?.isAfterAbsence === true &&
      deps.nameCache.isDeviceListed(committer.name, committer.deviceKey) &&
      reading.find('contacts', committer.name)?.keyChange !== 'claimed-again' &&
      mayHaveBeenNewDevice(deps, reading, group, condition.device, madeAtMs)
    )
  }
  return conditionsOf(deps, group, summary)?.every(wasMet) ?? false
}

/** Whether members who read a commit at different times may judge it differently. */
export function isConditionalCommit(
  deps: MessengerDeps,
  group: GroupRow,
  commit: CommitSummary,
): boolean {
  return (conditionsOf(deps, group, commit) ?? []).length > 0
}

/** Whether a commit is allowed only if its sender is the admins' successor. */
export function isTakeover(deps: MessengerDeps, group: GroupRow, commit: CommitSummary): boolean {
  return (conditionsOf(deps, group, commit) ?? []).some(({ kind }) => kind === 'successor')
}

/** A fact outside the group's agreed state: the sender is the admins' successor, or a name lists or has dropped a device. */
type Condition =
  { readonly kind: 'successor' } | { readonly kind: 'listed' | 'dropped'; readonly device: Device }

/** Returns the facts that a commit needs, or undefined if the roles forbid it in any case. */
function conditionsOf(
  deps: MessengerDeps,
  group: GroupRow,
  commit: CommitSummary,
): Condition[] | undefined {
  const { sender, added, removed, claim } = commit
  const { roles, members, unchecked = [] } = group
  if (roles === undefined) return []
  if (claim === 'malformed') return undefined
  const staying = [...members.filter((leaf) => !includesDevice(removed, leaf)), ...added]
  const admins = claim?.admins ?? roles.admins
  if (!staying.some(({ name }) => admins.includes(name))) return undefined
  if (isAdmin(group, sender)) return []
  if (commit.isMove || (claim !== undefined && !areSameSettings(claim, roles)))
    return isAdminTakeoverCommit(roles, commit) ? [{ kind: 'successor' }] : undefined
  // Re-adding a device needs its signed rejoin request. Otherwise a member could lock the device out by withholding the
  // Welcome.
  const requesters = (claim?.requests ?? []).flatMap((bytes) =>
    rejoinRequestSignerOf(deps, group, bytes),
  )
  const isRenewed = (device: Device): boolean =>
    [added, removed, requesters].every((devices) => includesDevice(devices, device))
  const isInvited = ({ name }: Device): boolean =>
    hasPermission(group, sender, 'invite') && !members.some((leaf) => leaf.name === name)
  const maintained = [...removed, ...added.filter((one) => !isInvited(one))].filter(
    (device) => device.name !== sender && !isRenewed(device),
  )
  if (!maintained.every((device) => isUpkeepAllowed(group, staying, device))) return undefined
  const blocking = maintained.length > 0 ? devicesBlockingUpkeep(group) : []
  // The commit may be from an older client that does not know the roles. It stays forbidden when that device is unlisted later.
  if (blocking.some((one) => one.name === sender && !includesDevice(removed, one))) return undefined
  // A device that was planted under a name must not remove that name's real devices.
  const mayBePlanted = memberDevicesOf(group, sender).some((key) =>
    hasKey(group.upkeep ? unchecked : (group.planted ?? []), key),
  )
  const dropped = removed.filter(
    (one) => !includesDevice(added, one) && (one.name !== sender || mayBePlanted),
  )
  const listed = added.filter((one) => isAdmin(group, one.name) && !includesDevice(removed, one))
  return [
    ...[...blocking, ...dropped].map((device) => ({ kind: 'dropped', device }) as const),
    ...listed.map((device) => ({ kind: 'listed', device }) as const),
  ]
}

/** Whether a commit makes its sender the only admin, and changes nothing else. */
function isAdminTakeoverCommit(
  { rights }: Roles,
  { sender, added, removed, claim }: CommitSummary,
): boolean {
  if (claim === undefined || claim === 'malformed' || added.length + removed.length > 0)
    return false
  return areSameSettings(claim, { admins: [sender], rights })
}

/**
 * Whether a member may recreate a group. The successor of the admins may too, because the sequencer that would confirm
 * the takeover may be gone.
 * @param atMs The time at which the member needed the right. An admin whose devices were unlisted later still counts.
 * @throws LookupNeeded
 */
export function mayRecreateGroup(
  deps: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  name: string,
  atMs = Number.POSITIVE_INFINITY,
): boolean {
  // A retired name has no registration that would give the time.
  const unlistedAtMs = (leaf: Device): number => {
    const contact = reading.find('contacts', leaf.name)
    const id = bytesToHex(leaf.deviceKey)
    return contact?.earliestRemovalMs?.[id] ?? contact?.unlistedAtMs?.[id] ?? 0
  }
  if (hasPermission(group, name, 'manage')) return true
  if (isAdminSuccessor(deps, reading, group, name, atMs, unlistedAtMs)) return true
  if (Number.isFinite(atMs)) requireAdminLookups(deps, group, atMs)
  return false
}

/**
 * Guards the refusal of a successor, because the admins may have gone since our last lookup.
 * @throws LookupNeeded unless every admin was looked up recently, and after `sinceMs`
 */
export function requireAdminLookups(
  { nameCache, timeMs }: MessengerDeps,
  group: GroupRow,
  sinceMs = 0,
): void {
  const ageMsMax = Math.min(Math.abs(timeMs() - sinceMs), unlistedTrustMs)
  for (const admin of group.roles?.admins ?? []) nameCache.requireRecentLookup(admin, ageMsMax)
}

/**
 * Whether `name` was the member to take over from the absent admins at `atMs`.
 * @throws LookupNeeded
 */
function isAdminSuccessor(
  { nameCache, name: ownName }: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  name: string,
  atMs: number,
  unlistedAtMs: (leaf: Device) => number,
): boolean {
  // A device records that others have left, but not that its own name has.
  const hasLeft = reading.find('conversations', group.conversation)?.standing === 'left'
  const wasUnlisted = (leaf: Device): boolean =>
    !nameCache.isDeviceListed(leaf.name, leaf.deviceKey) && unlistedAtMs(leaf) <= atMs
  const isGone = (leaf: Device): boolean => (hasLeft && leaf.name === ownName) || wasUnlisted(leaf)
  return (
    adminSuccessorOf(reading, group, isGone, atMs) === name && !isSuccessionTampered(group, name)
  )
}

/**
 * Returns the member who takes over, if every admin has left or has no listed device in the group. That is the longest-standing
 * member who has a listed device whose client knows roles.
 */
export function adminSuccessorOf(
  reading: RowReader,
  group: GroupRow,
  isUnlisted: (device: Device) => boolean,
  atMs = Number.POSITIVE_INFINITY,
): string | undefined {
  const isPresent = (leaf: LeafRow): boolean => (removedAtMs(reading, group, leaf) ?? atMs) >= atMs
  if (
    group.members.some((leaf) => isAdmin(group, leaf.name) && isPresent(leaf) && !isUnlisted(leaf))
  )
    return undefined
  const able = group.members.filter(
    (leaf) => isPresent(leaf) && !hasKey(group.olderDevices ?? [], leaf.deviceKey),
  )
  return group.roles?.seniority.find(
    (name) => !isAdmin(group, name) && able.some((leaf) => leaf.name === name && !isUnlisted(leaf)),
  )
}

function includesDevice(devices: readonly Device[], { name, deviceKey }: Device): boolean {
  return devices.some((one) => one.name === name && equalBytes(one.deviceKey, deviceKey))
}

/** Returns the device that has signed this request to be added to the group again, or nothing. */
function rejoinRequestSignerOf(deps: MessengerDeps, group: GroupRow, bytes: Uint8Array): Device[] {
  try {
    const request = decodeRejoinRequest(deps.federationId, deps.engine.signatures, bytes)
    return bytesToHex(request.groupId) === group.key ? [request] : []
  } catch (error) {
    if (error instanceof RefusedError) return []
    throw error
  }
}
