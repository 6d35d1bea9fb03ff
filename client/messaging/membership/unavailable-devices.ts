/**
 * Keeps trying to add a member's device whose key packages were unavailable, because it had not been opened or its home nodes were
 * down. It gets one attempt with each periodic lookup of its name, and holds up no other change in between.
 */

import { equalBytes } from '../../../proto/basics/bytes.js'
import { commitTriesMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import { hasKey, memberDevicesOf } from './group-states.js'
import { isMemberWithoutDevice } from './membership.js'
import { joinedUnreplacedGroups, syncGroupsWithRegistration } from './pending-changes.js'

export async function retryUnavailableDevices(deps: MessengerDeps, name: string): Promise<void> {
  const { transactions } = deps
  const contact = transactions.find('contacts', name)
  if (contact === undefined || !equalBytes(contact.pinnedKey, contact.ownerKey)) return
  if (!joinedUnreplacedGroups(transactions).some((group) => lacksDeviceOf(group, contact))) return
  await transactions.step(async (transaction) => {
    const queued = new Set(transaction.list('pendingChanges').map(({ key }) => key))
    syncGroupsWithRegistration(deps, transaction, transaction.find('contacts', name) ?? contact)
    for (const change of transaction.list('pendingChanges'))
      if (change.want === 'add' && !queued.has(change.key))
        transaction.put('pendingChanges', { ...change, attempts: commitTriesMax - 1 })
  })
}

function lacksDeviceOf(group: GroupRow, { key: name, devices }: ContactRow): boolean {
  const leaves = memberDevicesOf(group, name)
  const isMember = leaves.length > 0 || isMemberWithoutDevice(group, name)
  return isMember && devices.some((device) => !hasKey(leaves, device))
}
