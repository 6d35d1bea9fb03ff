/**
 * Whose programs know reactions, edits, deletions, lifetimes, profiles and texts with files. Nobody else gets any: earlier programs
 * refuse the whole message.
 * Leaves of groups say what a program knew when it last renewed its keys there, so that programs also say it in each receipt.
 * It is remembered by device, and forgotten with it.
 */
import { bytesToHex } from '../../../proto/basics/bytes.js'
import { hasKey, openGroup } from '../groups/group-states.js'
import type { Group, Member } from '../mls/group.js'
import { announcesReactions } from '../mls/versions.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { ContactRow, GroupRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'

/** A device has shown that its program knows them. */
export function noteReacting(transaction: Transaction, { name, deviceKey }: Member): void {
  const contact = transaction.find('contacts', name)
  const known = contact?.reactingDevices ?? []
  if (contact === undefined || hasKey(known, deviceKey)) return
  transaction.put('contacts', { ...contact, reactingDevices: [...known, deviceKey] })
}

/** What is left of it when a name has other devices. */
export function reactingOf(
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

/** Those of the names all of whose devices in a group have such a program. Our own device is not asked. */
export async function reactingNames(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
  names: readonly string[],
): Promise<readonly string[]> {
  const group = await openGroup(parts, transaction, row.key)
  return names.filter((name) => isReacting(transaction, row, group, name))
}

/** Whether all devices of a name in a group have such a program. */
export function isReacting(
  reading: Reading,
  { members, ownLeaf }: GroupRow,
  group: Group,
  name: string,
): boolean {
  const heard = reading.find('contacts', name)?.reactingDevices ?? []
  return members
    .filter((leaf) => leaf.name === name && leaf.leafIndex !== ownLeaf)
    .every(
      ({ leafIndex, deviceKey }) =>
        hasKey(heard, deviceKey) || announcesReactions(group, leafIndex),
    )
}
