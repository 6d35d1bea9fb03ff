/**
 * Finds a source of the restricted settings for a device whose inviter's word does not count. It believes the first admin who
 * answers. If all admins' devices have joined that way, none of them knows the settings, so they believe the members, as an only admin would.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import type { MessageContext } from '../account/message-context.js'
import { hasKey } from '../membership/group-states.js'
import { isAdmin } from '../membership/permissions.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { believedInviters, unvouchedJoins } from '../store/group-records.js'
import type { Transaction } from '../store/transactions.js'
import { probeAllMembers } from '../streams/gap-requests.js'

type Answer = Pick<MessageContext, 'group' | 'sender' | 'arrivedAtMs'>

/**
 * Records an answer, if its sender is an admin.
 * @param isUnvouched Whether no other admin has vouched for the sender's settings either.
 */
export function recordAdminAnswer(
  deps: MessengerDeps,
  transaction: Transaction,
  { group, sender, arrivedAtMs }: Answer,
  isUnvouched: boolean,
): void {
  if (!isAdmin(group, sender.name)) return
  // An inviter that does not know the settings cannot vouch for them. A later device of its name says nothing about that.
  const believed = believedInviters.find(transaction, group.key)
  if (isUnvouched && believed?.deviceKey && equalBytes(believed.deviceKey, sender.deviceKey)) {
    believedInviters.remove(transaction, group.key)
    unvouchedJoins.put(transaction, group.key, { atMs: believed.atMs })
  }
  const join = unvouchedJoins.find(transaction, group.key)
  if (!join) return
  if (!isUnvouched) unvouchedJoins.remove(transaction, group.key)
  if (!isUnvouched || !isAdmin(group, deps.name) || join.believesMembersSinceMs !== undefined)
    return
  const keys = [deps.engine.deviceKey, sender.deviceKey, ...(join.unvouchedDevices ?? [])]
  const admins = group.members.filter(({ name }) => isAdmin(group, name))
  const unvouchedDevices = admins
    .map(({ deviceKey }) => deviceKey)
    .filter((key) => hasKey(keys, key))
  const areAll = unvouchedDevices.length === admins.length
  unvouchedJoins.put(transaction, group.key, {
    ...join,
    unvouchedDevices,
    ...(areAll && { believesMembersSinceMs: arrivedAtMs }),
  })
  if (areAll) probeAllMembers(deps, transaction, group.conversation)
}
