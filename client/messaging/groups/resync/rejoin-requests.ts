/**
 * Answers rejoin requests, by which a device that was away asks whether its group state is still current. If it is not,
 * a member removes the old leaf and adds the device with a fresh key package in one commit.
 * A request never admits a non-member: a removed name stays out, and a device that its name does not list is
 * not added.
 */

import { bytesToHex, equalBytes } from '../../../../proto/basics/bytes.js'
import { RefusedError } from '../../../../proto/errors.js'
import { hasKeyChanged } from '../../contacts/contacts.js'
import { decodeRejoinRequest, type RejoinRequest } from '../../content/rejoin-request.js'
import { forwardToNewestMembers } from '../../legacy/forwarded-rejoins.js'
import { sendMissedLeafUpdates } from '../../legacy/missed-leaf-updates.js'
import { answerInSuccessor } from '../../legacy/missed-successors.js'
import { latestSuccessorKeyOf } from '../../legacy/successor-chain.js'
import { hasKey, memberDevicesOf } from '../../membership/group-states.js'
import {
  joinedUnreplacedGroups,
  pendingChangeRowKey,
  queueGroupChange,
} from '../../membership/pending-changes.js'
import { hasPermission } from '../../membership/permissions.js'
import { hasLeftWithoutCommit, removedInSuccessorAtMs } from '../../membership/removed-senders.js'
import type { Member } from '../../mls/group.js'
import { isOnLaterBranch } from '../../mls/sequencer-move.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { directConversationKey } from '../../runtime/messenger-deps.js'
import { overtakingMs, rejoinRequestAgeMsMax } from '../../runtime/timings.js'
import { scheduleReceipt } from '../../send/receipts.js'
import { endedEpochs, handledRejoins } from '../../store/group-records.js'
import type { GroupChangeRow, GroupRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { findByDevice, streamsRowOf } from '../../streams/streams.js'
import { canMove, repairsForks } from '../commits/sequencer-moves.js'
import { queueRemovalNotice } from '../own-removal.js'
import { sendSharedSettings } from '../shared-settings.js'
import { reportOwnDeparture } from './former-members.js'
import { hasSameState, isStateCurrent, resyncStateOf } from './resync-state.js'
import { markStateStale } from './stale-groups.js'

/** Handles a new request for a group in which we no longer write. */
type OnFormerGroup = (deps: MessengerDeps, transaction: Transaction, request: RejoinRequest) => void

export async function handleRejoinRequest(
  deps: MessengerDeps,
  message: Uint8Array,
  onFormerGroup: OnFormerGroup,
): Promise<void> {
  const { transactions, federationId, engine } = deps
  let request: RejoinRequest
  try {
    request = decodeRejoinRequest(federationId, engine.signatures, message)
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error
    const sentence = `A message cannot be used: ${error.message}`
    return transactions.step(async (transaction) =>
      transaction.emitAfterCommit({ kind: 'warning', code: 'unreadable', sentence }),
    )
  }
  await transactions.step((transaction) =>
    answerRejoinRequest(deps, transaction, request, message, onFormerGroup),
  )
}

async function answerRejoinRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  request: RejoinRequest,
  signed: Uint8Array,
  onFormerGroup: OnFormerGroup,
): Promise<void> {
  const { name, deviceKey, sentAtMs } = request
  const key = bytesToHex(request.groupId)
  const isReplaced = latestSuccessorKeyOf(transaction, key) !== key
  const groups = isReplaced ? transaction.list('groups') : joinedUnreplacedGroups(transaction)
  const left = isReplaced ? undefined : leftGroupAheadOf(transaction, request)
  const row = left ?? groups.find((one) => one.key === key)
  if (equalBytes(deviceKey, deps.engine.deviceKey)) return
  // Such a request must reach no older client, in a commit or forwarded. Its sender repeats it until we know the successor.
  if (request.isReplaced && !isReplaced) return
  const known = handledRejoins.find(transaction, key, bytesToHex(deviceKey))
  const isHandled = known !== undefined && sentAtMs <= known.atMs
  if (isHandled || Math.abs(deps.timeMs() - sentAtMs) > rejoinRequestAgeMsMax) return
  await reportOwnDeparture(deps, transaction, request)
  if (row === undefined) return onFormerGroup(deps, transaction, request)
  const isOut = memberDevicesOf(row, name).length === 0
  // The request of a device that is not in the group is ignored. If its name lists it, it is added without a request.
  if (!isOut && !hasKey(memberDevicesOf(row, name), deviceKey)) return
  if (isReplaced) {
    handledRejoins.put(transaction, key, { atMs: sentAtMs }, bytesToHex(deviceKey))
    return answerInSuccessor(deps, transaction, row, request)
  }
  if (isOut || removedInSuccessorAtMs(transaction, row, request) !== undefined) {
    if (transaction.find('resyncs', key) !== undefined) return
    handledRejoins.put(transaction, key, { atMs: sentAtMs }, bytesToHex(deviceKey))
    return queueRemovalNotice(deps, transaction, row, request)
  }
  if (left !== undefined) return forwardToNewestMembers(deps, transaction, left, request, signed)
  const isSame = (await requesterStateOf(deps, transaction, row, request)) === 'current'
  // During our own resync we cannot vouch for the state, unless both states match and the group has no third device
  // that could have committed.
  const isResyncing = !isStateCurrent(transaction, key)
  if (isResyncing && !(isSame && row.members.length === 2)) {
    // Only the request of a device without a state goes on, because it needs a renewal whatever our state is.
    if (request.epoch > 0) return
    if (row.conversation === directConversationKey(name)) {
      // A contact without a state cannot answer our own request, so both sides would wait for each other.
      if (resyncStateOf(transaction, key) === 'asking-members')
        markStateStale(deps, transaction, key)
      return
    }
  }
  handledRejoins.put(transaction, key, { atMs: sentAtMs }, bytesToHex(deviceKey))
  if (isSame) {
    if (row.upkeep && row.roles && hasLeftWithoutCommit(transaction, row, name))
      return queueRemovalNotice(deps, transaction, row, request, { hasLeft: true })
    const { conversation } = row
    // The join link may have changed while the device was away, and that message may have expired.
    await sendSharedSettings(deps, transaction, key, [request], (setting) => setting === 'manage')
    // The flag gives the receipt the short delay, because the requester's changes wait for it.
    const receiptTarget = { conversation, sender: name, id: request.id, isUrgent: true }
    return scheduleReceipt(deps, transaction, receiptTarget)
  }
  const contact = transaction.find('contacts', name)
  if (contact !== undefined && hasKeyChanged(contact)) return
  if (await sendMissedLeafUpdates(deps, transaction, row, request)) return
  // If the requester's epoch is later than ours, the commits that lead there get time to arrive first.
  // A requester on a lost branch trusts an admin's Welcome soonest, so the admins go first.
  const yieldsToAdmins =
    isOnLaterBranch(row.epoch, request.epoch) && !hasPermission(row, deps.name, 'manage')
  // Our own device may have ignored its Welcome because of a block that we have yet to read.
  const mayBeUnwanted = unacceptedInviterOf(deps, transaction, request) !== undefined
  const aheadMs =
    request.epoch > row.epoch || yieldsToAdmins || mayBeUnwanted ? deps.timings.catchUpMs : 0
  const delayMs = request.turn * deps.timings.turnMs + aheadMs
  queueGroupChange(deps, transaction, key, {
    want: 'renew',
    name,
    deviceKey,
    request: signed,
    delayMs,
    sinceMs: sentAtMs,
  })
}

/** Returns the inviter of a group that our own device asks for, if the user has not accepted it here. */
function unacceptedInviterOf(
  deps: MessengerDeps,
  reading: RowReader,
  { name, groupId }: RejoinRequest,
): string | undefined {
  const row = reading.find('conversations', bytesToHex(groupId))
  return name === deps.name && row?.standing === 'request' ? row.inviter : undefined
}

/**
 * Returns the group of a request if we have left it, still follow its commits, and are in a later epoch. In a group
 * with admins that can last for long, and we may be the only up-to-date device that the requester knows.
 */
function leftGroupAheadOf(
  reading: RowReader,
  { groupId, epoch }: RejoinRequest,
): GroupRow | undefined {
  const group = reading.find('groups', bytesToHex(groupId))
  if (group?.roles === undefined || group.epoch <= epoch) return undefined
  return reading.find('conversations', group.conversation)?.standing === 'left' ? group : undefined
}

/**
 * Marks the earlier rejoin requests of the devices that a commit has re-added as done, and drops our own pending
 * re-additions.
 */
export function markRejoinRequestsDone(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  added: readonly Pick<Member, 'name' | 'deviceKey'>[],
  committer: string,
): void {
  const { key: group, members, epoch } = before
  const mayMove = canMove(before) && hasPermission(before, deps.name, 'manage')
  for (const { name, deviceKey } of added) {
    if (!members.some((leaf) => equalBytes(leaf.deviceKey, deviceKey))) continue
    handledRejoins.put(transaction, group, { atMs: deps.timeMs() }, bytesToHex(deviceKey))
    const key = pendingChangeRowKey(group, { want: 'renew', name, deviceKey })
    const { request } = transaction.find('pendingChanges', key) ?? {}
    const claim = request && decodeRejoinRequest(deps.federationId, deps.engine.signatures, request)
    // A device on a fork refuses a Welcome to an epoch that it has passed. It still needs an admin's move.
    const needsMove =
      claim && claim.epoch > epoch && !isOnLaterBranch(claim.epoch, epoch) && mayMove
    // A device on a lost branch refuses an ordinary member's Welcome for a day.
    const needsAdmin =
      claim &&
      claim.epoch > 0 &&
      isOnLaterBranch(epoch, claim.epoch) &&
      mayMove &&
      !hasPermission(before, committer, 'manage')
    if (!needsMove && !needsAdmin) transaction.remove('pendingChanges', key)
  }
}

/**
 * Compares the state in which a device has sent its request with ours.
 * - `current`: it has our state, or the commits that it lacked were still to reach its mailbox.
 * - `behind`: it has missed a commit.
 * - `apart`: it has applied a commit that we have not.
 */
async function requesterStateOf(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, epoch }: GroupRow,
  request: RejoinRequest,
): Promise<'current' | 'behind' | 'apart'> {
  if (request.epoch < epoch) {
    const ended = endedEpochs.find(transaction, key, request.epoch)
    if (ended === undefined) return 'behind'
    if (!equalBytes(ended.authenticator, request.epochAuthenticator)) return 'apart'
    return request.sentAtMs < ended.atMs + overtakingMs ? 'current' : 'behind'
  }
  return (await hasSameState(deps, transaction, key, request)) ? 'current' : 'apart'
}

/**
 * Drops the requested renewals that have become needless while they waited.
 * @returns Whether a requester is on a fork: it has had other commits than we, and no move ranks the two branches.
 */
export async function reviewRequestedRenewals(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  changes: readonly GroupChangeRow[],
): Promise<boolean> {
  let isForked = false
  for (const change of changes) {
    if (change.request === undefined) continue
    const request = decodeRejoinRequest(deps.federationId, deps.engine.signatures, change.request)
    const state = await requesterStateOf(deps, transaction, group, request)
    const inviter = transaction.find(
      'contacts',
      unacceptedInviterOf(deps, transaction, request) ?? '',
    )
    if (state === 'current' || inviter?.isBlocked) transaction.remove('pendingChanges', change.key)
    const isRanked =
      isOnLaterBranch(request.epoch, group.epoch) || isOnLaterBranch(group.epoch, request.epoch)
    if (state !== 'apart' || isRanked) continue
    if (mustYieldInFork(deps, transaction, group, request))
      transaction.remove('pendingChanges', change.key)
    else isForked = true
  }
  return isForked
}

/**
 * Whether we leave a fork to the requester, who was in the group before us. The commit that has added us may have lost its
 * slot. If both sides added each other again, neither branch would ever be ahead.
 */
function mustYieldInFork(
  deps: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
  { deviceKey }: RejoinRequest,
): boolean {
  if (!repairsForks(group) || hasPermission(group, deps.name, 'manage')) return false
  const { readers } = streamsRowOf(reading, group.conversation)
  const requester = findByDevice(readers, deviceKey)
  // An older client does not look for forks, and so would not add us again.
  return requester?.joinedEpoch === undefined && (canMove(group) || requester?.isSupported === true)
}
