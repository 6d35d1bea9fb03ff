/** The rows of the chat list. */

import { truncateEnd } from '../../../../proto/basics/truncate.js'
import { isAllowedTo, type Message, shownAtMs } from '../../../library/browser.js'
import type { ChatListEntry } from '../account/chats.js'
import { attentionTranslations } from '../i18n/attention-translations.js'
import { translations } from '../i18n/translations.js'
import { conversationHrefOf } from '../links.js'
import type { AccountSession } from '../page.js'
import { textDirectionOf } from '../text-direction.js'
import { ChatAvatar, PersonName } from './avatar.js'
import { chatTitleOf } from './chat-title.js'
import { shortTimeText, systemMessageText } from './format-text.js'
import { Icon } from './icon.js'
import { messagePreviewText } from './message-summary.js'

/** The number of draft characters to render, which is more than fits on a line. */
const previewLength = 200

interface RowsProps {
  readonly session: AccountSession
  readonly opened: string | undefined
  readonly rows: readonly ChatListEntry[]
}

export function ChatListRows({ session, rows, opened }: RowsProps) {
  return (
    <ul>
      {rows.map((chat) => (
        <li key={chat.conversation.key}>
          <ChatListRow session={session} chat={chat} isOpen={chat.conversation.key === opened} />
        </li>
      ))}
    </ul>
  )
}

function ChatListRow({
  session,
  chat,
  isOpen,
}: {
  readonly session: AccountSession
  readonly chat: ChatListEntry
  readonly isOpen: boolean
}) {
  const { conversation, last, unread } = chat
  const { key } = conversation
  const { drafts } = session
  const text = translations.value.chats
  const title = chatTitleOf(conversation)
  const isGroup = conversation.kind === 'group'
  const { isMuted, isPinned } = conversation
  const mayApprove = isAllowedTo(conversation, session.account.name.value ?? '', 'invite')
  const joinRequest = mayApprove ? conversation.knocks?.[0] : undefined
  // The open chat's draft is already visible in the composer.
  const draft = isOpen ? '' : drafts.of(key).text.value.trim()
  return (
    <a
      href={conversationHrefOf(key)}
      id={`chat-${key}`}
      class="row"
      aria-current={isOpen ? 'page' : undefined}
    >
      <ChatAvatar session={session} conversation={key} />
      <span class="title">{isGroup ? title : <PersonName session={session} name={title} />}</span>
      {last !== undefined && <time>{shortTimeText(shownAtMs(last))}</time>}
      {draft === '' ? (
        <span class="last" dir={textDirectionOf(last?.kind === 'text' ? last.text : '')}>
          {joinRequest === undefined
            ? last !== undefined && lastMessagePreviewText(session, chat, last)
            : text.knocks(joinRequest.name)}
        </span>
      ) : (
        <span class="last">
          <strong>{text.draft}</strong> {truncateEnd(draft, previewLength)}
        </span>
      )}
      <span class="signs">
        {isMuted && <MutedOrPinnedIcon name="muted" text={text.muted} />}
        {isPinned && <MutedOrPinnedIcon name="pin" text={text.pinned} />}
        {session.chats.hasUnreadMention(key) && (
          <span class="mentioned" title={attentionTranslations.value.mentioned}>
            <span aria-hidden="true">@</span>
            <span class="spoken">{attentionTranslations.value.mentioned}</span>
          </span>
        )}
        {unread > 0 && (
          <span class={isMuted ? 'unread muted' : 'unread'}>
            <span aria-hidden="true">{unread > 99 ? '99+' : unread}</span>
            <span class="spoken">{text.unread(unread)}</span>
          </span>
        )}
      </span>
    </a>
  )
}

function MutedOrPinnedIcon({
  name,
  text,
}: {
  readonly name: 'muted' | 'pin'
  readonly text: string
}) {
  return (
    <span title={text}>
      <Icon name={name} />
      <span class="spoken">{text}</span>
    </span>
  )
}

function lastMessagePreviewText(
  { account, chats }: AccountSession,
  { conversation }: ChatListEntry,
  message: Message,
): string {
  const own = account.name.value ?? ''
  if (chats.contacts.value.get(conversation.key.slice(1))?.isBlocked) {
    return translations.value.blocked.mark
  }
  if (message.kind === 'note') return systemMessageText(message, own)
  if (message.direction === 'out')
    return `${translations.value.chats.you}: ${messagePreviewText(message)}`
  const text = messagePreviewText(message)
  return conversation.kind === 'group' ? `${message.sender}: ${text}` : text
}
