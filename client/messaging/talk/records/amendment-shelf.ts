/** Finds the history rows that hold our own edits, reactions and deletions. */
import { equalBytes } from '../../../../proto/basics/bytes.js'
import { historyPageMax, textVersionsMax } from '../state/limits.js'
import { textKey } from '../state/messenger-parts.js'
import type { HistoryRow } from '../storage/message-store.js'
import type { Transaction } from '../storage/transactions.js'

export function amendmentsShelf(conversation: string): string {
  return `${conversation}/amendments`
}

/** Returns the keys of all rows that may hold an edit of the message. */
export async function editKeysOf(
  transaction: Transaction,
  { key, conversation, sender, id, direction, versions = [] }: HistoryRow,
): Promise<string[]> {
  const keys = new Set(versions.map((version) => textKey(conversation, sender, version.id)))
  keys.delete(key)
  if (direction === 'in' || versions.length < textVersionsMax) return [...keys]
  // The message lists only its latest versions, so the older edits have to be searched for.
  const shelf = amendmentsShelf(conversation)
  let page = await transaction.page(shelf, Number.MAX_SAFE_INTEGER, historyPageMax)
  while (page.length > 0) {
    for (const row of page) {
      if (row.amends?.what === 'edit' && equalBytes(row.amends.id, id)) keys.add(row.key)
    }
    page = await transaction.page(shelf, page.at(-1)?.place ?? 0, historyPageMax)
  }
  return [...keys]
}
