/** A reaction or a deletion can come before its text. It is kept until then, among the letters that are known. */
import { rememberedTextsMax } from '../runtime/limits.js'
import type { HistoryRow, SeenRow } from '../store/message-store.js'
import { seenShelf, type Transaction } from '../store/transactions.js'

export type EarlyAmendments = Pick<SeenRow, 'reactions' | 'isDeleted'>

const keyOf = (text: string) => `amended ${text}`

/** @param text key of a history row that is not there yet */
export async function earlyAmendments(
  transaction: Transaction,
  text: string,
): Promise<EarlyAmendments> {
  const { reactions, isDeleted } = (await transaction.get('seen', keyOf(text))) ?? {}
  return { ...(reactions && { reactions }), ...(isDeleted && { isDeleted }) }
}

/** Like `earlyAmendments`, for a message that is stored now. Its row holds the reactions from then on. */
export async function takeEarlyAmendments(
  transaction: Transaction,
  text: string,
): Promise<EarlyAmendments> {
  const early = await earlyAmendments(transaction, text)
  if (early.reactions && !early.isDeleted) transaction.remove('seen', keyOf(text))
  return early
}

export function keepAmendments(
  transaction: Transaction,
  text: string,
  amendments: EarlyAmendments,
): void {
  const place = transaction.nextNumber()
  transaction.put('seen', { key: keyOf(text), shelf: seenShelf, place, ...amendments })
}

/**
 * The user has deleted these. Whoever has not got our receipt says them again, their writers may edit them, and people may
 * still react to ours.
 * @param rows the newest first
 */
export function rememberDeleted(transaction: Transaction, rows: readonly HistoryRow[]): void {
  const texts = rows.filter(({ kind }) => kind === 'text')
  for (const { key } of texts.slice(0, rememberedTextsMax)) {
    keepAmendments(transaction, key, { isDeleted: true })
  }
}
