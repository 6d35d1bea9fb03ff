/** Passes the profile of a contact on to a new device of ours. The contact itself sends it only with its next message. */

import { hasKeyChanged } from '../contacts/contacts.js'
import { isAcceptedContact } from '../contacts/visible-profiles.js'
import type { ContactProfileContent } from '../content/own-device-content.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { sendToOwnDevicesIn } from '../send/sync-own-devices.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { storeProfileUnlessOutdated } from './receive-profile.js'

/** Queues the profile of the peer for devices of ours that were just added to a direct conversation. */
export async function sendContactProfile(
  deps: MessengerDeps,
  transaction: Transaction,
  { key, conversation }: GroupRow,
  devices: readonly Uint8Array[],
): Promise<void> {
  const name = conversation.startsWith('@') ? conversation.slice(1) : ''
  const said = transaction.find('profiles', name)?.said
  if (said === undefined || !isAcceptedContact(transaction, name)) return
  const { id, displayName, setAtMs } = said
  const picture = (await transaction.get('pictures', name))?.picture ?? new Uint8Array()
  const content = { kind: 'contact-profile', id, displayName, picture, setAtMs } as const
  await sendToOwnDevicesIn(deps, transaction, key, devices, content)
}

/**
 * Stores a profile that another of our devices has passed on. Only that device vouches for it, so it replaces no other
 * profile, and any profile from the contact replaces it.
 */
export function handleContactProfile(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation }: GroupRow,
  content: ContactProfileContent,
): void {
  const name = conversation.slice(1)
  const contact = transaction.find('contacts', name)
  // The conversation may still be a request here, if the contact has added this device. The profile is hidden until then.
  if (contact === undefined || contact.isBlocked || hasKeyChanged(contact)) return
  if (transaction.find('profiles', name)?.said !== undefined) return
  storeProfileUnlessOutdated(deps, transaction, name, { ...content, setAtMs: 0 })
}
