/** Handles accepted and refused commits in a group with admins: adds notes, and queues the changes that an admin must make. */

import { describeReason } from '../../../../proto/reasons.js'
import { addSystemMessage } from '../../conversations/history.js'
import { hasKey, memberNamesOf } from '../../membership/group-states.js'
import { isBackAfterAbsence } from '../../membership/own-absence.js'
import {
  dropPendingChanges,
  pendingChangesOf,
  queueGroupChange,
  syncGroupsWithRegistration,
} from '../../membership/pending-changes.js'
import { isAdmin, isConditionalCommit } from '../../membership/permissions.js'
import { removedAtMs } from '../../membership/removed-senders.js'
import type { Member } from '../../mls/group.js'
import type { ReceivedCommit } from '../../mls/receive-commit.js'
import { memberRights } from '../../mls/roles.js'
import { changesPerGroupMax } from '../../runtime/limits.js'
import type { MessengerDeps } from '../../runtime/messenger-deps.js'
import type { GroupRow } from '../../store/rows/group-rows.js'
import type { Transaction } from '../../store/transactions.js'
import { isUnconfirmedAfterAbsence } from '../resync/resync-state.js'
import { isRoleChange, isRoleChangeDone } from './role-changes.js'

/** Adds notes about changed roles. A new admin catches up on the changes that only admins may make. */
export function applyRoleEffects(
  deps: MessengerDeps,
  transaction: Transaction,
  sender: string,
  before: GroupRow,
  after: GroupRow,
): void {
  const { roles, conversation } = after
  if (roles === undefined) return
  // Our own wish for the same change is fulfilled, and must not undo a later commit.
  dropPendingChanges(
    transaction,
    after.key,
    (change) =>
      isRoleChange(change) &&
      isRoleChangeDone(after, deps.name, change) &&
      !isRoleChangeDone(before, deps.name, change),
  )
  const changed = memberNamesOf(after).filter(
    (name) => isAdmin(before, name) !== isAdmin(after, name),
  )
  for (const note of ['promoted', 'demoted'] as const) {
    const names = changed.filter((name) => isAdmin(after, name) === (note === 'promoted'))
    if (names.length > 0) addSystemMessage(deps, transaction, { conversation, note, sender, names })
  }
  const text = roles.rights.join()
  if (text !== (before.roles?.rights ?? memberRights).join()) {
    addSystemMessage(deps, transaction, { conversation, note: 'rights', sender, text })
  }
  if (!changed.includes(deps.name) || !isAdmin(after, deps.name)) return
  for (const member of after.members) {
    if (removedAtMs(transaction, after, member) === undefined) continue
    queueGroupChange(deps, transaction, after.key, { want: 'remove', name: member.name })
  }
  for (const name of memberNamesOf(after)) {
    const contact = transaction.find('contacts', name)
    if (contact !== undefined) syncGroupsWithRegistration(deps, transaction, contact)
  }
}

/**
 * Handles a commit without a role claim. Its sender does not know the roles, and neither do the devices that it has
 * added. An admin re-adds those of them that can enforce roles, because an admin's Welcome carries the roles.
 */
export function sendMissedRoles(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { committer, added, summary }: ReceivedCommit,
): void {
  if (summary.claim !== undefined) return
  const supportsRoles = ({ deviceKey }: Member): boolean =>
    !hasKey(group.olderDevices ?? [], deviceKey)
  queueReadditions(deps, transaction, group, [committer, ...added].filter(supportsRoles))
}

/**
 * Handles a commit that we have refused. Older clients follow it, and so leave our branch of the group. An admin advances the
 * epoch past theirs and then adds them again: they accept a Welcome only for a later epoch than their own.
 */
export function handleRefusedCommit(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { committer, summary }: ReceivedCommit,
): void {
  const { conversation, olderDevices = [] } = group
  const sentence = describeReason({ code: 'change-needs-admin', name: committer.name })
  // The leave note that justifies the commit may have expired while this device was away.
  const mayBeRightful =
    isConditionalCommit(deps, group, summary) &&
    (isBackAfterAbsence(deps, transaction) || isUnconfirmedAfterAbsence(transaction, group.key))
  if (!mayBeRightful)
    transaction.emitAfterCommit({ kind: 'warning', code: 'change-undone', sentence, conversation })
  const unaware = [...olderDevices, ...(summary.claim === undefined ? [committer.deviceKey] : [])]
  if (unaware.length === 0 || !isAdmin(group, deps.name)) return
  queueGroupChange(deps, transaction, group.key, { want: 'refresh', name: deps.name })
  queueReadditions(
    deps,
    transaction,
    group,
    group.members.filter(({ deviceKey }) => hasKey(unaware, deviceKey)),
  )
}

function queueReadditions(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  devices: readonly Member[],
): void {
  if (!isAdmin(group, deps.name)) return
  const waiting = pendingChangesOf(transaction, group.key)
  // Half of the queue stays free for the admin's own changes. The other devices ask by themselves when they fall behind.
  const free = Math.max(0, changesPerGroupMax / 2 - waiting.length)
  for (const { name, deviceKey } of devices.slice(0, free)) {
    const delayMs = deps.timings.turnMs
    queueGroupChange(deps, transaction, group.key, { want: 'renew', name, deviceKey, delayMs })
  }
}
