/** Converts messages to the items that the chat screen shows, and puts them in order with the notices. */

import { isAdminOf, shownAtMs } from '../library/helpers.js'
import { isMentionOf } from '../rpc/answers/message-data.js'
import type { ResultOf } from '../rpc/server/methods.js'
import { availableCommandsHint } from './message-commands.js'
import type { ChatItem } from './terminal/chat-port.js'
import {
  formatMessageBody,
  formatReactions,
  voteHintIfPollLink,
} from './text/format-message-parts.js'
import { formatStatusRemarks, formatSystemMessage } from './text/format-messages.js'

type Message = ResultOf<'message'>

/** The user, and the conversation that the chat shows. */
interface Reader {
  readonly name: string
  readonly conversation: ResultOf<'groups.list'>['groups'][number] | undefined
}

/**
 * Converts a message to an item for the screen.
 * @param progress The progress of its file transfer, or undefined if none is running.
 */
export function messageToChatItem(
  message: Message,
  progress: string | undefined,
  { name, conversation }: Reader,
): ChatItem {
  const { key, kind, direction, sender, note, state, isDoubtful, upload, reactions } = message
  const body = kind === 'note' ? formatSystemMessage(message) : formatMessageBody(message)
  const transferText = progress && `file: ${progress}`
  const remarks = [
    transferText,
    formatStatusRemarks(transferText === undefined ? message : { ...message, upload: undefined }),
    formatReactions(reactions),
    voteHintIfPollLink(message),
  ]
  const shownState = remarks.filter(Boolean).join('  ')
  const hasFailed = state === 'failed' || state === 'expired' || upload?.state === 'failed'
  const typed = {
    from: formatMessageBody({ ...message, text: '' }).length + (message.file === undefined ? 0 : 1),
    // The field `isMention` is not used here, because an older version that has the home open omits it.
    user: isMentionOf(message, name) ? name : undefined,
    members: conversation?.kind === 'group' ? conversation.members : [],
  }
  const isAdmin = isAdminOf(conversation, name)
  return {
    key,
    kind,
    sender,
    text: body,
    isOwn: direction === 'out',
    atMs: shownAtMs({ place: message.place, arrivedAtMs: Date.parse(message.arrivedAt) }),
    ...(shownState !== '' && { state: shownState }),
    ...(kind === 'text' && { typed, actions: availableCommandsHint(message, { isAdmin }) }),
    ...(message.isForwarded && { isForwarded: true }),
    isAlarming:
      isDoubtful ||
      message.isAfterRemoval === true ||
      message.isEditMissing === true ||
      hasFailed ||
      note === 'key-changed' ||
      note === 'messages-lost',
  }
}

/** Messages keep their order regardless of their timestamps, and each notice follows the items that preceded it. */
export function interleaveNotices(
  messages: readonly ChatItem[],
  notices: readonly ChatItem[],
): readonly ChatItem[] {
  let lastMs = 0
  const ordered = messages.map((item) => {
    lastMs = Math.max(lastMs, item.atMs)
    return { item, orderMs: lastMs }
  })
  return [...ordered, ...notices.map((item) => ({ item, orderMs: item.atMs }))]
    .sort((a, b) => a.orderMs - b.orderMs)
    .map(({ item }) => item)
}
