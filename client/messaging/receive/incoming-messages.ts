/**
 * Dispatches decrypted MLS application messages, such as texts, receipts and notes. Each is applied in the transaction
 * that decrypted it.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { RefusedError } from '../../../proto/errors.js'
import { learnWord } from '../contacts/contact-words.js'
import { noteReacting } from '../contacts/reacting-devices.js'
import { takeProfile } from '../contacts/take-profile.js'
import { noteTold, tellAgain, tellOwnDevice } from '../contacts/tell-profile.js'
import {
  type Content,
  type DecisionContent,
  type DeletionContent,
  decodeContent,
  type EditContent,
  type GroupNoteContent,
  type HistoryContent,
  type HistoryNoteContent,
  type LifetimeContent,
  type ProfileContent,
  type ReactionContent,
  refusedTextId,
  type TextContent,
  type TextStateContent,
} from '../content/content.js'
import { takeClearing } from '../conversations/delete-conversation.js'
import { keepAnswer } from '../conversations/early-answers.js'
import { beginEnding, takeReadReceipt } from '../conversations/endings.js'
import { putDelivery, putNote } from '../conversations/history.js'
import { takeHistoryStep } from '../conversations/history-transfers.js'
import { takeLifetime } from '../conversations/set-lifetime.js'
import { conversationOf } from '../conversations/views.js'
import { acceptRemoval } from '../groups/announced-removals.js'
import { releaseLeafUpdate } from '../groups/commits/leaf-updates.js'
import { offerSuccessor, sequencerGoneReason } from '../groups/commits/successors.js'
import { keepAfterMessage, leavesOf, namesOf } from '../groups/group-states.js'
import { takeAdmission } from '../groups/join-links/admissions.js'
import { takeGroupLink } from '../groups/join-links/group-link.js'
import { takeKnockOf } from '../groups/join-links/knocks.js'
import { takeSuccessorAnswer } from '../groups/missed-successors.js'
import { newPair } from '../groups/new-pair.js'
import { forgetAdditionsOf, othersBefore, putChange } from '../groups/pending-changes.js'
import { recordRemoval, removedAtMs } from '../groups/removed-senders.js'
import { hearMember } from '../groups/resync/doubts.js'
import { confirmUpdates } from '../groups/resync/missed-updates.js'
import { isOfItsName } from '../groups/unknown-members.js'
import type { Received } from '../mls/messages.js'
import { announcesReactions, hasEarlierVersion, knowsTextStates } from '../mls/versions.js'
import { type MessengerParts, textKey } from '../runtime/messenger-parts.js'
import { resendHeldBefore, resendWanted, takeNotShown } from '../send/held-texts.js'
import { settleInvitations } from '../send/invitations.js'
import { letterKey } from '../send/letters.js'
import { hurryCopies } from '../send/own-copies.js'
import { tellProgram } from '../send/own-devices.js'
import type { ConversationRow, GroupRow } from '../store/message-store.js'
import type { Transaction } from '../store/transactions.js'
import { checkAuthority, checkUnreadable } from './authority.js'
import { takeDeletion, takeReaction } from './incoming-amendments.js'
import { takeText } from './incoming-texts.js'
import { hold, refuse } from './receipts.js'
import { comeOf, type Scene } from './scene.js'
import { takeDecision } from './strangers.js'

type Application = Extract<Received, { kind: 'application' }>

/**
 * Decodes an application message, checks its sender's authority, and passes it to the handler for its kind.
 * @throws LookupNeeded
 */
export async function takeApplication(
  parts: MessengerParts,
  transaction: Transaction,
  row: GroupRow,
  received: Application,
  arrivedAtMs: number,
): Promise<void> {
  const { sender } = received
  const content = contentOf(received.content)
  const verdict =
    typeof content === 'string'
      ? checkUnreadable(parts, transaction, { group: row, sender, arrivedAtMs })
      : checkAuthority(parts, transaction, { group: row, sender, content, arrivedAtMs })
  const isAccepted = verdict === 'accepted'
  const isConfirmed = row.isConfirmed || (isAccepted && sender.name !== parts.name)
  const group = keepAfterMessage(parts, transaction, received.group, { ...row, isConfirmed })
  if (isAccepted) settleInvitations(transaction, group.key, sender)
  const unreadable = (sentence: string) => {
    const { conversation } = group
    transaction.tell({ kind: 'warning', code: 'unreadable', sentence, conversation })
  }
  if (!isOfItsName(parts, transaction, group, sender)) {
    return unreadable(
      `A message from '${sender.name}' is hidden: it was sent from an unknown device.`,
    )
  }
  if (verdict === 'refused') return
  if (typeof content === 'string') {
    takeRefused(parts, transaction, group, received)
    return unreadable(
      `'${sender.name}' sent something that this version of Rookery cannot show: ${content}`,
    )
  }
  const conversation = transaction.find('conversations', group.conversation)
  const isByEarlierVersion = hasEarlierVersion(received.group, sender.leafIndex)
  const audience = namesOf({ members: received.audience })
  const scene = { group, sender, arrivedAtMs, isByEarlierVersion, audience }
  if (!isAccepted) {
    if (conversation === undefined || content.kind !== 'text') return
    return takeText(parts, transaction, { ...scene, conversation, isAfterRemoval: true }, content)
  }
  learnProgram(transaction, received, content)
  const { contactWord } = content.kind === 'text' ? content : {}
  if (contactWord) learnWord(parts, transaction, sender.name, contactWord)
  const isAsked = knowsTextStates(received.group, sender.leafIndex)
  if (content.kind === 'decision') {
    const take = content.decision === 'cleared' ? takeClearing : takeDecision
    return take(parts, transaction, group.conversation, content)
  }
  if (content.kind === 'history') {
    return takeHistoryStep(parts, transaction, group, sender.deviceKey, content)
  }
  const { epoch } = received
  hearMember(parts, transaction, group, { sender, content, epoch, isAsked, arrivedAtMs })
  if (content.kind === 'receipt') takeSuccessorAnswer(transaction, group, sender.name, content.ids)
  if (sender.name !== parts.name) {
    releaseLeafUpdate(parts, transaction, group.key)
    confirmUpdates(transaction, group.key, epoch)
  }
  if (content.kind === 'profile') return takeProfile(parts, transaction, group, sender, content)
  if (content.kind === 'group-note' && content.note === 'removed') {
    const announcement = { name: content.name, by: sender.name, epoch, atMs: arrivedAtMs }
    return acceptRemoval(parts, transaction, group.key, announcement)
  }
  if (
    content.kind === 'group-note' &&
    content.note === 'recreated' &&
    content.text === sequencerGoneReason
  ) {
    return offerSuccessor(transaction, group.conversation, {
      key: bytesToHex(content.groupId),
      by: sender.name,
    })
  }
  if (conversation !== undefined) {
    await apply(parts, transaction, { ...scene, conversation }, content)
  } else if (content.kind === 'text' || content.kind === 'edit') {
    await takeAfterDeletion(parts, transaction, scene, content)
  } else if (isAmendment(content) && sender.name !== parts.name) {
    hold(parts, transaction, comeOf(group.conversation, scene, content.id))
  }
  const isOwnCopy = sender.name === parts.name && content.kind === 'text'
  const current = transaction.find('groups', group.key)
  if (isOwnCopy && current && !announcesReactions(received.group, group.ownLeaf))
    await tellProgram(parts, transaction, current, sender, content.id)
}

function isAmendment(
  content: Content,
): content is ReactionContent | DeletionContent | LifetimeContent {
  return ['reaction', 'deletion', 'lifetime'].includes(content.kind)
}

/** Records that the sender's client supports message updates, if its leaf or this message shows that. */
function learnProgram(
  transaction: Transaction,
  { group, sender }: Application,
  content: Content,
): void {
  const isSaid = content.kind === 'receipt' && content.knowsReactions
  if (isSaid || announcesReactions(group, sender.leafIndex)) noteReacting(transaction, sender)
}

/**
 * Answers a message that cannot be shown with `refused`. A blocked sender is told only that the message is withheld.
 */
function takeRefused(
  parts: MessengerParts,
  transaction: Transaction,
  { conversation }: GroupRow,
  { sender, group, content }: Application,
): void {
  const id = refusedTextId(content)
  if (id === undefined || sender.name === parts.name) return
  const isByEarlierVersion = hasEarlierVersion(group, sender.leafIndex)
  const come = { conversation, sender: sender.name, id, isByEarlierVersion }
  const isBlocked = transaction.find('contacts', sender.name)?.isBlocked
  if (isBlocked && conversation.startsWith('@')) hold(parts, transaction, come)
  else refuse(parts, transaction, come)
}

/**
 * Handles a message in a conversation that the user has deleted. In a direct conversation it starts a new message
 * request. In a group, which we are leaving, it is withheld.
 */
async function takeAfterDeletion(
  parts: MessengerParts,
  transaction: Transaction,
  scene: Omit<Scene, 'conversation'>,
  content: TextContent | EditContent,
): Promise<void> {
  const { group, sender } = scene
  const { conversation: key, creator } = group
  const isOwn = sender.name === parts.name
  if (!key.startsWith('@')) {
    if (!isOwn) hold(parts, transaction, comeOf(key, scene, content.id))
    return
  }
  const conversation: ConversationRow = {
    ...newPair(parts, transaction, key.slice(1)),
    creator,
    standing: 'request',
  }
  if (isOwn) transaction.put('conversations', conversation)
  await takeText(parts, transaction, { ...scene, conversation }, content)
  const now = transaction.find('conversations', key)
  if (now === undefined) return
  transaction.tell({
    kind: 'group-changed',
    conversation: conversationOf(transaction, now, parts.name),
  })
}

function contentOf(bytes: Uint8Array): Content | string {
  try {
    return decodeContent(bytes)
  } catch (error) {
    if (error instanceof RefusedError) return error.message
    throw error
  }
}

async function apply(
  parts: MessengerParts,
  transaction: Transaction,
  scene: Scene,
  content: Exclude<Content, DecisionContent | HistoryContent | ProfileContent>,
): Promise<void> {
  switch (content.kind) {
    case 'text':
      return takeText(parts, transaction, scene, content)
    case 'receipt':
      return takeReceipt(parts, transaction, scene, content.ids)
    case 'direct-address':
      return takeAddress(parts, transaction, scene, content)
    case 'group-note':
      return takeGroupNote(parts, transaction, scene, content)
    case 'history-note':
      return putNoteOf(parts, transaction, scene, content)
    case 'text-state':
      return takeTextState(parts, transaction, scene, content)
    case 'reaction':
      return takeReaction(parts, transaction, scene, content)
    case 'edit':
      return takeText(parts, transaction, scene, content)
    case 'deletion':
      return takeDeletion(parts, transaction, scene, content)
    case 'lifetime':
      return takeLifetime(parts, transaction, scene, content)
    case 'group-link':
      return takeGroupLink(parts, transaction, scene, content)
    case 'knock':
      return content.admitted === undefined
        ? takeKnockOf(parts, transaction, scene, content)
        : takeAdmission(transaction, scene, content.name, content.admitted)
  }
}

/**
 * Marks our messages as delivered to the sender of a receipt. Only the recipient itself can confirm a delivery for
 * certain.
 */
async function takeReceipt(
  parts: MessengerParts,
  transaction: Transaction,
  { group, conversation, sender, arrivedAtMs }: Scene,
  ids: readonly Uint8Array[],
): Promise<void> {
  const texts = noteTold(parts, transaction, sender, ids)
  if (sender.name === parts.name)
    await takeReadReceipt(transaction, conversation, texts, arrivedAtMs)
  const keys = texts.map((id) => textKey(conversation.key, parts.name, id))
  for (const key of keys) {
    if (await isStillToCome(parts, transaction, group, key)) {
      keepAnswer(transaction, key, sender.name, 'delivered')
      continue
    }
    await putDelivery(transaction, key, sender.name, { state: 'delivered' }, 'recipient')
    // The expiry timer starts here too, because the node's acknowledgement may arrive later or never.
    await beginEnding(parts, transaction, key)
    const letter = letterKey(key, sender.name)
    if (transaction.find('outbox', letter) !== undefined) transaction.remove('outbox', letter)
  }
  await resendHeldBefore(parts, transaction, conversation.key, sender.name, keys)
}

/** Whether a message of ours is not stored here, but may still arrive as a copy from another of our devices. */
async function isStillToCome(
  { name }: MessengerParts,
  transaction: Transaction,
  group: GroupRow,
  text: string,
): Promise<boolean> {
  if (leavesOf(group, name).length < 2) return false
  return (await transaction.get('history', text)) === undefined
}

/** Handles a report that our messages are withheld or refused, or a request to resend them. */
async function takeTextState(
  parts: MessengerParts,
  transaction: Transaction,
  { group, conversation, sender }: Scene,
  content: TextStateContent,
): Promise<void> {
  const { name } = sender
  const { state, ids } = content
  if (name === parts.name) {
    if (state !== 'wanted') return
    // Another of our devices has become active, and asks for the copies that wait for it.
    await tellOwnDevice(parts, transaction, group)
    return hurryCopies(parts, transaction, 0)
  }
  if (state === 'wanted') {
    await resendWanted(parts, transaction, conversation.key, name, ids)
    return tellAgain(parts, transaction, group, sender, ids)
  }
  for (const id of ids) {
    const key = textKey(conversation.key, parts.name, id)
    if (await isStillToCome(parts, transaction, group, key)) {
      keepAnswer(transaction, key, name, state)
      continue
    }
    const isMeant = await takeNotShown(transaction, conversation.key, key, name, state)
    if (isMeant) await beginEnding(parts, transaction, key)
  }
}

async function takeAddress(
  parts: MessengerParts,
  transaction: Transaction,
  { group, sender }: Scene,
  { address, expiresAtMs }: Extract<Content, { kind: 'direct-address' }>,
): Promise<void> {
  const contact = transaction.find('contacts', sender.name)
  if (contact === undefined || sender.name === parts.name) return
  const addresses: Record<string, { address: string; untilMs: number }> = {}
  // Only the addresses of member devices are kept, so that the row does not grow.
  for (const deviceKey of leavesOf(group, sender.name)) {
    const known = contact.addresses[bytesToHex(deviceKey)]
    if (known !== undefined) addresses[bytesToHex(deviceKey)] = known
  }
  const device = bytesToHex(sender.deviceKey)
  if (address === '') delete addresses[device]
  else addresses[device] = { address, untilMs: expiresAtMs }
  transaction.put('contacts', { ...contact, addresses })
}

/** Adds the note that a member has sent about itself or about the group to the history. */
function putNoteOf(
  parts: MessengerParts,
  transaction: Transaction,
  { conversation, sender, arrivedAtMs }: Scene,
  { note, text }: GroupNoteContent | HistoryNoteContent,
): void {
  putNote(parts, transaction, {
    conversation: conversation.key,
    note,
    text,
    atMs: arrivedAtMs,
    sender: sender.name,
    names: [sender.name],
  })
}

async function takeGroupNote(
  parts: MessengerParts,
  transaction: Transaction,
  scene: Scene,
  content: GroupNoteContent,
): Promise<void> {
  const { group, conversation, sender } = scene
  if (content.note !== 'left') putNoteOf(parts, transaction, scene, content)
  // A former member may repeat this note until a commit removes it. Its text would be shown as the cause of the departure.
  else if (removedAtMs(transaction, group, sender) === undefined)
    putNoteOf(parts, transaction, scene, { ...content, text: '' })
  const changed = afterNote(parts, conversation, sender.name, content)
  transaction.put('conversations', changed)
  transaction.tell({
    kind: 'group-changed',
    conversation: conversationOf(transaction, changed, parts.name),
  })
  if (content.note !== 'left' || sender.name === parts.name) return
  // In MLS a member cannot commit its own removal, so the remaining devices take turns until one has done it.
  const gone = leavesOf(group, sender.name)
  const devices = gone.map((deviceKey) => ({ deviceKey }))
  recordRemoval(transaction, group.key, devices, scene.arrivedAtMs)
  const delayMs = othersBefore(group, '', gone) * parts.timings.turnMs
  forgetAdditionsOf(transaction, group.key, sender.name)
  putChange(parts, transaction, group.key, { want: 'remove', name: sender.name, delayMs })
}

function afterNote(
  parts: MessengerParts,
  conversation: ConversationRow,
  sender: string,
  content: GroupNoteContent,
): ConversationRow {
  switch (content.note) {
    case 'renamed':
      return { ...conversation, title: content.text }
    case 'recreated':
      return { ...conversation, successor: bytesToHex(content.groupId) }
    case 'removed':
      return conversation
    case 'left':
      // If another of our devices has left, that applies to all of them.
      return sender === parts.name ? { ...conversation, standing: 'left' } : conversation
  }
}
