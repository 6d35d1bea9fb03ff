/** Decides which invitations are not shown, and whether this device may decline one for the user's other devices too. */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { isSenderSuspended } from '../contacts/suspended-names.js'
import { isOwnNameNew } from '../membership/device-upkeep.js'
import { mlsGroupRowKeysOf } from '../membership/group-states.js'
import { hasRecentlyReturned, wasRestoredAround } from '../membership/own-absence.js'
import type { GroupDescription } from '../mls/group.js'
import { requestsPerInviterMax } from '../runtime/limits.js'
import { directConversationKey, type MessengerDeps } from '../runtime/messenger-deps.js'
import { longestDelayMs } from '../runtime/timings.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { hasRequestedToJoin } from './join-links/outgoing-join-requests.js'

/** How long an unwanted invitation waits for a decision from our other devices, whose copies take up to 40 minutes. */
const decisionWaitMs = 3_600_000

/** Whether a Welcome to this conversation is not to be shown. */
export function isUnwantedWelcome(
  deps: MessengerDeps,
  transaction: Transaction,
  description: GroupDescription,
  inviter: string,
  before: ConversationRow | undefined,
): boolean {
  const isGroup = description.kind === 'group'
  if (isGroup && hasRequestedToJoin(transaction, bytesToHex(description.groupId))) return false
  const isBlocked =
    (inviter !== deps.name && isGroupOfBlockedName(transaction, bytesToHex(description.groupId))) ||
    isSenderSuspended(deps, inviter) ||
    transaction.find('contacts', inviter)?.isBlocked === true
  if (before !== undefined) {
    const isOut = before.standing === 'left' || (before.standing === 'removed' && !before.isAwaited)
    return isGroup && isOut && isBlocked
  }
  if (isBlocked)
    return isSenderSuspended(deps, inviter) || !isAnnouncedSuccessor(transaction, description)
  if (inviter === deps.name || sharesOpenConversation(transaction, inviter)) return false
  // The inviter may have recreated the conversation only to resend messages that the user has deleted.
  if (!isGroup) return mlsGroupRowKeysOf(transaction, directConversationKey(inviter)).length > 0
  const unanswered = transaction
    .list('conversations')
    .filter((row) => row.standing === 'request' && row.inviter === inviter)
  return unanswered.length >= requestsPerInviterMax
}

/** Whether a new group replaces one of ours. A block does not end the user's membership of a group that both are in. */
function isAnnouncedSuccessor(reading: RowReader, { kind, groupId }: GroupDescription): boolean {
  const key = bytesToHex(groupId)
  return (
    kind === 'group' &&
    reading
      .list('conversations')
      .some(
        ({ standing, successor, successorOffers }) =>
          standing === 'open' &&
          (successor === key || successorOffers?.some((offer) => offer.key === key)),
      )
  )
}

/**
 * Decides what becomes of an unwanted Welcome. Declining takes the whole name out of the group, although another of our devices
 * may know better. If that device has accepted the group, it adds this one again after an ignored Welcome.
 */
export function responseToUnwantedWelcome(
  deps: MessengerDeps,
  reading: RowReader,
  { kind, title, members, epoch, creatorName, upkeep }: GroupDescription,
  {
    inviter,
    arrivedAtMs,
    hasWaited,
  }: { readonly inviter: string; readonly arrivedAtMs: number; readonly hasWaited: boolean },
): 'decline' | 'wait' | 'ignore' {
  const { name, engine, timeMs, timings } = deps
  const others = members.filter(
    (leaf) => leaf.name === name && !equalBytes(leaf.deviceKey, engine.deviceKey),
  )
  if (kind === 'pair') return 'decline'
  // The note that announces a successor follows its Welcome.
  const mayBeSuccessor = reading
    .list('conversations')
    .some((row) => row.standing === 'open' && row.title === title)
  const isEarly = !hasWaited || timeMs() - arrivedAtMs < decisionWaitMs
  if (mayBeSuccessor && isEarly) return 'wait'
  if (others.length === 0) return 'decline'
  const isNewMember = isOwnNameNew(deps, { members, epoch, creator: creatorName, upkeep })
  const { isBlocked, blockedAtMs = 0 } = reading.find('contacts', inviter) ?? {}
  const mayHaveMissedDecision =
    timeMs() - arrivedAtMs > timings.awayMs ||
    hasRecentlyReturned(deps, reading) ||
    wasRestoredAround(deps, reading, timeMs())
  const mayDecline =
    isNewMember && isBlocked && blockedAtMs <= arrivedAtMs && !mayHaveMissedDecision
  // Our other devices may not know of so new a block, and would join.
  if (mayDecline && timeMs() - blockedAtMs <= longestDelayMs(timings.receiptDelayMs))
    return 'decline'
  if (isEarly) return 'wait'
  return mayDecline ? 'decline' : 'ignore'
}

/** Remembers a group until we decline it, because its other members will try to add this device again. */
export function recordUnwantedGroup(
  transaction: Transaction,
  inviter: string,
  key: string,
  { isDeclined }: { readonly isDeclined: boolean },
): void {
  const contact = transaction.find('contacts', inviter)
  if (!contact?.isBlocked || (isDeclined && !contact.unwantedGroups)) return
  const others = (contact.unwantedGroups ?? []).filter((one) => one !== key)
  const unwantedGroups = isDeclined ? others : [...others, key].slice(-requestsPerInviterMax)
  transaction.put('contacts', { ...contact, unwantedGroups })
}

/** Whether a blocked name's Welcome to a group may still be declined. Until then, our other devices are not asked for the group. */
export function isAwaitingDecision(reading: RowReader, key: string): boolean {
  return (
    isGroupOfBlockedName(reading, key) && reading.list('waiting').some(({ group }) => group === '')
  )
}

function isGroupOfBlockedName(reading: RowReader, key: string): boolean {
  return reading
    .list('contacts')
    .some(({ isBlocked, unwantedGroups }) => isBlocked && unwantedGroups?.includes(key))
}

/** Whether the user shares an open conversation with the name, either a direct one or a group. */
export function sharesOpenConversation(transaction: Transaction, name: string): boolean {
  const pair = transaction.find('conversations', directConversationKey(name))
  if (pair?.standing === 'open') return true
  return transaction.list('conversations').some(({ kind, standing, groups }) => {
    if (kind !== 'group' || standing !== 'open') return false
    const members = groups.flatMap((key) => transaction.find('groups', key)?.members ?? [])
    return members.some((member) => member.name === name)
  })
}
