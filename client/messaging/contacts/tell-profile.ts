/**
 * Our display name and picture, for people whom we write to, and for our other devices. They leave with something that leaves
 * anyway: nodes learn no further moment. Members of groups get nothing by that, since letters of one unusual size to all of
 * them would show nodes who they are.
 */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { hasKey, openGroup, writingGroup } from '../groups/group-states.js'
import { announcesReactions } from '../mls/versions.js'
import { type MessengerParts, pairKey, textKey } from '../runtime/messenger-parts.js'
import { queueContent } from '../send/outgoing-messages.js'
import type { GroupRow, LeafRow, SaidProfile, ToldProfile } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'
import { isChanged } from './contacts.js'

/** We write in a conversation, or answer there: whoever lacks our profile gets it behind that. */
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

/** Whom the user has blocked, and who may be somebody else by now. Receipts go to them all the same. */
function isBarred(reading: Reading, name: string): boolean {
  const contact = reading.find('contacts', name)
  return contact !== undefined && (contact.isBlocked || isChanged(contact))
}

/** Groups in which our other devices are looked for: each of them is in most. */
const groupsAskedMax = 5

/** Our other devices get it with the copies that wait for them. */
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

/** Somebody looks at another device of ours, which may have been away for longer than a mailbox keeps anything. */
export async function tellOwnDevice(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  await tellName(parts, transaction, group, parts.name, parts.timings.wantedAgainMs)
}

/** @param againMs after so long a device is told again that has not confirmed it */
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
  // That there is none any more is news only for who had one.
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

/** What is kept does not grow with each device that a name has had. */
function isListed(reading: Reading, name: string, device: string): boolean {
  const devices = reading.find('contacts', name)?.devices ?? []
  return devices.some((key) => bytesToHex(key) === device)
}

/** Those whose program knows it. */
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

/** A device has our profile: it says so, or told us of the same one. @returns ids of what else it has */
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

/** A device has removed what it had of us, and wants it again. @param ids also of texts that it wants */
export async function tellAgain(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  { name, deviceKey }: Pick<LeafRow, 'name' | 'deviceKey'>,
  ids: readonly Uint8Array[],
): Promise<void> {
  const texts = ids.map((id) => textKey(group.conversation, parts.name, id))
  const known = await Promise.all(texts.map((text) => transaction.get('history', text)))
  // It may be the id of an earlier profile.
  if (known.every((text) => text !== undefined)) return
  const row = transaction.find('profiles', name)
  const device = bytesToHex(deviceKey)
  const before = row?.told?.[device]
  if (group.conversation !== pairKey(name) || row === undefined || before === undefined) return
  const told = { ...row.told, [device]: { ...before, atMs: 0, isConfirmed: false } }
  transaction.put('profiles', { ...row, told })
  // Whoever is a stranger again, or blocked, has to wait for our next text.
  const standing = transaction.find('conversations', group.conversation)?.standing
  if (standing !== 'open' || isBarred(transaction, name)) return
  await tellName(parts, transaction, group, name)
}
