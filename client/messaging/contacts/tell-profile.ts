/**
 * Sends our display name and picture to the people we write to directly, and to our other devices. A profile only
 * accompanies a message that is sent anyway, so nodes learn nothing new from its timing. Group members do not get it
 * through the group, because envelopes of one unusual size to all of them would show nodes who the members are.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { hasKey, openGroup, writingGroup } from '../groups/group-states.js'
import { announcesReactions } from '../mls/versions.js'
import { type MessengerParts, pairKey, textKey } from '../runtime/messenger-parts.js'
import { queueContent } from '../send/outgoing-messages.js'
import type { GroupRow, LeafRow, SaidProfile, ToldProfile } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { isChanged } from './contacts.js'

/**
 * Queues our profile behind a message or receipt that we send in a conversation. It goes to those devices of the peer,
 * and of our own name, that lack it.
 */
export async function tellProfile(
  parts: MessengerParts,
  transaction: Transaction,
  conversation: string,
): Promise<void> {
  const group = writingGroup(transaction, transaction.find('conversations', conversation))
  if (group === undefined) return
  const peer = conversation.startsWith('@') ? conversation.slice(1) : undefined
  if (peer !== undefined && !isBarred(transaction, peer)) {
    await tellName(parts, transaction, group, peer)
  }
  await tellName(parts, transaction, group, parts.name)
}

/**
 * Whether the name must not get our profile, because it is blocked or its key has changed. Such names still get
 * receipts.
 */
function isBarred(reading: Reading, name: string): boolean {
  const contact = reading.find('contacts', name)
  return contact !== undefined && (contact.isBlocked || isChanged(contact))
}

/**
 * The number of groups that are searched for our other devices. A few suffice, because each device is in most groups.
 */
const groupsAskedMax = 5

/** Queues our profile for our other devices. It is sent with the message copies that wait for them. */
export async function tellOwnDevices(
  parts: MessengerParts,
  transaction: Transaction,
): Promise<void> {
  const isShared = ({ isSuperseded, members, ownLeaf }: GroupRow) =>
    !isSuperseded && members.some((one) => one.name === parts.name && one.leafIndex !== ownLeaf)
  for (const group of transaction.list('groups').filter(isShared).slice(-groupsAskedMax)) {
    await tellName(parts, transaction, group, parts.name)
  }
}

/**
 * Queues our profile for another of our devices that has become active or was just added, and repeats an unconfirmed
 * one sooner than usual. The device may have been offline for longer than its mailbox keeps messages.
 */
export async function tellOwnDevice(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  await tellName(parts, transaction, group, parts.name, parts.timings.wantedAgainMs)
}

/**
 * Queues our profile for the devices of one name that lack it and support profiles.
 * @param againMs The time after which the profile is sent again to a device that has not confirmed it.
 */
async function tellName(
  parts: MessengerParts,
  transaction: Transaction,
  { key }: GroupRow,
  name: string,
  againMs = parts.timings.wantedMaxMs,
): Promise<void> {
  const own = transaction.find('profiles', parts.name)?.said
  const group = transaction.find('groups', key)
  if (own === undefined || group === undefined) return
  const row = transaction.find('profiles', name) ?? { key: name }
  const { told = {} } = row
  // An empty profile matters only to contacts that were sent an earlier one.
  const isEmpty = own.displayName === '' && !own.hasPicture
  if (isEmpty && name !== parts.name && Object.keys(told).length === 0) return
  const isToTell = ({ deviceKey }: LeafRow) => {
    const before = told[bytesToHex(deviceKey)]
    if (before === undefined || !equalBytes(before.id, own.id)) return true
    return !before.isConfirmed && Math.abs(parts.timeMs() - before.atMs) >= againMs
  }
  const leaves = group.members.filter((one) => one.name === name && one.leafIndex !== group.ownLeaf)
  const lacking = await knowingOf(parts, transaction, group, leaves.filter(isToTell))
  if (lacking.length === 0) return
  const news = lacking.map(({ deviceKey }): [string, ToldProfile] => [
    bytesToHex(deviceKey),
    { id: own.id, atMs: parts.timeMs(), isConfirmed: false },
  ])
  const kept = Object.entries(told).filter(([device]) => isListed(transaction, name, device))
  transaction.put('profiles', { ...row, told: Object.fromEntries([...kept, ...news]) })
  const content = await contentOf(parts, transaction, own)
  await queueContent(parts, transaction, group, content, {
    names: [name],
    devices: lacking.map(({ deviceKey }) => deviceKey),
    isExpendable: true,
    ...(name === parts.name ? { isCopy: true } : { isAside: group.isConfirmed }),
  })
}

async function contentOf(
  { name }: MessengerParts,
  transaction: Transaction,
  { id, displayName, hasPicture, setAtMs }: SaidProfile,
) {
  const row = hasPicture ? await transaction.get('pictures', name) : undefined
  const picture = row?.picture ?? new Uint8Array()
  return { kind: 'profile', id, displayName, picture, setAtMs } as const
}

/**
 * Whether the name still lists the device. Records of other devices are dropped, so that the row does not grow with
 * each device that the name has ever had.
 */
function isListed(reading: Reading, name: string, device: string): boolean {
  const devices = reading.find('contacts', name)?.devices ?? []
  return devices.some((key) => bytesToHex(key) === device)
}

/** Returns the leaves whose clients support profiles. */
async function knowingOf(
  parts: MessengerParts,
  transaction: Transaction,
  { key }: GroupRow,
  leaves: readonly LeafRow[],
): Promise<readonly LeafRow[]> {
  const isHeard = ({ name, deviceKey }: LeafRow) =>
    hasKey(transaction.find('contacts', name)?.reactingDevices ?? [], deviceKey)
  if (leaves.every(isHeard)) return leaves
  const group = await openGroup(parts, transaction, key)
  return leaves.filter((leaf) => isHeard(leaf) || announcesReactions(group, leaf.leafIndex))
}

/**
 * Records that a device has our current profile, if its id is among `ids`. The device has either confirmed the profile
 * or sent us the same one.
 * @returns The remaining ids.
 */
export function noteTold(
  { name: ownName, timeMs }: MessengerParts,
  transaction: Transaction,
  { name, deviceKey }: Pick<LeafRow, 'name' | 'deviceKey'>,
  ids: readonly Uint8Array[],
): readonly Uint8Array[] {
  const own = transaction.find('profiles', ownName)?.said
  if (own === undefined || !hasKey(ids, own.id)) return ids
  const row = transaction.find('profiles', name) ?? { key: name }
  const device = bytesToHex(deviceKey)
  const told = { ...row.told, [device]: { id: own.id, atMs: timeMs(), isConfirmed: true } }
  transaction.put('profiles', { ...row, told })
  return ids.filter((id) => !equalBytes(id, own.id))
}

/**
 * Sends our profile again to a device that has deleted it and asks for it.
 * @param ids The requested ids, which may also be ids of messages.
 */
export async function tellAgain(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  { name, deviceKey }: Pick<LeafRow, 'name' | 'deviceKey'>,
  ids: readonly Uint8Array[],
): Promise<void> {
  const texts = ids.map((id) => textKey(group.conversation, parts.name, id))
  const known = await Promise.all(texts.map((text) => transaction.get('history', text)))
  // Any id that names none of our messages counts as a request for the profile, because it may be the id of an earlier
  // profile.
  if (known.every((text) => text !== undefined)) return
  const row = transaction.find('profiles', name)
  const device = bytesToHex(deviceKey)
  const before = row?.told?.[device]
  if (group.conversation !== pairKey(name) || row === undefined || before === undefined) return
  const told = { ...row.told, [device]: { ...before, atMs: 0, isConfirmed: false } }
  transaction.put('profiles', { ...row, told })
  // If the user has not accepted the name or has blocked it, the profile waits for our next message.
  const standing = transaction.find('conversations', group.conversation)?.standing
  if (standing !== 'open' || isBarred(transaction, name)) return
  await tellName(parts, transaction, group, name)
}
