/** Keeps reactions, deletions and reports of lost edits that arrive before the message they refer to. */

import { deletedMessageIdsMax } from '../runtime/limits.js'
import type { HistoryRow, SeenRow } from '../store/rows/history-rows.js'
import { earlyUpdates } from '../store/seen-records.js'
import type { Transaction } from '../store/transactions.js'

export type EarlyUpdates = Pick<SeenRow, 'reactions' | 'isDeleted' | 'lostEditAtMs'>

/**
 * Returns the updates that have arrived for a message that is not stored.
 * @param text The key that the message's history row would have.
 */
export async function findEarlyUpdates(
  transaction: Transaction,
  text: string,
): Promise<EarlyUpdates> {
  const { reactions, isDeleted, lostEditAtMs } = (await earlyUpdates.get(transaction, text)) ?? {}
  return {
    ...(reactions && { reactions }),
    ...(isDeleted && { isDeleted }),
    ...(lostEditAtMs && { lostEditAtMs }),
  }
}

/**
 * Like `findEarlyUpdates`, but for a message that is being stored. All but a deletion are removed here, because its
 * history row holds them from then on.
 */
export async function consumeEarlyUpdates(
  transaction: Transaction,
  text: string,
): Promise<EarlyUpdates> {
  const early = await findEarlyUpdates(transaction, text)
  if ((early.reactions || early.lostEditAtMs) && !early.isDeleted)
    earlyUpdates.remove(transaction, text)
  return early
}

export function storeEarlyUpdates(
  transaction: Transaction,
  text: string,
  updates: EarlyUpdates,
): void {
  earlyUpdates.put(transaction, text, updates)
}

/**
 * Remembers messages that the user has deleted, so that they do not come back. A sender that missed our receipt resends
 * them, their authors may edit them, and others may still react to ours.
 * @param rows The deleted rows, newest first.
 */
export function rememberDeletedMessages(
  transaction: Transaction,
  rows: readonly HistoryRow[],
): void {
  const texts = rows.filter(({ kind }) => kind === 'text')
  for (const { key } of texts.slice(0, deletedMessageIdsMax)) {
    storeEarlyUpdates(transaction, key, { isDeleted: true })
  }
}
