/**
 * Determines the rights with which a member has sent a message. A commit can overtake the message at another home node, so the
 * present roles would make the verdict depend on the order of reading.
 */

import { areSameSettings } from '../mls/roles.js'
import { formerRolesMax } from '../runtime/limits.js'
import { formerRoles } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { type Action, hasPermission, isAdmin } from './permissions.js'

/** `moderate` is the right to delete other members' messages, which nobody has in a group without admins. */
export type SenderRight = Exclude<Action, 'invite'> | 'moderate'

const allRights: readonly SenderRight[] = ['rename', 'timer', 'manage', 'moderate']

/**
 * Keeps the roles that a commit has replaced.
 * @param untilMs The time before which the commit was certainly not in our mailbox.
 */
export function recordFormerRoles(
  transaction: Transaction,
  { key, epoch: lastEpoch, roles }: GroupRow,
  after: GroupRow,
  untilMs: number,
): void {
  const { periods: known = [] } = formerRoles.find(transaction, key) ?? {}
  // The others stem from commits that were rolled back.
  const periods = known.filter((period) => period.lastEpoch < lastEpoch)
  const isChanged = after.roles && !(roles && areSameSettings(roles, after.roles))
  if (isChanged) periods.push({ lastEpoch, untilMs, ...(roles && { roles }) })
  if (isChanged || periods.length < known.length)
    formerRoles.put(transaction, key, { atMs: untilMs, periods: periods.slice(-formerRolesMax) })
}

/**
 * Returns the rights that a member had both in the epoch of its message and when that message reached our mailbox. `manage` must
 * also still hold, because a demotion ends the removals that its subject has announced.
 */
export function senderRightsOf(
  reading: RowReader,
  group: GroupRow,
  name: string,
  { epoch, arrivedAtMs }: { readonly epoch: number; readonly arrivedAtMs: number },
): SenderRight[] {
  const { periods = [] } = formerRoles.find(reading, group.key) ?? {}
  const since = periods.filter(({ lastEpoch }) => lastEpoch >= epoch)
  const states = [since[0] ?? group, since.find(({ untilMs }) => arrivedAtMs < untilMs) ?? group]
  return allRights.filter((right) =>
    (right === 'manage' ? [...states, group] : states).every((state) =>
      right === 'moderate' ? isAdmin(state, name) : hasPermission(state, name, right),
    ),
  )
}
