/**
 * Members whom nobody here has heard of. To look them all up when a group is joined would cost as many questions, and
 * show nodes who is in it. So each is looked up when she first speaks, or is written to.
 */

import { followAddressee, pinContact } from '../contacts/contacts.js'
import type { Addressee } from '../mail/mail.js'
import type { Member } from '../mls/group.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import { takeOverTexts } from '../send/texts-taken-over.js'
import type { GroupRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { hasKey, leavesOf } from './group-states.js'
import { followRegistration } from './pending-changes.js'

function uncheckedOf(group: GroupRow, name: string): Uint8Array[] {
  return leavesOf(group, name).filter((key) => hasKey(group.unchecked ?? [], key))
}

function isUnchecked(reading: Reading, name: string): boolean {
  return reading.list('groups').some((group) => uncheckedOf(group, name).length > 0)
}

/** What a registration means for contacts, and for members who were none yet. */
export async function followAnswer(parts: MessengerParts, addressee: Addressee): Promise<void> {
  await takeOverTexts(parts, addressee)
  await followAddressee(parts, addressee)
  const { transactions } = parts
  if (!isUnchecked(transactions, addressee.name)) return
  await transactions.step(async (transaction) => checkMember(parts, transaction, addressee.name))
}

/**
 * Pins a name that was unknown, and takes devices that it does not list out of its groups.
 * @throws NotAsked
 */
function checkMember(parts: MessengerParts, transaction: Transaction, name: string): void {
  pinContact(parts, transaction, name)
  const contact = transaction.find('contacts', name)
  if (contact === undefined) return
  for (const group of transaction.list('groups')) {
    const listed = uncheckedOf(group, name).filter((key) => hasKey(contact.devices, key))
    if (listed.length === 0) continue
    const unchecked = (group.unchecked ?? []).filter((key) => !hasKey(listed, key))
    transaction.put('groups', { ...group, unchecked })
  }
  followRegistration(parts, transaction, contact)
}

/** Whether what a member says is by the name that it speaks for. @throws NotAsked */
export function isOfItsName(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  { name, deviceKey }: Member,
): boolean {
  if (!hasKey(group.unchecked ?? [], deviceKey)) return true
  const isListed = parts.nameCache.isListed(name, deviceKey)
  checkMember(parts, transaction, name)
  return isListed
}
