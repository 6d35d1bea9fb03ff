/**
 * Loads and stores MLS groups: their secret states and their public rows. Also selects the group in which a
 * conversation is written.
 */

import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import type { DeviceMlsEngine } from '../mls/engine.js'
import {
  decodeGroup,
  describeGroup,
  encodeGroup,
  type GroupDescription,
  type MlsGroupHandle,
  newHandleSharingState,
} from '../mls/group.js'
import { largeGroupNames } from '../runtime/limits.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { RowReader, Transaction } from '../store/transactions.js'

/**
 * Caches the decoded group of the last message, with the bytes that were stored for it. Receipts for a message arrive
 * in quick succession, and decoding the state of a large group takes longer than decrypting a receipt.
 */
const lastGroupCache = new WeakMap<
  DeviceMlsEngine,
  { readonly state: Uint8Array; readonly group: MlsGroupHandle }
>()

/**
 * Loads the MLS state of a group. The cached state is used at most once, and only if it matches the stored bytes. A
 * state that was consumed, or that a failed transaction did not store, is therefore decoded afresh.
 */
export async function loadMlsState(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<MlsGroupHandle> {
  const row = await transaction.get('states', key)
  if (row === undefined) throw new Error('A group without a state.')
  const known = lastGroupCache.get(deps.engine)
  lastGroupCache.delete(deps.engine)
  if (known && (known.state === row.state || equalBytes(known.state, row.state))) return known.group
  return decodeGroup(deps.engine, row.state)
}

/** Loads the MLS state of a group only to read its tree and metadata, and leaves it cached for the next message. */
export async function peekMlsState(
  deps: MessengerDeps,
  transaction: Transaction,
  key: string,
): Promise<MlsGroupHandle> {
  const group = await loadMlsState(deps, transaction, key)
  const row = await transaction.get('states', key)
  if (row) lastGroupCache.set(deps.engine, { state: row.state, group })
  return group
}

export type LocalGroupFields = Pick<
  GroupRow,
  | 'conversation'
  | 'isConfirmed'
  | 'isSuperseded'
  | 'encrypted'
  | 'unchecked'
  | 'planted'
  | 'inviter'
  | 'leafUpdate'
>

/**
 * Stores and caches a group after an application message, which has changed only its message keys. The caller must not
 * use `group` again.
 */
export function saveGroupAfterMessage(
  { engine }: MessengerDeps,
  transaction: Transaction,
  group: MlsGroupHandle,
  marks: LocalGroupFields,
): GroupRow {
  const state = encodeGroup(group)
  lastGroupCache.set(engine, { state, group: newHandleSharingState(engine, group) })
  return putEncodedStateAndRow(transaction, group, state, marks)
}

/** Stores the MLS state of a group, and the public row that is derived from it. */
export function saveMlsStateAndRow(
  transaction: Transaction,
  group: MlsGroupHandle,
  marks: LocalGroupFields,
): GroupRow {
  return putEncodedStateAndRow(transaction, group, encodeGroup(group), marks)
}

/** The fields of a group's row that follow from its MLS state, and by which every member judges the next commit. */
type AgreedFields = Pick<
  GroupRow,
  'members' | 'roles' | 'olderDevices' | 'upkeep' | 'devicesWithoutUpkeep'
>

function agreedFieldsOf({
  members,
  roles,
  olderDevices,
  upkeep,
  devicesWithoutUpkeep,
}: GroupDescription): AgreedFields {
  return {
    members,
    ...(roles && { roles, olderDevices }),
    ...(upkeep && { upkeep }),
    ...(devicesWithoutUpkeep.length > 0 && { devicesWithoutUpkeep }),
  }
}

/** Returns a group's row with the agreed fields of another of its states, such as an earlier one. */
export function rowForState(row: GroupRow, state: MlsGroupHandle): GroupRow {
  const {
    roles: _roles,
    olderDevices: _older,
    upkeep: _upkeep,
    devicesWithoutUpkeep: _without,
    ...local
  } = row
  return { ...local, ...agreedFieldsOf(describeGroup(state)) }
}

function putEncodedStateAndRow(
  transaction: Transaction,
  group: MlsGroupHandle,
  state: Uint8Array,
  marks: LocalGroupFields,
): GroupRow {
  const description = describeGroup(group)
  const { groupId, epoch, creatorName, sequencerNodeKey, members, ownLeaf, upkeep } = description
  const { conversation, isConfirmed, isSuperseded, encrypted } = marks
  const isIn = (key: Uint8Array) => members.some(({ deviceKey }) => equalBytes(deviceKey, key))
  const unchecked = marks.unchecked?.filter(isIn) ?? []
  const planted = marks.planted?.filter((one) => hasKey(unchecked, one)) ?? []
  const key = bytesToHex(groupId)
  const before = transaction.find('groups', key)
  // The stored row is used, because the caller's `marks` may predate an announced removal in the same transaction.
  const hasLeaf = (name: string) => members.some((leaf) => leaf.name === name)
  const removals = before?.removals?.filter(({ name }) => hasLeaf(name)) ?? []
  const awaited = before?.awaited?.filter((name) => !hasLeaf(name)) ?? []
  const doubted = before?.doubted?.filter((name) => !hasLeaf(name)) ?? []
  const kept = before?.kept?.filter((name) => upkeep && !hasLeaf(name)) ?? []
  const row: GroupRow = {
    key,
    conversation,
    isConfirmed,
    isSuperseded,
    encrypted,
    epoch,
    creator: creatorName,
    sequencer: sequencerNodeKey,
    ownLeaf,
    ...agreedFieldsOf(description),
    ...(unchecked.length > 0 && { unchecked }),
    ...(planted.length > 0 && { planted }),
    ...(removals.length > 0 && { removals }),
    ...(awaited.length > 0 && { awaited }),
    ...(doubted.length > 0 && { doubted }),
    ...(kept.length > 0 && { kept }),
    ...(!isConfirmed && marks.inviter !== undefined && { inviter: marks.inviter }),
    ...(marks.leafUpdate && { leafUpdate: marks.leafUpdate }),
  }
  transaction.put('states', { key: row.key, state })
  // Most messages change only the secret state, so the row is written only if it differs.
  if (before === undefined || !isSameGroup(before, row)) transaction.put('groups', row)
  return row
}

/** Whether two rows of one group are equal. The fields that are fixed at its creation are not compared. */
function isSameGroup(a: GroupRow, b: GroupRow): boolean {
  const areSame = (some: readonly Uint8Array[], others: readonly Uint8Array[]) =>
    some.length === others.length && some.every((key, i) => equalBytes(key, others[i] ?? key))
  const keysOf = ({ members }: GroupRow) => members.map(({ deviceKey }) => deviceKey)
  return (
    a.epoch === b.epoch &&
    a.conversation === b.conversation &&
    a.isConfirmed === b.isConfirmed &&
    a.isSuperseded === b.isSuperseded &&
    a.encrypted === b.encrypted &&
    a.ownLeaf === b.ownLeaf &&
    JSON.stringify(a.roles) === JSON.stringify(b.roles) &&
    areSame(a.olderDevices ?? [], b.olderDevices ?? []) &&
    areSame(a.unchecked ?? [], b.unchecked ?? []) &&
    (a.upkeep === undefined) === (b.upkeep === undefined) &&
    areSame(a.devicesWithoutUpkeep ?? [], b.devicesWithoutUpkeep ?? []) &&
    areSame(a.upkeep?.neverUpdated ?? [], b.upkeep?.neverUpdated ?? []) &&
    areSame(keysOf(a), keysOf(b))
  )
}

/** Removes the group's unconfirmed commits and our pending commit. */
export function dropUnsettledCommitRows(transaction: Transaction, key: string): void {
  for (const table of ['pendingCommits', 'unconfirmedCommits'] as const)
    transaction.remove(table, key)
}

/**
 * Returns the MLS group in which a conversation is written, if any. If both sides created one at the same time, both
 * choose the one with the lower id. A direct conversation has none if the peer has lost all its devices in the group,
 * and then needs a new group with the peer's current devices.
 */
export function activeGroupOf(
  reading: RowReader,
  conversation: ConversationRow | undefined,
): GroupRow | undefined {
  const groups = (conversation?.groups ?? [])
    .map((key) => reading.find('groups', key))
    .filter((group) => group !== undefined)
  const current = groups.filter(
    (group) => !group.isSuperseded && !hasLostPeer(reading, conversation, group),
  )
  return current.sort((a, b) => (a.key < b.key ? -1 : 1))[0]
}

/**
 * Whether the peer of a direct conversation has no listed device left in the group, so that no message there would be
 * read.
 */
function hasLostPeer(
  reading: RowReader,
  conversation: ConversationRow | undefined,
  group: GroupRow,
): boolean {
  if (conversation?.kind !== 'pair') return false
  const peer = conversation.key.slice(1)
  const leaves = memberDevicesOf(group, peer)
  const listed = reading.find('contacts', peer)?.devices ?? leaves
  return !leaves.some((key) => hasKey(listed, key))
}

/**
 * Returns the keys of a conversation's MLS groups, oldest first. They outlive a deleted message request, so that the
 * stranger's later messages can still be read and answered.
 */
export function mlsGroupRowKeysOf(reading: RowReader, conversation: string): string[] {
  const known = reading.find('conversations', conversation)?.groups ?? []
  const all = reading.list('groups').filter((group) => group.conversation === conversation)
  return [...known, ...all.map(({ key }) => key).filter((key) => !known.includes(key))]
}

/** Returns the MLS group in which receipts for a conversation are sent, even if the conversation is deleted. */
export function groupForSendingReceipts(
  reading: RowReader,
  conversation: string,
): GroupRow | undefined {
  const known = reading.find('conversations', conversation)
  if (known !== undefined) return activeGroupOf(reading, known)
  const groups = mlsGroupRowKeysOf(reading, conversation).flatMap(
    (key) => reading.find('groups', key) ?? [],
  )
  return groups.findLast((group) => !group.isSuperseded)
}

/**
 * Returns the MLS group whose devices are a conversation's readers, and in which its gaps are filled. Our own devices still read
 * a direct conversation whose other name has lost all its devices there.
 */
export function groupForSyncing(reading: RowReader, conversation: string): GroupRow | undefined {
  const latest = reading.find('conversations', conversation)?.groups.at(-1)
  return groupForSendingReceipts(reading, conversation) ?? reading.find('groups', latest ?? '')
}

/** Returns the sorted names of a group's members, including our own. */
export function memberNamesOf(group: Pick<GroupRow, 'members'>): string[] {
  return [...new Set(group.members.map(({ name }) => name))].sort()
}

export function isLargeGroup(group: GroupRow | undefined): boolean {
  return group !== undefined && memberNamesOf(group).length >= largeGroupNames
}

/** Returns the members of a group with admins who have a device that may not enforce roles. */
export function namesWithOlderClients({ members, olderDevices = [] }: GroupRow): string[] {
  return memberNamesOf({
    members: members.filter(({ deviceKey }) => hasKey(olderDevices, deviceKey)),
  })
}

export function memberDevicesOf(group: Pick<GroupRow, 'members'>, name: string): Uint8Array[] {
  return group.members.filter((leaf) => leaf.name === name).map(({ deviceKey }) => deviceKey)
}

export function hasKey(keys: readonly Uint8Array[], key: Uint8Array): boolean {
  return keys.some((one) => equalBytes(one, key))
}

/**
 * Returns the row of a group conversation.
 * @throws ClientError `unknown-name` if there is no such conversation, `invalid-input` if it is a direct one
 */
export function requireGroupConversation(transaction: Transaction, key: string): ConversationRow {
  const row = transaction.find('conversations', key)
  if (row === undefined) throw new ClientError('unknown-name', 'Conversation not found.')
  if (row.kind === 'pair')
    throw new ClientError(
      'invalid-input',
      'You cannot add people to a one-to-one conversation. Create a group instead.',
    )
  return row
}

/** Whether the stored contact of a name lacks a device. Without a contact, every device counts as listed. */
export function isUnlistedByContact(
  reading: RowReader,
  name: string,
  deviceKey: Uint8Array,
): boolean {
  const contact = reading.find('contacts', name)
  return contact !== undefined && !hasKey(contact.devices, deviceKey)
}
