/** Handles conversations that the user has archived or deleted. A new message makes them visible again. */
import type { RowReader, Transaction } from '../store/transactions.js'
import { putConversationAndEmit } from './conversation-view.js'

/**
 * Restores a deleted or archived conversation after a message was received or written in it. One archived with `always`
 * stays archived.
 */
export function unhideConversation(transaction: Transaction, key: string, ownName: string): void {
  const row = transaction.find('conversations', key)
  if (row === undefined || !(row.archived === 'until-text' || row.isDeleted)) return
  const { archived, isDeleted: _, ...others } = row
  const after = archived === 'always' ? { ...others, archived } : others
  putConversationAndEmit({ name: ownName }, transaction, after)
}

/**
 * Whether the user has deleted this group. It is kept only until another member commits our removal, and nothing in it
 * is shown.
 */
export function isDeletedGroup(reading: RowReader, key: string): boolean {
  const row = reading.find('conversations', key)
  return row?.kind === 'group' && row.isDeleted === true
}
