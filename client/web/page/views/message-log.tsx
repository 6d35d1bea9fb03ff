/** The scrolling list of a conversation's messages, with day separators and buttons for earlier and newest messages. */
import type { Signal } from '@preact/signals'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import {
  type Conversation as Facts,
  isAdminOf,
  type Message,
  shownAtMs,
} from '../../../library/browser.js'
import type { OpenChat } from '../account/open-chat.js'
import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { isSameDay } from '../today.js'
import { Icon } from './icon.js'
import { later } from './later.js'
import { MessageRow } from './message-row.js'
import { dayText } from './titles.js'
import { unsavedIn } from './unsaved-messages.js'
import { UnsentFileRows } from './unsent-file-rows.js'
import { useDrawnRows } from './use-drawn-rows.js'
import { useLogView } from './use-log-view.js'
import { useLongPress } from './use-long-press.js'
import { useMessageActions } from './use-message-actions.js'
import type { Writing } from './writing.js'

const MessageMenu = later(async () => (await import('./message-menu.js')).MessageMenu)

/** Consecutive messages from one sender within this time are grouped. */
const togetherMs = 300_000
/** Earlier messages are loaded when fewer than this many screen heights remain above the viewport. */
const aheadScreens = 2

interface MessageLogProps {
  readonly session: Session
  readonly open: OpenChat
  readonly at: number | undefined
  readonly facts: Facts | undefined
  readonly title: string
  readonly writing: Writing
  /** Whether the user can write in this conversation. */
  readonly isWritable: boolean
  /** Whether the user has accepted this conversation, and so can react to messages. */
  readonly isAccepted: boolean
}

export function MessageLog(props: MessageLogProps) {
  const { session, open, at, facts, title, writing, isWritable, isAccepted } = props
  const { talk } = words.value
  const { account, chats, edits, profiles } = session
  const ownName = account.name.value ?? ''
  const log = useRef<HTMLDivElement>(null)
  const rows = useDrawnRows(log, open)
  const saved = rows.drawn
  const hasMoreBelow = open.hasNewer.value || rows.isCut
  const unsaved = hasMoreBelow ? [] : unsavedIn(session, open.key, saved)
  const messages = [...saved, ...unsaved.map(({ message }) => message)]
  const view = useLogView(log, {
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
  useReading(session, saved)
  const isReadingOlder = useRef(false)
  const readOlder = async () => {
    if (isReadingOlder.current) return
    isReadingOlder.current = true
    await open.older()
    isReadingOlder.current = false
  }
  const onScroll = () => {
    view.onScroll()
    rows.onScroll()
    const { scrollTop = 0, clientHeight = 0 } = log.current ?? {}
    // Loads earlier messages before the user reaches the top, so that scrolling does not stall.
    if (open.hasOlder.value && scrollTop < aheadScreens * clientHeight) void readOlder()
  }
  const byId = new Map(messages.map((message) => [message.id, message]))
  const answeredBy = ({ replyTo }: Message) =>
    replyTo === undefined ? undefined : byId.get(replyTo)
  const { actions, menu, problem } = useMessageActions(session, writing, log, unsaved, answeredBy)
  const isChangeable = (message: Message) => isAccepted && saved.includes(message)
  useLongPress(log, (pressed) => {
    const row = pressed.closest('.message')
    const message = messages.find(({ key }) => row?.id === `message-${key}`)
    // A long press on a link opens the browser's own menu.
    if (row === null || message === undefined || pressed.closest('.text a')) return undefined
    return () => actions.current.show(message, row, 'all')
  })
  const shown = messages.find(({ key, kind }) => key === menu.value?.key && kind === 'text')
  // The jump button has a text label only if newer messages exist. Otherwise it is small, to leave space for reading.
  const isNamed = open.hasNewer.value || view.news > 0
  return (
    <>
      <div
        ref={log}
        class="log"
        role="log"
        aria-label={talk.log(title)}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: what scrolls must be reached by the keyboard
        tabIndex={0}
        onScroll={onScroll}
      >
        {open.hasOlder.value ? (
          <button type="button" class="link earlier" onClick={readOlder}>
            {talk.earlier}
          </button>
        ) : (
          open.isRead.value && <p class="note">{beginning(facts, account.name.value, title)}</p>
        )}
        <ol>
          {/* The list is flat: nested arrays match by index, so loading earlier messages would recreate all rows. */}
          {messages.flatMap((message, i) => {
            const former = messages[i - 1]
            const isNewDay =
              former === undefined || !isSameDay(shownAtMs(former), shownAtMs(message))
            return [
              isNewDay && (
                <li key={`day ${message.key}`} class="day">
                  {dayText(shownAtMs(message))}
                </li>
              ),
              <MessageRow
                key={message.key}
                message={message}
                ownName={ownName}
                called={profiles.byName.value.get(message.sender)?.displayName}
                answered={answeredBy(message)}
                isNext={!isNewDay && isTogether(former, message)}
                isLast={!hasMoreBelow && i === messages.length - 1}
                isGroup={!open.key.startsWith('@')}
                isFound={message.place === at}
                edit={edits.of(message.key)}
                isSaved={i < saved.length}
                isWritable={isWritable}
                isChangeable={isAccepted && i < saved.length}
                actions={actions}
              />,
            ]
          })}
        </ol>
        {!hasMoreBelow && (
          <UnsentFileRows session={session} conversation={open.key} saved={saved} />
        )}
        {(hasMoreBelow || view.isAway) && (
          <button
            type="button"
            class={isNamed ? 'newest' : 'newest small'}
            aria-label={isNamed ? undefined : talk.newest}
            title={isNamed ? undefined : talk.newest}
            onClick={async () => {
              if (open.hasNewer.value) await open.newest()
              rows.toEnd()
              view.toEnd()
            }}
          >
            {isNamed && (view.news > 0 ? talk.news(view.news) : talk.newest)}
            <span aria-hidden="true"> ↓</span>
          </button>
        )}
        <span class="spoken">{chats.isRead.value ? '' : words.value.opening}</span>
      </div>
      <ActionProblem problem={problem} />
      {menu.value !== undefined && shown !== undefined && (
        <MessageMenu
          key={shown.key}
          message={shown}
          ownName={ownName}
          spot={menu.value.spot}
          isShort={menu.value.isShort}
          isWritable={isWritable}
          isChangeable={isChangeable(shown)}
          isAdmin={isAdminOf(facts, ownName)}
          actions={actions.current}
          onClose={() => {
            menu.value = undefined
          }}
        />
      )}
    </>
  )
}

/** Shows why a reaction or deletion failed, until the user dismisses it. */
function ActionProblem({ problem }: { readonly problem: Signal<string | undefined> }) {
  if (problem.value === undefined) return null
  return (
    <div class="notice" role="alert">
      <p>{problem.value}</p>
      <button
        type="button"
        class="icon"
        aria-label={words.value.close}
        onClick={() => {
          problem.value = undefined
        }}
      >
        <Icon name="close" />
      </button>
    </div>
  )
}

function beginning(facts: Facts | undefined, ownName: string | undefined, title: string): string {
  const { talk } = words.value
  if (facts?.kind !== 'group') return talk.begun(title)
  return facts.creator === ownName ? '' : talk.begunGroup
}

function isTogether(former: Message | undefined, message: Message): boolean {
  return (
    former?.kind === 'text' &&
    former.sender === message.sender &&
    shownAtMs(message) - shownAtMs(former) < togetherMs
  )
}

/** Marks the rendered messages as read while the page is visible. */
function useReading({ chats }: Session, messages: readonly Message[]): void {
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
