/** Deletes stored profiles of contacts. */
import type { ProfileRow } from '../store/rows/contact-rows.js'
import type { Transaction } from '../store/transactions.js'

/**
 * Deletes the display name and picture that a contact has sent. Our own records in the row stay, such as which of its
 * devices have our profile.
 */
export function deleteDisplayNameAndPicture(
  transaction: Transaction,
  name: string,
  instead: Pick<ProfileRow, 'removedId'> = {},
): void {
  const row = transaction.find('profiles', name)
  if (row?.said === undefined) return
  const { said: _, ...others } = row
  transaction.put('profiles', { ...others, ...instead })
  transaction.remove('pictures', name)
  transaction.emitAfterCommit({ kind: 'profile-changed', name })
}
