/**
 * Applies the commits of other members, whether they arrive in the mailbox or the sequencer returns them because they
 * won against ours.
 */

import { describeReason } from '../../../../proto/reasons.js'
import { pinContact } from '../../contacts/contacts.js'
import { putNote } from '../../conversations/history.js'
import { tellLifetime } from '../../conversations/set-lifetime.js'
import { conversationOf } from '../../conversations/views.js'
import type { Group } from '../../mls/group.js'
import { type Commit, receive } from '../../mls/messages.js'
import { commitTriesMax } from '../../runtime/limits.js'
import { type MessengerParts, repeatAtMs } from '../../runtime/messenger-parts.js'
import { replaceInvitations } from '../../send/invitations.js'
import { tellNewOwnDevices } from '../../send/own-devices.js'
import { resendToReturned } from '../../send/repeats.js'
import type { GroupRow, PendingRow } from '../../store/message-store.js'
import type { Transaction } from '../../store/transactions.js'
import { repeatAnnouncements } from '../announced-removals.js'
import { departureOf, followDepartures } from '../departures.js'
import { dropCommits, dropGroup, keepGroup, namesOf, openGroup } from '../group-states.js'
import type { Admission } from '../join-links/admissions.js'
import { tellLink } from '../join-links/group-link.js'
import { settleKnocks } from '../join-links/knocks.js'
import { resendToNewDevices } from '../new-devices.js'
import { followRegistration, giveUpChange } from '../pending-changes.js'
import { beRemoved } from '../removals.js'
import { recordCommit } from '../removed-senders.js'
import { fallBehind, postponeDoubt } from '../resync/doubts.js'
import { keepUpdate, pruneUpdates } from '../resync/missed-updates.js'
import { noteReturns } from '../resync/rejoin-requests.js'
import { isAdmin, may } from '../roles/permissions.js'
import { followRoles, sendMissedRoles } from '../roles/role-effects.js'
import { openOrdered } from './commit-order.js'

interface CommitContext {
  /** The commit's bytes, which are kept for absent members if it changes no membership. */
  readonly message?: Uint8Array | undefined
  /** The group that the commit was made for, if we have since applied another commit that it undoes. */
  readonly origin?: GroupRow
}

/** @throws NotAsked */
export async function takeCommit(
  parts: MessengerParts,
  transaction: Transaction,
  before: GroupRow,
  received: Commit,
  { message, origin = before }: CommitContext = {},
): Promise<void> {
  dropCommits(transaction, before.key)
  if (received.isSelfRenewed)
    return awaitWelcome(parts, transaction, before.key, received.committer.name)
  const conversation = transaction.find('conversations', before.conversation)
  if (received.isSelfRemoved) {
    const isUnlisted =
      received.unlistedLeaves.includes(before.ownLeaf) &&
      parts.nameCache.isUnlisted(parts.name, parts.engine.deviceKey)
    return beRemoved(parts, transaction, before, isUnlisted ? undefined : received.committer.name)
  }
  for (const { name } of received.added) pinContact(parts, transaction, name)
  const isConfirmed = before.isConfirmed || received.committer.name !== parts.name
  const unlisted = received.added.filter(
    ({ name, deviceKey }) => !parts.nameCache.isListed(name, deviceKey),
  )
  const unchecked = [...(before.unchecked ?? []), ...unlisted.map(({ deviceKey }) => deviceKey)]
  const after = keepGroup(transaction, checkedGroup(parts, before, received), {
    ...before,
    isConfirmed,
    unchecked,
  })
  if (conversation?.kind === 'pair' && namesOf(after).length > 2) {
    // A direct conversation must not have a third name, so this MLS group is no longer read or written.
    dropGroup(transaction, after.key)
    const sentence = `'${received.committer.name}' added people to a one-to-one conversation.`
    transaction.tell({
      kind: 'warning',
      code: 'group-stuck',
      sentence,
      conversation: conversation.key,
    })
    return
  }
  pruneUpdates(transaction, after.key, after.epoch - 1)
  if (message !== undefined && received.added.length + received.removed.length === 0)
    keepUpdate(parts, transaction, before, message, received.committer)
  postponeDoubt(parts, transaction, after.key)
  const departure = departureOf(parts, transaction, before, after, received)
  const explained = followDepartures(parts, transaction, before, after, departure)
  noteMembers(parts, transaction, received.committer.name, before, after, explained, { origin })
  sendMissedRoles(parts, transaction, after, received)
  replaceInvitations(transaction, before.key, received.added)
  await resendToNewDevices(parts, transaction, before, after, received.added)
  await tellNewOwnDevices(parts, transaction, after.key, received.added)
  if (isAdmin(after, parts.name) && !isAdmin(before, received.committer.name)) {
    // The new devices accept these settings only from a member who may change them.
    await tellLink(parts, transaction, after, received.added)
    if (!may(after, received.committer.name, 'timer'))
      await tellLifetime(parts, transaction, after.key, received.added)
  }
  await resendToReturned(parts, transaction, before, received.added)
  noteReturns(parts, transaction, before, received.added)
  await repeatAnnouncements(parts, transaction, after.key)
  for (const { name } of unlisted) {
    const contact = transaction.find('contacts', name)
    if (contact !== undefined) followRegistration(parts, transaction, contact)
  }
  wake(transaction, after.key)
}

/**
 * Returns the state after the commit, without roles that it was not entitled to introduce. Any member can add a device
 * under the creator's name, so a commit turns admins on only if the creator lists its device. Members who disagree
 * about that still follow the same commit, and those without roles get them from an admin later.
 * @throws LookupNeeded
 */
function checkedGroup(
  parts: MessengerParts,
  before: GroupRow,
  { group, committer }: Commit,
): Group {
  if (before.roles !== undefined || group.mls.roles === undefined) return group
  const isPair = before.conversation.startsWith('@')
  const isValid = !isPair && parts.nameCache.isListed(committer.name, committer.deviceKey)
  return isValid ? group : { mls: { ...group.mls, roles: undefined } }
}

/**
 * Waits for the Welcome of a commit that has removed and re-added this device. If none arrives, the members are asked.
 */
function awaitWelcome(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
  renewedBy: string,
): void {
  fallBehind(parts, transaction, key)
  const doubt = transaction.find('doubts', key)
  const dueAtMs = parts.clock.nowMs() + parts.timings.catchUpMs
  if (doubt !== undefined) transaction.put('doubts', { ...doubt, dueAtMs, renewedBy })
}

/** Makes the undecrypted messages of a group due at once, because the state that they waited for may have arrived. */
export function wake(transaction: Transaction, group: string): void {
  for (const row of transaction.list('waiting')) {
    if (row.group === group && row.dueAtMs > 0) transaction.put('waiting', { ...row, dueAtMs: 0 })
  }
}

/**
 * Tells which names came and went; devices of a name that stays are not told one by one.
 * @param explained names whose departure has another cause than `sender`
 * @param origin the notes state the changes since this state, because `sender` has not undone another member's commit
 */
export function noteMembers(
  parts: MessengerParts,
  transaction: Transaction,
  sender: string,
  before: GroupRow,
  after: GroupRow,
  explained: readonly string[],
  { admissions = [], origin = before }: { admissions?: readonly Admission[]; origin?: GroupRow },
): void {
  recordCommit(parts, transaction, before, after)
  const known = transaction.find('conversations', after.conversation)
  if (known === undefined) return
  const conversation = settleKnocks(transaction, known, after.key, changedNames(before, after))
  const { added, removed } = changedNames(origin, after)
  followRoles(parts, transaction, sender, origin, after)
  const { key } = conversation
  const adding = { conversation: key, note: 'added', sender } as const
  const invited = added.filter((name) => !admissions.some((one) => one.name === name))
  if (invited.length > 0) putNote(parts, transaction, { ...adding, names: invited })
  for (const { name, admitted } of admissions) {
    putNote(parts, transaction, { ...adding, names: [name], text: admitted })
  }
  const unexplained = removed.filter((name) => !explained.includes(name))
  if (unexplained.length > 0) {
    putNote(parts, transaction, { conversation: key, note: 'removed', sender, names: unexplained })
  }
  transaction.tell({
    kind: 'group-changed',
    conversation: conversationOf(transaction, conversation, parts.name),
  })
}

function changedNames(before: GroupRow, after: GroupRow): { added: string[]; removed: string[] } {
  const [had, has] = [namesOf(before), namesOf(after)]
  return {
    added: has.filter((name) => !had.includes(name)),
    removed: had.filter((name) => !has.includes(name)),
  }
}

/**
 * Handles the loss of a slot to another member's commit. Applies the winner, discards our commit, and retries its
 * changes in the new epoch.
 * @throws LookupNeeded
 */
export async function takeConflict(
  parts: MessengerParts,
  transaction: Transaction,
  pending: PendingRow,
  envelope: Uint8Array,
): Promise<void> {
  const row = transaction.find('groups', pending.key)
  if (row === undefined || transaction.find('pendings', pending.key) === undefined) return
  const group = await openGroup(parts, transaction, pending.key)
  const winner = await openOrdered(parts, group, row.creator, envelope)
  const received = winner && (await receive(parts.engine, group, winner))
  for (const change of transaction.list('wishes')) {
    if (change.group !== pending.key) continue
    const attempts = change.attempts + 1
    if (attempts >= commitTriesMax) {
      const sentence = describeReason({ code: 'concurrent-group-change' })
      giveUpChange(parts, transaction, change, sentence)
    } else transaction.put('wishes', { ...change, attempts, dueAtMs: repeatAtMs(parts, 0) })
  }
  if (received?.kind === 'commit')
    return takeCommit(parts, transaction, row, received, { message: winner })
  // The winner is either our own commit, whose resulting state we have lost, or belongs to another branch. In both
  // cases a member must add this device again.
  fallBehind(parts, transaction, row.key)
}
