/** The chats and messages that match the search field of the chat list. */

import { useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import { type Message, type RookeryEvent, shownAtMs } from '../../../library/browser.js'
import { MessageSearch } from '../account/message-search.js'
import { applyEventToResults, foldForSearch } from '../account/search-matching.js'
import { chatToolTranslations } from '../i18n/chat-tool-translations.js'
import { searchDelayMs, searchResultsMax } from '../limits.js'
import type { AccountSession } from '../page.js'
import { ChatListRows } from './chat-list-rows.js'
import { chatTitleOf } from './chat-title.js'
import type { SearchResultPosition } from './dialogs.js'
import { shortTimeText } from './format-text.js'
import { messagePreviewText } from './message-summary.js'

interface SearchResultsProps {
  readonly session: AccountSession
  readonly opened: string | undefined
  readonly onFound: (place: SearchResultPosition) => void
  readonly typed: string
}

export function MessageSearchResults({
  session,
  typed: query,
  opened,
  onFound,
}: SearchResultsProps) {
  const text = chatToolTranslations.value.search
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
      session.search ??= new MessageSearch(session.account)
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
    const names = foldForSearch(`${chatTitleOf(conversation)}\n${displayName}`)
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
  return chat === undefined ? conversation.slice(1) : chatTitleOf(chat.conversation)
}
