/**
 * A group with the leaf of an older client cannot move, so it needs a new MLS group once its sequencer is gone. Only an admin or
 * the admins' successor may create that group, and that member may be away or locked out.
 */

import { devicesBlockingUpkeep } from '../membership/device-upkeep.js'
import { pendingChangesOf } from '../membership/pending-changes.js'
import { mayRecreateGroup } from '../membership/permissions.js'
import { isKnownUnregistered, type MessengerDeps } from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'

/**
 * Whether we add waiting devices without a slot, because we may not recreate the group. Older clients may not recover
 * from the forks that this risks. So either none is in use any more, or the commit lets in a member who can recreate the group.
 */
export async function mustAddWithoutSlot(deps: MessengerDeps, group: GroupRow): Promise<boolean> {
  if (group.roles === undefined) return false
  return stepWithLookups(
    deps,
    async (transaction) =>
      !mayRecreateGroup(deps, transaction, group, deps.name) &&
      (isRecreatorLockedOut(deps, transaction, group) ||
        devicesBlockingUpkeep(group).every(
          ({ name, deviceKey }) => !deps.nameCache.isDeviceListed(name, deviceKey),
        )),
  )
}

/** Whether the creator has retired, and a member who may recreate the group asks to be added again. */
function isRecreatorLockedOut(deps: MessengerDeps, reading: RowReader, group: GroupRow): boolean {
  return (
    isKnownUnregistered(deps, group.creator) &&
    pendingChangesOf(reading, group.key).some(
      ({ name, request }) => request && mayRecreateGroup(deps, reading, group, name),
    )
  )
}
