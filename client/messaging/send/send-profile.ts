/**
 * Sends our display name and picture to the people we write to directly, and to our other devices. A profile only
 * accompanies a message that is sent anyway, so nodes learn nothing new from its timing. Group members do not get it
 * through the group, because envelopes of one unusual size to all of them would show nodes who the members are.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { hasKeyChanged } from '../contacts/contacts.js'
import { withoutEmoji } from '../contacts/display-name-emoji.js'
import { activeGroupOf, hasKey, loadMlsState, peekMlsState } from '../membership/group-states.js'
import { announcesMessageUpdates, supportsStreams } from '../mls/leaf-capabilities.js'
import { profileGroupsSearchedMax } from '../runtime/limits.js'
import {
  directConversationKey,
  type MessengerDeps,
  messageKeyOf,
} from '../runtime/messenger-deps.js'
import type { SentProfile, StoredProfile } from '../store/rows/contact-rows.js'
import type { GroupRow, LeafRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'
import { encryptAndQueueContent } from './outgoing-messages.js'
import { sendDeviceLabelsIfNeeded } from './send-device-labels.js'
import { sendMarksIfNeeded } from './send-marks.js'

/**
 * Queues our profile behind a message or receipt that we send in a conversation. It goes to those devices of the peer,
 * and of our own name, that lack it. Our own devices also get the conversation's marks and the device labels if they may lack them.
 */
export async function queueProfileIfNeeded(
  deps: MessengerDeps,
  transaction: Transaction,
  conversation: string,
): Promise<void> {
  const group = activeGroupOf(transaction, transaction.find('conversations', conversation))
  if (group === undefined) return
  const peer = conversation.startsWith('@') ? conversation.slice(1) : undefined
  if (peer !== undefined && !isBlockedOrUntrusted(transaction, peer)) {
    await sendProfileToName(deps, transaction, group, peer)
  }
  await sendProfileToName(deps, transaction, group, deps.name)
  await sendMarksIfNeeded(deps, transaction, group)
  await sendDeviceLabelsIfNeeded(deps, transaction, group)
}

/**
 * Whether the name must not get our profile, because it is blocked or its key has changed. Such names still get
 * receipts.
 */
function isBlockedOrUntrusted(reading: RowReader, name: string): boolean {
  const contact = reading.find('contacts', name)
  return contact !== undefined && (contact.isBlocked || hasKeyChanged(contact))
}

/** Queues our profile for our other devices. It is sent with the message copies that wait for them. */
export async function sendProfileToOwnDevices(
  deps: MessengerDeps,
  transaction: Transaction,
): Promise<void> {
  const isShared = ({ isSuperseded, members, ownLeaf }: GroupRow) =>
    !isSuperseded && members.some((one) => one.name === deps.name && one.leafIndex !== ownLeaf)
  for (const group of transaction
    .list('groups')
    .filter(isShared)
    .slice(-profileGroupsSearchedMax)) {
    await sendProfileToName(deps, transaction, group, deps.name)
  }
}

/**
 * Queues our profile for another of our devices that has become active or was just added, and repeats an unconfirmed
 * one sooner than usual. The device may have been offline for longer than its mailbox keeps messages.
 */
export async function resendProfileToOwnDevice(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
): Promise<void> {
  await sendProfileToName(deps, transaction, group, deps.name, deps.timings.wantedAgainMs)
}

/**
 * Queues our profile for the devices of one name that lack it and support profiles.
 * @param againMs The time after which the profile is sent again to a device that has not confirmed it.
 */
async function sendProfileToName(
  deps: MessengerDeps,
  transaction: Transaction,
  { key }: GroupRow,
  name: string,
  againMs = deps.timings.wantedMaxMs,
): Promise<void> {
  const own = transaction.find('profiles', deps.name)?.said
  const group = transaction.find('groups', key)
  if (own === undefined || group === undefined) return
  const row = transaction.find('profiles', name) ?? { key: name }
  const { told = {} } = row
  // An empty profile matters only to contacts that were sent an earlier one.
  const isEmpty = own.displayName === '' && !own.hasPicture
  if (isEmpty && name !== deps.name && Object.keys(told).length === 0) return
  const needsProfile = ({ deviceKey }: LeafRow) => {
    const before = told[bytesToHex(deviceKey)]
    if (before === undefined || !equalBytes(before.id, own.id)) return true
    if (before.isConfirmed) return false
    const mayBeDropped = before.group !== key && isGroupGivenUp(transaction, before)
    return mayBeDropped || Math.abs(deps.timeMs() - before.atMs) >= againMs
  }
  const leaves = group.members.filter((one) => one.name === name && one.leafIndex !== group.ownLeaf)
  const lacking = await leavesSupportingProfiles(
    deps,
    transaction,
    group,
    leaves.filter(needsProfile),
  )
  if (lacking.length === 0) return
  const newRecords = lacking.map(({ deviceKey }): [string, SentProfile] => [
    bytesToHex(deviceKey),
    { id: own.id, atMs: deps.timeMs(), group: key, isConfirmed: false },
  ])
  const kept = Object.entries(told).filter(([device]) => nameListsDevice(transaction, name, device))
  transaction.put('profiles', { ...row, told: Object.fromEntries([...kept, ...newRecords]) })
  const content = await loadProfileContent(deps, transaction, own)
  const state = await peekMlsState(deps, transaction, key)
  const displayNames = lacking.map(({ leafIndex }) =>
    supportsStreams(state, leafIndex) ? own.displayName : withoutEmoji(own.displayName),
  )
  for (const displayName of new Set(displayNames))
    await encryptAndQueueContent(
      deps,
      transaction,
      transaction.find('groups', key) ?? group,
      { ...content, displayName },
      {
        names: [name],
        devices: lacking
          .filter((_, i) => displayNames[i] === displayName)
          .map(({ deviceKey }) => deviceKey),
        isExpendable: true,
        ...(name === deps.name ? { isCopy: true } : { isAside: group.isConfirmed }),
      },
    )
}

/** Whether the MLS group that carried a profile was replaced or deleted, which drops its unsent envelopes. */
function isGroupGivenUp(reading: RowReader, { group }: SentProfile): boolean {
  return group !== undefined && reading.find('groups', group)?.isSuperseded !== false
}

async function loadProfileContent(
  { name }: MessengerDeps,
  transaction: Transaction,
  { id, displayName, hasPicture, setAtMs }: StoredProfile,
) {
  const row = hasPicture ? await transaction.get('pictures', name) : undefined
  const picture = row?.picture ?? new Uint8Array()
  return { kind: 'profile', id, displayName, picture, setAtMs } as const
}

/**
 * Whether the name still lists the device. Records of other devices are dropped, so that the row does not grow with
 * each device that the name has ever had.
 */
function nameListsDevice(reading: RowReader, name: string, device: string): boolean {
  const devices = reading.find('contacts', name)?.devices ?? []
  return devices.some((key) => bytesToHex(key) === device)
}

/** Returns the leaves whose clients support profiles. */
async function leavesSupportingProfiles(
  deps: MessengerDeps,
  transaction: Transaction,
  { key }: GroupRow,
  leaves: readonly LeafRow[],
): Promise<readonly LeafRow[]> {
  const hasShownSupport = ({ name, deviceKey }: LeafRow) =>
    hasKey(transaction.find('contacts', name)?.reactingDevices ?? [], deviceKey)
  if (leaves.every(hasShownSupport)) return leaves
  const group = await loadMlsState(deps, transaction, key)
  return leaves.filter(
    (leaf) => hasShownSupport(leaf) || announcesMessageUpdates(group, leaf.leafIndex),
  )
}

/**
 * Records that a device has our current profile, if its id is among `ids`. The device has either confirmed the profile
 * or sent us the same one.
 * @returns The remaining ids.
 */
export function recordProfileConfirmed(
  { name: ownName, timeMs }: MessengerDeps,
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
export async function resendRequestedProfile(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  { name, deviceKey }: Pick<LeafRow, 'name' | 'deviceKey'>,
  ids: readonly Uint8Array[],
): Promise<void> {
  const texts = ids.map((id) => messageKeyOf(group.conversation, deps.name, id))
  const known = await Promise.all(texts.map((text) => transaction.get('history', text)))
  // Any id that names none of our messages counts as a request for the profile, because it may be the id of an earlier
  // profile.
  if (known.every((text) => text !== undefined)) return
  const row = transaction.find('profiles', name)
  const device = bytesToHex(deviceKey)
  const before = row?.told?.[device]
  if (
    group.conversation !== directConversationKey(name) ||
    row === undefined ||
    before === undefined
  )
    return
  const told = { ...row.told, [device]: { ...before, atMs: 0, isConfirmed: false } }
  transaction.put('profiles', { ...row, told })
  // If the user has not accepted the name or has blocked it, the profile waits for our next message.
  const standing = transaction.find('conversations', group.conversation)?.standing
  if (standing !== 'open' || isBlockedOrUntrusted(transaction, name)) return
  await sendProfileToName(deps, transaction, group, name)
}
