/** Rows of MLS groups: their secret states, what is known of them, and which one a conversation writes in. */
import { bytesToHex, equalBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import type { Engine } from '../mls/engine.js'
import { decodeGroup, describe, encodeGroup, type Group, handedOn } from '../mls/group.js'
import type { MessengerParts } from '../runtime/messenger-parts.js'
import type { ConversationRow, GroupRow } from '../store/message-store.js'
import type { Reading, Transaction } from '../store/transactions.js'

/**
 * The group of the last message, with what was saved of it. Its answers come one after the other, and in a large group it takes
 * longer to read the state than to read the answer.
 */
const latest = new WeakMap<Engine, { readonly state: Uint8Array; readonly group: Group }>()

/** Of a state that a step has spent, or of one that a failed step has not saved, nothing is used: then it is decoded anew. */
export async function openGroup(
  parts: MessengerParts,
  transaction: Transaction,
  key: string,
): Promise<Group> {
  const row = await transaction.get('states', key)
  if (row === undefined) throw new Error('A group without a state.')
  const known = latest.get(parts.engine)
  latest.delete(parts.engine)
  if (known !== undefined && equalBytes(known.state, row.state)) return known.group
  return decodeGroup(parts.engine, row.state)
}

export type GroupMarks = Pick<
  GroupRow,
  | 'conversation'
  | 'isConfirmed'
  | 'isSuperseded'
  | 'encrypted'
  | 'unchecked'
  | 'inviter'
  | 'leafUpdate'
>

/** Keeps a group after a message of a member, which has changed no more than the keys of that. Nobody may use this state again. */
export function keepAfterMessage(
  { engine }: MessengerParts,
  transaction: Transaction,
  group: Group,
  marks: GroupMarks,
): GroupRow {
  const state = encodeGroup(group)
  latest.set(engine, { state, group: handedOn(engine, group) })
  return putGroup(transaction, group, state, marks)
}

/** Puts the state and what it says of itself. */
export function keepGroup(transaction: Transaction, group: Group, marks: GroupMarks): GroupRow {
  return putGroup(transaction, group, encodeGroup(group), marks)
}

function putGroup(
  transaction: Transaction,
  group: Group,
  state: Uint8Array,
  marks: GroupMarks,
): GroupRow {
  const { groupId, epoch, creatorName, sequencerNodeKey, members, ownLeaf, roles, olderDevices } =
    describe(group)
  const { conversation, isConfirmed, isSuperseded, encrypted } = marks
  const isIn = (key: Uint8Array) => members.some(({ deviceKey }) => equalBytes(deviceKey, key))
  const unchecked = marks.unchecked?.filter(isIn) ?? []
  const key = bytesToHex(groupId)
  const before = transaction.find('groups', key)
  // The stored row is used, because the caller's `marks` may predate an announcement in the same step.
  const hasLeaf = (name: string) => members.some((leaf) => leaf.name === name)
  const removals = before?.removals?.filter(({ name }) => hasLeaf(name)) ?? []
  const awaited = before?.awaited?.filter((name) => !hasLeaf(name)) ?? []
  const row: GroupRow = {
    key,
    conversation,
    isConfirmed,
    isSuperseded,
    encrypted,
    epoch,
    creator: creatorName,
    sequencer: sequencerNodeKey,
    members,
    ownLeaf,
    ...(roles && { roles, olderDevices }),
    ...(unchecked.length > 0 && { unchecked }),
    ...(removals.length > 0 && { removals }),
    ...(awaited.length > 0 && { awaited }),
    ...(!isConfirmed && marks.inviter !== undefined && { inviter: marks.inviter }),
    ...(marks.leafUpdate && { leafUpdate: marks.leafUpdate }),
  }
  transaction.put('states', { key: row.key, state })
  // Most messages change nothing else.
  if (before === undefined || !isSameGroup(before, row)) transaction.put('groups', row)
  return row
}

/** What a group is made with never changes. */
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
    areSame(keysOf(a), keysOf(b))
  )
}

/** Removes what is known of the group's last commit, and our next one. */
export function dropCommits(transaction: Transaction, key: string): void {
  for (const table of ['pendings', 'unproven'] as const) transaction.remove(table, key)
}

/** Removes all that belongs to a group, but for what it said. */
export function dropGroup(transaction: Transaction, key: string): void {
  const group = transaction.find('groups', key)
  for (const table of ['groups', 'states'] as const) transaction.remove(table, key)
  dropCommits(transaction, key)
  for (const change of transaction.list('wishes'))
    if (change.group === key) transaction.remove('wishes', change.key)
  for (const row of transaction.list('waiting'))
    if (row.group === key) transaction.remove('waiting', row.key)
  transaction.remove('doubts', key)
  for (const row of transaction.list('returns'))
    if (row.shelf === key) transaction.remove('returns', row.key)
  const conversation = group && transaction.find('conversations', group.conversation)
  if (conversation === undefined) return
  const groups = conversation.groups.filter((one) => one !== key)
  transaction.put('conversations', { ...conversation, groups })
}

/**
 * The group that a conversation writes in. When both sides made one at once, it is the one with the lower id, so that both
 * choose alike. Undefined also when the other side of a pair has lost all devices that are in the group: then a new
 * group has to be made with its present devices.
 */
export function writingGroup(
  reading: Reading,
  conversation: ConversationRow | undefined,
): GroupRow | undefined {
  const groups = (conversation?.groups ?? [])
    .map((key) => reading.find('groups', key))
    .filter((group) => group !== undefined)
  const current = groups.filter(
    (group) => !group.isSuperseded && !isForsaken(reading, conversation, group),
  )
  return current.sort((a, b) => (a.key < b.key ? -1 : 1))[0]
}

/** Whether nobody is left at the other side of a pair: what is said there is never read. */
function isForsaken(
  reading: Reading,
  conversation: ConversationRow | undefined,
  group: GroupRow,
): boolean {
  if (conversation?.kind !== 'pair') return false
  const peer = conversation.key.slice(1)
  const leaves = leavesOf(group, peer)
  const listed = reading.find('contacts', peer)?.devices ?? leaves
  return !leaves.some((key) => hasKey(listed, key))
}

/**
 * The groups of a conversation, oldest first. They outlive it when the user deletes what a stranger began: what the stranger
 * says later can still be read, and answered.
 */
export function groupsOf(reading: Reading, conversation: string): string[] {
  const known = reading.find('conversations', conversation)?.groups ?? []
  const all = reading.list('groups').filter((group) => group.conversation === conversation)
  return [...known, ...all.map(({ key }) => key).filter((key) => !known.includes(key))]
}

/** The group in which a name is told what became of its texts, also when the conversation is deleted. */
export function answeringGroup(reading: Reading, conversation: string): GroupRow | undefined {
  const known = reading.find('conversations', conversation)
  if (known !== undefined) return writingGroup(reading, known)
  const groups = groupsOf(reading, conversation).flatMap((key) => reading.find('groups', key) ?? [])
  return groups.findLast((group) => !group.isSuperseded)
}

/** Names of a group's members, in order; our own among them. */
export function namesOf(group: Pick<GroupRow, 'members'>): string[] {
  return [...new Set(group.members.map(({ name }) => name))].sort()
}

/** Returns the members of a group with admins who have a device that may not enforce roles. */
export function olderNames({ members, olderDevices = [] }: GroupRow): string[] {
  return namesOf({ members: members.filter(({ deviceKey }) => hasKey(olderDevices, deviceKey)) })
}

export function leavesOf(group: Pick<GroupRow, 'members'>, name: string): Uint8Array[] {
  return group.members.filter((leaf) => leaf.name === name).map(({ deviceKey }) => deviceKey)
}

export function hasKey(keys: readonly Uint8Array[], key: Uint8Array): boolean {
  return keys.some((one) => equalBytes(one, key))
}

/** @throws ClientError `unknown-name` for a conversation that is not here, `invalid-input` for one of two */
export function expectGroup(transaction: Transaction, key: string): ConversationRow {
  const row = transaction.find('conversations', key)
  if (row === undefined) throw new ClientError('unknown-name', 'Conversation not found.')
  if (row.kind === 'pair')
    throw new ClientError(
      'invalid-input',
      'You cannot add people to a one-to-one conversation. Create a group instead.',
    )
  return row
}
