/**
 * Records in the commits whether a name without a device is still a member. The announcement of its removal expires, so a
 * device that was away relies on them. With admins the roles keep such a name. Without, it is kept until a commit ends it.
 */
import { groupDevicesMax } from '../../../proto/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { memberDevicesOf } from './group-states.js'
import { possibleMembersWithoutDevice } from './membership.js'
import { dropPendingChanges, ownTurnIndex, queueGroupChange } from './pending-changes.js'

/** Whether the commits up to our epoch show that a name without a device is a member. */
export function isKeptByCommits({ roles, kept = [] }: GroupRow, name: string): boolean {
  return (roles?.seniority ?? kept).includes(name)
}

/**
 * Updates the kept names of a group without admins after a commit.
 * @param marked The indices of the leaves that the commit has removed as unlisted.
 */
export function updateKeptNames(
  transaction: Transaction,
  before: GroupRow,
  { marked, ended }: { readonly marked: readonly number[]; readonly ended: readonly string[] },
): void {
  const group = transaction.find('groups', before.key)
  if (group === undefined) return
  const isSettled = (name: string): boolean =>
    ended.includes(name) || memberDevicesOf(group, name).length > 0
  dropPendingChanges(
    transaction,
    group.key,
    ({ want, name }) => want === 'end-membership' && isSettled(name),
  )
  if (group.roles || !group.upkeep || marked.length + ended.length === 0) return
  const names = before.members
    .filter(({ leafIndex }) => marked.includes(leafIndex))
    .map(({ name }) => name)
  const kept = [...new Set([...(group.kept ?? []), ...names])].filter((name) => !isSettled(name))
  transaction.put('groups', { ...group, kept: kept.slice(-groupDevicesMax) })
}

/**
 * Queues a commit which states that a name without a device is no member any more. Until then, other members could add it again.
 * @param options The author of a removal commits at once, and also if it has skipped the commits that keep the name.
 */
export function commitEndOfMembership(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  name: string,
  { isAuthor = false } = {},
): void {
  const group = transaction.find('groups', key)
  if (group === undefined || memberDevicesOf(group, name).length > 0) return
  if (possibleMembersWithoutDevice(group).includes(name)) return
  const isKept = isKeptByCommits(group, name)
  if (group.roles) {
    if (isKept && group.roles.admins.includes(deps.name))
      queueGroupChange(deps, transaction, key, { want: 'refresh', name: deps.name })
  } else if (group.upkeep && (isKept || isAuthor)) {
    const delayMs = isAuthor ? 0 : (ownTurnIndex(group, '', []) + 1) * deps.timings.turnMs
    queueGroupChange(deps, transaction, key, { want: 'end-membership', name, delayMs })
  }
}
