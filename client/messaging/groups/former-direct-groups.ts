/** Decides which MLS group a direct conversation uses after a Welcome. A replaced group is only read from then on. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { groupsThatSeemAbandoned, seemsOvertaken } from '../legacy/undated-direct-groups.js'
import {
  type DirectWelcome,
  isLaterGroup,
  surplusGroupsOf,
} from '../membership/direct-group-order.js'
import { activeGroupOf, mlsGroupRowKeysOf } from '../membership/group-states.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { restartDirectConversation } from '../send/resend.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { removeMlsGroupRows } from './group-removal.js'

function otherGroupsOf(
  reading: RowReader,
  conversation: string,
  { description }: DirectWelcome,
): GroupRow[] {
  return mlsGroupRowKeysOf(reading, conversation)
    .filter((key) => key !== bytesToHex(description.groupId))
    .flatMap((key) => reading.find('groups', key) ?? [])
}

/** Whether a group that this device knows has replaced that of a Welcome. */
export function isWelcomeReplaced(
  deps: MessengerDeps,
  reading: RowReader,
  conversation: string,
  welcome: DirectWelcome,
): boolean {
  // A group in which the other name has no device must not displace one in which it has.
  const active = activeGroupOf(reading, reading.find('conversations', conversation))
  const { members, groupId } = welcome.description
  if (
    active &&
    active.key !== bytesToHex(groupId) &&
    members.every(({ name }) => name === deps.name)
  )
    return true
  const verdicts = otherGroupsOf(reading, conversation, welcome).map((group) =>
    isLaterGroup(deps, reading, welcome, group),
  )
  if (verdicts.includes(false)) return true
  return verdicts.at(-1) === undefined && seemsOvertaken(deps, reading, conversation, welcome)
}

/** Gives up the groups that a Welcome replaces. The peer may be unable to read them, so our unconfirmed messages are resent. */
export async function supersedeFormerGroups(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
  welcome: DirectWelcome,
  formerWelcomeAtMs = welcome.storedAtMs,
): Promise<void> {
  const groups = otherGroupsOf(transaction, conversation, welcome)
  const abandoned = groupsThatSeemAbandoned(deps, transaction, groups, welcome, formerWelcomeAtMs)
  for (const group of groups) {
    if (isLaterGroup(deps, transaction, welcome, group) ?? abandoned.includes(group))
      await restartDirectConversation(deps, transaction, group)
  }
  const keys = groups.map(({ key }) => key)
  for (const key of surplusGroupsOf(transaction, keys)) removeMlsGroupRows(transaction, key)
}
