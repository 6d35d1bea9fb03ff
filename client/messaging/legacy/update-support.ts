/**
 * Tracks which devices support message updates (reactions, edits and deletions), and with them lifetimes, profiles and
 * messages with files. Other devices are not sent such content, because older clients refuse the whole message.
 *
 * An MLS leaf shows only what the client supported when it last replaced that leaf, so clients also signal support in
 * every receipt. Support is stored per device, in `reactingDevices` of the contact, and is deleted when the device is
 * unlisted.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { hasKey, loadMlsState } from '../membership/group-states.js'
import type { Member, MlsGroupHandle } from '../mls/group.js'
import { announcesMessageUpdates } from '../mls/leaf-capabilities.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'

/** Records that a device has shown support for message updates. */
export function recordUpdateSupport(transaction: Transaction, { name, deviceKey }: Member): void {
  const contact = transaction.find('contacts', name)
  const known = contact?.reactingDevices ?? []
  if (contact === undefined || hasKey(known, deviceKey)) return
  transaction.put('contacts', { ...contact, reactingDevices: [...known, deviceKey] })
}

/** Returns the contact's records of update support, without those of devices that are no longer in `devices`. */
export function pruneUpdateSupport(
  { reactingDevices, toldDevices }: ContactRow,
  devices: readonly Uint8Array[],
): Pick<ContactRow, 'reactingDevices' | 'toldDevices'> {
  const listed = new Set(devices.map(bytesToHex))
  const told = Object.entries(toldDevices ?? {}).filter(([device]) => listed.has(device))
  return {
    ...(reactingDevices && {
      reactingDevices: reactingDevices.filter((key) => hasKey(devices, key)),
    }),
    ...(toldDevices && { toldDevices: Object.fromEntries(told) }),
  }
}

/** Returns the names whose devices in the group all support message updates. This device is not checked. */
export async function namesSupportingUpdates(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  names: readonly string[],
): Promise<readonly string[]> {
  const group = await loadMlsState(deps, transaction, row.key)
  return names.filter((name) => supportsMessageUpdates(transaction, row, group, name))
}

/** Whether all devices of a name in the group support message updates. This device is not checked. */
export function supportsMessageUpdates(
  reading: RowReader,
  { members, ownLeaf }: GroupRow,
  group: MlsGroupHandle,
  name: string,
): boolean {
  const supporting = reading.find('contacts', name)?.reactingDevices ?? []
  return members
    .filter((leaf) => leaf.name === name && leaf.leafIndex !== ownLeaf)
    .every(
      ({ leafIndex, deviceKey }) =>
        hasKey(supporting, deviceKey) || announcesMessageUpdates(group, leafIndex),
    )
}
