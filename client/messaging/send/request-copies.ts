/**
 * Requests the delayed message copies from our other devices, so that the device in use shows what the user wrote
 * elsewhere.
 */

import { hasKey, loadMlsState } from '../membership/group-states.js'
import { supportsMessageStates } from '../mls/leaf-capabilities.js'
import { requestCopyGroupsSearchedMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { encryptAndQueueContent } from './outgoing-messages.js'
import { groupsForOwnDevices, otherOwnDevices } from './sync-own-devices.js'

/** Asks our other devices to send their waiting copies at once. Older clients do not delay copies. */
export async function requestCopiesFromOwnDevices(
  deps: MessengerDeps,
  transaction: Transaction,
): Promise<void> {
  const group = await findSharedGroup(deps, transaction)
  if (group === undefined) return
  const content = { kind: 'text-state', state: 'wanted', ids: [] } as const
  await encryptAndQueueContent(deps, transaction, group, content, {
    names: [deps.name],
    isExpendable: true,
  })
}

/** Returns a group that contains other devices of ours, all of which support the request, if there is one. */
async function findSharedGroup(
  deps: MessengerDeps,
  transaction: Transaction,
): Promise<GroupRow | undefined> {
  const listed = otherOwnDevices(deps, transaction)
  const shared = groupsForOwnDevices(transaction, '').flatMap((group) => {
    const isOpen = transaction.find('conversations', group.conversation)?.standing === 'open'
    const others = group.members.filter(({ deviceKey }) => hasKey(listed, deviceKey))
    return isOpen && others.length > 0 ? [{ group, others }] : []
  })
  // A conversation may lack our newer devices, for example because its other name is retired.
  shared.sort((a, b) => b.others.length - a.others.length)
  for (const { group, others } of shared.slice(0, requestCopyGroupsSearchedMax)) {
    const opened = await loadMlsState(deps, transaction, group.key)
    if (others.every(({ leafIndex }) => supportsMessageStates(opened, leafIndex))) return group
  }
  return undefined
}
