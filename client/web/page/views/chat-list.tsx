/** The sidebar: the list of conversations, the search, and the button for the settings. */

import { useSignal } from '@preact/signals'
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import type { ChatListEntry } from '../account/chats.js'
import { isTransferActive } from '../account/history-transfers.js'
import { isQueryLongEnough } from '../account/search-query.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { newVersion } from '../updates.js'
import { ChatListRows } from './chat-list-rows.js'
import { chatTitleOf } from './chat-title.js'
import { ConnectionStatusLine } from './connection-status-line.js'
import type { Dialog, SearchResultPosition } from './dialogs.js'
import { FederationRecoveryNotice } from './federation-recovery-notice.js'
import { FirstSteps } from './first-steps.js'
import { Icon } from './icon.js'
import { lazyComponent } from './lazy-component.js'
import { LazyKeyNotices } from './lazy-key-notices.js'
import { OwnSuspensionBanner } from './lazy-suspension-notices.js'
import { BackupOrDiskFullBanner, DiskFullBanner } from './reminder-banner.js'
import { useLongPress } from './use-long-press.js'

const MessageSearchResults = lazyComponent(
  async () => (await import('./search-results.js')).MessageSearchResults,
)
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
    const title = chatTitleOf(chat.conversation)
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
      {query.value === '' && <FirstSteps session={session} onDialog={onDialog} />}
    </nav>
  )
}
