/** The sidebar: the list of conversations, the search, and the button for the settings. */
import { useSignal } from '@preact/signals'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import {
  isAllowedTo,
  type Message,
  type RookeryEvent,
  shownAtMs,
  titleOf,
} from '../../../library/browser.js'
import type { Chat } from '../account/chats.js'
import { isUnderWay } from '../account/old-messages.js'
import { folded, isSearchable, resultsAfter } from '../account/search.js'
import { words } from '../i18n/words.js'
import { hrefOf } from '../links.js'
import type { Session } from '../page.js'
import { newVersion } from '../updates.js'
import { Avatar, PersonAvatar, PersonName } from './avatar.js'
import type { Dialog, FoundPlace } from './dialogs.js'
import { DroppedBanner } from './dropped-banner.js'
import { Icon } from './icon.js'
import { later } from './later.js'
import { ReachLine } from './reach-line.js'
import { ReminderBanner } from './reminder-banner.js'
import { saidText } from './said-text.js'
import { noteText, shortTimeText } from './titles.js'
import { useLongPress } from './use-long-press.js'

const BringingBanner = later(async () => (await import('./bring-messages.js')).BringingBanner)

interface ChatListProps {
  readonly session: Session
  /** The key of the open conversation. */
  readonly opened: string | undefined
  readonly onDialog: (dialog: Dialog) => void
  readonly onFound: (place: FoundPlace) => void
}

export function ChatList({ session, opened, onDialog, onFound }: ChatListProps) {
  const { chats: said, settings } = words.value
  const { account, chats, oldMessages } = session
  const typed = useSignal('')
  const isStranger = ({ conversation }: Chat) => conversation.standing === 'request'
  const all = chats.ordered.value
  const strangers = all.filter(isStranger)
  const isPinned = ({ conversation }: Chat) => conversation.isPinned ?? false
  const isArchived = ({ conversation }: Chat) => conversation.isArchived
  const archived = all.filter((chat) => isArchived(chat) && !isStranger(chat))
  const known = all.filter((chat) => !isStranger(chat) && !isArchived(chat))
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
    const title = titleOf(chat.conversation)
    const spot = row.getBoundingClientRect()
    return () => onDialog({ kind: 'chat-menu', conversation, title, spot })
  })
  return (
    <nav class="list" aria-label={said.title} ref={list}>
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
          {said.begin}
        </button>
      </header>
      <ReachLine account={account} />
      {newVersion.value !== undefined && (
        <p class="banner">
          {settings.version}
          <button type="button" class="link" onClick={() => newVersion.value?.()}>
            {settings.reload}
          </button>
        </p>
      )}
      {account.isDropped.value ? (
        <DroppedBanner account={account} />
      ) : (
        <ReminderBanner session={session} onDialog={onDialog} />
      )}
      {oldMessages.transfers.value.some(isUnderWay) && <BringingBanner session={session} />}
      <input
        type="search"
        class="search"
        autocomplete="off"
        placeholder={said.search}
        aria-label={said.search}
        value={typed.value}
        onInput={(event) => {
          typed.value = event.currentTarget.value
        }}
      />
      {isSearchable(typed.value) ? (
        <SearchResults session={session} typed={typed.value} opened={opened} onFound={onFound} />
      ) : isInArchive.value && !isArchiveEmpty ? (
        <div class="chats">
          <button
            type="button"
            class="folder"
            onClick={() => {
              isInArchive.value = false
            }}
          >
            <Icon name="back" /> {said.archived}
          </button>
          <Rows session={session} rows={archived} opened={opened} />
        </div>
      ) : (
        <div class="chats">
          {strangers.length > 0 && (
            <section>
              <h2>{said.requests}</h2>
              <Rows session={session} rows={strangers} opened={opened} />
            </section>
          )}
          {strangers.length > 0 && known.length > 0 && <h2>{said.title}</h2>}
          <Rows session={session} rows={sorted} opened={opened} />
          {!isArchiveEmpty && (
            <button
              type="button"
              class="folder"
              onClick={() => {
                isInArchive.value = true
              }}
            >
              <Icon name="archive" /> {said.archived} ({archived.length})
            </button>
          )}
          {chats.isRead.value && all.length === 0 && <p class="hint">{said.none}</p>}
        </div>
      )}
    </nav>
  )
}

/** The number of draft characters to render, which is more than fits on a line. */
const lineLength = 200

interface RowsProps extends Pick<ChatListProps, 'session' | 'opened'> {
  readonly rows: readonly Chat[]
}

function Rows({ session, rows, opened }: RowsProps) {
  return (
    <ul>
      {rows.map((chat) => (
        <li key={chat.conversation.key}>
          <Row session={session} chat={chat} isOpen={chat.conversation.key === opened} />
        </li>
      ))}
    </ul>
  )
}

function Row({
  session,
  chat,
  isOpen,
}: {
  readonly session: Session
  readonly chat: Chat
  readonly isOpen: boolean
}) {
  const { conversation, last, unread } = chat
  const { key } = conversation
  const { drafts } = session
  const said = words.value.chats
  const title = titleOf(conversation)
  const isGroup = conversation.kind === 'group'
  const { isMuted, isPinned } = conversation
  const mayApprove = isAllowedTo(conversation, session.account.name.value ?? '', 'invite')
  const knocking = mayApprove ? conversation.knocks?.[0] : undefined
  // The open chat's draft is already visible in the composer.
  const draft = isOpen ? '' : drafts.of(key).text.value.trim()
  return (
    <a href={hrefOf(key)} id={`chat-${key}`} class="row" aria-current={isOpen ? 'page' : undefined}>
      {isGroup ? <Avatar name={title} isGroup /> : <PersonAvatar session={session} name={title} />}
      <span class="title">{isGroup ? title : <PersonName session={session} name={title} />}</span>
      {last !== undefined && <time>{shortTimeText(shownAtMs(last))}</time>}
      {draft === '' ? (
        <span class="last">
          {knocking === undefined
            ? last !== undefined && lineOf(session, chat, last)
            : said.knocks(knocking.name)}
        </span>
      ) : (
        <span class="last">
          <strong>{said.draft}</strong> {draft.slice(0, lineLength)}
        </span>
      )}
      <span class="signs">
        {isMuted && <Sign name="muted" text={said.muted} />}
        {isPinned && <Sign name="pin" text={said.pinned} />}
        {unread > 0 && (
          <span class={isMuted ? 'unread muted' : 'unread'}>
            <span aria-hidden="true">{unread > 99 ? '99+' : unread}</span>
            <span class="spoken">{said.unread(unread)}</span>
          </span>
        )}
      </span>
    </a>
  )
}

function Sign({ name, text }: { readonly name: 'muted' | 'pin'; readonly text: string }) {
  return (
    <span title={text}>
      <Icon name={name} />
      <span class="spoken">{text}</span>
    </span>
  )
}

function lineOf({ account, chats }: Session, { conversation }: Chat, message: Message): string {
  const own = account.name.value ?? ''
  if (chats.contacts.value.get(conversation.key.slice(1))?.isBlocked) {
    return words.value.blocked.mark
  }
  if (message.kind === 'note') return noteText(message, own)
  if (message.direction === 'out') return `${words.value.chats.you}: ${saidText(message)}`
  const said = saidText(message)
  return conversation.kind === 'group' ? `${message.sender}: ${said}` : said
}

const foundMax = 100
const searchAfterMs = 250

interface SearchResultsProps extends Omit<ChatListProps, 'onDialog'> {
  readonly typed: string
}

function SearchResults({ session, typed, opened, onFound }: SearchResultsProps) {
  const said = words.value.search
  const found = useSignal<readonly Message[]>([])
  const isRunning = useSignal(true)
  useEffect(() => {
    const ending = new AbortController()
    isRunning.value = true
    // A running search reports messages as it read them, so what happened since is applied to each report.
    const heard: RookeryEvent[] = []
    const stopHearing = session.account.onEvent((event) => {
      if (isRunning.peek()) heard.push(event)
      found.value = resultsAfter(found.peek(), event, typed)
    })
    const timer = setTimeout(async () => {
      const { signal } = ending
      const show = (texts: readonly Message[]) => {
        if (signal.aborted) return
        found.value = heard.reduce((results, event) => resultsAfter(results, event, typed), texts)
      }
      show(await session.search.find(typed, { countMax: foundMax, signal, onFound: show }))
      if (!signal.aborted) isRunning.value = false
    }, searchAfterMs)
    return () => {
      stopHearing()
      clearTimeout(timer)
      ending.abort()
    }
  }, [session, typed, found, isRunning])
  const { byName } = session.profiles
  const named = session.chats.ordered.value.filter(({ conversation }) => {
    const called = byName.value.get(conversation.key.slice(1))?.displayName ?? ''
    const names = folded(`${titleOf(conversation)}\n${called}`)
    return names.includes(folded(typed.trim()))
  })
  // No event reports a dismissed message request.
  const results = found.value.filter((one) => session.chats.byKey.value.has(one.conversation))
  const count = results.length
  const summary = count === 0 ? said.none : said.title(count)
  return (
    <div class="chats">
      <Rows session={session} rows={named} opened={opened} />
      <p class="hint" role="status">
        {isRunning.value ? said.running : summary}
        {!isRunning.value && count === foundMax && ` ${said.more}`}
      </p>
      <ul>
        {results.map((message) => (
          <li key={message.key}>
            <button type="button" class="row found" onClick={() => onFound(message)}>
              <span class="title">{conversationTitle(session, message)}</span>
              <time>{shortTimeText(shownAtMs(message))}</time>
              <span class="last">
                {message.sender}: {saidText(message)}
              </span>
            </button>
          </li>
        ))}
      </ul>
    </div>
  )
}

function conversationTitle({ chats }: Session, { conversation }: Message): string {
  const chat = chats.byKey.value.get(conversation)
  return chat === undefined ? conversation.slice(1) : titleOf(chat.conversation)
}
