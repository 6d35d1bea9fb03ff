/**
 * Applies the commits of other members, whether they arrive in the mailbox or the sequencer returns them because they
 * won against ours.
 */

import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { describeReason } from '../../../../proto/reasons.js'
import { pinOwnerKeyIfNewContact } from '../../contacts/contacts.js'
import { conversationOf } from '../../conversations/conversation-view.js'
import { addSystemMessage } from '../../conversations/history.js'
import { sendLifetimeToNewDevices } from '../../conversations/set-lifetime.js'
import { keepLeafUpdate, pruneLeafUpdates } from '../../legacy/missed-leaf-updates.js'
import { announceSuccessorToNewDevices } from '../../legacy/successors.js'
import type { MlsGroupHandle } from '../../mls/group.js'
import { decryptAndVerifyMessage, type ReceivedCommit } from '../../mls/messages.js'
import { commitTriesMax } from '../../runtime/limits.js'
import { type MessengerDeps, retryAtMs } from '../../runtime/messenger-deps.js'
import { dropObsoleteWelcomes } from '../../send/invitations.js'
import {
  behindSinceMs,
  resendOutdatedMessages,
  resendOutdatedSettings,
} from '../../send/outdated-messages.js'
import { syncNewOwnDevices } from '../../send/own-devices.js'
import { resendToRejoined } from '../../send/resend.js'
import type { GroupRow, PendingCommitRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { refreshReaders } from '../../sync/readers.js'
import { endUnauthorizedRemovals, repeatAnnouncements } from '../announced-removals.js'
import { deviceRemovalReasonOf, handleNamesWithoutDevices } from '../departures.js'
import {
  dropUnsettledCommitRows,
  hasKey,
  loadMlsState,
  memberDevicesOf,
  memberNamesOf,
  removeMlsGroupRows,
  saveMlsStateAndRow,
} from '../group-states.js'
import { sendTitleToNewDevices } from '../group-title.js'
import type { Admission } from '../join-links/admissions.js'
import { sendLinkState } from '../join-links/group-link.js'
import { settleJoinRequests } from '../join-links/incoming-join-requests.js'
import { repeatLeaveNote, sendLeaveNoteToNewDevices } from '../leave-notes.js'
import { founderOf } from '../membership.js'
import { applyOwnRemoval } from '../own-removal.js'
import { giveUpChange, syncGroupsWithRegistration } from '../pending-changes.js'
import { recordRemovedDevices, updateRemovalsAfterCommit } from '../removed-senders.js'
import { resendToNewDevices } from '../resend-to-new-devices.js'
import { markRejoinRequestsDone } from '../resync/rejoin-requests.js'
import { markStateStale, postponeResync } from '../resync/stale-groups.js'
import { plantedDevicesAfter } from '../roles/device-upkeep.js'
import { hasPermission, isAdmin } from '../roles/permissions.js'
import { applyRoleEffects, sendMissedRoles } from '../roles/role-effects.js'
import { closeEpoch } from './after-commit.js'
import { openWinningCommit } from './commit-order.js'

interface CommitContext {
  /** The commit's bytes, which are kept for absent members if it changes no membership. */
  readonly message?: Uint8Array | undefined
  /** The group that the commit was made for, if we have since applied another commit that it undoes. */
  readonly origin?: GroupRow
  /** When the commit reached our mailbox. The default is now, for a commit from the sequencer. */
  readonly arrivedAtMs?: number
}

/** @throws LookupNeeded */
export async function applyCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  received: ReceivedCommit,
  { message, origin = before, arrivedAtMs = deps.timeMs() }: CommitContext = {},
): Promise<void> {
  dropUnsettledCommitRows(transaction, before.key)
  if (received.isSelfRenewed || isDisplaced(deps, before, received))
    return markWaitingForWelcome(deps, transaction, before.key, received.committer.name)
  const conversation = transaction.find('conversations', before.conversation)
  if (received.isSelfRemoved) {
    const isUnlisted =
      received.unlistedLeaves.includes(before.ownLeaf) &&
      deps.nameCache.hasDroppedDevice(deps.name, deps.engine.deviceKey)
    return applyOwnRemoval(
      deps,
      transaction,
      before,
      isUnlisted ? undefined : received.committer.name,
    )
  }
  for (const { name } of received.added) pinOwnerKeyIfNewContact(deps, transaction, name)
  const isConfirmed = before.isConfirmed || received.committer.name !== deps.name
  const unlisted = received.added.filter(
    ({ name, deviceKey }) => !deps.nameCache.isDeviceKnown(name, deviceKey),
  )
  const unchecked = [...(before.unchecked ?? []), ...unlisted.map(({ deviceKey }) => deviceKey)]
  await closeEpoch(deps, transaction, before.key, received.group)
  const after = saveMlsStateAndRow(
    transaction,
    withVerifiedRoles(deps, transaction, before, received, arrivedAtMs),
    {
      ...before,
      isConfirmed,
      unchecked,
      planted: plantedDevicesAfter(before, received, unlisted),
    },
  )
  if (conversation?.kind === 'pair' && memberNamesOf(after).length > 2) {
    // A direct conversation must not have a third name, so this MLS group is no longer read or written.
    removeMlsGroupRows(transaction, after.key)
    const sentence = `'${received.committer.name}' added people to a one-to-one conversation.`
    transaction.emitAfterCommit({
      kind: 'warning',
      code: 'group-stuck',
      sentence,
      conversation: conversation.key,
    })
    return
  }
  pruneLeafUpdates(transaction, after.key, after.epoch - 1)
  if (message !== undefined && received.added.length + received.removed.length === 0)
    keepLeafUpdate(deps, transaction, before, message, received.committer)
  postponeResync(deps, transaction, after.key)
  const departure = deviceRemovalReasonOf(deps, transaction, before, after, received)
  const explained = handleNamesWithoutDevices(deps, transaction, before, after, departure)
  recordMembershipChanges(deps, transaction, received.committer.name, before, after, explained, {
    origin,
  })
  sendMissedRoles(deps, transaction, after, received)
  dropObsoleteWelcomes(transaction, before.key, received.added)
  await refreshReaders(deps, transaction, after)
  await resendToNewDevices(deps, transaction, before, after, received.added)
  await syncNewOwnDevices(deps, transaction, after.key, received.added)
  if (isAdmin(after, deps.name) && !isAdmin(before, received.committer.name)) {
    // The new devices accept these settings only from a member who may change them.
    await sendLinkState(deps, transaction, after, received.added)
    if (!hasPermission(after, received.committer.name, 'rename'))
      await sendTitleToNewDevices(deps, transaction, after.key, received.added)
    if (!hasPermission(after, received.committer.name, 'timer'))
      await sendLifetimeToNewDevices(deps, transaction, after.key, received.added)
  }
  await resendToRejoined(deps, transaction, before, received.added)
  markRejoinRequestsDone(deps, transaction, before, received.added)
  await repeatAnnouncements(deps, transaction, after.key)
  await announceSuccessorToNewDevices(deps, transaction, after.key, received.added)
  // A member who is no admin may have removed a device that its name still lists.
  const displaced = hasPermission(before, received.committer.name, 'manage') ? [] : received.removed
  for (const { name } of [...unlisted, ...displaced]) {
    const contact = transaction.find('contacts', name)
    if (contact !== undefined) syncGroupsWithRegistration(deps, transaction, contact)
  }
  // A device that was offline reads the commit late. The removal counts from its arrival in the mailbox.
  const removed = received.removed.filter(
    (one) => !hasKey(memberDevicesOf(after, one.name), one.deviceKey),
  )
  recordRemovedDevices(transaction, after.key, removed, arrivedAtMs)
  const sinceMs = behindSinceMs(transaction, after.key, arrivedAtMs)
  await resendOutdatedSettings(deps, transaction, after.key, sinceMs)
  await resendOutdatedMessages(deps, transaction, after, sinceMs)
  if (received.added.length > 0)
    await sendLeaveNoteToNewDevices(deps, transaction, after.key, received.added)
  await repeatLeaveNote(deps, transaction, after.key, arrivedAtMs)
  retryWaitingMessages(transaction, after.key)
}

/**
 * Whether a member who is no admin has removed this device although our name lists it. The other members then add it again.
 * @throws LookupNeeded
 */
function isDisplaced(
  { nameCache, name, engine }: MessengerDeps,
  before: GroupRow,
  { isSelfRemoved, committer }: ReceivedCommit,
): boolean {
  if (!isSelfRemoved || hasPermission(before, committer.name, 'manage')) return false
  return !nameCache.hasDroppedDevice(name, engine.deviceKey)
}

/**
 * Returns the state after the commit, without roles that it was not entitled to introduce. Any member can add a device
 * under the creator's name, so a commit turns admins on only if the creator listed its device on arrival. Members who
 * disagree about that still follow the same commit, and those without roles get them from an admin later.
 * @throws LookupNeeded
 */
function withVerifiedRoles(
  deps: MessengerDeps,
  reading: RowReader,
  before: GroupRow,
  { group, committer }: ReceivedCommit,
  arrivedAtMs: number,
): MlsGroupHandle {
  if (before.roles !== undefined || group.mls.roles === undefined) return group
  const isPair = before.conversation.startsWith('@')
  const listedUntilMs =
    reading.find('contacts', committer.name)?.earliestRemovalMs?.[
      bytesToHex(committer.deviceKey)
    ] ?? 0
  const isValid =
    !isPair &&
    committer.name === founderOf(reading, before) &&
    (deps.nameCache.isDeviceListed(committer.name, committer.deviceKey) ||
      arrivedAtMs < listedUntilMs)
  return isValid ? group : { mls: { ...group.mls, roles: undefined } }
}

/**
 * Waits for the Welcome of a commit that has removed and re-added this device. If none arrives, the members are asked.
 */
function markWaitingForWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  renewedBy: string,
): void {
  markStateStale(deps, transaction, key)
  const doubt = transaction.find('doubts', key)
  const dueAtMs = deps.clock.nowMs() + deps.timings.catchUpMs
  if (doubt !== undefined) transaction.put('doubts', { ...doubt, dueAtMs, renewedBy })
}

/** Makes the undecrypted messages of a group due at once, because the state that they waited for may have arrived. */
export function retryWaitingMessages(transaction: Transaction, group: string): void {
  const epoch = transaction.find('groups', group)?.epoch ?? 0
  for (const row of transaction.list('waiting')) {
    if (row.why === 'future-epoch' && row.epoch > epoch) continue
    if (row.group === group && row.dueAtMs > 0) transaction.put('waiting', { ...row, dueAtMs: 0 })
  }
}

/**
 * Tells which names came and went; devices of a name that stays are not told one by one.
 * @param explained names whose departure has another cause than `sender`
 * @param origin the notes state the changes since this state, because `sender` has not undone another member's commit
 */
export function recordMembershipChanges(
  deps: MessengerDeps,
  transaction: Transaction,
  sender: string,
  before: GroupRow,
  after: GroupRow,
  explained: readonly string[],
  { admissions = [], origin = before }: { admissions?: readonly Admission[]; origin?: GroupRow },
): void {
  endUnauthorizedRemovals(deps, transaction, before, sender)
  updateRemovalsAfterCommit(deps, transaction, before, after)
  const known = transaction.find('conversations', after.conversation)
  if (known === undefined) return
  const conversation = settleJoinRequests(
    transaction,
    known,
    after.key,
    addedAndRemovedNames(before, after),
  )
  const { added, removed } = addedAndRemovedNames(origin, after)
  applyRoleEffects(
    deps,
    transaction,
    sender,
    origin,
    transaction.find('groups', after.key) ?? after,
  )
  const { key } = conversation
  const adding = { conversation: key, note: 'added', sender } as const
  const invited = added.filter((name) => !admissions.some((one) => one.name === name))
  if (invited.length > 0) addSystemMessage(deps, transaction, { ...adding, names: invited })
  for (const { name, admitted } of admissions) {
    addSystemMessage(deps, transaction, { ...adding, names: [name], text: admitted })
  }
  const unexplained = removed.filter((name) => !explained.includes(name))
  if (unexplained.length > 0) {
    addSystemMessage(deps, transaction, {
      conversation: key,
      note: 'removed',
      sender,
      names: unexplained,
    })
  }
  transaction.emitAfterCommit({
    kind: 'group-changed',
    conversation: conversationOf(transaction, conversation, deps.name),
  })
}

function addedAndRemovedNames(
  before: GroupRow,
  after: GroupRow,
): { added: string[]; removed: string[] } {
  const [had, has] = [memberNamesOf(before), memberNamesOf(after)]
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
export async function handleCommitConflict(
  deps: MessengerDeps,
  transaction: Transaction,
  pending: PendingCommitRow,
  envelope: Uint8Array,
): Promise<void> {
  const row = transaction.find('groups', pending.key)
  if (row === undefined || transaction.find('pendings', pending.key) === undefined) return
  const group = await loadMlsState(deps, transaction, pending.key)
  const winner = await openWinningCommit(deps, group, row.creator, envelope)
  const received = winner && (await decryptAndVerifyMessage(deps.engine, group, winner))
  for (const change of transaction.list('wishes')) {
    if (change.group !== pending.key) continue
    const attempts = change.attempts + 1
    if (attempts >= commitTriesMax) {
      const sentence = describeReason({ code: 'concurrent-group-change' })
      giveUpChange(deps, transaction, change, sentence)
    } else transaction.put('wishes', { ...change, attempts, dueAtMs: retryAtMs(deps, 0) })
  }
  if (received?.kind === 'commit')
    return applyCommit(deps, transaction, row, received, { message: winner })
  // The winner is either our own commit, whose resulting state we have lost, or belongs to another branch. In both
  // cases a member must add this device again.
  markStateStale(deps, transaction, row.key)
}
