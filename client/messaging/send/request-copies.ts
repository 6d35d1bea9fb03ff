/**
 * Requests the delayed message copies from our other devices, so that the device in use shows what the user wrote
 * elsewhere.
 */

import type { TextStateContent } from '../content/content.js'
import { hasKey, loadMlsState } from '../membership/group-states.js'
import { supportsMessageStates } from '../mls/leaf-capabilities.js'
import { requestCopyGroupsSearchedMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { attendedMs } from '../runtime/timings.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { streamsRowOf, supportingDevicesOf } from '../streams/streams.js'
import { encryptAndQueueContent } from './outgoing-messages.js'
import { groupsForOwnDevices, otherOwnDevices } from './sync-own-devices.js'

export const copyRequest: TextStateContent = { kind: 'text-state', state: 'wanted', ids: [] }

/** Asks our other devices to send their waiting copies at once, and tells them where to send the next ones. */
export async function requestCopiesFromOwnDevices(
  deps: MessengerDeps,
  transaction: Transaction,
): Promise<void> {
  const group = await findSharedGroup(deps, transaction)
  if (group === undefined) return
  const { address } = deps.mail
  const expiresAtMs = Math.floor(deps.timeMs()) + attendedMs
  // A program that ends soon would not receive anything at its address.
  const isReachable = address !== '' && deps.timings.loginPatienceMs === 0
  const direct = isReachable
    ? supportingDevicesOf(streamsRowOf(transaction, group.conversation), deps.name)
    : []
  const others = otherOwnDevices(deps, transaction).filter((key) => !hasKey(direct, key))
  for (const [devices, content] of [
    [direct, { kind: 'direct-address', address, expiresAtMs }],
    [others, copyRequest],
  ] as const) {
    if (devices.length === 0) continue
    await encryptAndQueueContent(
      deps,
      transaction,
      transaction.find('groups', group.key) ?? group,
      content,
      {
        names: [deps.name],
        devices,
        isExpendable: true,
      },
    )
  }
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
