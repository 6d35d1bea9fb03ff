/**
 * Verifies group members whose registrations this device has not seen. Looking them all up on joining would cost a
 * request each, and would show nodes who is in the group. So a member is looked up when it first sends a message, or
 * when we first write to it.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { applyContactRegistration, pinOwnerKeyIfNewContact } from '../contacts/contacts.js'
import { recordDevicesListed } from '../contacts/late-removals.js'
import type { RecipientInfo } from '../mail/mail.js'
import { hasKey, memberDevicesOf } from '../membership/group-states.js'
import { syncGroupsWithRegistration } from '../membership/pending-changes.js'
import type { Member } from '../mls/group.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { takeOverMessages } from '../send/take-over-messages.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'

function uncheckedDeviceKeysOf(group: GroupRow, name: string): Uint8Array[] {
  return memberDevicesOf(group, name).filter((key) => hasKey(group.unchecked ?? [], key))
}

function hasUncheckedDevices(reading: RowReader, name: string): boolean {
  return reading.list('groups').some((group) => uncheckedDeviceKeysOf(group, name).length > 0)
}

/** Applies the result of a name lookup to the contact. */
export async function handleLookupResult(
  deps: MessengerDeps,
  addressee: RecipientInfo,
): Promise<void> {
  await takeOverMessages(deps, addressee)
  await applyContactRegistration(deps, addressee)
  await recordDevicesListed(deps, addressee.name)
}

/** Verifies the group members of a name that were still unchecked, after a lookup of that name. */
export async function verifyUncheckedMembers(deps: MessengerDeps, name: string): Promise<void> {
  const { transactions } = deps
  if (!hasUncheckedDevices(transactions, name)) return
  await transactions.step(async (transaction) =>
    verifyOrRemoveMemberDevices(deps, transaction, name),
  )
}

/**
 * Pins a name that was unknown, marks its listed devices as checked, and queues the removal of the others from its
 * groups.
 * @throws LookupNeeded
 */
function verifyOrRemoveMemberDevices(
  deps: MessengerDeps,
  transaction: Transaction,
  name: string,
): void {
  pinOwnerKeyIfNewContact(deps, transaction, name)
  const contact = transaction.find('contacts', name)
  if (contact === undefined) return
  for (const group of transaction.list('groups')) {
    const listed = uncheckedDeviceKeysOf(group, name).filter((key) => hasKey(contact.devices, key))
    if (listed.length === 0) continue
    const unchecked = (group.unchecked ?? []).filter((key) => !hasKey(listed, key))
    transaction.put('groups', { ...group, unchecked })
  }
  syncGroupsWithRegistration(deps, transaction, contact)
}

/**
 * Whether the sender's device really belongs to the name in its credential. An unchecked device is verified now.
 * @throws LookupNeeded
 */
export function isSenderVerified(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { name, deviceKey }: Member,
): boolean {
  if (!hasKey(group.unchecked ?? [], deviceKey)) return true
  const isListed = deps.nameCache.isDeviceListed(name, deviceKey)
  verifyOrRemoveMemberDevices(deps, transaction, name)
  // A device that we have seen listed is genuine. The time of its removal decides which of its contents count.
  return (
    isListed ||
    transaction.find('contacts', name)?.earliestRemovalMs?.[bytesToHex(deviceKey)] !== undefined
  )
}
