/** Implements the user's group operations, such as inviting and leaving. `../membership/permissions.ts` checks the user's role. */

import { ClientError } from '../../core/errors.js'
import { assertKeysTrusted } from '../contacts/contacts.js'
import { assertNotSuspended } from '../contacts/suspended-names.js'
import { assertNotNotes, conversationOf } from '../conversations/conversation-view.js'
import { addSystemMessage } from '../conversations/history.js'
import { predecessorsOf } from '../legacy/successor-chain.js'
import {
  activeGroupOf,
  memberNamesOf,
  requireGroupConversation,
} from '../membership/group-states.js'
import { possibleMembersWithoutDevice } from '../membership/membership.js'
import {
  dropPendingChanges,
  giveUpChange,
  pendingChangesOf,
  queueGroupChange,
} from '../membership/pending-changes.js'
import { assertPermission } from '../membership/permissions.js'
import {
  type MessengerDeps,
  newRequestDeadline,
  nextSettingTimeMs,
} from '../runtime/messenger-deps.js'
import { stepWithLookups } from '../runtime/step-with-lookups.js'
import { encryptDeletionDrafts } from '../send/drafts.js'
import { encryptAndQueueSetting, requireWritableGroup } from '../send/outgoing-messages.js'
import { flushReceipts } from '../send/receipts.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { refreshReaders } from '../streams/readers.js'
import { announceAndQueueRemoval } from './announced-removals.js'
import { queueLeaveNote } from './leave-notes.js'
import { createMlsGroup, gatherKeyPackages } from './new-group.js'
import { initialRoleClaim } from './roles/role-changes.js'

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
export async function createGroupConversation(
  deps: MessengerDeps,
  title: string,
  names: readonly string[],
  { hasAdmins = false }: GroupOptions = {},
): Promise<string> {
  const others = [...new Set(names)].filter((name) => name !== deps.name)
  assertKeysTrusted(deps.transactions, others)
  assertNotSuspended(deps)
  const members = await gatherKeyPackages(deps, others, newRequestDeadline(deps))
  return stepWithLookups(deps, async (transaction) => {
    assertKeysTrusted(transaction, others)
    const claim = hasAdmins ? initialRoleClaim(deps.name) : undefined
    const group = await createMlsGroup(deps, transaction, { kind: 'group', title, members, claim })
    await putNewGroupConversation(deps, transaction, group, title)
    addSystemMessage(deps, transaction, {
      conversation: group.key,
      note: 'created',
      sender: deps.name,
      names: others,
      text: title,
    })
    return group.key
  })
}

export async function putNewGroupConversation(
  deps: MessengerDeps,
  transaction: Transaction,
  group: GroupRow,
  title: string,
): Promise<void> {
  const conversation: ConversationRow = {
    key: group.key,
    kind: 'group',
    title,
    creator: deps.name,
    standing: 'open',
    groups: [group.key],
    requestTexts: 0,
  }
  transaction.put('conversations', conversation)
  await refreshReaders(deps, transaction, group)
  transaction.emitAfterCommit({
    kind: 'group-changed',
    conversation: conversationOf(transaction, conversation, deps.name),
  })
}

export async function inviteMembers(
  deps: MessengerDeps,
  key: string,
  names: readonly string[],
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const group = requireWritableGroup(transaction, requireGroupConversation(transaction, key))
    assertPermission(group, deps.name, 'invite', 'invite people')
    assertNotNotes(transaction, key, deps.name)
    assertKeysTrusted(transaction, names)
    assertNotSuspended(deps)
    for (const name of names) queueGroupChange(deps, transaction, group.key, { want: 'add', name })
  })
}

/**
 * Removes a member from a group.
 * @param name The member to remove, which must not be our own name.
 */
export async function removeMember(deps: MessengerDeps, key: string, name: string): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const group = requireWritableGroup(transaction, requireGroupConversation(transaction, key))
    if (name === deps.name)
      throw new ClientError('invalid-input', 'You cannot remove yourself. Leave the group instead.')
    assertPermission(group, deps.name, 'manage', 'remove members')
    if (![...memberNamesOf(group), ...possibleMembersWithoutDevice(group)].includes(name)) {
      throw new ClientError('unknown-name', { code: 'name-not-in-group', name })
    }
    await announceAndQueueRemoval(deps, transaction, group, name)
  })
}

/**
 * Leaves a group. This device stops writing in it at once, and another member later commits the removal of our devices.
 * Messages that arrive until then are not shown.
 */
export async function leaveGroupByKey(deps: MessengerDeps, key: string): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    await leaveGroupAndPredecessors(deps, transaction, requireGroupConversation(transaction, key))
  })
}

/** Leaves a group, and the groups that it has replaced automatically: a member may still write in those. */
export async function leaveGroupAndPredecessors(
  deps: MessengerDeps,
  transaction: Transaction,
  row: ConversationRow,
): Promise<void> {
  for (const one of [row, ...predecessorsOf(transaction, row.key)])
    await leaveOneGroup(deps, transaction, one)
}

/** Sends the leave note to one group and marks it as left, unless we are out of it already. */
async function leaveOneGroup(
  deps: MessengerDeps,
  transaction: Transaction,
  before: ConversationRow,
): Promise<void> {
  const { key, standing } = before
  if (standing === 'left' || standing === 'removed') return
  const group = activeGroupOf(transaction, before)
  // Pending receipts and deletions are sent first, while we can still write in the group.
  await flushReceipts(deps, transaction, key)
  if (group !== undefined) {
    await encryptDeletionDrafts(deps, transaction, group)
    await queueLeaveNote(deps, transaction, transaction.find('groups', group.key) ?? group)
    abandonPendingChanges(deps, transaction, group.key)
  }
  const after: ConversationRow = { ...before, standing: 'left' }
  transaction.put('conversations', after)
  addSystemMessage(deps, transaction, {
    conversation: key,
    note: 'left',
    sender: deps.name,
    names: [deps.name],
  })
  transaction.emitAfterCommit({
    kind: 'group-changed',
    conversation: conversationOf(transaction, after, deps.name),
  })
}

/** Drops our changes to a group that we leave, with a warning for each invitation that no commit contains yet. */
function abandonPendingChanges(deps: MessengerDeps, transaction: Transaction, key: string): void {
  const { added = [] } = transaction.find('pendingCommits', key) ?? {}
  for (const change of pendingChangesOf(transaction, key)) {
    if (
      change.want === 'add' &&
      !change.deviceKey &&
      !added.some(({ name }) => name === change.name)
    )
      giveUpChange(deps, transaction, change, 'You have left the group.')
  }
  dropPendingChanges(transaction, key)
}

export async function setGroupTitle(
  deps: MessengerDeps,
  key: string,
  title: string,
): Promise<void> {
  await deps.transactions.step(async (transaction) => {
    const before = requireGroupConversation(transaction, key)
    const group = requireWritableGroup(transaction, before)
    assertPermission(group, deps.name, 'rename', 'rename it')
    assertNotNotes(transaction, key, deps.name)
    assertNotSuspended(deps)
    const { titleSetAtMs: knownMs = 0 } = before
    const setAtMs = nextSettingTimeMs(deps, knownMs)
    await encryptAndQueueSetting(deps, transaction, group, {
      kind: 'group-note',
      note: 'renamed',
      text: title,
      titleVersion: { setAtMs, isReported: false },
    })
    const after = { ...before, title, titleSetAtMs: setAtMs, isTitleUnverified: false }
    transaction.put('conversations', after)
    addSystemMessage(deps, transaction, {
      conversation: key,
      note: 'renamed',
      sender: deps.name,
      text: title,
    })
    transaction.emitAfterCommit({
      kind: 'group-changed',
      conversation: conversationOf(transaction, after, deps.name),
    })
  })
}
