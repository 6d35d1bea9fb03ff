/** Handles a Welcome that has waited in the mailbox for so long that the commits and messages after it may have expired. */

import { doubtLifetime } from '../../conversations/unconfirmed-lifetime.js'
import { hasRecentlyReturned } from '../../membership/own-absence.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { probeConversationAfterAbsence } from '../../streams/gap-requests.js'
import { awaitLateDevices } from '../../streams/unheard-devices.js'
import { startResync } from './stale-groups.js'

/** Catches up with a group that this device has just joined, if the Welcome is old. */
export function resyncIfWelcomeIsOld(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  storedAtMs: number,
): void {
  if (deps.timeMs() - storedAtMs <= deps.timings.awayMs) return
  // The lifetime that followed the Welcome has probably expired.
  doubtLifetime(transaction, group)
  // An absence widens the trust in further Welcomes, so a home node's word is not enough. If `absence.ts` has yet to notice
  // the absence, it will include this group.
  const isAfterAbsence = hasRecentlyReturned(deps, transaction)
  startResync(deps, transaction, group.key, deps.timeMs(), isAfterAbsence ? { isAfterAbsence } : {})
  probeConversationAfterAbsence(deps, transaction, group.conversation, storedAtMs)
  awaitLateDevices(transaction, group.conversation, group.members)
}
