/**
 * Gets missed commits from a sequencer of 0.3.0 or older, which cannot be asked for its log. Such a node still answers a claim
 * for a taken slot with the commit that holds it, so the device submits an empty commit.
 */

import { isMissingCommits } from '../groups/resync/missed-commits.js'
import { logVerdictOf, resyncStateOf } from '../groups/resync/resync-state.js'
import { queueGroupChange } from '../membership/pending-changes.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { Transaction } from '../store/transactions.js'

/** Queues the empty commit. It is retried until the sequencer answers or counts as gone. */
export function probeWithEmptyCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): void {
  queueGroupChange(deps, transaction, key, { want: 'refresh', name: deps.name })
}

/** Whether this device may commit although its state of the group is not known to be current. */
export function mayProbe(deps: MessengerDeps, key: string): boolean {
  const { transactions } = deps
  return (
    resyncStateOf(transactions, key) === 'asking-members' &&
    logVerdictOf(transactions, key) === 'unsupported' &&
    isMissingCommits(deps, transactions, key)
  )
}
