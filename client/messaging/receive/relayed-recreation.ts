/** Decides whether a member may announce a successor that another name has created. */

import { memberDevicesOf } from '../membership/group-states.js'
import { possibleMembersWithoutDevice } from '../membership/membership.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'
import { streamsRowOf } from '../streams/streams.js'

/** Whether the creator of `successor` may be unable to announce it to this device, so that a member of both groups may do so. */
export function acceptsRelayedRecreation(
  { name: ownName, timings }: MessengerDeps,
  reading: RowReader,
  old: GroupRow,
  { creator, welcomedAtMs = 0 }: ConversationRow,
): boolean {
  if (old.upkeep === undefined) return false
  const { formerMembers = [], isJoinedLate } = reading.find('conversations', old.conversation) ?? {}
  // This device has replaced the one that has made the announcement.
  if (creator === ownName && isJoinedLate) return true
  if (memberDevicesOf(old, creator).length === 0)
    return [...formerMembers, ...possibleMembersWithoutDevice(old)].includes(creator)
  // Before we knew the named group, the member could have announced it without any check.
  const { absence } = streamsRowOf(reading, old.conversation)
  return (
    absence !== undefined &&
    welcomedAtMs >= absence.sinceMs &&
    welcomedAtMs <= absence.untilMs + timings.awayMs
  )
}
