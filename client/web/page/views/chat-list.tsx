/** The sidebar: the list of conversations, the search, and the button for the settings. */

import { useSignal } from '@preact/signals'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import { truncateEnd } from '../../../../proto/basics/truncate.js'
import {
  displayTitleOf,
  isAllowedTo,
  type Message,
  type RookeryEvent,
  shownAtMs,
} from '../../../library/browser.js'
import type { ChatListEntry } from '../account/chats.js'
import { isTransferActive } from '../account/history-transfers.js'
import {
  applyEventToResults,
  foldForSearch,
  isQueryLongEnough,
} from '../account/search-matching.js'
import { translations } from '../i18n/translations.js'
import { searchDelayMs, searchResultsMax } from '../limits.js'
import { conversationHrefOf } from '../links.js'
import type { AccountSession } from '../page.js'
import { newVersion } from '../updates.js'
import { Avatar, PersonAvatar, PersonName } from './avatar.js'
import { ConnectionStatusLine } from './connection-status-line.js'
import type { Dialog, SearchResultPosition } from './dialogs.js'
import { FederationRecoveryNotice } from './federation-recovery-notice.js'
import { shortTimeText, systemMessageText } from './format-text.js'
import { Icon } from './icon.js'
import { lazyComponent } from './lazy-component.js'
import { LazyKeyNotices } from './lazy-key-notices.js'
import { OwnSuspensionBanner } from './lazy-suspension-notices.js'
import { messagePreviewText } from './message-summary.js'
import { BackupOrDiskFullBanner, DiskFullBanner } from './reminder-banner.js'
import { useLongPress } from './use-long-press.js'

const DeviceRemovedBanner = lazyComponent(
  async () => (await import('./device-removed-banner.js')).DeviceRemovedBanner,
)
const HistoryTransferBanner = lazyComponent(
  async () => (await import('./history-transfer.js')).HistoryTransferBanner,
)

interface ChatListProps {
  readonly session: AccountSession
  /** The key of the open conversation. */
  readonly opened: string | undefined
  readonly onDialog: (dialog: Dialog) => void
  readonly onFound: (place: SearchResultPosition) => void
}

export function ChatList({ session, opened, onDialog, onFound }: ChatListProps) {
  const { chats: text, settings } = translations.value
  const { account, chats, transfers: oldMessages } = session
  const suspension = account.suspension.value
  const query = useSignal('')
  const isRequest = ({ conversation }: ChatListEntry) => conversation.standing === 'request'
  const all = chats.ordered.value
  const requests = all.filter(isRequest)
  const isPinned = ({ conversation }: ChatListEntry) => conversation.isPinned ?? false
  const isArchived = ({ conversation }: ChatListEntry) => conversation.isArchived
  const archived = all.filter((chat) => isArchived(chat) && !isRequest(chat))
  const known = all.filter((chat) => !isRequest(chat) && !isArchived(chat))
  const isInArchive = useSignal(false)
  const isArchiveEmpty = archived.length === 0
  useEffect(() => {
    // Leaves the empty archive, so that archiving the next chat does not switch the view back to it.
    if (isArchiveEmpty) isInArchive.value = false
  }, [isArchiveEmpty, isInArchive])
  const list = useRef<HTMLElement>(null)
  const wasInArchive = useRef(false)
  // The pressed button has disappeared, so focus moves to the button that switches back.
  useLayoutEffect(() => {
    if (wasInArchive.current === isInArchive.value) return
    wasInArchive.current = isInArchive.value
    list.current?.querySelector<HTMLElement>('.folder')?.focus()
  }, [isInArchive.value])
  const sorted = [...known.filter(isPinned), ...known.filter((chat) => !isPinned(chat))]
  useLongPress(list, (pressed) => {
    const row = pressed.closest('a.row')
    const chat = all.find(({ conversation }) => row?.id === `chat-${conversation.key}`)
    if (row === null || chat === undefined) return undefined
    const { key: conversation } = chat.conversation
    const title = displayTitleOf(chat.conversation)
    const anchor = row.getBoundingClientRect()
    return () => onDialog({ kind: 'chat-menu', conversation, title, spot: anchor })
  })
  return (
    <nav class="list" aria-label={text.title} ref={list}>
      <header>
        <h1>{account.name.value}</h1>
        <button
          type="button"
          class="icon"
          aria-label={settings.title}
          title={settings.title}
          onClick={() => onDialog({ kind: 'settings' })}
        >
          <Icon name="settings" />
        </button>
        <button type="button" class="primary" onClick={() => onDialog({ kind: 'start' })}>
          {text.begin}
        </button>
      </header>
      <ConnectionStatusLine account={account} />
      <LazyKeyNotices account={account} onDialog={onDialog} />
      <FederationRecoveryNotice session={session} />
      {suspension && <OwnSuspensionBanner account={account} suspension={suspension} />}
      {account.needsOtherHomeNodes.value && <p class="banner">{translations.value.homes.advice}</p>}
      {newVersion.value !== undefined && (
        <p class="banner">
          {settings.version}
          <button type="button" class="link" onClick={() => newVersion.value?.()}>
            {settings.reload}
          </button>
        </p>
      )}
      {account.isDeviceRemoved.value ? (
        <DeviceRemovedBanner account={account} />
      ) : suspension ? (
        // Together with a reminder, the suspension's banner would leave no room for the chats.
        <DiskFullBanner onDialog={onDialog} />
      ) : (
        <BackupOrDiskFullBanner session={session} onDialog={onDialog} />
      )}
      {oldMessages.transfers.value.some(isTransferActive) && (
        <HistoryTransferBanner session={session} />
      )}
      <input
        type="search"
        class="search"
        autocomplete="off"
        placeholder={text.search}
        aria-label={text.search}
        value={query.value}
        onInput={(event) => {
          query.value = event.currentTarget.value
        }}
      />
      {isQueryLongEnough(query.value) ? (
        <MessageSearchResults
          session={session}
          typed={query.value}
          opened={opened}
          onFound={onFound}
        />
      ) : isInArchive.value && !isArchiveEmpty ? (
        <div class="chats">
          <button
            type="button"
            class="folder"
            onClick={() => {
              isInArchive.value = false
            }}
          >
            <Icon name="back" /> {text.archived}
          </button>
          <ChatListRows session={session} rows={archived} opened={opened} />
        </div>
      ) : (
        <div class="chats">
          {requests.length > 0 && (
            <section>
              <h2>{text.requests}</h2>
              <ChatListRows session={session} rows={requests} opened={opened} />
            </section>
          )}
          {requests.length > 0 && known.length > 0 && <h2>{text.title}</h2>}
          <ChatListRows session={session} rows={sorted} opened={opened} />
          {!isArchiveEmpty && (
            <button
              type="button"
              class="folder"
              onClick={() => {
                isInArchive.value = true
              }}
            >
              <Icon name="archive" /> {text.archived} ({archived.length})
            </button>
          )}
          {chats.isRead.value && all.length === 0 && <p class="hint">{text.none}</p>}
        </div>
      )}
    </nav>
  )
}

/** The number of draft characters to render, which is more than fits on a line. */
const previewLength = 200

interface RowsProps extends Pick<ChatListProps, 'session' | 'opened'> {
  readonly rows: readonly ChatListEntry[]
}

function ChatListRows({ session, rows, opened }: RowsProps) {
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
  const title = displayTitleOf(conversation)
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
      {isGroup ? <Avatar name={title} isGroup /> : <PersonAvatar session={session} name={title} />}
      <span class="title">{isGroup ? title : <PersonName session={session} name={title} />}</span>
      {last !== undefined && <time>{shortTimeText(shownAtMs(last))}</time>}
      {draft === '' ? (
        <span class="last">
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

interface SearchResultsProps extends Omit<ChatListProps, 'onDialog'> {
  readonly typed: string
}

function MessageSearchResults({ session, typed: query, opened, onFound }: SearchResultsProps) {
  const text = translations.value.search
  const found = useSignal<readonly Message[]>([])
  const isRunning = useSignal(true)
  useEffect(() => {
    const controller = new AbortController()
    isRunning.value = true
    // A running search reports messages as it read them, so what happened since is applied to each report.
    const eventsSinceStart: RookeryEvent[] = []
    const unsubscribe = session.account.onEvent((event) => {
      if (isRunning.peek()) eventsSinceStart.push(event)
      found.value = applyEventToResults(found.peek(), event, query)
    })
    const timer = setTimeout(async () => {
      const { signal } = controller
      const show = (texts: readonly Message[]) => {
        if (signal.aborted) return
        found.value = eventsSinceStart.reduce(
          (results, event) => applyEventToResults(results, event, query),
          texts,
        )
      }
      show(await session.search.find(query, { countMax: searchResultsMax, signal, onFound: show }))
      if (!signal.aborted) isRunning.value = false
    }, searchDelayMs)
    return () => {
      unsubscribe()
      clearTimeout(timer)
      controller.abort()
    }
  }, [session, query, found, isRunning])
  const { byName } = session.profiles
  const named = session.chats.ordered.value.filter(({ conversation }) => {
    const displayName = byName.value.get(conversation.key.slice(1))?.displayName ?? ''
    const names = foldForSearch(`${displayTitleOf(conversation)}\n${displayName}`)
    return names.includes(foldForSearch(query.trim()))
  })
  // No event reports a dismissed message request.
  const results = found.value.filter((one) => session.chats.byKey.value.has(one.conversation))
  const count = results.length
  const summary = count === 0 ? text.none : text.title(count)
  return (
    <div class="chats">
      <ChatListRows session={session} rows={named} opened={opened} />
      <p class="hint" role="status">
        {isRunning.value ? text.running : summary}
        {!isRunning.value && count === searchResultsMax && ` ${text.more}`}
      </p>
      <ul>
        {results.map((message) => (
          <li key={message.key}>
            <button type="button" class="row found" onClick={() => onFound(message)}>
              <span class="title">{conversationTitle(session, message)}</span>
              <time>{shortTimeText(shownAtMs(message))}</time>
              <span class="last">
                {message.sender}: {messagePreviewText(message, { namesPictures: true })}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}

function conversationTitle({ chats }: AccountSession, { conversation }: Message): string {
  const chat = chats.byKey.value.get(conversation)
  return chat === undefined ? conversation.slice(1) : displayTitleOf(chat.conversation)
}
