/**
 * Keeps trying to add a member's device whose key packages were unavailable for hours, because it had not been opened or its
 * home nodes were down. It gets one attempt with each periodic lookup of its name, and holds up no other change in between.
 */

import { commitTriesMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupChangeRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { syncGroupsWithRegistration } from './pending-changes.js'

/** Records the name of a change that is given up, if the change adds a device. */
export function recordUnavailableDevice(
  transaction: Transaction,
  { want, name, deviceKey }: GroupChangeRow,
): void {
  const contact = transaction.find('contacts', name)
  if (want === 'add' && deviceKey && contact)
    transaction.put('contacts', { ...contact, hasUnavailableDevice: true })
}

export async function retryUnavailableDevices(deps: MessengerDeps, name: string): Promise<void> {
  if (!deps.transactions.find('contacts', name)?.hasUnavailableDevice) return
  await deps.transactions.step(async (transaction) => {
    const contact = transaction.find('contacts', name)
    if (contact === undefined) return
    transaction.put('contacts', { ...contact, hasUnavailableDevice: false })
    const queued = new Set(transaction.list('pendingChanges').map(({ key }) => key))
    syncGroupsWithRegistration(deps, transaction, contact)
    for (const change of transaction.list('pendingChanges'))
      if (change.want === 'add' && !queued.has(change.key))
        transaction.put('pendingChanges', { ...change, attempts: commitTriesMax - 1 })
  })
}
