/**
 * A group with an older client needs a new MLS group once its creator has retired. Only an admin or the admins' successor may
 * create it, and that member's invitation may have expired.
 */

import { pendingChangesOf } from '../membership/pending-changes.js'
import { mayRecreateGroup } from '../membership/permissions.js'
import { isKnownUnregistered, type MessengerDeps } from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import type { GroupRow } from '../store/rows/group-rows.js'

/** Whether that member asks to be added again. We then do so without a slot, because the sequencer will never give one. */
export async function isSuccessorLockedOut(deps: MessengerDeps, group: GroupRow): Promise<boolean> {
  if (group.roles === undefined || !isKnownUnregistered(deps, group.creator)) return false
  return stepWithLookups(
    deps,
    async (reading) =>
      !mayRecreateGroup(deps, reading, group, deps.name) &&
      pendingChangesOf(reading, group.key).some(
        ({ name, request }) => request && mayRecreateGroup(deps, reading, group, name),
      ),
  )
}
