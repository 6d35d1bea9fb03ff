/** Pins, mutes and archives conversations, on all devices of the user. */

import {
  type Mark,
  type MarkName,
  type MarksContent,
  markNames,
} from '../content/own-device-content.js'
import { putConversationAndEmit } from '../conversations/conversation-view.js'
import { requireConversation } from '../conversations/hidden-conversations.js'
import { messageTimeMs } from '../conversations/message-times.js'
import { archiveModes, marksOf, winningMarks, withMarks } from '../conversations/stored-marks.js'
import type { ConversationMarks } from '../events.js'
import type { MessengerDeps } from '../runtime/messenger-deps.js'
import { marksContentOf } from '../send/send-marks.js'
import { sendToOwnDevices } from '../send/sync-own-devices.js'
import type { ConversationRow } from '../store/rows/conversation-rows.js'
import type { Transaction } from '../store/transactions.js'
import { streamsRowOf } from '../streams/streams.js'

/**
 * Archives or unarchives a conversation.
 * @param archived Undefined to move the conversation back to the main list.
 * @throws ClientError `unknown-name`
 */
export function setArchived(
  deps: MessengerDeps,
  key: string,
  archived: ConversationRow['archived'],
): Promise<void> {
  return changeMarks(deps, key, { archived: archiveModes.indexOf(archived) })
}

/**
 * Mutes or pins a conversation, or undoes that.
 * @throws ClientError `unknown-name`
 */
export function setConversationMarks(
  deps: MessengerDeps,
  key: string,
  { isMuted, isPinned }: ConversationMarks,
): Promise<void> {
  return changeMarks(deps, key, {
    ...(isMuted !== undefined && { muted: Number(isMuted) }),
    ...(isPinned !== undefined && { pinned: Number(isPinned) }),
  })
}

function changeMarks(
  deps: MessengerDeps,
  key: string,
  values: Partial<Record<MarkName, number>>,
): Promise<void> {
  return deps.transactions.step(async (transaction) => {
    const before = requireConversation(transaction, key)
    const changes: Partial<Record<MarkName, Mark>> = {}
    for (const name of markNames) {
      // The change must be dated after the one that it replaces, even if the clocks disagree.
      const setAtMs = Math.max(Math.floor(deps.timeMs()), marksOf(before)[name].setAtMs + 1)
      const value = values[name]
      if (value !== undefined) changes[name] = { value, setAtMs }
    }
    const after = withMarks(before, changes)
    const content = await marksContentOf(deps, transaction, after)
    const archivedUntil = { atMs: content.archivedUntilMs, isFromOtherDevice: false }
    const marksSentTo = await sendToOwnDevices(deps, transaction, content)
    putConversationAndEmit(deps, transaction, {
      ...after,
      ...(changes.archived && { archivedUntil }),
      marksSentTo,
    })
  })
}

/**
 * Merges the marks from another of our devices. Marks of an unknown conversation are dropped, because they are sent
 * again in that conversation.
 */
export async function mergeMarks(
  deps: MessengerDeps,
  transaction: Transaction,
  content: Omit<MarksContent, 'kind'>,
): Promise<void> {
  const before = transaction.find('conversations', content.conversation)
  if (before === undefined) return
  const changes = winningMarks(before, content, deps.timeMs())
  if (Object.keys(changes).length === 0) return
  let after = withMarks(before, changes)
  // A mute affects the archiving, so two changes that have crossed can have different results on the two devices.
  let mustReply =
    changes.muted !== undefined && marksOf(before).archived.setAtMs > content.archived.setAtMs
  if (changes.archived) {
    const atMs = Math.min(content.archivedUntilMs, deps.timeMs())
    after = { ...after, archivedUntil: { atMs, isFromOtherDevice: true } }
    const last = await transaction.readNewestHistory(after.key)
    // A later message takes the conversation out of the archive on the other device too.
    const later = last.filter(
      (row) => row.kind === 'text' && !row.isBrought && messageTimeMs(row) > atMs,
    )
    // Our own message may have disappeared since.
    const { lastSentAtMs = 0 } = streamsRowOf(transaction, after.key)
    if (
      (later.length > 0 || lastSentAtMs > Math.max(atMs, changes.archived.setAtMs)) &&
      after.archived === 'until-text'
    ) {
      after = withMarks(after, { archived: { ...changes.archived, value: 0 } })
      mustReply = true
    }
  }
  if (mustReply)
    await sendToOwnDevices(deps, transaction, await marksContentOf(deps, transaction, after))
  if (after.isDeleted) transaction.put('conversations', after)
  else putConversationAndEmit(deps, transaction, after)
}
