/**
 * Answers rejoin requests, by which a device that was away asks whether its group state is still current. If it is not,
 * a member repeats the missed leaf updates, or removes the old leaf and adds the device with a fresh key package in one
 * commit. A request never admits a non-member: a removed name stays out, and a device that its name does not list is
 * not added.
 */
import { bytesToHex, equalBytes } from '../../../../proto/basics/bytes.js'
import { RefusedError } from '../../../../proto/errors.js'
import { hasKeyChanged } from '../../contacts/contacts.js'
import { decodeRejoinRequest, type RejoinRequest } from '../../content/rejoin-request.js'
import { sendMissedLeafUpdates } from '../../legacy/missed-leaf-updates.js'
import { answerInSuccessor } from '../../legacy/missed-successors.js'
import { hasKey, loadMlsState, memberDevicesOf } from '../../membership/group-states.js'
import { latestSuccessorKeyOf } from '../../membership/membership.js'
import { joinedUnreplacedGroups, queueGroupChange } from '../../membership/pending-changes.js'
import { hasPermission } from '../../membership/permissions.js'
import { readerNamesOf } from '../../membership/removed-senders.js'
import { epochAuthenticator } from '../../mls/epoch-key.js'
import type { Member } from '../../mls/group.js'
import { isOnLaterBranch } from '../../mls/sequencer-move.js'
import { membersAskedAtOnceMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import { rejoinRequestAgeMsMax } from '../../runtime/timings.js'
import { sealAndQueueEnvelopes } from '../../send/outgoing-envelopes.js'
import { scheduleReceipt } from '../../send/receipts.js'
import { handledRejoins } from '../../store/group-records.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../../store/transactions.js'
import { queueRemovalNotice } from '../own-removal.js'
import { sendSharedSettings } from '../shared-settings.js'
import { isStateCurrent } from './resync-state.js'

export async function handleRejoinRequest(deps: MessengerDeps, message: Uint8Array): Promise<void> {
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
  await transactions.step((transaction) => answerRejoinRequest(deps, transaction, request, message))
}

async function answerRejoinRequest(
  deps: MessengerDeps,
  transaction: Transaction,
  request: RejoinRequest,
  signed: Uint8Array,
): Promise<void> {
  const { name, deviceKey, sentAtMs } = request
  const key = bytesToHex(request.groupId)
  const isReplaced = latestSuccessorKeyOf(transaction, key) !== key
  const groups = isReplaced ? transaction.list('groups') : joinedUnreplacedGroups(transaction)
  const left = isReplaced ? undefined : leftGroupAheadOf(transaction, request)
  const row = left ?? groups.find((one) => one.key === key)
  if (row === undefined || equalBytes(deviceKey, deps.engine.deviceKey)) return
  const isOut = memberDevicesOf(row, name).length === 0
  // The request of a device that is not in the group is ignored. If its name lists it, it is added without a request.
  if (!isOut && !hasKey(memberDevicesOf(row, name), deviceKey)) return
  const known = handledRejoins.find(transaction, key, bytesToHex(deviceKey))
  const isHandled = known !== undefined && sentAtMs <= known.atMs
  if (isHandled || Math.abs(deps.timeMs() - sentAtMs) > rejoinRequestAgeMsMax) return
  if (isReplaced) {
    if (isOut) return
    handledRejoins.put(transaction, key, { atMs: sentAtMs }, bytesToHex(deviceKey))
    return answerInSuccessor(deps, transaction, row, request)
  }
  if (isOut) {
    if (transaction.find('doubts', key) !== undefined) return
    handledRejoins.put(transaction, key, { atMs: sentAtMs }, bytesToHex(deviceKey))
    return queueRemovalNotice(deps, transaction, row, request)
  }
  if (left !== undefined) {
    // Each forwarded request costs a commit, and the requester refuses an unknown member's Welcome for the first day.
    if (known !== undefined && deps.timeMs() - known.atMs < deps.timings.doubtMs / 4) return
    const atMs = Math.max(sentAtMs, deps.timeMs())
    handledRejoins.put(transaction, key, { atMs }, bytesToHex(deviceKey))
    return forwardToNewestMembers(deps, transaction, left, name, signed)
  }
  const group = await loadMlsState(deps, transaction, key)
  const isSame = equalBytes(epochAuthenticator(group), request.epochAuthenticator)
  // During our own resync we cannot vouch for the state, unless both states match and the group has no third device
  // that could have committed.
  const isResyncing = !isStateCurrent(transaction, key)
  if (isResyncing && !(isSame && row.members.length === 2)) return
  handledRejoins.put(transaction, key, { atMs: sentAtMs }, bytesToHex(deviceKey))
  if (isSame) {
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
  const aheadMs = request.epoch > row.epoch || yieldsToAdmins ? deps.timings.catchUpMs : 0
  const delayMs = request.turn * deps.timings.turnMs + aheadMs
  queueGroupChange(deps, transaction, key, {
    want: 'renew',
    name,
    deviceKey,
    request: signed,
    delayMs,
  })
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

/** Passes a signed request on to the members who joined last, because the requester may not know them. */
function forwardToNewestMembers(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  requester: string,
  signed: Uint8Array,
): Promise<void> {
  const readers = readerNamesOf(transaction, group)
  const names = (group.roles?.seniority ?? [])
    .filter((name) => readers.includes(name) && name !== deps.name && name !== requester)
    .slice(-membersAskedAtOnceMax)
  const ableDevicesOf = (name: string) =>
    memberDevicesOf(group, name).filter((key) => !hasKey(group.olderDevices ?? [], key))
  return sealAndQueueEnvelopes(deps, transaction, {
    conversation: group.conversation,
    group: group.key,
    message: signed,
    messageKind: 'rejoin',
    recipients: new Map(names.map((name) => [name, ableDevicesOf(name)])),
    isExpendable: true,
  })
}

/**
 * Marks the earlier rejoin requests of the devices that a commit has re-added as done, and drops our own pending
 * re-additions.
 */
export function markRejoinRequestsDone(
  deps: MessengerDeps,
  transaction: Transaction,
  { key: group, members: before }: GroupRow,
  added: readonly Pick<Member, 'deviceKey'>[],
): void {
  for (const { deviceKey } of added) {
    if (!before.some((leaf) => equalBytes(leaf.deviceKey, deviceKey))) continue
    handledRejoins.put(transaction, group, { atMs: deps.timeMs() }, bytesToHex(deviceKey))
    for (const change of transaction.list('wishes')) {
      const isDone = change.group === group && change.want === 'renew'
      if (isDone && change.deviceKey && equalBytes(change.deviceKey, deviceKey))
        transaction.remove('wishes', change.key)
    }
  }
}
