/** Handles the notes that members send about themselves or the group, after their authority has been checked. */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import type { MessageContext } from '../account/message-context.js'
import type { GroupNoteContent, HistoryNoteContent } from '../content/content.js'
import { conversationOf } from '../conversations/conversation-view.js'
import { addSystemMessage, putChangedMessage } from '../conversations/history.js'
import { correctRemovalNote } from '../groups/leave-notes.js'
import { memberDevicesOf } from '../membership/group-states.js'
import { commitEndOfMembership } from '../membership/kept-names.js'
import { stopAwaiting } from '../membership/membership.js'
import {
  dropPendingAdditions,
  ownTurnIndex,
  queueGroupChange,
} from '../membership/pending-changes.js'
import {
  hasLeftWithoutCommit,
  recordRemovedDevices,
  removedAtMs,
} from '../membership/removed-senders.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { failMessagesToLeaver } from '../send/resend.js'
import { removedDevices } from '../store/group-records.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { Transaction } from '../store/transactions.js'
import { endRecovery } from '../streams/readers.js'

type MembershipNote = Exclude<GroupNoteContent, { note: 'renamed' }>

/** Adds the note that a member has sent about itself or about the group to the history. */
export function putMemberNote(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation, sender, arrivedAtMs }: MessageContext,
  content: GroupNoteContent | HistoryNoteContent,
): void {
  const { note, text } = content
  addSystemMessage(deps, transaction, {
    conversation: conversation.key,
    note,
    text,
    atMs: arrivedAtMs,
    sender: sender.name,
    names: note === 'recreated' && content.isReported ? [] : [sender.name],
  })
}

export async function handleGroupNote(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  content: MembershipNote,
): Promise<void> {
  const { group, conversation, sender } = context
  const { successor } = conversation
  const isRedundant =
    content.note === 'recreated' &&
    (content.isReported ? successor !== undefined : successor === bytesToHex(content.groupId))
  if (isRedundant)
    return content.isReported ? undefined : completeRelayedNote(transaction, context, content.text)
  if (content.note !== 'left') putMemberNote(deps, transaction, context, content)
  // A former member may repeat this note until a commit removes it. Its text would be shown as the cause of the departure.
  else if (removedAtMs(transaction, group, sender) === undefined)
    putMemberNote(deps, transaction, context, { ...content, text: '' })
  else await correctRemovalNote(transaction, context)
  const changed = conversationAfterGroupNote(deps, conversation, sender.name, content)
  transaction.put('conversations', changed)
  transaction.emitAfterCommit({
    kind: 'group-changed',
    conversation: conversationOf(transaction, changed, deps.name),
  })
  if (content.note !== 'left' || sender.name === deps.name) return
  await failMessagesToLeaver(transaction, group.key, sender.name)
  // In MLS a member cannot commit its own removal, so the remaining devices take turns until one has done it.
  const gone = memberDevicesOf(group, sender.name)
  // If the commit has overtaken this note, the name has no leaves, and its removal is dated too late.
  const removed = (transaction.find('contacts', sender.name)?.devices ?? []).filter((key) =>
    removedDevices.find(transaction, group.key, bytesToHex(key)),
  )
  const devices = [sender.deviceKey, ...gone, ...removed].map((deviceKey) => ({
    name: sender.name,
    deviceKey,
  }))
  const isRepeat = hasLeftWithoutCommit(transaction, group, sender.name)
  recordRemovedDevices(transaction, group.key, devices, context.arrivedAtMs)
  const delayMs = ownTurnIndex(group, '', gone) * deps.timings.turnMs
  // The user may have invited the name again since its first note.
  if (!isRepeat) dropPendingAdditions(transaction, group.key, sender.name)
  stopAwaiting(transaction, group.key, sender.name)
  commitEndOfMembership(deps, transaction, group.key, sender.name)
  endRecovery(transaction, group.conversation, sender.name)
  // With nothing left to remove, the change would only hit a later membership.
  const { added = [] } = transaction.find('pendingCommits', group.key) ?? {}
  if (gone.length > 0 || added.some(({ name }) => name === sender.name))
    queueGroupChange(deps, transaction, group.key, { want: 'remove', name: sender.name, delayMs })
}

/** Adds the creator of a successor, and the reason, to the note of a recreation that a member has relayed. */
async function completeRelayedNote(
  transaction: Transaction,
  { conversation, sender: { name } }: MessageContext,
  text: string,
): Promise<void> {
  if (transaction.find('conversations', conversation.successor ?? '')?.creator !== name) return
  const rows = await transaction.readNewestHistory(conversation.key)
  const relayed = rows.find(({ note }) => note === 'recreated')
  if (relayed?.names?.length === 0)
    putChangedMessage(transaction, { ...relayed, text, names: [name] })
}

function conversationAfterGroupNote(
  deps: MessengerDeps,
  conversation: ConversationRow,
  sender: string,
  content: MembershipNote,
): ConversationRow {
  switch (content.note) {
    case 'recreated':
      return { ...conversation, successor: bytesToHex(content.groupId) }
    case 'removed':
      return conversation
    case 'left':
      // If another of our devices has left, that applies to all of them.
      return sender === deps.name ? { ...conversation, standing: 'left' } : conversation
  }
}
