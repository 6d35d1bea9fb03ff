/** Keeps admins whom we know only from one member's word from deleting the messages that we already have. */

import { adminsSince } from '../store/group-records.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { isAdmin } from './permissions.js'

/** Records that only the admins of `before` may delete the messages that arrived before `atMs`. */
export function distrustLaterAdmins(
  transaction: Transaction,
  key: string,
  before: GroupRow | undefined,
  atMs: number,
): void {
  const earlier = adminsSince.find(transaction, key)
  const candidates = earlier ? earlier.trusted : before?.roles?.admins
  const trusted = candidates?.filter((name) => isAdmin(before, name)) ?? []
  adminsSince.put(transaction, key, { atMs, trusted })
}

/** Records when a Welcome introduced new admins. Its roles are only the inviter's claim. */
export function recordNewAdmins(
  transaction: Transaction,
  before: GroupRow | undefined,
  { key, roles }: GroupRow,
  atMs: number,
): void {
  if (roles?.admins.some((name) => !isAdmin(before, name)))
    distrustLaterAdmins(transaction, key, before, atMs)
}

export function mayAdminDelete(
  reading: RowReader,
  group: string,
  admin: string,
  arrivedAtMs: number,
): boolean {
  const { atMs = 0, trusted = [] } = adminsSince.find(reading, group) ?? {}
  return arrivedAtMs >= atMs || trusted.includes(admin)
}
