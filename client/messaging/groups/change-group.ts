/** Implements the user's group operations, such as inviting and leaving. `roles/permissions.ts` checks the user's role. */
import { hexToBytes } from '../../../proto/basics/bytes.js'
import { ClientError } from '../../core/errors.js'
import { expectTrusted } from '../contacts/contacts.js'
import { formerNamesMax } from '../content/group-door.js'
import { putNote } from '../conversations/history.js'
import { tellLifetime } from '../conversations/set-lifetime.js'
import { conversationOf } from '../conversations/views.js'
import { answerAll } from '../receive/receipts.js'
import { callDeadline, type MessengerParts } from '../runtime/messenger-parts.js'
import { stepAsking } from '../runtime/step-asking.js'
import { expectWriting, queueContent } from '../send/outgoing-messages.js'
import type { ConversationRow, GroupRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { notifyRemoved, removeName } from './announced-removals.js'
import {
  acceptSuccessor,
  gatherSuccessorMembers,
  remainingNames,
  sequencerGoneReason,
} from './commits/successors.js'
import { awaitReturn } from './departures.js'
import { expectGroup, namesOf, writingGroup } from './group-states.js'
import { tellLink } from './join-links/group-link.js'
import { queueLeftNote } from './left-notes.js'
import { activeNames, currentGroupOf, isAwaited } from './membership.js'
import { foundGroup, gatherPackages } from './new-group.js'
import { foundPair } from './new-pair.js'
import { putChange } from './pending-changes.js'
import { expectAllowed, isAdmin, mayRecreate } from './roles/permissions.js'
import { firstClaim } from './roles/role-changes.js'

/** Options for creating a group. */
export interface GroupOptions {
  /**
   * Whether the group has admins, with its creator as the first one. By default it has none, and every member may do
   * everything.
   */
  readonly hasAdmins?: boolean | undefined
}

/**
 * Creates a group with the given members.
 * @returns The key of the new conversation.
 * @throws ClientError as `gatherKeyPackages`
 */
export async function makeGroup(
  parts: MessengerParts,
  title: string,
  names: readonly string[],
  { hasAdmins = false }: GroupOptions = {},
): Promise<string> {
  const others = [...new Set(names)].filter((name) => name !== parts.name)
  expectTrusted(parts.transactions, others)
  const members = await gatherPackages(parts, others, callDeadline(parts))
  return stepAsking(parts, async (transaction) => {
    expectTrusted(transaction, others)
    const claim = hasAdmins ? firstClaim(parts.name) : undefined
    const group = await foundGroup(parts, transaction, { kind: 'group', title, members, claim })
    putConversation(parts, transaction, group, title)
    putNote(parts, transaction, {
      conversation: group.key,
      note: 'created',
      sender: parts.name,
      names: others,
      text: title,
    })
    return group.key
  })
}

function putConversation(
  parts: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  title: string,
): void {
  const conversation: ConversationRow = {
    key: group.key,
    kind: 'group',
    title,
    creator: parts.name,
    standing: 'open',
    groups: [group.key],
    requestTexts: 0,
  }
  transaction.put('conversations', conversation)
  transaction.tell({
    kind: 'group-changed',
    conversation: conversationOf(transaction, conversation, parts.name),
  })
}

export async function invite(
  parts: MessengerParts,
  key: string,
  names: readonly string[],
): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const group = expectWriting(transaction, expectGroup(transaction, key))
    expectAllowed(group, parts.name, 'invite', 'invite people')
    expectTrusted(transaction, names)
    for (const name of names) putChange(parts, transaction, group.key, { want: 'add', name })
  })
}

/**
 * Removes a member from a group.
 * @param name The member to remove, which must not be our own name.
 */
export async function removeMember(
  parts: MessengerParts,
  key: string,
  name: string,
): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const group = expectWriting(transaction, expectGroup(transaction, key))
    if (name === parts.name)
      throw new ClientError('invalid-input', 'You cannot remove yourself. Leave the group instead.')
    expectAllowed(group, parts.name, 'manage', 'remove members')
    if (!namesOf(group).includes(name) && !isAwaited(group, name)) {
      throw new ClientError('unknown-name', { code: 'name-not-in-group', name })
    }
    await removeName(parts, transaction, group, name)
  })
}

/**
 * Leaves a group. This device stops writing in it at once, and another member later commits the removal of our devices.
 * Messages that arrive until then are not shown.
 */
export async function leave(parts: MessengerParts, key: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    await leaveGroup(parts, transaction, expectGroup(transaction, key))
  })
}

/** Leaves a group, and the groups that it has replaced automatically: a member may still write in those. */
export async function leaveGroup(
  parts: MessengerParts,
  transaction: Transaction,
  row: ConversationRow,
): Promise<void> {
  const replaced = transaction
    .list('conversations')
    .filter(({ key, continuedIn }) => continuedIn && currentGroupOf(transaction, key) === row.key)
  for (const one of [row, ...replaced.filter(({ key }) => key !== row.key)])
    await leaveOneGroup(parts, transaction, one)
}

/** Sends the leave note to one group and marks it as left, unless we are out of it already. */
async function leaveOneGroup(
  parts: MessengerParts,
  transaction: Transaction,
  before: ConversationRow,
): Promise<void> {
  const { key, standing } = before
  if (standing === 'left' || standing === 'removed') return
  const group = writingGroup(transaction, before)
  // Pending receipts are sent first, while we can still write in the group.
  await answerAll(parts, transaction, key)
  if (group !== undefined) await queueLeftNote(parts, transaction, group)
  for (const change of transaction.list('wishes')) {
    if (change.group === group?.key) transaction.remove('wishes', change.key)
  }
  const after: ConversationRow = { ...before, standing: 'left' }
  transaction.put('conversations', after)
  putNote(parts, transaction, {
    conversation: key,
    note: 'left',
    sender: parts.name,
    names: [parts.name],
  })
  transaction.tell({
    kind: 'group-changed',
    conversation: conversationOf(transaction, after, parts.name),
  })
}

export async function rename(parts: MessengerParts, key: string, title: string): Promise<void> {
  await parts.transactions.step(async (transaction) => {
    const before = expectGroup(transaction, key)
    const group = expectWriting(transaction, before)
    expectAllowed(group, parts.name, 'rename', 'rename it')
    await queueContent(parts, transaction, group, {
      kind: 'group-note',
      note: 'renamed',
      text: title,
    })
    const after = { ...before, title }
    transaction.put('conversations', after)
    putNote(parts, transaction, {
      conversation: key,
      note: 'renamed',
      sender: parts.name,
      text: title,
    })
    transaction.tell({
      kind: 'group-changed',
      conversation: conversationOf(transaction, after, parts.name),
    })
  })
}

/**
 * Continues a conversation in a new MLS group when the old one cannot continue, because its sequencer is gone for good
 * or one of its commits cannot be applied. The old group is notified, and is still read for as long as members write in
 * it.
 * @returns The key of the conversation that continues.
 */
export async function recreate(
  parts: MessengerParts,
  key: string,
  reason: string,
): Promise<string> {
  const { transactions, name } = parts
  const row = transactions.find('conversations', key)
  const old = writingGroup(transactions, row)
  if (row === undefined || old === undefined) {
    throw new ClientError('unknown-name', 'Conversation not found.')
  }
  if (
    old.roles &&
    !(await stepAsking(parts, async (reading) => mayRecreate(parts, reading, old, name)))
  ) {
    expectAllowed(old, name, 'manage', 'recreate it')
  }
  const others = activeNames(old).filter((one) => one !== name)
  const isAutomatic = reason === sequencerGoneReason
  if (!isAutomatic) expectTrusted(transactions, others)
  const gathered =
    row.kind === 'pair'
      ? { members: await gatherPackages(parts, others, callDeadline(parts)), absent: [] }
      : await gatherSuccessorMembers(parts, old)
  return stepAsking(parts, async (transaction) => {
    const before = transaction.find('conversations', key)
    const current = transaction.find('groups', old.key)
    if (before === undefined || current === undefined) {
      throw new ClientError('refused', { code: 'conversation-changed' })
    }
    if (row.kind === 'pair') {
      transaction.put('groups', { ...current, isSuperseded: true })
      await foundPair(parts, transaction, others[0] ?? '', gathered.members)
      return key
    }
    // A successor or a removal may have arrived while we fetched key packages.
    const continued = currentGroupOf(transaction, key)
    if (continued !== key) return continued
    const remaining = remainingNames(transaction, current)
    const members = gathered.members.filter((member) => remaining.includes(member.name))
    const { kind, title } = row
    const claim = current.roles && {
      ...firstClaim(name),
      admins: isAdmin(current, name) ? current.roles.admins : [name],
      rights: current.roles.rights,
    }
    const group = await foundGroup(parts, transaction, { kind, title, members, claim })
    putConversation(parts, transaction, group, title)
    const next = transaction.find('conversations', group.key)
    const { lifetime } = before
    const gone = namesOf(current).filter((one) => !remaining.includes(one))
    const former = [...(before.formerMembers ?? []), ...gone].slice(-formerNamesMax)
    const formerMembers = former.length > 0 ? former : undefined
    if (next && (lifetime || formerMembers)) {
      const kept = { ...(lifetime && { lifetime }), ...(formerMembers && { formerMembers }) }
      transaction.put('conversations', { ...next, ...kept })
      await tellLifetime(parts, transaction, group.key, group.members)
      await tellLink(parts, transaction, group, group.members)
    }
    const note = { kind: 'group-note', note: 'recreated', text: reason } as const
    await queueContent(parts, transaction, current, { ...note, groupId: hexToBytes(group.key) })
    for (const absent of gathered.absent.filter((one) => remaining.includes(one)))
      awaitReturn(parts, transaction, group.key, absent)
    if (isAutomatic) {
      await acceptSuccessor(parts, transaction, key, { key: group.key, by: name })
      return group.key
    }
    for (const removal of current.removals ?? [])
      if (removal.by === name) await notifyRemoved(parts, transaction, key, removal.name)
    transaction.put('conversations', { ...before, successor: group.key })
    for (const conversation of [key, group.key]) {
      putNote(parts, transaction, { conversation, note: 'recreated', sender: name, text: reason })
    }
    return group.key
  })
}
