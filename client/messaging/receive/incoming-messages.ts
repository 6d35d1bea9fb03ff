/**
 * Dispatches decrypted MLS application messages, such as texts, receipts and notes. Each is applied in the transaction
 * that decrypted it.
 */

import { bytesToHex } from '../../../proto/basics/bytes.js'
import { handleContactProfile } from '../account/contact-profile-copies.js'
import { handleLocalDeletion } from '../account/delete-for-me.js'
import { handleDeviceLabels } from '../account/device-labels.js'
import { handleTransferMessage } from '../account/history-transfers.js'
import { mergeMarks } from '../account/marks.js'
import { type MessageContext, receiptTargetOf } from '../account/message-context.js'
import { handleUnreadList } from '../account/read-state.js'
import { handleProfile } from '../account/receive-profile.js'
import { applyOwnDeviceDecision } from '../account/requests-and-blocking.js'
import { handleConversationCleared, handleGroupDeleted } from '../actions/delete-conversation.js'
import { storeContactToken } from '../contacts/contact-tokens.js'
import {
  type Content,
  type DecisionContent,
  type DeletionContent,
  type EditContent,
  type HistoryContent,
  type LifetimeContent,
  type ProfileContent,
  type ReactionContent,
  readRefusedMessageId,
  type TextContent,
  tryDecodeContent,
} from '../content/content.js'
import type { OwnDeviceContent } from '../content/own-device-content.js'
import type { SyncContent } from '../content/sync-content.js'
import { conversationOf } from '../conversations/conversation-view.js'
import { noteIfNumberWasReused, removeUnusedNotes, reviewGaps } from '../conversations/gap-notes.js'
import { recordAnnouncedRemoval } from '../groups/announced-removals.js'
import { retryWaitingMessages } from '../groups/commits/after-commit.js'
import { releaseLeafUpdate } from '../groups/commits/leaf-updates.js'
import { overrideCrossedSetting } from '../groups/crossed-settings.js'
import { handleUnprovenLeaveNote } from '../groups/departures.js'
import { addAdmissionRuleToNote } from '../groups/join-links/admissions.js'
import { handleLinkChange } from '../groups/join-links/group-link.js'
import { handleForwardedJoinRequest } from '../groups/join-links/incoming-join-requests.js'
import { correctRemovalNote, tellRequesterOfDeparture } from '../groups/leave-notes.js'
import { newDirectConversation } from '../groups/new-direct-conversation.js'
import { checkResyncConfirmation } from '../groups/resync/stale-groups.js'
import { isSenderVerified } from '../groups/unchecked-members.js'
import { forwardLeaveNote, recordLeaveNote } from '../legacy/forwarded-leave-notes.js'
import { confirmLeafUpdates } from '../legacy/missed-leaf-updates.js'
import { sequencerGoneReason } from '../legacy/recreation-reasons.js'
import { nameSuccessorTo, takeSuccessorReceipt } from '../legacy/successor-receipts.js'
import { isWinningRival, recordSuccessorOffer } from '../legacy/successors.js'
import { recordUnnumberedContent } from '../legacy/unnumbered-contents.js'
import { announceUpdateSupport } from '../legacy/update-signals.js'
import { recordUpdateSupport } from '../legacy/update-support.js'
import {
  memberDevicesOf,
  memberNamesOf,
  saveGroupAfterMessage,
} from '../membership/group-states.js'
import { dropRequestedRenewal } from '../membership/pending-changes.js'
import { hasLeftWithoutCommit, mayBeLost } from '../membership/removed-senders.js'
import { senderRightsOf } from '../membership/sender-rights.js'
import {
  announcesMessageUpdates,
  isEarlyClient,
  supportsMessageStates,
} from '../mls/leaf-capabilities.js'
import type { ReceiveResult } from '../mls/messages.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { attendedMs } from '../runtime/timings.js'
import { scheduleRefusedReceipt, withholdMessage } from '../send/receipts.js'
import { copyRequest } from '../send/request-copies.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { GroupRow } from '../store/rows/group-rows.js'
import type { Transaction } from '../store/transactions.js'
import { probeAfterSignOfLoss, scheduleRequest } from '../streams/gap-requests.js'
import { recordArrival, recordHead } from '../streams/gaps.js'
import { targetOf } from '../streams/journal.js'
import { hasRejoinedSince, recordReportedEpoch, updateReaders } from '../streams/readers.js'
import { hasJustReturned, streamsRowOf } from '../streams/streams.js'
import { recordHeard } from '../streams/unheard-devices.js'
import { handleReport, informLaterDevices } from '../sync/reports.js'
import { recordMemberActive } from './active-members.js'
import type { Verdict } from './authority.js'
import { checkSenderMaySendContent, checkSenderOfUnreadable } from './authority.js'
import { handleDeletion, handleReaction } from './incoming-message-updates.js'
import { handleGroupNote, putMemberNote } from './incoming-notes.js'
import { handleReceipt, handleTextState } from './incoming-receipts.js'
import { handleSetting, isSettingChange } from './incoming-settings.js'
import { awaitsTrustedKey, handleGapAnswer, handleGapRequest, wasShown } from './incoming-sync.js'
import { handleText } from './incoming-texts.js'
import { dropIfSenderSuspended } from './suspended-senders.js'
import type { OpenedMessage } from './waiting-messages.js'

type Application = Extract<ReceiveResult, { kind: 'application' }>

/**
 * Decodes an application message, checks its sender's authority, and passes it to the handler for its kind.
 * @throws LookupNeeded
 */
export async function handleApplicationMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  row: GroupRow,
  received: Application,
  incoming: OpenedMessage,
): Promise<void> {
  const { sender } = received
  const { arrivedAtMs } = incoming
  const group = saveGroupAfterMessage(deps, transaction, received.group, row)
  const key = group.conversation
  updateReaders(deps, transaction, group, received.group)
  if (received.epoch === group.epoch) dropRequestedRenewal(transaction, group.key, sender)
  const isByEarlierVersion = isEarlyClient(received.group, sender.leafIndex)
  const audience = memberNamesOf({ members: received.audience })
  const senderRights = senderRightsOf(transaction, group, sender.name, {
    epoch: received.epoch,
    arrivedAtMs,
  })
  const context = {
    group,
    sender,
    senderRights,
    epoch: received.epoch,
    arrivedAtMs,
    isByEarlierVersion,
    audience,
  }
  const content = tryDecodeContent(received.content)
  const isLeaveNote =
    typeof content !== 'string' && content.kind === 'group-note' && content.note === 'left'
  const isFirstLeaveNote = isLeaveNote && !hasLeftWithoutCommit(transaction, group, sender.name)
  const outcome = await checkAndApplyContent(deps, transaction, received, context, content)
  if (typeof content === 'string') return
  if (isLeaveNote) recordLeaveNote(transaction, incoming.message)
  if (isFirstLeaveNote && hasLeftWithoutCommit(transaction, group, sender.name)) {
    await forwardLeaveNote(deps, transaction, group, received, incoming)
    await reviewGaps(deps, transaction, key)
  }
  if (
    isLeaveNote &&
    outcome !== 'accepted' &&
    !hasRejoinedSince(transaction, group, sender, received.epoch)
  ) {
    handleUnprovenLeaveNote(transaction, group, sender, arrivedAtMs)
    if (outcome === 'refused') await correctRemovalNote(transaction, context)
  }
  if (outcome === 'accepted' && received.epoch < group.epoch && isSettingChange(content))
    informLaterDevices(deps, transaction, group, received.epoch)
  // A setting may have reached other members before its sender's removal, and then counts for all.
  if (outcome !== 'accepted' && isSettingChange(content))
    probeAfterSignOfLoss(deps, transaction, key)
  if (
    isSettingChange(content) &&
    checkSenderOfUnreadable(deps, transaction, context) === 'accepted'
  )
    await overrideCrossedSetting(deps, transaction, context, received.epoch, content)
  const { position, report } = content
  if (!position && outcome === 'accepted' && wasShown(deps, transaction, key, sender, content))
    recordUnnumberedContent(deps, transaction, context, content)
  if (!(position || report || content.kind === 'gap-answer')) return
  if (outcome === 'accepted' && ['text', 'gap-request'].includes(content.kind))
    await nameSuccessorTo(deps, transaction, group.key, [sender])
  if (outcome === 'ignored' || checkSenderOfUnreadable(deps, transaction, context) !== 'accepted') {
    // The device may have come and gone while we were away. Those who were there can vouch for what it has written.
    const hasWaited = deps.timeMs() - arrivedAtMs > deps.timings.catchUpMs
    for (const name of position && hasWaited ? [deps.name, sender.name] : [])
      scheduleRequest(deps, transaction, key, name, { isProbe: true })
    // A removed sender must not cause notes, but its last message may be the only sign of what we have missed while away.
    if (outcome !== 'after-removal' || !hasJustReturned(deps, streamsRowOf(transaction, key)))
      return
  }
  // The number stays missing, so that it is requested once the key is accepted.
  if (
    position &&
    outcome === 'accepted' &&
    content.kind === 'deletion' &&
    awaitsTrustedKey(transaction, sender, content)
  ) {
    recordHead(deps, transaction, key, sender, position, false)
  } else if (position) {
    const { number, tag, previousTag } = position
    const isShown = outcome === 'accepted' && wasShown(deps, transaction, key, sender, content)
    // With a journal row, this device can answer for the number of a setting while its author is away.
    const isOwnSetting =
      outcome === 'accepted' && sender.name === deps.name && isSettingChange(content)
    const range = { first: number, last: number, tag }
    if (isShown) await noteIfNumberWasReused(deps, transaction, key, context, position)
    recordHead(deps, transaction, key, sender, position, true)
    recordArrival(deps, transaction, key, sender, {
      range,
      previousTag,
      content: isShown || isOwnSetting ? content : undefined,
      isWithheld: !isShown && targetOf(sender.name, content) !== undefined,
      atMs: arrivedAtMs,
    })
  }
  if (position && outcome === 'refused' && mayBeLost(transaction, sender))
    scheduleRequest(deps, transaction, key, sender.name, { isProbe: true })
  if (report && outcome === 'accepted') {
    await handleReport(deps, transaction, group, sender, report, {
      isAnswer: content.kind === 'gap-answer',
      arrivedAtMs,
    })
    recordReportedEpoch(transaction, key, sender, received.epoch)
  }
  if (outcome === 'accepted' && (position || report)) {
    const witnessSinceMs = content.kind === 'gap-answer' ? content.completeSinceMs : undefined
    const notes = recordHeard(deps, transaction, key, context, witnessSinceMs)
    await removeUnusedNotes(deps, transaction, key, notes)
  }
  await reviewGaps(deps, transaction, key)
}

/**
 * Applies a content if its sender may send it.
 * @param content A string is the reason why the content cannot be decoded.
 * @returns `ignored` if the sender is suspended or its device is unknown, and otherwise the verdict on the content.
 */
async function checkAndApplyContent(
  deps: MessengerDeps,
  transaction: Transaction,
  received: Application,
  context: Omit<MessageContext, 'conversation'>,
  content: Content | string,
): Promise<Verdict | 'ignored'> {
  const { sender } = context
  const verdict =
    typeof content === 'string'
      ? checkSenderOfUnreadable(deps, transaction, context)
      : checkSenderMaySendContent(deps, transaction, { ...context, content })
  const group =
    verdict === 'accepted' ? recordMemberActive(deps, transaction, context) : context.group
  const from = { conversation: group.conversation, sender: sender.name }
  if (dropIfSenderSuspended(deps, transaction, from, content)) return 'ignored'
  const warnUnreadable = (sentence: string) => {
    const { conversation } = group
    transaction.emitAfterCommit({ kind: 'warning', code: 'unreadable', sentence, conversation })
  }
  if (!isSenderVerified(deps, transaction, group, sender)) {
    warnUnreadable(`A message from '${sender.name}' is hidden: it was sent from an unknown device.`)
    return 'ignored'
  }
  if (verdict === 'refused') return verdict
  if (typeof content === 'string') {
    refuseUnreadableMessage(deps, transaction, group, received)
    warnUnreadable(
      `'${sender.name}' sent something that this version of Rookery cannot show: ${content}`,
    )
    return 'refused'
  }
  const conversation = transaction.find('conversations', group.conversation)
  if (verdict === 'accepted')
    await applyContent(deps, transaction, received, { ...context, group }, content)
  else if (conversation !== undefined && content.kind === 'text')
    await handleText(deps, transaction, { ...context, conversation, isAfterRemoval: true }, content)
  return verdict
}

async function applyContent(
  deps: MessengerDeps,
  transaction: Transaction,
  received: Application,
  context: Omit<MessageContext, 'conversation'>,
  content: Content,
): Promise<void> {
  const { group, sender, arrivedAtMs } = context
  const conversation = transaction.find('conversations', group.conversation)
  if (content.kind === 'gap-request') {
    handleGapRequest(deps, transaction, context, content)
    return tellRequesterOfDeparture(deps, transaction, group, sender)
  }
  if (content.kind === 'unread-list')
    return handleUnreadList(deps, transaction, content.conversation ?? group.conversation, content)
  if (content.kind === 'gap-answer') {
    return handleGapAnswer(deps, transaction, context, content, async (bytes, overrides) => {
      const inner = {
        ...context,
        ...overrides,
        group: transaction.find('groups', group.key) ?? group,
      }
      const message = { ...received, content: bytes }
      return (
        (await checkAndApplyContent(deps, transaction, message, inner, tryDecodeContent(bytes))) ===
        'accepted'
      )
    })
  }
  detectUpdateSupport(transaction, received, content)
  const { contactWord } = content.kind === 'text' ? content : {}
  if (contactWord) storeContactToken(deps, transaction, sender.name, contactWord)
  const answersRejoinRequests = supportsMessageStates(received.group, sender.leafIndex)
  if (content.kind === 'decision') {
    // An invitation may wait for this decision. Welcomes wait under no group.
    if (content.decision === 'unblocked' && transaction.find('contacts', content.name)?.isBlocked)
      retryWaitingMessages(transaction, '')
    const handle =
      content.decision === 'cleared' ? handleConversationCleared : applyOwnDeviceDecision
    return handle(deps, transaction, group.conversation, content)
  }
  if (content.kind === 'history') {
    return handleTransferMessage(deps, transaction, group, sender.deviceKey, content)
  }
  if (content.kind === 'local-deletion') {
    return content.clearedUntilMs
      ? handleGroupDeleted(
          deps,
          transaction,
          content.conversation,
          Math.min(content.clearedUntilMs, Math.floor(arrivedAtMs)),
        )
      : handleLocalDeletion(deps, transaction, content)
  }
  if (content.kind === 'device-labels') return handleDeviceLabels(deps, transaction, group, content)
  if (content.kind === 'marks') return mergeMarks(deps, transaction, content)
  if (content.kind === 'contact-profile')
    return handleContactProfile(deps, transaction, group, content)
  const { epoch } = received
  // Commits can overtake a note. One from an earlier membership must neither end the present one nor use its rights.
  const isMembershipNote = content.kind === 'group-note' && content.note !== 'renamed'
  if (isMembershipNote && hasRejoinedSince(transaction, group, sender, epoch)) return
  checkResyncConfirmation(deps, transaction, group, {
    sender,
    content,
    epoch,
    answersRejoinRequests,
    arrivedAtMs,
  })
  if (content.kind === 'receipt')
    await takeSuccessorReceipt(deps, transaction, group, {
      sender: sender.name,
      ids: content.ids,
      arrivedAtMs,
    })
  if (sender.name !== deps.name) {
    releaseLeafUpdate(deps, transaction, group.key)
    confirmLeafUpdates(transaction, group.key, epoch)
  }
  if (content.kind === 'profile') return handleProfile(deps, transaction, group, sender, content)
  if (content.kind === 'group-note' && content.note === 'removed') {
    const announcement = { name: content.name, by: sender.name, epoch, atMs: arrivedAtMs }
    return recordAnnouncedRemoval(deps, transaction, group.key, announcement)
  }
  if (content.kind === 'group-note' && content.note === 'recreated') {
    const offer = { key: bytesToHex(content.groupId), by: sender.name }
    const isAutomatic = content.text === sequencerGoneReason
    // The Welcome of a blocked member waits for this note, which must admit only the group that the others choose.
    if (transaction.find('contacts', sender.name)?.isBlocked) {
      if (
        conversation?.successor &&
        !(isAutomatic && isWinningRival(transaction, group.conversation, offer))
      )
        return
      retryWaitingMessages(transaction, '')
    }
    if (isAutomatic) return recordSuccessorOffer(transaction, group.conversation, offer)
  }
  if (conversation !== undefined) {
    await dispatchContent(deps, transaction, { ...context, conversation }, content)
  } else if (content.kind === 'text' || content.kind === 'edit') {
    await handleInDeletedConversation(deps, transaction, context, content)
  } else if (isMessageUpdate(content) && sender.name !== deps.name) {
    withholdMessage(deps, transaction, receiptTargetOf(group.conversation, context, content.id))
  }
  const isOwnCopy = sender.name === deps.name && content.kind === 'text'
  const current = transaction.find('groups', group.key)
  if (isOwnCopy && current && !announcesMessageUpdates(received.group, group.ownLeaf))
    await announceUpdateSupport(deps, transaction, current, sender, content.id)
}

function isMessageUpdate(
  content: Content,
): content is ReactionContent | DeletionContent | LifetimeContent {
  return ['reaction', 'deletion', 'lifetime'].includes(content.kind)
}

/** Records that the sender's client supports message updates, if its leaf or this message shows that. */
function detectUpdateSupport(
  transaction: Transaction,
  { group, sender }: Application,
  content: Content,
): void {
  const isSignalled = content.kind === 'receipt' && content.knowsReactions
  if (isSignalled || announcesMessageUpdates(group, sender.leafIndex))
    recordUpdateSupport(transaction, sender)
}

/**
 * Answers a message that cannot be shown with `refused`. A blocked sender is told only that the message is withheld.
 */
function refuseUnreadableMessage(
  deps: MessengerDeps,
  transaction: Transaction,
  { conversation }: GroupRow,
  { sender, group, content }: Application,
): void {
  const id = readRefusedMessageId(content)
  if (id === undefined || sender.name === deps.name) return
  const isUrgent = isEarlyClient(group, sender.leafIndex)
  const receiptTarget = { conversation, sender: sender.name, id, isUrgent }
  const isBlocked = transaction.find('contacts', sender.name)?.isBlocked
  if (isBlocked && conversation.startsWith('@')) withholdMessage(deps, transaction, receiptTarget)
  else scheduleRefusedReceipt(deps, transaction, receiptTarget)
}

/**
 * Handles a message in a conversation that the user has deleted. In a direct conversation it starts a new message
 * request. In a group, which we are leaving, it is withheld.
 */
async function handleInDeletedConversation(
  deps: MessengerDeps,
  transaction: Transaction,
  context: Omit<MessageContext, 'conversation'>,
  content: TextContent | EditContent,
): Promise<void> {
  const { group, sender } = context
  const { conversation: key, creator } = group
  const isOwn = sender.name === deps.name
  if (!key.startsWith('@')) {
    if (!isOwn) withholdMessage(deps, transaction, receiptTargetOf(key, context, content.id))
    return
  }
  const conversation: ConversationRow = {
    ...newDirectConversation(deps, transaction, key.slice(1)),
    creator,
    standing: 'request',
  }
  if (isOwn) transaction.put('conversations', conversation)
  await handleText(deps, transaction, { ...context, conversation }, content)
  const now = transaction.find('conversations', key)
  if (now === undefined) return
  transaction.emitAfterCommit({
    kind: 'group-changed',
    conversation: conversationOf(transaction, now, deps.name),
  })
}

async function dispatchContent(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  content: Exclude<
    Content,
    DecisionContent | HistoryContent | ProfileContent | OwnDeviceContent | SyncContent
  >,
): Promise<void> {
  switch (content.kind) {
    case 'text':
      return handleText(deps, transaction, context, content)
    case 'receipt':
      return handleReceipt(deps, transaction, context, content.ids)
    case 'direct-address':
      return handleDirectAddress(deps, transaction, context, content)
    case 'group-note':
      return content.note === 'renamed'
        ? handleSetting(deps, transaction, context, content)
        : handleGroupNote(deps, transaction, context, content)
    case 'history-note':
      return putMemberNote(deps, transaction, context, content)
    case 'text-state':
      return handleTextState(deps, transaction, context, content)
    case 'reaction':
      return handleReaction(deps, transaction, context, content)
    case 'edit':
      return handleText(deps, transaction, context, content)
    case 'deletion':
      return handleDeletion(deps, transaction, context, content)
    case 'lifetime':
    case 'group-picture':
      return handleSetting(deps, transaction, context, content)
    case 'group-link':
      return handleLinkChange(deps, transaction, context, content)
    case 'knock':
      return content.admitted === undefined
        ? handleForwardedJoinRequest(deps, transaction, context, content)
        : addAdmissionRuleToNote(transaction, context, content.name, content.admitted)
  }
}

async function handleDirectAddress(
  deps: MessengerDeps,
  transaction: Transaction,
  context: MessageContext,
  { address, expiresAtMs }: Extract<Content, { kind: 'direct-address' }>,
): Promise<void> {
  const { group, sender, arrivedAtMs } = context
  const isOwn = sender.name === deps.name
  // Another of our devices announces its address when it is in use, which is also a request for the waiting copies.
  if (isOwn) await handleTextState(deps, transaction, context, copyRequest)
  const contact = transaction.find('contacts', sender.name)
  if (contact === undefined) return
  const addresses: Record<string, { address: string; untilMs: number }> = {}
  // Only the addresses of member devices are kept, so that the row does not grow.
  for (const deviceKey of memberDevicesOf(group, sender.name)) {
    const known = contact.addresses[bytesToHex(deviceKey)]
    if (known !== undefined) addresses[bytesToHex(deviceKey)] = known
  }
  const device = bytesToHex(sender.deviceKey)
  if (address === '') delete addresses[device]
  else addresses[device] = { address, untilMs: isOwn ? arrivedAtMs + attendedMs : expiresAtMs }
  transaction.put('contacts', { ...contact, addresses })
}
