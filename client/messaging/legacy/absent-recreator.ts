/**
 * A group with the leaf of an older client cannot move, so it needs a new MLS group once its sequencer is gone. Only an admin or
 * the admins' successor may create that group, and that member may be away or locked out.
 */

import { isChainFull } from '../groups/commits/commit-order.js'
import { devicesBlockingUpkeep } from '../membership/device-upkeep.js'
import { hasKey } from '../membership/group-states.js'
import { pendingChangesOf } from '../membership/pending-changes.js'
import { mayRecreateGroup } from '../membership/permissions.js'
import { isKnownUnregistered, type MessengerDeps } from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import { endedEpochs } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader } from '../store/transactions.js'

/** The number of commits that 0.3.0 applies in a row while the sequencer does not answer. */
const releasedChainMax = 16

/**
 * Whether we add waiting devices without a slot, because we may not recreate the group. Either every older client that is in use
 * can follow such a commit, or the commit lets in a member who can recreate the group.
 */
export async function mustAddWithoutSlot(deps: MessengerDeps, group: GroupRow): Promise<boolean> {
  if (group.roles === undefined) return false
  return stepWithLookups(
    deps,
    async (transaction) =>
      !mayRecreateGroup(deps, transaction, group, deps.name) &&
      (isRecreatorLockedOut(deps, transaction, group) ||
        canOlderClientsFollow(deps, transaction, group)),
  )
}

/** Clients before 0.3.0 do not know roles, and may not recover from the forks that a commit without a slot risks. */
function canOlderClientsFollow(
  { nameCache }: MessengerDeps,
  reading: RowReader,
  group: GroupRow,
): boolean {
  const unconfirmed = reading.find('unconfirmedCommits', group.key)
  const { epoch } = unconfirmed ?? group
  // A device that has joined by one of the unconfirmed commits cannot count those before it.
  const knowsWholeChain =
    epoch <= 1 || endedEpochs.find(reading, group.key, epoch - 1) !== undefined
  const hasRoom = knowsWholeChain && !(unconfirmed && isChainFull(unconfirmed, releasedChainMax))
  return devicesBlockingUpkeep(group).every(
    ({ name, deviceKey }) =>
      (hasRoom && !hasKey(group.olderDevices ?? [], deviceKey)) ||
      !nameCache.isDeviceListed(name, deviceKey),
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
