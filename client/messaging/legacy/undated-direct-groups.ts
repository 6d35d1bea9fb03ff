/**
 * Clients up to 0.3.0 neither state nor read the creation time of a direct conversation's MLS group. So a device infers which
 * group replaces which. If neither seems to, both sides have created one at the same time, and use that with the lower id.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { DirectWelcome } from '../membership/direct-group-order.js'
import { activeGroupOf } from '../membership/group-states.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { endedEpochs } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'

/** Returns the groups in which the peer has written, or all if the creator of the new one has made or used one before. */
export function groupsThatSeemAbandoned(
  { timings }: MessengerDeps,
  reading: RowReader,
  groups: readonly GroupRow[],
  { description, inviter, storedAtMs }: DirectWelcome,
  formerWelcomeAtMs: number,
): readonly GroupRow[] {
  // The peer's messages after so old a Welcome may have expired unseen.
  const isMuchLater = storedAtMs - formerWelcomeAtMs > timings.awayMs
  if (isMuchLater || groups.some(({ creator }) => creator === description.creatorName))
    return groups
  const wasUsedByCreator = (group: GroupRow): boolean =>
    description.epoch === 1 &&
    group.inviter === inviter.name &&
    (endedEpochs.find(reading, group.key, 1)?.atMs ?? 0) < storedAtMs
  return groups.filter((group) => group.isConfirmed || wasUsedByCreator(group))
}

/** Whether a later Welcome has overtaken an old one, or this device has created a group while it was being added to another. */
export function seemsOvertaken(
  { timeMs, timings }: MessengerDeps,
  reading: RowReader,
  key: string,
  { description, storedAtMs }: DirectWelcome,
): boolean {
  const conversation = reading.find('conversations', key)
  if (conversation?.kind !== 'pair' || reading.find('groups', bytesToHex(description.groupId)))
    return false
  if (timeMs() - storedAtMs > timings.awayMs && storedAtMs < (conversation.welcomedAtMs ?? 0))
    return true
  const own = conversation.groups.length === 1 ? activeGroupOf(reading, conversation) : undefined
  return (
    description.epoch > 1 &&
    own?.epoch === 1 &&
    own.ownLeaf === 0 &&
    own.creator === description.creatorName
  )
}
