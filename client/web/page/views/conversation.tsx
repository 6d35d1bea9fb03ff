/** The open conversation: its header, its messages and the composer. */

import { useEffect, useMemo } from 'preact/hooks'
import { isAllowedTo } from '../../../library/browser.js'
import { OpenChat } from '../account/open-chat.js'
import { notesTranslations } from '../i18n/notes-translations.js'
import { translations } from '../i18n/translations.js'
import { conversationHrefOf } from '../links.js'
import type { AccountSession } from '../page.js'
import { ChatAvatar } from './avatar.js'
import { ChatPictureViewer, FileDropAndVoiceRecorder } from './chat-files.js'
import { chatTitleOf } from './chat-title.js'
import { Composer } from './composer.js'
import { ComposerState } from './composer-state.js'
import { ConnectionStatusLine } from './connection-status-line.js'
import { ConversationNotice } from './conversation-notice.js'
import type { Dialog } from './dialogs.js'
import { FirstSteps } from './first-steps.js'
import { formatDuration } from './format-text.js'
import { Icon } from './icon.js'
import { lazyComponent } from './lazy-component.js'
import { LazyKeyNotices } from './lazy-key-notices.js'
import { ContactSuspensionNotice, OwnSuspensionNotice } from './lazy-suspension-notices.js'
import { MessageLog } from './message-log.js'
import { DiskFullBanner } from './reminder-banner.js'

const JoinRequests = lazyComponent(async () => (await import('./join-requests.js')).JoinRequests)

/** More notices would leave no room for the messages on a phone. */
const suspensionNoticesMax = 2

interface ConversationProps {
  readonly session: AccountSession
  readonly conversation: string
  /** The position of the search result to show first, if any. */
  readonly at: number | undefined
  readonly onDialog: (dialog: Dialog) => void
}

export function ConversationView({ session, conversation, at, onDialog }: ConversationProps) {
  const { account, chats, profiles } = session
  const labels = translations.value.chats
  const open = useMemo(() => new OpenChat(account, conversation, at), [account, conversation, at])
  useEffect(() => () => open.close(), [open])
  const writing = useMemo(() => new ComposerState(session, open), [session, open])
  const chat = chats.byKey.value.get(conversation)
  const info = chat?.conversation
  const title = info === undefined ? conversation.replace(/^@/, '') : chatTitleOf(info)
  const isGroup = !conversation.startsWith('@')
  const detailsDialog: Dialog = isGroup
    ? { kind: 'group', conversation }
    : { kind: 'person', name: conversation.slice(1) }
  const displayName = isGroup ? undefined : profiles.byName.value.get(title)?.displayName
  const isBlocked = !isGroup && chats.contacts.value.get(conversation.slice(1))?.isBlocked
  const ownSuspension = account.suspension.value
  const suspended = (isGroup ? (info?.members ?? []) : [conversation.slice(1)]).flatMap((name) => {
    const suspension = chats.contacts.value.get(name)?.suspension
    return suspension === undefined ? [] : { name, suspension }
  })
  const isSuspended = ownSuspension !== undefined || (!isGroup && suspended.length > 0)
  const isWritable =
    !isBlocked &&
    !isSuspended &&
    (info === undefined || ['open', 'request'].includes(info.standing))
  const isAccepted = isWritable && info?.standing !== 'request'
  // A reason while connecting means that an attempt has failed. The line then stays, instead of moving the messages at each retry.
  const { state, reason } = account.reach.value
  const isDisconnected = state === 'offline' || (state === 'connecting' && reason !== undefined)
  return (
    <main class="conversation">
      {/* A phone hides the chat list, which has the page's heading. */}
      <h1 class="spoken">Rookery</h1>
      <header>
        <a href={conversationHrefOf(undefined)} class="icon back" aria-label={labels.back}>
          <Icon name="back" />
        </a>
        <button type="button" class="who" onClick={() => onDialog(detailsDialog)}>
          <ChatAvatar session={session} conversation={conversation} />
          <h2>{displayName ?? title}</h2>
          {displayName !== undefined && <span>{title}</span>}
          {info !== undefined && isGroup && (
            <span>{info.isNotes ? notesTranslations.value.audience : info.members.join(', ')}</span>
          )}
        </button>
        {info !== undefined && info.lifetimeMs > 0 && (
          <button
            type="button"
            class="lifetime"
            aria-label={translations.value.notes.lifetimeIs(formatDuration(info.lifetimeMs))}
            title={translations.value.notes.lifetimeIs(formatDuration(info.lifetimeMs))}
            disabled={!isAccepted}
            onClick={() => onDialog({ kind: 'lifetime', conversation })}
          >
            <Icon name="clock" />
            <span aria-hidden="true">{formatDuration(info.lifetimeMs)}</span>
          </button>
        )}
        {info !== undefined && (
          <button
            type="button"
            class="icon"
            aria-label={labels.menu(title)}
            title={labels.menu(title)}
            onClick={({ currentTarget }) => {
              const anchor = currentTarget.getBoundingClientRect()
              onDialog({ kind: 'chat-menu', conversation, title, spot: anchor })
            }}
          >
            <Icon name="more" />
          </button>
        )}
      </header>
      {isDisconnected && <ConnectionStatusLine account={account} />}
      <LazyKeyNotices account={session.account} onDialog={onDialog} isInChat />
      <DiskFullBanner onDialog={onDialog} isInChat />
      <FirstSteps session={session} onDialog={onDialog} isInChat />
      <MessageLog
        session={session}
        open={open}
        at={at}
        facts={info}
        title={title}
        writing={writing}
        isWritable={isWritable}
        isAccepted={isAccepted}
        onDialog={onDialog}
      />
      {info?.knocks !== undefined && isAllowedTo(info, account.name.value ?? '', 'invite') && (
        <JoinRequests session={session} group={info} />
      )}
      {ownSuspension && <OwnSuspensionNotice suspension={ownSuspension} />}
      {suspended.slice(0, suspensionNoticesMax).map(({ name, suspension }) => (
        <ContactSuspensionNotice key={name} account={account} name={name} suspension={suspension} />
      ))}
      <ConversationNotice
        session={session}
        conversation={conversation}
        facts={info}
        onDialog={onDialog}
      />
      <FileDropAndVoiceRecorder
        session={session}
        conversation={conversation}
        writing={writing}
        isWritable={isWritable}
      />
      <ChatPictureViewer open={open} />
      {isWritable && (
        <Composer
          session={session}
          conversation={conversation}
          writing={writing}
          title={title}
          members={isGroup ? info?.members : undefined}
          isAccepted={isAccepted}
        />
      )}
    </main>
  )
}
