/** Conversations that the user has archived or deleted. What somebody writes there brings them back. */
import type { Reading, Transaction } from '../store/transactions.js'
import { conversationOf } from './views.js'

/** A text has come, or was written. */
export function bringBack(transaction: Transaction, key: string, ownName: string): void {
  const row = transaction.find('conversations', key)
  if (row === undefined || !(row.archived === 'until-text' || row.isDeleted)) return
  const { archived, isDeleted: _, ...others } = row
  const after = archived === 'always' ? { ...others, archived } : others
  transaction.put('conversations', after)
  const conversation = conversationOf(transaction, after, ownName)
  transaction.tell({ kind: 'group-changed', conversation })
}

/** A group that the user has deleted, while another member still has to take us out: nobody reads what happens there. */
export function isLeftForGood(reading: Reading, key: string): boolean {
  const row = reading.find('conversations', key)
  return row?.kind === 'group' && row.isDeleted === true
}
