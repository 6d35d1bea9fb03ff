/** The main screen: the chat list, the open conversation, and any dialog. */
import { useSignal } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import { translations } from '../i18n/translations.js'
import { conversationHrefOf } from '../links.js'
import type { AccountSession, PageController } from '../page.js'
import { navigateToConversation, route } from '../route.js'
import { ChatList } from './chat-list.js'
import { ConversationView } from './conversation.js'
import type { Dialog, SearchResultPosition } from './dialogs.js'
import { lazyComponent } from './lazy-component.js'
import { useNotifications } from './use-notifications.js'
import { useVisibleHeight } from './use-visible-height.js'

const NewNameWelcomePanel = lazyComponent(
  async () => (await import('./welcome.js')).NewNameWelcomePanel,
)

const ChatDialogs = lazyComponent(async () => (await import('./chat-dialogs.js')).ActiveChatDialog)

export function ChatScreen({
  page,
  session,
}: {
  readonly page: PageController
  readonly session: AccountSession
}) {
  const dialog = useSignal<Dialog | undefined>(
    // Setting a passphrase reopens the account, so the settings open again to show the result.
    page.lockOutcome.peek() && { kind: 'settings', section: 'security' },
  )
  const found = useSignal<SearchResultPosition | undefined>(undefined)
  const { conversation, groupLink } = route.value
  const current = conversation && session.chats.currentKeyOf(conversation)
  useEffect(() => {
    if (current !== conversation) location.replace(conversationHrefOf(current))
  }, [conversation, current])
  useEffect(() => {
    if (groupLink !== undefined) dialog.value = { kind: 'join', link: groupLink }
  }, [groupLink])
  const { unread } = session.chats
  useEffect(() => {
    document.title = unread.value === 0 ? 'Rookery' : `(${unread.value}) Rookery`
  }, [unread.value])
  useNotifications(session)
  useVisibleHeight()
  const close = () => {
    dialog.value = undefined
    // Removes the group link from the URL, so that the same link can be opened again.
    if (route.peek().groupLink !== undefined) navigateToConversation(undefined)
    page.lockOutcome.value = undefined
  }
  const show = (wanted: Dialog) => {
    dialog.value = wanted
  }
  const open = (key: string) => {
    close()
    navigateToConversation(key)
  }
  const hasNoChats = session.chats.isRead.value && session.chats.byKey.value.size === 0
  const state = conversation === undefined ? hasNoChats && 'fresh' : 'talking'
  const at = found.value?.conversation === conversation ? found.value?.place : undefined
  return (
    <div class={['chat', state].filter(Boolean).join(' ')}>
      <ChatList
        session={session}
        opened={conversation}
        onDialog={show}
        onFound={(result) => {
          found.value = { ...result, conversation: session.chats.currentKeyOf(result.conversation) }
          navigateToConversation(found.value.conversation)
        }}
      />
      {conversation === undefined ? (
        <main class="nothing">
          {hasNoChats ? (
            <NewNameWelcomePanel session={session} />
          ) : (
            <p>{translations.value.chats.pick}</p>
          )}
        </main>
      ) : (
        <ConversationView
          // The key includes the position, so that jumping to a search result creates a new view of the conversation.
          key={`${conversation} ${at ?? ''}`}
          session={session}
          conversation={conversation}
          at={at}
          onDialog={show}
        />
      )}
      {dialog.value !== undefined && (
        <ChatDialogs
          page={page}
          session={session}
          dialog={dialog.value}
          onDialog={show}
          onClose={close}
          onOpen={open}
        />
      )}
    </div>
  )
}
