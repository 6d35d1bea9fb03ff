/** Decides whether a Welcome to a direct conversation replaces the MLS groups that it has had. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { mayLackWelcome } from '../membership/device-upkeep.js'
import {
  activeGroupOf,
  hasKey,
  memberDevicesOf,
  mlsGroupRowKeysOf,
} from '../membership/group-states.js'
import type { GroupDescription, Member } from '../mls/group.js'
import { pairGroupsMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { restartDirectConversation } from '../send/resend.js'
import { endedEpochs } from '../store/group-records.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { removeMlsGroupRows } from './group-removal.js'

interface DirectWelcome {
  readonly description: GroupDescription
  readonly inviter: Member
  readonly storedAtMs: number
}

/**
 * Handles a further MLS group for a direct conversation. Either both sides created one at the same time, or its creator
 * has lost its state and starts over. A former group counts as replaced if the peer has written in it, or if the new
 * creator has made or used one before. A replaced group is only read from then on.
 */
export async function supersedeFormerGroups(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  welcome: DirectWelcome,
  formerWelcomeAtMs = welcome.storedAtMs,
): Promise<void> {
  const { groupId, creatorName } = welcome.description
  const groups = mlsGroupRowKeysOf(transaction, conversation)
    .filter((key) => key !== bytesToHex(groupId))
    .flatMap((key) => transaction.find('groups', key) ?? [])
  // The peer's messages after so old a Welcome may have expired unseen.
  const isMuchLater = welcome.storedAtMs - formerWelcomeAtMs > deps.timings.awayMs
  const isRecreated = isMuchLater || groups.some((group) => group.creator === creatorName)
  for (const group of groups) {
    // The peer may have started over because it cannot decrypt the former group, so our unconfirmed messages are
    // resent.
    if (group.isConfirmed || isRecreated || wasUsedByCreator(transaction, group, welcome))
      await restartDirectConversation(deps, transaction, group)
  }
  for (const { key } of groups.slice(0, -pairGroupsMax)) removeMlsGroupRows(transaction, key)
}

/** Whether the device that has just created a group had committed in an earlier one, and so did not just cross it. */
function wasUsedByCreator(
  reading: RowReader,
  former: GroupRow,
  { description, inviter, storedAtMs }: DirectWelcome,
): boolean {
  const firstCommitAtMs = endedEpochs.find(reading, former.key, 1)?.atMs ?? 0
  const hasUpdatedLeaf =
    former.upkeep !== undefined &&
    hasKey(memberDevicesOf(former, inviter.name), inviter.deviceKey) &&
    !mayLackWelcome(former, inviter.deviceKey)
  return (
    description.epoch === 1 &&
    firstCommitAtMs < storedAtMs &&
    (hasUpdatedLeaf || former.inviter === inviter.name)
  )
}

/** Whether this device has just created a group while another was adding it to the existing one. The others then give up the latter. */
export function isCrossedByOwnGroup(
  reading: RowReader,
  conversation: ConversationRow,
  { description }: DirectWelcome,
): boolean {
  const own = conversation.groups.length === 1 ? activeGroupOf(reading, conversation) : undefined
  return (
    description.kind === 'pair' &&
    description.epoch > 1 &&
    own?.epoch === 1 &&
    own.ownLeaf === 0 &&
    own.creator === description.creatorName
  )
}
