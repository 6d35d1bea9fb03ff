/** Handles accepted and refused commits in a group with admins: adds notes, and queues the changes that an admin must make. */

import { describeReason } from '../../../../proto/reasons.js'
import { putNote } from '../../conversations/history.js'
import type { Member } from '../../mls/group.js'
import type { Commit } from '../../mls/messages.js'
import { memberRights } from '../../mls/roles.js'
import { changesOfGroupMax } from '../../runtime/limits.js'
import type { MessengerParts } from '../../runtime/messenger-parts.js'
import type { GroupRow } from '../../store/message-store.js'
import type { Transaction } from '../../store/transactions.js'
import { hasKey, namesOf } from '../group-states.js'
import { followRegistration, putChange } from '../pending-changes.js'
import { removedAtMs } from '../removed-senders.js'
import { isAdmin } from './permissions.js'

/** Adds notes about changed roles. A new admin catches up on the changes that only admins may make. */
export function followRoles(
  parts: MessengerParts,
  transaction: Transaction,
  sender: string,
  before: GroupRow,
  after: GroupRow,
): void {
  const { roles, conversation } = after
  if (roles === undefined) return
  const changed = namesOf(after).filter((name) => isAdmin(before, name) !== isAdmin(after, name))
  for (const note of ['promoted', 'demoted'] as const) {
    const names = changed.filter((name) => isAdmin(after, name) === (note === 'promoted'))
    if (names.length > 0) putNote(parts, transaction, { conversation, note, sender, names })
  }
  const text = roles.rights.join()
  if (text !== (before.roles?.rights ?? memberRights).join()) {
    putNote(parts, transaction, { conversation, note: 'rights', sender, text })
  }
  if (!changed.includes(parts.name) || !isAdmin(after, parts.name)) return
  for (const member of after.members) {
    if (removedAtMs(transaction, after, member) === undefined) continue
    putChange(parts, transaction, after.key, { want: 'remove', name: member.name })
  }
  for (const name of namesOf(after)) {
    const contact = transaction.find('contacts', name)
    if (contact !== undefined) followRegistration(parts, transaction, contact)
  }
}

/**
 * Handles a commit without a role claim. Its sender does not know the roles, and neither do the devices that it has
 * added. An admin re-adds those of them that can enforce roles, because an admin's Welcome carries the roles.
 */
export function sendMissedRoles(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  { committer, added, summary }: Commit,
): void {
  if (summary.claim !== undefined) return
  const isAble = ({ deviceKey }: Member): boolean => !hasKey(group.olderDevices ?? [], deviceKey)
  renew(parts, transaction, group, [committer, ...added].filter(isAble))
}

/**
 * Handles a commit that we have refused. Older clients follow it, and so leave our branch of the group. An admin advances the
 * epoch past theirs and then adds them again: they accept a Welcome only for a later epoch than their own.
 */
export function noteRefusedCommit(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  { committer, summary }: Commit,
): void {
  const { conversation, olderDevices = [] } = group
  const sentence = describeReason({ code: 'change-needs-admin', name: committer.name })
  transaction.tell({ kind: 'warning', code: 'change-undone', sentence, conversation })
  const unaware = [...olderDevices, ...(summary.claim === undefined ? [committer.deviceKey] : [])]
  if (unaware.length === 0 || !isAdmin(group, parts.name)) return
  putChange(parts, transaction, group.key, { want: 'refresh', name: parts.name })
  renew(
    parts,
    transaction,
    group,
    group.members.filter(({ deviceKey }) => hasKey(unaware, deviceKey)),
  )
}

function renew(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  devices: readonly Member[],
): void {
  if (!isAdmin(group, parts.name)) return
  const waiting = transaction.list('wishes').filter((change) => change.group === group.key)
  // Half of the queue stays free for the admin's own changes. The other devices ask by themselves when they fall behind.
  const free = Math.max(0, changesOfGroupMax / 2 - waiting.length)
  for (const { name, deviceKey } of devices.slice(0, free)) {
    const delayMs = parts.timings.turnMs
    putChange(parts, transaction, group.key, { want: 'renew', name, deviceKey, delayMs })
  }
}
