/**
 * Admins on 0.3.0 or older neither sign a restricted setting nor repeat it for all who have missed it. Members can therefore pass
 * it on only once they may change it themselves.
 */

import { sharedSettingsOf } from '../groups/shared-settings.js'
import { hasPermission } from '../membership/permissions.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Setting } from '../store/rows/stream-rows.js'
import type { Transaction } from '../store/transactions.js'
import { scheduleSnapshot } from '../sync/reports.js'

/** Sends all devices a snapshot if a commit has given our name the right to change a title or lifetime that is set. */
export async function shareSettingsAfterGainingRight(
  deps: MessengerDeps,
  transaction: Transaction,
  before: GroupRow,
  after: GroupRow,
): Promise<void> {
  if (after.upkeep) return
  const wasForbidden = (setting: Setting): boolean =>
    setting !== 'manage' && !hasPermission(before, deps.name, setting)
  if ((await sharedSettingsOf(deps, transaction, after, wasForbidden)).length === 0) return
  for (const member of after.members) scheduleSnapshot(deps, transaction, after, member)
}
