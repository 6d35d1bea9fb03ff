/**
 * Applies the commits of other members, whether they arrive in the mailbox or the sequencer returns them because they
 * won against ours.
 */

import { bytesToHex } from '../../../../proto/basics/bytes.js'
import { describeReason } from '../../../../proto/reasons.js'
import { pinOwnerKeyIfNewContact } from '../../contacts/contacts.js'
import { mayBeRepeatedCommit, repeatedCommitBeforeMs } from '../../legacy/missed-leaf-updates.js'
import { recordNewAdmins } from '../../membership/admin-deletions.js'
import { plantedDevicesAfter } from '../../membership/device-upkeep.js'
import {
  dropUnsettledCommitRows,
  loadMlsState,
  memberNamesOf,
  saveMlsStateAndRow,
} from '../../membership/group-states.js'
import { founderOf } from '../../membership/membership.js'
import {
  giveUpChange,
  pendingChangesOf,
  syncGroupsWithRegistration,
} from '../../membership/pending-changes.js'
import { hasPermission } from '../../membership/permissions.js'
import type { Member, MlsGroupHandle } from '../../mls/group.js'
import { decryptAndVerifyMessage } from '../../mls/messages.js'
import type { ReceivedCommit } from '../../mls/receive-commit.js'
import { commitTriesMax } from '../../runtime/limits.js'
import { type MessengerDeps, retryAtMs } from '../../runtime/messenger-deps.js'
import { overtakingMs } from '../../runtime/timings.js'
import { dropObsoleteWelcomes } from '../../send/invitations.js'
import { recordMissedMembers } from '../../send/missed-members.js'
import { behindSinceMs, resendOutdatedMessages } from '../../send/outdated-messages.js'
import type { GroupRow, PendingCommitRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { scheduleRequest } from '../../streams/gap-requests.js'
import { streamsRowOf } from '../../streams/streams.js'
import { awaitLateDevices } from '../../streams/unheard-devices.js'
import { deviceRemovalReasonOf } from '../departures.js'
import { removeMlsGroupRows } from '../group-removal.js'
import { repeatLeaveNote } from '../leave-notes.js'
import { applyOwnRemoval } from '../own-removal.js'
import {
  isExpiredCommit,
  mailboxArrivalOf,
  recordRemovalsOfCommit,
} from '../resync/missed-removals.js'
import { isUnconfirmedAfterAbsence } from '../resync/resync-state.js'
import { markStateStale, postponeResync, resyncIfRestored } from '../resync/stale-groups.js'
import { sendMissedRoles } from '../roles/role-effects.js'
import { resendOutdatedSettings } from '../shared-settings.js'
import { resumeAbandonedCommit } from './abandoned-commits.js'
import { closeEpoch, retryWaitingMessages, runStepsAfterCommit } from './after-commit.js'
import { openWinningCommit } from './commit-order.js'

interface CommitContext {
  /** The commit's bytes, which are kept for absent members if it changes no membership. */
  readonly message?: Uint8Array | undefined
  /** The group that the commit was made for, if we have since applied another commit that it undoes. */
  readonly origin?: GroupRow
  /** When the commit reached our mailbox. The default is now, for a commit from the sequencer. */
  readonly arrivedAtMs?: number | undefined
  /** True if the commit is from the log. The mailboxes were read before, so no Welcome of that commit is on its way. */
  readonly isFromLog?: boolean
}

/** @throws LookupNeeded */
export async function applyCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  received: ReceivedCommit,
  context: CommitContext = {},
): Promise<void> {
  const { message, origin = before, arrivedAtMs = deps.timeMs(), isFromLog } = context
  dropUnsettledCommitRows(transaction, before.key)
  // A Welcome may have overtaken this commit. Welcomes wait under no group.
  if (received.isSelfRemoved) retryWaitingMessages(transaction, '')
  if (received.isSelfRenewed || isDisplaced(deps, before, received)) {
    // The members are asked if no Welcome has arrived by then.
    const dueAtMs = deps.clock.nowMs() + (isFromLog ? 0 : overtakingMs)
    return markStateStale(deps, transaction, before.key, {
      dueAtMs,
      renewedBy: received.committer.name,
      renewedEpoch: origin.epoch,
    })
  }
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
  await closeEpoch(deps, transaction, before.key, received.group, arrivedAtMs)
  if (isFromLog && before.roles === undefined && received.group.mls.roles)
    deps.nameCache.requireRecentLookup(received.committer.name)
  // The log has no times of arrival. A commit from our absence has probably preceded the unlisting of its device.
  const isUndated = isFromLog && wasUnlistedDuringAbsence(transaction, before, received.committer)
  const after = saveMlsStateAndRow(
    transaction,
    withVerifiedRoles(deps, transaction, before, received, isUndated ? 0 : arrivedAtMs),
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
  if (isUndated && !before.roles) recordNewAdmins(transaction, before, after, arrivedAtMs)
  const isRepeat = mayBeRepeatedCommit(transaction, before, arrivedAtMs)
  postponeResync(deps, transaction, after.key)
  dropObsoleteWelcomes(transaction, before.key, received.added)
  const isMissed =
    isRepeat || context.arrivedAtMs === undefined || isExpiredCommit(deps, received.madeAtMs)
  await runStepsAfterCommit(deps, transaction, {
    before,
    after,
    origin,
    committer: received.committer,
    arrivedAtMs,
    effectiveAtMs: isMissed ? Math.min(arrivedAtMs, received.madeAtMs ?? 0) : arrivedAtMs,
    added: received.added,
    departure: deviceRemovalReasonOf(deps, transaction, before, after, received),
    message,
    isLeafUpdate: received.added.length + received.removed.length === 0,
  })
  sendMissedRoles(deps, transaction, after, received)
  // A member who is no admin may have removed a device that its name still lists.
  const displaced = hasPermission(before, received.committer.name, 'manage') ? [] : received.removed
  for (const { name } of [...unlisted, ...displaced]) {
    const contact = transaction.find('contacts', name)
    if (contact !== undefined) syncGroupsWithRegistration(deps, transaction, contact)
  }
  await recordRemovalsOfCommit(deps, transaction, after, received, {
    arrivedAtMs,
    isFromLog: isFromLog || isRepeat,
  })
  const sinceMs = behindSinceMs(transaction, after.key, arrivedAtMs)
  // Other members may have had the commit before us, above all its author.
  await resendOutdatedSettings(deps, transaction, after.key, sinceMs - overtakingMs)
  await resendOutdatedMessages(deps, transaction, after, sinceMs - overtakingMs)
  const joinedAtMs = isRepeat
    ? Math.max(sinceMs, repeatedCommitBeforeMs(transaction, after, arrivedAtMs))
    : arrivedAtMs
  await recordMissedMembers(deps, transaction, before, after, isFromLog ? sinceMs : joinedAtMs)
  // Our earlier requests did not go to the new members. Their messages may have expired, and they know the present settings.
  const { untilMs: returnedAtMs = 0 } = streamsRowOf(transaction, after.conversation).absence ?? {}
  const isOld = arrivedAtMs < Math.max(returnedAtMs, deps.timeMs() - deps.timings.awayMs)
  const late = isFromLog || isRepeat || isOld ? received.added : []
  for (const { name } of late)
    scheduleRequest(deps, transaction, after.conversation, name, { isProbe: true })
  if (isMissed && (received.madeAtMs ?? deps.timeMs() - deps.timings.awayMs) <= returnedAtMs)
    awaitLateDevices(transaction, after.conversation, late)
  await repeatLeaveNote(deps, transaction, after.key, arrivedAtMs)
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

function wasUnlistedDuringAbsence(
  reading: RowReader,
  { key, conversation }: GroupRow,
  { name, deviceKey }: Member,
): boolean {
  const { unlistedAtMs, retiredAtMs = 0 } = reading.find('contacts', name) ?? {}
  const { sinceMs = Infinity } = streamsRowOf(reading, conversation).absence ?? {}
  return (
    isUnconfirmedAfterAbsence(reading, key) &&
    (unlistedAtMs?.[bytesToHex(deviceKey)] ?? retiredAtMs) > sinceMs
  )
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
  if (row === undefined || transaction.find('pendingCommits', pending.key) === undefined) return
  const group = await loadMlsState(deps, transaction, pending.key)
  const winner = await openWinningCommit(deps, group, row.creator, envelope)
  if (winner && (await resumeAbandonedCommit(deps, transaction, row.key, winner))) return
  const received = winner && (await decryptAndVerifyMessage(deps.engine, group, winner))
  for (const change of pendingChangesOf(transaction, pending.key)) {
    const attempts = change.attempts + 1
    if (attempts >= commitTriesMax) {
      const sentence = describeReason({ code: 'concurrent-group-change' })
      giveUpChange(deps, transaction, change, sentence)
    } else transaction.put('pendingChanges', { ...change, attempts, dueAtMs: retryAtMs(deps, 0) })
  }
  if (received?.kind === 'commit') {
    // Dated now, a removal would not cover what the removed member has sent since, and what waits behind the commit.
    const arrivedAtMs = mailboxArrivalOf(transaction, winner)
    return applyCommit(deps, transaction, row, received, { message: winner, arrivedAtMs })
  }
  // The winner is either our own commit, whose resulting state we have lost, or belongs to another branch. In both
  // cases a member must add this device again.
  markStateStale(deps, transaction, row.key)
  await resyncIfRestored(deps, transaction, row.key, winner)
}
