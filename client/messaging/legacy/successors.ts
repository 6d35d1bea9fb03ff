/**
 * Clients up to 0.3.0 cannot follow a move (`../groups/commits/sequencer-moves.ts`). So if a group includes one and its sequencer
 * is gone for good, it continues in a new group, its successor.
 *
 * The first member who needs a change creates
 * it, and names it in the old group. Two members may do so at once: then all members choose the successor with the lower id.
 */

import { groupDevicesMax } from '../../../proto/limits.js'
import { describeReason } from '../../../proto/reasons.js'
import { markRequestAccepted } from '../account/requests-and-blocking.js'
import { putConversationAndEmit } from '../conversations/conversation-view.js'
import { noteUnreadableMessage } from '../conversations/gap-notes.js'
import { addSystemMessage } from '../conversations/history.js'
import { marksOf, winningMarks, withMarks } from '../conversations/stored-marks.js'
import {
  announceAndQueueRemoval,
  notifyNameOfRemoval,
  recordAnnouncedRemoval,
} from '../groups/announced-removals.js'
import { leaveGroupAndPredecessors } from '../groups/change-group.js'
import { abandonPendingCommit } from '../groups/commits/abandoned-commits.js'
import { dropPendingChangesAndCommits } from '../groups/commits/commit-order.js'
import { isUnconfirmedAfterAbsence } from '../groups/resync/resync-state.js'
import { isRoleChangeByUser } from '../groups/roles/role-changes.js'
import { memberNamesOf } from '../membership/group-states.js'
import {
  hasUncommittedRemoval,
  isFormerMember,
  recipientNamesWithOwn,
} from '../membership/membership.js'
import {
  giveUpChange,
  hasRoomForChange,
  pendingChangesOf,
  queueGroupChange,
  syncGroupsWithRegistration,
} from '../membership/pending-changes.js'
import { hasPermission } from '../membership/permissions.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { WorkQueue } from '../runtime/work-queues.js'
import { announceSuccessor } from '../send/announce-successor.js'
import type { SuccessorOffer } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { sequencerGoneReason } from './recreation-reasons.js'
import { resendToWaitingDevices } from './resend-in-successor.js'
import { hasUnverifiedLink, latestSuccessorKeyOf } from './successor-chain.js'

/** Records that a member has created a successor of the group `key`. Its Welcome may arrive before or after this. */
export function recordSuccessorOffer(
  transaction: Transaction,
  key: string,
  offer: SuccessorOffer,
): void {
  const row = transaction.find('conversations', key)
  if (row?.kind !== 'group') return
  const others = (row.successorOffers ?? []).filter(({ by }) => by !== offer.by)
  const successorOffers = [...others, offer].slice(-groupDevicesMax)
  transaction.put('conversations', { ...row, successorOffers })
}

/** Whether an offer would replace the successor that another member has created for the group `key`. */
export function isWinningRival(reading: RowReader, key: string, offer: SuccessorOffer): boolean {
  const rival = reading.find('groups', latestSuccessorKeyOf(reading, key))
  return (
    rival !== undefined && rival.key !== key && rival.creator !== offer.by && offer.key < rival.key
  )
}

export function successorOfferDueTimes({ transactions }: MessengerDeps): WorkQueue[] {
  const isJoined = ({ key }: SuccessorOffer) => transactions.find('groups', key) !== undefined
  return transactions
    .list('conversations')
    .filter(({ successorOffers }) => successorOffers?.some(isJoined))
    .map(({ key }) => ({ queue: key, dueAtMs: 0 }))
}

export function acceptJoinedSuccessors(deps: MessengerDeps, key: string): Promise<void> {
  return deps.transactions.step(async (transaction) => {
    const row = transaction.find('conversations', key)
    if (row?.successorOffers === undefined) return
    const joined = row.successorOffers.filter((offer) => transaction.find('groups', offer.key))
    const successorOffers = row.successorOffers.filter((offer) => !joined.includes(offer))
    transaction.put('conversations', { ...row, successorOffers })
    for (const offer of joined) await acceptSuccessor(deps, transaction, key, offer)
  })
}

/** Lets the group `key` continue in the offered one. This is the only place that accepts an automatic successor. */
export async function acceptSuccessor(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  { key: offeredKey, by, isRelayed, isFromFormerMember, isUnverified }: SuccessorOffer,
): Promise<void> {
  const old = transaction.find('groups', key)
  const offered = transaction.find('groups', offeredKey)
  if (old === undefined || offered?.conversation !== offeredKey) return
  if (offered.creator !== by && !isRelayed) return
  // A leaver would leave the named group too, which may be unrelated.
  if (isFromFormerMember && isFormerMember(transaction, key)) return
  const isLinkedByMember = isFromFormerMember
    ? memberNamesOf(old).includes(offered.creator)
    : recipientNamesWithOwn(offered).includes(by)
  if (!isLinkedByMember || !recipientNamesWithOwn(old).includes(by)) return
  const currentKey = latestSuccessorKeyOf(transaction, key)
  // Accepting the offer would make the two groups each other's successor.
  if (latestSuccessorKeyOf(transaction, offeredKey) === currentKey) return
  const isVerified = !isUnverified && (!isRelayed || hasPermission(offered, by, 'manage'))
  if (currentKey === key)
    return switchToSuccessorGroup(deps, transaction, old, offered, { isVerified })
  // A member who is behind names an earlier successor, which is no rival of the present one.
  if (isRelayed) return
  const rival = transaction.find('groups', currentKey)
  const { formerMembers = [] } = transaction.find('conversations', currentKey) ?? {}
  // A name that was removed from the successor is still in the old group, and must not replace the successor from there.
  if (rival === undefined || hasUncommittedRemoval(rival, by) || formerMembers.includes(by)) return
  const [winner, loser] = offeredKey < currentKey ? [offered, rival] : [rival, offered]
  await switchToSuccessorGroup(deps, transaction, loser, winner, {
    isVerified: !hasUnverifiedLink(transaction, key),
  })
  // A member who never joined the old group has not seen that the two are rivals.
  if (winner.creator === deps.name)
    await announceSuccessor(deps, transaction, loser, winner, { text: sequencerGoneReason })
}

/** If the link is not verified, `next` may be unrelated, and gets neither our join link nor our lifetime. */
async function switchToSuccessorGroup(
  deps: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  next: GroupRow,
  { isVerified }: { readonly isVerified: boolean },
): Promise<void> {
  const row = transaction.find('conversations', old.key)
  if (row === undefined || row.continuedIn !== undefined) return
  await moveChangesToSuccessor(deps, transaction, old, next)
  await resendToWaitingDevices(deps, transaction, old, next)
  // No member can add us to the old group again, so these messages wait until its sequencer is back.
  const unread = transaction
    .list('waiting')
    .find(({ group, why }) => group === old.key && why === 'future-epoch')
  if (unread && isUnconfirmedAfterAbsence(transaction, old.key))
    await noteUnreadableMessage(deps, transaction, old.key, unread.arrivedAtMs)
  const note = { note: 'recreated', sender: next.creator, text: sequencerGoneReason } as const
  addSystemMessage(deps, transaction, { ...note, conversation: old.key })
  putConversationAndEmit(deps, transaction, {
    ...row,
    successor: next.key,
    continuedIn: next.key,
    ...(!isVerified && { isLinkUnverified: true }),
  })
  const successor = transaction.find('conversations', next.key)
  if (successor === undefined) return
  if (successor.standing === 'open' && !successor.isAssumed)
    markRequestAccepted(deps, transaction, old.key)
  // Each device carries over its own marks and the join link, unless they have been set in the successor since.
  const { door } =
    isVerified && (row.door?.setAtMs ?? 0) > (successor.door?.setAtMs ?? 0) ? row : successor
  const marks = winningMarks(successor, marksOf(row), deps.timeMs())
  const marked = Object.keys(marks).length > 0 ? withMarks(successor, marks) : successor
  // The creator's message with the lifetime may have expired.
  const { lifetime, lifetimeBy, lifetimeSinceMs } = row
  const timer = isVerified &&
    lifetime &&
    !successor.lifetime && {
      lifetime,
      ...(lifetimeBy && { lifetimeBy }),
      ...(lifetimeSinceMs && { lifetimeSinceMs }),
    }
  const continued = { ...marked, ...(door && { door }), ...timer }
  putConversationAndEmit(deps, transaction, continued)
  // The creator has included us although we have left. A later commit would be a new invitation.
  if (row.standing === 'left' && (successor.joinedEpoch ?? next.epoch) <= 1)
    await leaveGroupAndPredecessors(deps, transaction, continued)
}

/** Moves the changes that waited for the old sequencer to the successor. */
async function moveChangesToSuccessor(
  deps: MessengerDeps,
  transaction: Transaction,
  old: GroupRow,
  next: GroupRow,
): Promise<void> {
  const { key, epoch } = next
  for (const { name, by } of old.removals ?? []) {
    if (by === deps.name) await notifyNameOfRemoval(deps, transaction, old.key, name)
    if (!recipientNamesWithOwn(next).includes(name)) continue
    if (by === deps.name && hasRoomForChange(transaction, key))
      await announceAndQueueRemoval(deps, transaction, next, name)
    else if (hasPermission(next, by, 'manage'))
      await recordAnnouncedRemoval(deps, transaction, key, { name, by, epoch, atMs: deps.timeMs() })
  }
  // Only its creator can turn admins on in the successor.
  const mayChangeRoles = next.roles !== undefined || next.creator === deps.name
  const changes = pendingChangesOf(transaction, old.key)
  const refused = !mayChangeRoles && changes.find(isRoleChangeByUser)
  if (refused) {
    const reason = describeReason({ code: 'creator-only', name: next.creator })
    giveUpChange(deps, transaction, refused, `The group was recreated. ${reason}`)
  }
  for (const { want, name, deviceKey } of changes) {
    const contact = transaction.find('contacts', name)
    if (!hasRoomForChange(transaction, key)) break
    if (want === 'add' && deviceKey === undefined)
      queueGroupChange(deps, transaction, key, { want, name })
    else if (mayChangeRoles && isRoleChangeByUser({ want }))
      queueGroupChange(deps, transaction, key, { want, name })
    else if (deviceKey !== undefined && contact)
      syncGroupsWithRegistration(deps, transaction, contact)
  }
  // Newcomers join the successor.
  abandonPendingCommit(deps, transaction, old.key, { keepsWelcome: false })
  dropPendingChangesAndCommits(transaction, old.key)
}
