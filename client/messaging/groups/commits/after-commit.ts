/** The steps that every commit causes, whether it is ours or another member's, and however it has arrived. */

import { bytesToHex, equalBytes, hexToBytes } from '../../../../proto/basics/bytes.js'
import { syncNewOwnDevices } from '../../account/own-devices.js'
import { conversationOf } from '../../conversations/conversation-view.js'
import { reviewGaps } from '../../conversations/gap-notes.js'
import { addSystemMessage } from '../../conversations/history.js'
import { noteGapsOfLateMembers } from '../../legacy/late-successor-members.js'
import { keepCommitForResend } from '../../legacy/missed-leaf-updates.js'
import { offerResentMessagesAgain } from '../../legacy/resend-in-successor.js'
import { resendToNewDevices } from '../../legacy/resend-to-new-devices.js'
import { namePredecessorsTo, nameSuccessorTo } from '../../legacy/successor-receipts.js'
import { shareSettingsAfterGainingRight } from '../../legacy/unprovable-settings.js'
import { hasKey, loadMlsState, memberNamesOf } from '../../membership/group-states.js'
import { dropRequestedRenewal } from '../../membership/pending-changes.js'
import { hasPermission, isAdmin } from '../../membership/permissions.js'
import {
  recordRemovedDevices,
  updateRemovalsAfterCommit,
} from '../../membership/removed-senders.js'
import { recordFormerRoles } from '../../membership/sender-rights.js'
import { epochAuthenticator } from '../../mls/epoch-key.js'
import { describeGroup, type Member, type MlsGroupHandle } from '../../mls/group.js'
import { nextCommitOrder } from '../../mls/order.js'
import { endedEpochsMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { resendToRejoined } from '../../send/resend.js'
import {
  abandonedCommits,
  addedDevices,
  endedEpochs,
  lastSlots,
  madeCommits,
  unprovenDepartures,
} from '../../store/group-records.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { Setting } from '../../store/rows/stream-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { probeRejoinedDevices } from '../../streams/gap-requests.js'
import { endRecovery, refreshReaders } from '../../streams/readers.js'
import { endUnauthorizedRemovals, repeatAnnouncements } from '../announced-removals.js'
import { type DeviceRemovalReason, handleNamesWithoutDevices } from '../departures.js'
import type { Admission } from '../join-links/admissions.js'
import { announceAdmissions, fulfilledJoinRequestsOf } from '../join-links/admissions.js'
import { settleJoinRequests } from '../join-links/incoming-join-requests.js'
import { sendLeaveNoteToNewDevices } from '../leave-notes.js'
import { markRejoinRequestsDone } from '../resync/rejoin-requests.js'
import { applyRoleEffects } from '../roles/role-effects.js'
import { hasChangedRecently, sendSharedSettings } from '../shared-settings.js'
import { replacementOf } from './ask-sequencer.js'
import { retainDroppedEpochs } from './retained-epochs.js'

/** Keeps the keys and the slot that the group's stored state has and `next` lacks. Call it before saving `next`. */
export async function closeEpoch(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  next: MlsGroupHandle,
  arrivedAtMs = deps.timeMs(),
): Promise<void> {
  const stored = await loadMlsState(deps, transaction, key)
  retainDroppedEpochs(deps, transaction, key, stored, next)
  abandonedCommits.remove(transaction, key)
  madeCommits.remove(transaction, key)
  const { epoch } = describeGroup(next)
  // After a rollback, the stored state belongs to the branch that has lost.
  if (describeGroup(stored).epoch !== epoch - 1) return lastSlots.remove(transaction, key)
  const order = await nextCommitOrder(deps.engine, stored)
  const row = transaction.find('groups', key)
  const replacement = row && replacementOf(deps, row)
  lastSlots.put(transaction, key, { epoch, order, replacement, atMs: deps.timeMs() })
  endedEpochs.put(
    transaction,
    key,
    { atMs: arrivedAtMs, authenticator: epochAuthenticator(stored).slice() },
    epoch - 1,
  )
  const ended = endedEpochs.list(transaction).filter(({ group }) => group === key)
  for (const { id } of ended.sort((a, b) => b.atMs - a.atMs).slice(endedEpochsMax))
    endedEpochs.remove(transaction, key, id)
}

type Device = Pick<Member, 'name' | 'deviceKey'>

export interface AppliedCommit {
  readonly before: GroupRow
  readonly after: GroupRow
  /** The group that the commit was made for. It differs from `before` if the commit has undone another one. */
  readonly origin: GroupRow
  readonly committer: Device
  /** When the commit reached our mailbox, or else the present time. */
  readonly arrivedAtMs: number
  /** The same, except for a commit that we have missed: then the time that it states, or 0. */
  readonly effectiveAtMs: number
  readonly added: readonly Device[]
  readonly departure: DeviceRemovalReason
  readonly message: Uint8Array | undefined
  /** True if the commit adds and removes no device. */
  readonly isLeafUpdate: boolean
}

/** Updates the conversation and informs the added devices, once the state after a commit is saved. */
export async function runStepsAfterCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  commit: AppliedCommit,
): Promise<void> {
  const { before, after, origin, committer, added, departure } = commit
  const { key } = after
  const isOwn = equalBytes(committer.deviceKey, deps.engine.deviceKey)
  recordFormerRoles(transaction, origin, after, commit.effectiveAtMs)
  keepCommitForResend(deps, transaction, commit)
  await noteGapsOfLateMembers(deps, transaction, before, added)
  const explained = handleNamesWithoutDevices(deps, transaction, before, after, departure, {
    isOwn,
  })
  const admissions = isOwn ? fulfilledJoinRequestsOf(transaction, after) : []
  recordMembershipChanges(deps, transaction, committer.name, before, after, explained, {
    admissions,
    origin,
  })
  if (isOwn) await announceAdmissions(deps, transaction, key, admissions)
  await refreshReaders(deps, transaction, after)
  for (const { name, leafIndex } of before.members)
    if (!departure.unlisted.includes(leafIndex)) endRecovery(transaction, after.conversation, name)
  // A note may have waited for the answer of a removed device.
  await reviewGaps(deps, transaction, after.conversation)
  // New devices accept a setting only from a member who may change it, so admins step in for other committers.
  const mustSend = (setting: Setting): boolean =>
    isOwn ||
    hasChangedRecently(deps, transaction, after.conversation, setting) ||
    (isAdmin(after, deps.name) &&
      !isAdmin(before, committer.name) &&
      !hasPermission(after, committer.name, setting))
  await resendToNewDevices(deps, transaction, before, after, added)
  await syncNewOwnDevices(deps, transaction, key, added)
  await sendSharedSettings(deps, transaction, key, added, mustSend)
  if (isOwn && after.upkeep)
    await sendSharedSettings(deps, transaction, key, after.members, (setting) =>
      needsNewSignature(commit, setting),
    )
  await shareSettingsAfterGainingRight(deps, transaction, before, after)
  probeRejoinedDevices(deps, transaction, before, added)
  await resendToRejoined(deps, transaction, before, added, commit.arrivedAtMs)
  markRejoinRequestsDone(deps, transaction, before, added, committer.name)
  dropRequestedRenewal(transaction, key, committer)
  recordAddedDevices(transaction, commit)
  await nameSuccessorTo(deps, transaction, key, isOwn ? added : [committer, ...added])
  namePredecessorsTo(deps, transaction, key, added)
  offerResentMessagesAgain(deps, transaction, key, added)
  await sendLeaveNoteToNewDevices(deps, transaction, key, added)
  await repeatAnnouncements(deps, transaction, key)
  retryWaitingMessages(transaction, key)
}

/**
 * Whether members need the committer's signature to pass on a setting from now on. That is so if the commit restricts the
 * setting, or if the admin who has signed it may be gone.
 */
function needsNewSignature({ before, after, committer }: AppliedCommit, setting: Setting): boolean {
  if (setting === 'manage' || hasPermission(after, '', setting)) return false
  const hasLostAdmin = before.roles?.admins.some((name) => !isAdmin(after, name)) ?? false
  return hasPermission(before, '', setting) || (hasLostAdmin && isAdmin(after, committer.name))
}

/** Records when devices were added, to judge later whether their Welcomes can have expired. */
function recordAddedDevices(
  transaction: Transaction,
  { after, added, arrivedAtMs: atMs }: AppliedCommit,
): void {
  const { key } = after
  for (const { deviceKey } of added)
    addedDevices.put(transaction, key, { atMs }, bytesToHex(deviceKey))
  for (const { name } of added) unprovenDepartures.remove(transaction, key, name)
  const original = after.upkeep?.neverUpdated ?? after.members.map(({ deviceKey }) => deviceKey)
  for (const { group, id } of addedDevices.list(transaction))
    if (group === key && !hasKey(original, hexToBytes(id)))
      addedDevices.remove(transaction, key, id)
}

/** Makes the undecrypted messages of a group due at once, because the state that they waited for may have arrived. */
export function retryWaitingMessages(transaction: Transaction, group: string): void {
  const epoch = transaction.find('groups', group)?.epoch ?? 0
  for (const row of transaction.list('waiting')) {
    if (row.why === 'unread-log' || (row.why === 'future-epoch' && row.epoch > epoch)) continue
    if (row.group === group && row.dueAtMs > 0) transaction.put('waiting', { ...row, dueAtMs: 0 })
  }
}

/**
 * Tells which names came and went; devices of a name that stays are not told one by one.
 * @param explained names whose departure has another cause than `sender`
 * @param origin the notes state the changes since this state, because `sender` has not undone another member's commit
 */
function recordMembershipChanges(
  deps: MessengerDeps,
  transaction: Transaction,
  sender: string,
  before: GroupRow,
  after: GroupRow,
  explained: readonly string[],
  { admissions, origin }: { admissions: readonly Admission[]; origin: GroupRow },
): void {
  endUnauthorizedRemovals(deps, transaction, before, sender)
  updateRemovalsAfterCommit(deps, transaction, before, after, origin)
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
    const devices = origin.members.filter(({ name }) => unexplained.includes(name))
    recordRemovedDevices(transaction, after.key, devices, deps.timeMs(), { isUnexplained: true })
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
