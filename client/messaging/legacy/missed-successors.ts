/**
 * Helps a device that is behind in a group which a successor has replaced. The device cannot read the `RECREATED` note,
 * and no commit can add it again. So the members answer its `RejoinRequest` in the successor.
 */

import type { RejoinClaim } from '../content/rejoin-request.js'
import { queueRemovalNotice } from '../groups/own-removal.js'
import { queueRejoinRequest, rejoinClaimOf } from '../groups/resync/ask-members.js'
import {
  hasSameState,
  isUnconfirmedAfterAbsence,
  logVerdictOf,
} from '../groups/resync/resync-state.js'
import { hasKey, memberDevicesOf, memberNamesOf } from '../membership/group-states.js'
import { joinedUnreplacedGroups } from '../membership/pending-changes.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { scheduleReceipt } from '../send/receipts.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { findByDevice, streamsRowOf } from '../streams/streams.js'
import { sendMissedLeafUpdates } from './missed-leaf-updates.js'
import { resendInSuccessor } from './resend-in-successor.js'
import { hasUnverifiedLink, latestSuccessorKeyOf } from './successor-chain.js'
import { groupReplacedReceiptIdOf, hasJoinedLater } from './successor-receipts.js'

/**
 * Accompanies a gap request in a replaced group. No member can add this device there again, so its state may stay too old for
 * that request to be read. The name then resends the missed commits, or else its messages in the successor.
 */
export async function askOutsideReplacedGroup(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  name: string,
  devices: readonly Uint8Array[],
): Promise<void> {
  if (transaction.find('conversations', row.key)?.continuedIn === undefined) return
  const claim = await rejoinClaimOf(deps, transaction, row)
  await queueRejoinRequest(
    deps,
    transaction,
    row,
    { ...claim, isReplaced: true, turn: 0 },
    name,
    devices,
  )
}

/** Answers the request of a device in `old`, which a successor has replaced. */
export async function answerInSuccessor(
  deps: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  request: RejoinClaim,
): Promise<void> {
  const { name, deviceKey } = request
  const next = transaction.find('groups', latestSuccessorKeyOf(transaction, old.key))
  if (next === undefined) return
  // Without a notice, a removed member would take the old group for the current one, and add new devices to it.
  const isOut = memberDevicesOf(old, name).length === 0
  if (
    isOut
      ? wasRemovedBeforeSuccessor(transaction, old, next, request)
      : wasRemovedInSuccessor(transaction, next, name)
  )
    return queueRemovalNotice(deps, transaction, old, request)
  if (isOut || !hasKey(memberDevicesOf(next, name), deviceKey)) return
  const { readers, nextIndex } = streamsRowOf(transaction, old.key)
  const reader = findByDevice(readers, deviceKey)
  const getsCommits = await sendMissedLeafUpdates(deps, transaction, old, request)
  const hasNeverJoined = request.epoch === 0
  // A device that does not know the successor yet would show a message of both groups twice.
  const cannotAsk =
    hasNeverJoined ||
    (request.isReplaced &&
      !getsCommits &&
      !(await hasSameState(deps, transaction, old.key, request)))
  if (cannotAsk && reader && reader.fromIndex < nextIndex) {
    // Older clients resend nothing. The user's other device says so, if there is one. A device with a state adds its own note.
    const needsNote =
      hasNeverJoined && (name === deps.name || memberDevicesOf(old, name).length === 1)
    await resendInSuccessor(deps, transaction, { old, next }, reader, { needsNote })
  }
  if (request.isReplaced) return
  const id = groupReplacedReceiptIdOf(request.id, hasUnverifiedLink(transaction, old.key))
  const { conversation } = next
  scheduleReceipt(deps, transaction, { conversation, sender: name, id, isUrgent: true })
}

/** Whether a name that our state of `old` lacks was removed there. We may instead have missed the commit that has added it. */
function wasRemovedBeforeSuccessor(
  reading: RowReader,
  old: GroupRow,
  next: GroupRow,
  { name, epoch }: RejoinClaim,
): boolean {
  // A name with which the successor began was a member until the end.
  return epoch < old.epoch && hasJoinedLater(reading, next.conversation, name)
}

function wasRemovedInSuccessor(transaction: Transaction, next: GroupRow, name: string): boolean {
  if (memberDevicesOf(next, name).length > 0 || next.awaited?.includes(name)) return false
  return (
    transaction.find('conversations', next.conversation)?.formerMembers?.includes(name) ?? false
  )
}

/**
 * Whether a group whose log is unavailable has probably been replaced during our absence. Otherwise we wait a day before we ask,
 * because being added again loses the waiting messages of older clients.
 */
export function seemsReplaced(reading: RowReader, { key }: GroupRow): boolean {
  return (
    isUnconfirmedAfterAbsence(reading, key) &&
    logVerdictOf(reading, key) === 'unavailable' &&
    joinedUnreplacedGroups(reading).some((other) => mayBeSuccessor(reading, key, other.key))
  )
}

/**
 * Only a group with an older client gets a successor. It keeps the title, but we may have missed a change of that. So any group
 * counts that a member has created with most of the others, and to which we were invited during or after our absence.
 */
function mayBeSuccessor(reading: RowReader, old: string, next: string): boolean {
  const [group, candidate] = [reading.find('groups', old), reading.find('conversations', next)]
  const row = reading.find('conversations', old)
  if (!row || !group || !candidate || next === old || group.upkeep) return false
  const { absence } = streamsRowOf(reading, old)
  const isNew = absence !== undefined && (candidate.welcomedAtMs ?? 0) >= absence.sinceMs
  const names = memberNamesOf(group)
  const shared = memberNamesOf(reading.find('groups', next) ?? { members: [] }).filter((name) =>
    names.includes(name),
  )
  const isAlike = names.includes(candidate.creator) && shared.length > names.length / 2
  return candidate.title === row.title || (isNew && isAlike && candidate.kind === 'group')
}

/** Asks again at once in the stale groups that a newly joined one may have replaced. Until the answer, the user sees both. */
export function askIfSuccessor(transaction: Transaction, joined: ConversationRow): void {
  if (joined.kind !== 'group') return
  for (const resync of transaction.list('resyncs')) {
    if (mayBeSuccessor(transaction, resync.key, joined.key))
      transaction.put('resyncs', { ...resync, dueAtMs: 0 })
  }
}
