/** The scrolling list of a conversation's messages, with day separators and buttons for earlier and newest messages. */
import { type Signal, useSignal } from '@preact/signals'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import {
  type Conversation as Facts,
  isAdminOf,
  type Message,
  shownAtMs,
} from '../../../library/browser.js'
import type { OpenChat } from '../account/open-chat.js'
import { type LogEntry, logEntriesOf, messageOfEntry } from '../albums.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { isSameDay } from '../today.js'
import type { ComposerState } from './composer-state.js'
import type { Dialog } from './dialogs.js'
import { formatDateWithWeekday } from './format-text.js'
import { Icon } from './icon.js'
import { lazyComponent } from './lazy-component.js'
import { MessageRow } from './message-row.js'
import { isUnsavedFile, unsavedMessagesIn } from './unsaved-messages.js'
import { useLogScroll } from './use-log-scroll.js'
import { useLongPress } from './use-long-press.js'
import { useMessageActions } from './use-message-actions.js'
import { useRenderedRows } from './use-rendered-rows.js'

const MessageMenu = lazyComponent(async () => (await import('./message-menu.js')).MessageMenu)
const SelectionBar = lazyComponent(async () => (await import('./selection-bar.js')).SelectionBar)
const ForwardDialog = lazyComponent(async () => (await import('./forward-dialog.js')).ForwardDialog)

/** Consecutive messages from one sender within this time are grouped. */
const groupingWindowMs = 300_000
/** Earlier messages are loaded when fewer than this many screen heights remain above the viewport. */
const preloadScreens = 2

/** One array serves every render, because a new one would render all rows again. */
const noMembers: readonly string[] = []

interface MessageLogProps {
  readonly session: AccountSession
  readonly open: OpenChat
  readonly at: number | undefined
  readonly facts: Facts | undefined
  readonly title: string
  readonly writing: ComposerState
  /** Whether the user can write in this conversation. */
  readonly isWritable: boolean
  /** Whether the user has accepted this conversation, and so can react to messages. */
  readonly isAccepted: boolean
  readonly onDialog: (dialog: Dialog) => void
}

export function MessageLog(props: MessageLogProps) {
  const { session, open, at, facts, title, writing, isWritable, isAccepted } = props
  const { talk } = translations.value
  const { account, chats, edits, profiles } = session
  const ownName = account.name.value ?? ''
  const log = useRef<HTMLDivElement>(null)
  const rows = useRenderedRows(log, open)
  const saved = rows.drawn
  const hasMoreBelow = open.hasNewer.value || rows.isCut
  const unsaved = hasMoreBelow ? [] : unsavedMessagesIn(session, open.key, saved)
  const messages = [...saved, ...unsaved.map(({ message }) => message)]
  const view = useLogScroll(log, {
    newest: rows.isCut ? open.messages.value.at(-1) : messages.at(-1),
    saved,
    written: writing.written.value,
    isAtEnd: at === undefined,
    isCut: rows.isCut,
  })
  // After the user sends a message, the newest rows are rendered so that it is visible.
  useLayoutEffect(rows.toEnd, [writing.written.value])
  useEffect(() => {
    if (at === undefined || !open.isRead.value) return
    const found = open.messages.peek().find(({ place }) => place === at)
    document.getElementById(`message-${found?.key}`)?.scrollIntoView({ block: 'center' })
  }, [at, open, open.isRead.value])
  useMarkAsRead(session, saved)
  const isLoadingOlder = useRef(false)
  const loadOlder = async () => {
    if (isLoadingOlder.current) return
    isLoadingOlder.current = true
    await open.loadOlderMessages()
    isLoadingOlder.current = false
  }
  const onScroll = () => {
    view.onScroll()
    rows.onScroll()
    const { scrollTop = 0, clientHeight = 0 } = log.current ?? {}
    // Loads earlier messages before the user reaches the top, so that scrolling does not stall.
    if (open.hasOlder.value && scrollTop < preloadScreens * clientHeight) void loadOlder()
  }
  const byId = new Map(messages.map((message) => [message.id, message]))
  const replyTargetOf = ({ replyTo }: Message) =>
    replyTo === undefined ? undefined : byId.get(replyTo)
  const entries = logEntriesOf(messages)
  /** Returns the entries that contain the given messages. A selection may include rows that are not rendered. */
  const entriesWith = (keys: readonly string[]) =>
    (rows.isCut ? logEntriesOf(open.messages.value) : entries).filter((entry) =>
      entry.messages.some(({ key }) => keys.includes(key)),
    )
  const { actions, menu, selected, forwarded, problem } = useMessageActions(
    session,
    writing,
    log,
    unsaved,
    replyTargetOf,
    (shown) => entriesWith(shown.map(({ key }) => key)).flatMap((entry) => entry.messages),
  )
  const confirmation = useSignal<string | undefined>(undefined)
  const selectedKeys = selected.value && new Set(selected.value)
  const members = open.key.startsWith('@') ? undefined : (facts?.members ?? noMembers)
  const isSaved = (entry: LogEntry) =>
    !unsaved.some(({ message }) => entry.messages.includes(message))
  const downloadsPictures =
    isAccepted && facts !== undefined && session.traffic.downloadsPicturesIn(facts)
  useLongPress(log, (pressed) => {
    const row = pressed.closest('.message')
    const message = messages.find(({ key }) => row?.id === `message-${key}`)
    // A long press on a link opens the browser's own menu.
    if (row === null || message === undefined || pressed.closest('.text a, .pick')) return undefined
    return () => actions.current.show(message, row, 'all')
  })
  const [menuEntry] = menu.value ? entriesWith([menu.value.key]) : []
  const menuMessage = menuEntry && messageOfEntry(menuEntry)
  // The jump button has a text label only if newer messages exist. Otherwise it is small, to leave space for reading.
  const hasJumpLabel = open.hasNewer.value || view.news > 0
  return (
    <>
      <div
        ref={log}
        class={selectedKeys ? 'log selecting' : 'log'}
        role="log"
        aria-busy={!open.isRead.value}
        aria-label={talk.log(title)}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
        tabIndex={0}
        onScroll={onScroll}
      >
        {open.hasOlder.value ? (
          <button type="button" class="link earlier" onClick={loadOlder}>
            {talk.earlier}
          </button>
        ) : (
          open.isRead.value && <p class="note">{conversationStartText(facts, title)}</p>
        )}
        <ol>
          {/* The list is flat: nested arrays match by index, so loading earlier messages would recreate all rows. */}
          {entries.flatMap((entry, i) => {
            const message = messageOfEntry(entry)
            const { messages: parts, count } = entry
            const previous = entries[i - 1]?.messages.at(-1)
            const isNewDay =
              previous === undefined || !isSameDay(shownAtMs(previous), shownAtMs(message))
            return [
              isNewDay && (
                <li key={`day ${message.key}`} class="day">
                  {formatDateWithWeekday(shownAtMs(message))}
                </li>
              ),
              <MessageRow
                key={message.key}
                message={message}
                parts={count !== undefined || parts.length > 1 ? parts : undefined}
                downloadsPictures={downloadsPictures}
                ownName={ownName}
                called={profiles.byName.value.get(message.sender)?.displayName}
                answered={replyTargetOf(message)}
                isContinuation={!isNewDay && isSameMessageGroup(previous, message)}
                isLast={!hasMoreBelow && i === entries.length - 1}
                members={members}
                isSelected={
                  isSaved(entry)
                    ? selectedKeys && parts.some(({ key }) => selectedKeys.has(key))
                    : undefined
                }
                isFound={parts.some(({ place }) => place === at)}
                edit={edits.pendingEditOf(message.key)}
                isSaved={isSaved(entry)}
                isWritable={isWritable && !isUnsavedFile(message)}
                isChangeable={isAccepted && isSaved(entry)}
                actions={actions}
              />,
            ]
          })}
        </ol>
        {(hasMoreBelow || view.isAway) && (
          <button
            type="button"
            class={hasJumpLabel ? 'newest' : 'newest small'}
            aria-label={hasJumpLabel ? undefined : talk.newest}
            title={hasJumpLabel ? undefined : talk.newest}
            onClick={async () => {
              if (open.hasNewer.value) await open.jumpToNewestPage()
              rows.toEnd()
              view.toEnd()
            }}
          >
            {hasJumpLabel && (view.news > 0 ? talk.news(view.news) : talk.newest)}
            <span aria-hidden="true"> ↓</span>
          </button>
        )}
        <span class="spoken">{chats.isRead.value ? '' : translations.value.opening}</span>
      </div>
      <DismissibleNotice text={problem} role="alert" />
      <DismissibleNotice text={confirmation} role="status" />
      {selectedKeys && (
        <SelectionBar
          messages={entriesWith([...selectedKeys]).map(messageOfEntry)}
          ownName={ownName}
          isChangeable={isAccepted}
          isAdmin={isAdminOf(facts, ownName)}
          actions={actions.current}
        />
      )}
      {forwarded.value && (
        <ForwardDialog
          session={session}
          messages={forwarded.value}
          onDone={(text) => {
            confirmation.value = text
            forwarded.value = undefined
            actions.current.stopSelecting()
          }}
          onClose={() => {
            forwarded.value = undefined
          }}
        />
      )}
      {menu.value !== undefined && menuEntry && menuMessage?.kind === 'text' && (
        <MessageMenu
          key={menu.value.key}
          session={session}
          message={menuMessage}
          ownName={ownName}
          spot={menu.value.spot}
          isReactionsOnly={menu.value.isReactionsOnly}
          isWritable={isWritable && !isUnsavedFile(menuMessage)}
          isChangeable={isAccepted && isSaved(menuEntry)}
          isSaved={isSaved(menuEntry)}
          isAdmin={isAdminOf(facts, ownName)}
          actions={actions.current}
          onDialog={props.onDialog}
          onClose={() => {
            menu.value = undefined
          }}
        />
      )}
    </>
  )
}

interface DismissibleNoticeProps {
  readonly text: Signal<string | undefined>
  readonly role: 'alert' | 'status'
}

/** Shows the outcome of an action on messages, until the user dismisses it. */
function DismissibleNotice({ text, role }: DismissibleNoticeProps) {
  if (text.value === undefined) return null
  return (
    <div class="notice outcome" role={role}>
      <p>{text.value}</p>
      <button
        type="button"
        class="icon"
        aria-label={translations.value.close}
        onClick={() => {
          text.value = undefined
        }}
      >
        <Icon name="close" />
      </button>
    </div>
  )
}

function conversationStartText(facts: Facts | undefined, title: string): string {
  const { talk } = translations.value
  if (facts?.kind !== 'group') return talk.begun(title)
  return facts.isJoinedLate ? talk.begunGroup : ''
}

function isSameMessageGroup(previous: Message | undefined, message: Message): boolean {
  return (
    previous?.kind === 'text' &&
    previous.sender === message.sender &&
    shownAtMs(message) - shownAtMs(previous) < groupingWindowMs
  )
}

/** Marks the rendered messages as read while the page is visible. */
function useMarkAsRead({ chats }: AccountSession, messages: readonly Message[]): void {
  const marked = useRef(new Set<string>())
  useEffect(() => {
    const mark = () => {
      if (document.visibilityState !== 'visible') return
      const unmarked = messages.filter(({ key }) => !marked.current.has(key))
      for (const { key } of unmarked) marked.current.add(key)
      chats.markRead(unmarked).catch(() => {
        for (const { key } of unmarked) marked.current.delete(key)
      })
    }
    mark()
    document.addEventListener('visibilitychange', mark)
    return () => document.removeEventListener('visibilitychange', mark)
  }, [chats, messages])
}
