/** Keeps a restored device from using a message key twice. Receivers would drop such a message as a replay. */

import { loadMlsState } from '../membership/group-states.js'
import { pendingChangesOf } from '../membership/pending-changes.js'
import type { MlsGroupHandle } from '../mls/group.js'
import { skipMessageKeys } from '../mls/skip-keys.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { restores } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'

/** The number of keys that are skipped. With `messagesPerLeafKeyMax`, it stays below the 1,000 steps that receivers follow. */
const skippedKeys = 200

/** Loads the MLS state in which to encrypt. Until a restored device has new keys, it skips some once in each epoch. */
export async function loadStateWithUnusedKeys(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, epoch }: GroupRow,
): Promise<MlsGroupHandle> {
  const state = await loadMlsState(deps, transaction, key)
  const restore = restores.find(transaction, key)
  if (restore === undefined || restore.skippedIn === epoch) return state
  if (!transaction.find('resyncs', key) && pendingChangesOf(transaction, key).length === 0) {
    restores.remove(transaction, key)
    return state
  }
  restores.put(transaction, key, { ...restore, skippedIn: epoch })
  return skipMessageKeys(deps.engine, state, skippedKeys)
}
