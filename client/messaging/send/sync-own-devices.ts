/** Sends marks, deletions and the profiles of contacts to our other devices. They travel with the delayed copies. */
import type {
  LocalDeletionContent,
  MarksContent,
  OwnDeviceContent,
} from '../content/own-device-content.js'
import { hasKey, loadMlsState } from '../membership/group-states.js'
import { supportsAlbumsAndSync } from '../mls/leaf-capabilities.js'
import { ownDeviceGroupsSearchedMax } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { encryptAndQueueContent } from './outgoing-messages.js'

/** Returns the keys of the other devices that our registration lists. */
export function otherOwnDevices({ name, engine }: MessengerDeps, reading: RowReader): Uint8Array[] {
  const listed = reading.find('contacts', name)?.devices ?? []
  return listed.filter((key) => !hasKey([engine.deviceKey], key))
}

/**
 * Queues a content for those of the given devices that are in the group and support it.
 * @returns The devices that will get it.
 */
export async function sendToOwnDevicesIn(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
  wanted: readonly Uint8Array[],
  content: OwnDeviceContent,
): Promise<Uint8Array[]> {
  const group = transaction.find('groups', key)
  const leaves = (group?.members ?? []).filter(
    ({ name, deviceKey }) => name === deps.name && hasKey(wanted, deviceKey),
  )
  if (group === undefined || leaves.length === 0) return []
  const opened = await loadMlsState(deps, transaction, key)
  const devices = leaves
    .filter(({ leafIndex }) => supportsAlbumsAndSync(opened, leafIndex))
    .map(({ deviceKey }) => deviceKey)
  const addressing = { names: [deps.name], devices, isCopy: true }
  if (devices.length > 0)
    await encryptAndQueueContent(deps, transaction, group, content, addressing)
  return devices
}

/**
 * Queues a content for each of our other devices, in any group that both are in.
 * @returns The devices that get it in the conversation that it is about.
 */
export async function sendToOwnDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  content: LocalDeletionContent | MarksContent,
): Promise<Uint8Array[]> {
  const inConversation: Uint8Array[] = []
  let lacking = otherOwnDevices(deps, transaction)
  let misses = 0
  for (const group of groupsForOwnDevices(transaction, content.conversation)) {
    if (!group.members.some(({ deviceKey }) => hasKey(lacking, deviceKey))) continue
    const isOwnGroup = group.conversation === content.conversation
    // A device with an older client lacks the capability in every group, and loading a group's state is slow.
    if (misses >= ownDeviceGroupsSearchedMax && !isOwnGroup) continue
    const told = await sendToOwnDevicesIn(deps, transaction, group.key, lacking, content)
    if (told.length === 0) misses += 1
    if (isOwnGroup) inConversation.push(...told)
    lacking = lacking.filter((key) => !hasKey(told, key))
  }
  return inConversation
}

/**
 * Returns the groups that can carry a content about a conversation to our other devices, the best first. Direct conversations
 * are preferred, because the user may leave a group before the copies are sent.
 */
export function groupsForOwnDevices(reading: RowReader, about: string): GroupRow[] {
  const rankOf = ({ key, conversation }: GroupRow) =>
    (reading.find('resyncs', key) === undefined ? 0 : 4) +
    (conversation.startsWith('@') ? 0 : 2) +
    (conversation === about ? 0 : 1)
  const usable = reading.list('groups').filter(({ isSuperseded, conversation }) => {
    const standing = reading.find('conversations', conversation)?.standing
    return !isSuperseded && (standing === 'open' || standing === 'request')
  })
  return usable.reverse().sort((a, b) => rankOf(a) - rankOf(b))
}
