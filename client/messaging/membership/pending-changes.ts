/**
 * Queues changes to groups in the table `pendingChanges`. `../groups/commits/own-commits.ts` turns them into commits, one after the
 * other.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import type { Member } from '../mls/group.js'
import { changesPerGroupMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { repeatedClaims, unprovenDepartures } from '../store/group-records.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type {
  GroupChangeRow,
  GroupRow,
  PendingCommitRow,
  UnprovenCommitRow,
} from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { hasKey, memberDevicesOf } from './group-states.js'
import { hasUncommittedRemoval, mayReaddAutomatically } from './membership.js'

export interface GroupChange {
  readonly want: GroupChangeRow['want']
  readonly name: string
  readonly deviceKey?: Uint8Array
  readonly request?: Uint8Array
  /** The time to wait before committing the change, so that another member can make it first. */
  readonly delayMs?: number
  /** Since when the device has waited to be added, by the nodes' clocks. */
  readonly sinceMs?: number | undefined
}

/**
 * The sequence number of a contact that we know only from another of our devices, without having seen its registration.
 * Real sequence numbers start at 0.
 */
export const unseenSequence = -1

export function pendingChangeRowKey(group: string, { want, name, deviceKey }: GroupChange): string {
  return `${group}/${want}/${name}/${deviceKey ? bytesToHex(deviceKey) : ''}`
}

/** Whether a commit without proposals makes this change. The user does not wait for such a commit. */
export function isLeafUpdateChange({ want }: Pick<GroupChange, 'want'>): boolean {
  return want === 'refresh' || want === 'end-membership'
}

/**
 * Whether a change counts towards the group's limit. The members and their registrations bound the leaf updates and the changes of
 * single devices already. If those counted, a few members who list unused devices could block every invitation and removal.
 */
function isLimited({ want, deviceKey, request }: GroupChange): boolean {
  if (isLeafUpdateChange({ want })) return false
  return deviceKey === undefined || request !== undefined || (want !== 'add' && want !== 'remove')
}

/**
 * Queues a change to a group, unless the same change is queued already.
 * @throws ClientError `refused` if too many changes are waiting
 */
export function queueGroupChange(
  deps: MessengerDeps,
  transaction: Transaction,
  group: string,
  requested: GroupChange,
): void {
  const { want, name, deviceKey, request, delayMs = 0, sinceMs } = requested
  const key = pendingChangeRowKey(group, requested)
  const queued = transaction.find('pendingChanges', key)
  if (queued !== undefined) {
    if (deviceKey === undefined)
      transaction.put('pendingChanges', { ...queued, queuedAtMs: deps.timeMs() })
    return
  }
  if (isLimited(requested) && !hasRoomForChange(transaction, group)) {
    throw new ClientError('refused', { code: 'too-many-group-changes' })
  }
  transaction.put('pendingChanges', {
    key,
    shelf: group,
    group,
    want,
    name,
    ...(deviceKey && { deviceKey }),
    ...(request && { request }),
    ...(sinceMs !== undefined && { waitedMs: Math.max(0, deps.timeMs() - sinceMs) }),
    queuedAtMs: deps.timeMs(),
    attempts: 0,
    dueAtMs: deps.clock.nowMs() + delayMs,
  })
  if (request) repeatFailedClaimsSoon(deps, transaction, group)
  else if (want === 'add' && deviceKey === undefined) repeatFailedClaims(transaction, group, 0)
}

/** Returns the commits of a group for which the sequencer has been asked in vain. */
export function failedClaimsOf(
  reading: RowReader,
  key: string,
): (PendingCommitRow | UnprovenCommitRow)[] {
  return [reading.find('pendingCommits', key), reading.find('unconfirmedCommits', key)].flatMap(
    (claim) => (claim?.attempts ? [claim] : []),
  )
}

/** Asks the sequencer again about the commits that an addition waits behind. After a refusal, that would take hours. */
function repeatFailedClaims(transaction: Transaction, key: string, dueAtMs: number): void {
  const pending = transaction.find('pendingCommits', key)
  if (pending?.attempts && pending.dueAtMs > dueAtMs)
    transaction.put('pendingCommits', { ...pending, dueAtMs })
  const unproven = transaction.find('unconfirmedCommits', key)
  if (unproven?.attempts && unproven.dueAtMs > dueAtMs)
    transaction.put('unconfirmedCommits', { ...unproven, dueAtMs })
}

/** Repeats failed claims because of a message. Its sender may be hostile, so these repetitions keep a distance. */
export function repeatFailedClaimsSoon(
  { clock, timings }: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  if (failedClaimsOf(transaction, key).length === 0) return
  const nowMs = clock.nowMs()
  const lastMs = repeatedClaims.find(transaction, key)?.atMs ?? 0
  const earliestMs = lastMs > nowMs ? lastMs : lastMs + timings.catchUpMs
  const atMs = Math.max(nowMs, Math.min(earliestMs, nowMs + timings.catchUpMs))
  repeatedClaims.put(transaction, key, { atMs })
  repeatFailedClaims(transaction, key, atMs)
}

/** Whether this device is going to commit the removal of a whole name, which was removed or has left. */
export function isRemovalQueued(reading: RowReader, group: string, name: string): boolean {
  return (
    reading.find('pendingChanges', pendingChangeRowKey(group, { want: 'remove', name })) !==
    undefined
  )
}

/**
 * Whether nothing but a leaf update is pending in the group. The user has not asked for that update, and nothing else
 * depends on it.
 */
export function isOnlyLeafUpdatePending(reading: RowReader, key: string): boolean {
  return reading
    .list('pendingChanges')
    .every((change) => change.group !== key || isLeafUpdateChange(change))
}

/**
 * Drops a change that cannot be made, and warns the user.
 * @param reason The explanation for the warning, as a full sentence.
 */
export function giveUpChange(
  deps: MessengerDeps,
  transaction: Transaction,
  change: GroupChangeRow,
  reason: string,
): void {
  const { key, group, want, name, deviceKey } = change
  transaction.remove('pendingChanges', key)
  // The user did not ask for these changes, so they fail silently. A typical cause is a device that is listed but never
  // used.
  if (want === 'renew') return
  if (want === 'add' && deviceKey !== undefined && name !== deps.name) return
  const conversation = transaction.find('groups', group)?.conversation
  const what: Partial<Record<typeof want, string>> = {
    add: `'${name}' could not be added`,
    remove: `'${name}' could not be removed`,
    'end-membership': `The removal of '${name}' could not be recorded for absent members`,
    refresh: 'The keys of this device could not be renewed',
  }
  transaction.emitAfterCommit({
    kind: 'warning',
    code: 'not-changed',
    sentence: `${what[want] ?? 'The roles could not be changed'}: ${reason}`,
    ...(conversation !== undefined && { conversation }),
  })
}

/** Returns the groups that we are a member of and that no other group has replaced. */
export function joinedUnreplacedGroups(reading: RowReader): GroupRow[] {
  return reading.list('groups').filter(({ conversation, isSuperseded }) => {
    const { standing, continuedIn } = reading.find('conversations', conversation) ?? {}
    const isReplaced = continuedIn !== undefined
    return !isSuperseded && !isReplaced && (standing === 'open' || standing === 'request')
  })
}

/**
 * Queues the changes that bring every group in line with a registration: removes devices that it no longer lists, and
 * adds new ones if the name's key is trusted. Every member sees the registration, so they take turns to avoid wasted
 * commits. The name's own devices go first, then the other members one after the other.
 */
export function syncGroupsWithRegistration(
  deps: MessengerDeps,
  transaction: Transaction,
  contact: ContactRow,
): void {
  if (contact.sequence === unseenSequence) return
  // A device that was replaced must not add the new ones: they would refuse its Welcome.
  if (contact.key === deps.name && !hasKey(contact.devices, deps.engine.deviceKey)) return
  const isTrusted = equalBytes(contact.pinnedKey, contact.ownerKey)
  const wasUnlisted = (key: Uint8Array) => contact.unlistedAtMs?.[bytesToHex(key)] !== undefined
  for (const { key, want, name, deviceKey } of transaction.list('pendingChanges')) {
    const isUnlisted = deviceKey && wasUnlisted(deviceKey)
    if (want === 'add' && name === contact.key && isUnlisted)
      transaction.remove('pendingChanges', key)
  }
  for (const group of joinedUnreplacedGroups(transaction)) {
    const leaves = memberDevicesOf(group, contact.key)
    // A device that was never seen in a registration may be newer than an unconfirmed one.
    const unchecked = deps.nameCache.isUnconfirmed(contact.key) ? (group.unchecked ?? []) : []
    const spared = unchecked.filter((key) => !wasUnlisted(key))
    const gone = leaves.filter((key) => !hasKey(contact.devices, key) && !hasKey(spared, key))
    const delayMs = ownTurnIndex(group, contact.key, gone) * deps.timings.turnMs
    for (const deviceKey of gone) {
      if (hasKey([deps.engine.deviceKey], deviceKey)) continue
      queueGroupChange(deps, transaction, group.key, {
        want: 'remove',
        name: contact.key,
        deviceKey,
        delayMs,
      })
    }
    const isMember =
      contact.key === deps.name || leaves.length > 0 || mayReaddAutomatically(group, contact)
    if (!isMember || !isTrusted || hasUncommittedRemoval(group, contact.key)) continue
    // One commit would remove the old devices of a name that has left, and bring it back with the new one.
    if (isRemovalQueued(transaction, group.key, contact.key)) continue
    // A new device would not learn that the group was recreated, and would let its user write there.
    const { successor = '' } = transaction.find('conversations', group.conversation) ?? {}
    if (transaction.find('conversations', successor) !== undefined) continue
    if (
      gone.length === leaves.length &&
      unprovenDepartures.find(transaction, group.key, contact.key)
    )
      continue
    for (const deviceKey of contact.devices.filter((key) => !hasKey(leaves, key))) {
      queueGroupChange(deps, transaction, group.key, {
        want: 'add',
        name: contact.key,
        deviceKey,
        delayMs,
        sinceMs: deps.mail.remembered(contact.key)?.addressee?.issuedAtMs,
      })
    }
  }
}

export function dropPendingAdditions(transaction: Transaction, group: string, name: string): void {
  dropPendingChanges(transaction, group, (change) => change.want === 'add' && change.name === name)
}

/**
 * Returns this device's turn: the number of devices that act before it. Devices of `name` go first, and those in `gone`
 * do not count.
 */
export function ownTurnIndex(group: GroupRow, name: string, gone: readonly Uint8Array[]): number {
  const staying = group.members.filter(({ deviceKey }) => !hasKey(gone, deviceKey))
  const own = staying.filter((leaf) => leaf.name === name)
  const others = staying.filter((leaf) => leaf.name !== name)
  return [...own, ...others].findIndex(({ leafIndex }) => leafIndex === group.ownLeaf)
}

export function pendingChangesOf(reading: RowReader, group: string): GroupChangeRow[] {
  return reading.list('pendingChanges').filter((change) => change.group === group)
}

export function hasRoomForChange(reading: RowReader, group: string): boolean {
  return pendingChangesOf(reading, group).filter(isLimited).length < changesPerGroupMax
}

export function dropPendingChanges(
  transaction: Transaction,
  group: string,
  matches: (change: GroupChangeRow) => boolean = () => true,
): void {
  for (const { key } of pendingChangesOf(transaction, group).filter(matches))
    transaction.remove('pendingChanges', key)
}

/** Drops the renewal that a device has asked for, because it has written or committed in our epoch. */
export function dropRequestedRenewal(
  transaction: Transaction,
  group: string,
  { name, deviceKey }: Pick<Member, 'name' | 'deviceKey'>,
): void {
  const key = pendingChangeRowKey(group, { want: 'renew', name, deviceKey })
  if (transaction.find('pendingChanges', key)?.request) transaction.remove('pendingChanges', key)
}
