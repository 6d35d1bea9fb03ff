/**
 * Whom we know: the owner key of each contact is pinned when it is first seen. A registration under another key
 * may be the same person with a new key, or somebody else: nothing is sent until the user has accepted it.
 */
import { equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import { safetyNumber } from '../content/safety-number.js'
import { putNote } from '../conversations/history.js'
import type { Contact } from '../events.js'
import { followRegistration } from '../groups/pending-changes.js'
import { withLostEarlier, withUnlisted } from '../groups/removed-senders.js'
import type { Addressee } from '../mail/mail.js'
import { type MessengerParts, pairKey } from '../runtime/messenger-parts.js'
import type { ContactRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { keyChangeOf } from './key-changes.js'
import { dropProfile } from './profiles.js'
import { reactingOf } from './reacting-devices.js'

/**
 * Pins a name when it is seen for the first time.
 * @throws NotAsked
 */
export function pinContact(parts: MessengerParts, transaction: Transaction, name: string): void {
  if (transaction.find('contacts', name) !== undefined) return
  const addressee = parts.nameCache.known(name)
  if (addressee === undefined) return
  const { ownerKey, sequence, devices } = addressee
  transaction.put('contacts', {
    key: name,
    pinnedKey: ownerKey,
    ownerKey,
    sequence,
    devices,
    firstSeenMs: parts.clock.nowMs(),
    addresses: {},
    toldUntilMs: 0,
  })
}

/** What a newer registration of a contact means: a warning, and changes of the groups that it is in. */
export async function followAddressee(parts: MessengerParts, addressee: Addressee): Promise<void> {
  const { name, sequence } = addressee
  const known = parts.transactions.find('contacts', name)
  if (known === undefined || sequence <= known.sequence) return
  await parts.transactions.step(async (transaction) => {
    const before = transaction.find('contacts', name)
    if (before === undefined || sequence <= before.sequence) return
    const { ownerKey, devices, issuedAtMs } = addressee
    // Our own key changes by our own doing.
    const pinnedKey = name === parts.name ? ownerKey : before.pinnedKey
    const isNewDevice = devices.some((key) => !before.devices.some((one) => equalBytes(one, key)))
    const devicesSinceMs = isNewDevice ? issuedAtMs : before.devicesSinceMs
    const after: ContactRow = {
      ...before,
      pinnedKey,
      ownerKey,
      sequence,
      devices,
      ...reactingOf(before, devices),
      ...withUnlisted(before, devices, Math.min(issuedAtMs, parts.timeMs())),
      ...withLostEarlier(before, addressee),
      ...(devicesSinceMs !== undefined && { devicesSinceMs }),
      ...(!equalBytes(ownerKey, before.ownerKey) && { keyChange: keyChangeOf(before, addressee) }),
    }
    transaction.put('contacts', after)
    if (isChanged(after) !== isChanged(before)) {
      transaction.tell({ kind: 'contact-changed', contact: contactOf(after) })
      if (isChanged(after)) noteChange(parts, transaction, after)
    }
    followRegistration(parts, transaction, after)
  })
}

/** Our own registration, for every group that we are in. @throws NotAsked */
export function followOwnDevices(parts: MessengerParts, transaction: Transaction): void {
  pinContact(parts, transaction, parts.name)
  const own = transaction.find('contacts', parts.name)
  if (own !== undefined) followRegistration(parts, transaction, own)
}

function noteChange(
  parts: MessengerParts,
  transaction: Transaction,
  { key: name, keyChange }: ContactRow,
): void {
  for (const conversation of transaction.list('conversations')) {
    const isIn = conversation.groups.some((key) =>
      transaction.find('groups', key)?.members.some((leaf) => leaf.name === name),
    )
    if (!isIn && conversation.key !== pairKey(name)) continue
    putNote(parts, transaction, {
      conversation: conversation.key,
      note: 'key-changed',
      sender: name,
      names: [name],
      ...(keyChange && { text: keyChange }),
    })
  }
}

export function isChanged({ pinnedKey, ownerKey }: ContactRow): boolean {
  return !equalBytes(pinnedKey, ownerKey)
}

/** @throws ClientError `key-changed` */
export function expectTrusted(reading: Reading, names: Iterable<string>): void {
  for (const name of names) {
    const contact = reading.find('contacts', name)
    if (contact === undefined || !isChanged(contact)) continue
    const sentence = `The key of '${name}' has changed. Compare the safety number, then accept it.`
    throw new ClientError('key-changed', sentence)
  }
}

/** Trusts the key that holds the name now. */
export async function acceptContact(parts: MessengerParts, name: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const before = transaction.find('contacts', name)
    if (before === undefined || !isChanged(before)) return
    const after = { ...before, pinnedKey: before.ownerKey }
    transaction.put('contacts', after)
    const isSigned = before.keyChange === 'rotated' || before.keyChange === 'devices-dropped'
    // Perhaps it is somebody else, who would be shown by the name and the picture of the former holder.
    if (!isSigned) dropProfile(transaction, name)
    transaction.tell({ kind: 'contact-changed', contact: contactOf(after) })
    followRegistration(parts, transaction, after)
  })
}

export function contactOf(row: ContactRow): Contact {
  return {
    name: row.key,
    state: isChanged(row) ? 'changed' : 'known',
    trustedKey: row.pinnedKey,
    ownerKey: row.ownerKey,
    firstSeenMs: row.firstSeenMs,
    isBlocked: row.isBlocked ?? false,
    ...(isChanged(row) && row.keyChange && { keyChange: row.keyChange }),
  }
}

/** Everybody but those of whom only deleted conversations know. */
export function contactsIn(reading: Reading): Contact[] {
  const namesIn = (wanted: 'kept' | 'deleted') =>
    reading.list('groups').flatMap(({ conversation, members }) => {
      const isMeant =
        (reading.find('conversations', conversation) !== undefined) === (wanted === 'kept')
      return isMeant ? members.map(({ name }) => name) : []
    })
  const shown = new Set(namesIn('kept'))
  const deleted = new Set(namesIn('deleted').filter((name) => !shown.has(name)))
  const isShown = ({ key, isBlocked = false }: ContactRow) =>
    isBlocked || !deleted.has(key) || reading.find('conversations', pairKey(key)) !== undefined
  return reading.list('contacts').filter(isShown).map(contactOf)
}

/**
 * The number to compare with a contact: of the key that holds its name now, so that a changed key shows.
 * @throws ClientError `unknown-name` for who is no contact
 */
export function safetyNumberWith({ transactions, name }: MessengerParts, contact: string): string {
  const own = transactions.find('contacts', name)
  const other = transactions.find('contacts', contact)
  if (own === undefined || other === undefined || contact === name) {
    throw new ClientError('unknown-name', `'${contact}' is not a contact yet.`)
  }
  return safetyNumber(name, own.ownerKey, contact, other.ownerKey)
}
