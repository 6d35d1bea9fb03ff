/**
 * Manages contacts by trust on first use: a contact's owner key is pinned when it is first seen. A registration under
 * another key may belong to the same person or to a different one, so nothing is sent to the name until the user
 * accepts the new key.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import { safetyNumber } from '../content/safety-number.js'
import { addSystemMessage } from '../conversations/history.js'
import type { Contact } from '../events.js'
import { pruneUpdateSupport } from '../legacy/update-support.js'
import type { RecipientInfo } from '../mail/mail.js'
import { isLaterRegistration, positionOf } from '../mail/registration-order.js'
import { dayMs } from '../mail/timings.js'
import { hasKey } from '../membership/group-states.js'
import { syncGroupsWithRegistration, unseenSequence } from '../membership/pending-changes.js'
import { unlistedTimesFieldAfter, withLostEarlier } from '../membership/removed-senders.js'
import { directConversationKey, type MessengerDeps } from '../runtime/messenger-deps.js'
import type { ContactRow } from '../store/rows/contact-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { listedSinceMs } from '../streams/readers.js'
import { deleteDisplayNameAndPicture } from './drop-profile.js'
import { classifyKeyChange } from './key-changes.js'
import { markMessagesOfRemovedDevices } from './late-removals.js'
import { suspensionFieldsOf } from './suspended-names.js'

/** Creates a contact that we know only from another of our devices. */
export function putUnseenContact(
  transaction: Transaction,
  known: Pick<ContactRow, 'key' | 'pinnedKey' | 'ownerKey' | 'firstSeenMs' | 'isPinBrought'>,
): void {
  transaction.put('contacts', {
    ...known,
    sequence: unseenSequence,
    devices: [],
    addresses: {},
    toldUntilMs: 0,
  })
}

/**
 * Creates a contact and pins its owner key, if the name is registered and not a contact yet.
 * @throws LookupNeeded
 */
export function pinOwnerKeyIfNewContact(
  deps: MessengerDeps,
  transaction: Transaction,
  name: string,
): void {
  if (transaction.find('contacts', name) !== undefined) return
  const addressee = deps.nameCache.cachedRegistrationOf(name)
  if (addressee === undefined) return
  const { ownerKey, devices } = addressee
  transaction.put('contacts', {
    key: name,
    pinnedKey: ownerKey,
    ownerKey,
    ...positionOf(addressee),
    devices,
    firstSeenMs: deps.clock.nowMs(),
    ...inUseFieldOf(deps, addressee, []),
    addresses: {},
    toldUntilMs: 0,
    ...suspensionFieldsOf(deps, name),
  })
}

/**
 * Applies a newer registration of a contact. Warns the user if the owner key has changed, and queues the changes that
 * bring the contact's groups in line with its devices.
 */
export async function applyContactRegistration(
  deps: MessengerDeps,
  addressee: RecipientInfo,
): Promise<void> {
  const { name } = addressee
  const known = deps.transactions.find('contacts', name)
  if (known === undefined || !isLaterRegistration(addressee, known)) return
  await deps.transactions.step(async (transaction) => {
    const before = transaction.find('contacts', name)
    if (before === undefined || !isLaterRegistration(addressee, before)) return
    const { ownerKey, devices, issuedAtMs } = addressee
    // A change of our own key needs no approval, because the user made it.
    const pinnedKey = name === deps.name ? ownerKey : before.pinnedKey
    const isNewDevice = devices.some((key) => !before.devices.some((one) => equalBytes(one, key)))
    const devicesSinceMs = isNewDevice ? issuedAtMs : before.devicesSinceMs
    const { retiredAtMs: _, ...active } = before
    const after: ContactRow = {
      ...active,
      pinnedKey,
      ownerKey,
      ...positionOf(addressee),
      devices,
      ...pruneUpdateSupport(before, devices),
      ...unlistedTimesFieldAfter(before, devices, Math.min(issuedAtMs, deps.timeMs())),
      ...withLostEarlier(before, addressee),
      ...inUseFieldOf(deps, addressee, before.devices),
      ...(await markMessagesOfRemovedDevices(deps, transaction, before, addressee)),
      ...(devicesSinceMs !== undefined && { devicesSinceMs }),
      ...(addressee.sequence > before.sequence + 1 && { unseenUntilMs: issuedAtMs }),
      ...(isNewDevice && { earliestListingMs: earliestListingTimes(before, addressee) }),
      ...(!equalBytes(ownerKey, before.ownerKey) && {
        keyChange: classifyKeyChange(before, addressee),
      }),
    }
    transaction.put('contacts', after)
    // A further change alters the cause and the safety number of a warning that is already shown.
    if (name !== deps.name && !equalBytes(ownerKey, before.ownerKey)) {
      transaction.emitAfterCommit({ kind: 'contact-changed', contact: contactFromRow(after) })
      if (!hasKeyChanged(before)) addKeyChangeNotes(deps, transaction, after)
    }
    syncGroupsWithRegistration(deps, transaction, after)
  })
}

/** Dates this device, if our own registration newly lists it. */
function inUseFieldOf(
  { name, engine: { deviceKey }, timeMs }: MessengerDeps,
  registration: RecipientInfo,
  listedBefore: readonly Uint8Array[],
): Pick<ContactRow, 'inUseSinceMs'> {
  const isNew = hasKey(registration.devices, deviceKey) && !hasKey(listedBefore, deviceKey)
  return registration.name === name && isNew ? { inUseSinceMs: Math.floor(timeMs()) } : {}
}

/** Dates the devices of a registration. If we have missed one, a new device may be as old as our last lookup. */
function earliestListingTimes(before: ContactRow, after: RecipientInfo): Record<string, number> {
  const { issuedAtMs, sequence, ownerKey, devices } = after
  const isSameHolder =
    equalBytes(ownerKey, before.ownerKey) ||
    (classifyKeyChange(before, after) ?? 'claimed-again') !== 'claimed-again'
  const lookedUpAtMs = before.listedAtMs ?? Math.max(before.firstSeenMs, issuedAtMs - dayMs)
  const sinceMs =
    isSameHolder && sequence > before.sequence + 1 ? Math.min(issuedAtMs, lookedUpAtMs) : issuedAtMs
  return Object.fromEntries(
    devices.map((key) => [
      bytesToHex(key),
      hasKey(before.devices, key) ? listedSinceMs(before, key) : sinceMs,
    ]),
  )
}

/**
 * Queues the changes that bring all our groups in line with the devices in our own registration.
 * @throws LookupNeeded
 */
export function syncOwnDevices(deps: MessengerDeps, transaction: Transaction): void {
  pinOwnerKeyIfNewContact(deps, transaction, deps.name)
  const own = transaction.find('contacts', deps.name)
  if (own !== undefined) syncGroupsWithRegistration(deps, transaction, own)
}

function addKeyChangeNotes(
  deps: MessengerDeps,
  transaction: Transaction,
  { key: name, keyChange }: ContactRow,
): void {
  for (const conversation of transaction.list('conversations')) {
    const isIn = conversation.groups.some((key) =>
      transaction.find('groups', key)?.members.some((leaf) => leaf.name === name),
    )
    if (!isIn && conversation.key !== directConversationKey(name)) continue
    addSystemMessage(deps, transaction, {
      conversation: conversation.key,
      note: 'key-changed',
      sender: name,
      names: [name],
      ...(keyChange && { text: keyChange }),
    })
  }
}

export function hasKeyChanged({ pinnedKey, ownerKey }: ContactRow): boolean {
  return !equalBytes(pinnedKey, ownerKey)
}

/** Returns the devices that a contact lists, or none while the user has yet to accept its changed key. */
export function trustedDevicesOf(reading: RowReader, name: string): readonly Uint8Array[] {
  const contact = reading.find('contacts', name)
  return contact && !hasKeyChanged(contact) ? contact.devices : []
}

/**
 * Asserts that none of the names has an owner key that the user still has to accept.
 * @throws ClientError `key-changed`
 */
export function assertKeysTrusted(reading: RowReader, names: Iterable<string>): void {
  for (const name of names) {
    const contact = reading.find('contacts', name)
    if (contact === undefined || !hasKeyChanged(contact)) continue
    const sentence = `The key of '${name}' has changed. Compare the safety number, then accept it.`
    throw new ClientError('key-changed', sentence)
  }
}

/** Accepts a key change by pinning the contact's current owner key. Returns false if the key has not changed. */
export function acceptContactKeyChange(
  deps: MessengerDeps,
  transaction: Transaction,
  name: string,
): boolean {
  const before = transaction.find('contacts', name)
  if (before === undefined || !hasKeyChanged(before)) return false
  const after = { ...before, pinnedKey: before.ownerKey }
  transaction.put('contacts', after)
  const isSigned = before.keyChange === 'rotated' || before.keyChange === 'devices-dropped'
  // The name may have a different owner, who must not appear with the former owner's display name and picture.
  if (!isSigned) deleteDisplayNameAndPicture(transaction, name)
  transaction.emitAfterCommit({ kind: 'contact-changed', contact: contactFromRow(after) })
  syncGroupsWithRegistration(deps, transaction, after)
  return true
}

export function contactFromRow(row: ContactRow): Contact {
  return {
    name: row.key,
    state: hasKeyChanged(row) ? 'changed' : 'known',
    trustedKey: row.pinnedKey,
    ownerKey: row.ownerKey,
    firstSeenMs: row.firstSeenMs,
    isBlocked: row.isBlocked ?? false,
    ...(row.suspension && { suspension: row.suspension }),
    ...(hasKeyChanged(row) && row.keyChange && { keyChange: row.keyChange }),
  }
}

/** Returns all contacts, except unblocked ones that appear only in deleted conversations. */
export function listVisibleContacts(reading: RowReader): Contact[] {
  const namesIn = (wanted: 'kept' | 'deleted') =>
    reading.list('groups').flatMap(({ conversation, members }) => {
      const matches =
        (reading.find('conversations', conversation) !== undefined) === (wanted === 'kept')
      return matches ? members.map(({ name }) => name) : []
    })
  const shown = new Set(namesIn('kept'))
  const deleted = new Set(namesIn('deleted').filter((name) => !shown.has(name)))
  const isShown = ({ key, isBlocked = false }: ContactRow) =>
    isBlocked ||
    !deleted.has(key) ||
    reading.find('conversations', directConversationKey(key)) !== undefined
  return reading.list('contacts').filter(isShown).map(contactFromRow)
}

/**
 * Returns the safety number to compare with a contact. It uses the current owner key rather than the pinned one, so a
 * key change alters the number.
 * @throws ClientError `unknown-name` if the name is not a contact
 */
export function safetyNumberWith({ transactions, name }: MessengerDeps, contact: string): string {
  const own = transactions.find('contacts', name)
  const other = transactions.find('contacts', contact)
  if (own === undefined || other === undefined || contact === name) {
    throw new ClientError('unknown-name', `'${contact}' is not a contact yet.`)
  }
  return safetyNumber(name, own.ownerKey, contact, other.ownerKey)
}
