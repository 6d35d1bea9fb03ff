/** Rows of what somebody calls himself. */
import type { ProfileRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'

/** Nothing of what came from a name stays, but for what is said of it here. */
export function dropProfile(
  transaction: Transaction,
  name: string,
  instead: Pick<ProfileRow, 'removedId'> = {},
): void {
  const row = transaction.find('profiles', name)
  if (row?.said === undefined) return
  const { said: _, ...others } = row
  transaction.put('profiles', { ...others, ...instead })
  transaction.remove('pictures', name)
  transaction.tell({ kind: 'profile-changed', name })
}
