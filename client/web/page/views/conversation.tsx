/** The open conversation: its header, its messages and the composer. */
import { useEffect, useMemo } from 'preact/hooks'
import { isAllowedTo, titleOf } from '../../../library/browser.js'
import { OpenChat } from '../account/open-chat.js'
import { words } from '../i18n/words.js'
import { hrefOf } from '../links.js'
import type { Session } from '../page.js'
import { Avatar, PersonAvatar } from './avatar.js'
import { ChatFiles, ChatViewer } from './chat-files.js'
import { Composer } from './composer.js'
import type { Dialog } from './dialogs.js'
import { Icon } from './icon.js'
import { later } from './later.js'
import { MessageLog } from './message-log.js'
import { Notice } from './notice.js'
import { DiskFullBanner } from './reminder-banner.js'
import { durationText } from './titles.js'
import { Writing } from './writing.js'

const Knocks = later(async () => (await import('./knocks.js')).Knocks)

interface ConversationProps {
  readonly session: Session
  readonly conversation: string
  /** The position of the search result to show first, if any. */
  readonly at: number | undefined
  readonly onDialog: (dialog: Dialog) => void
}

export function Conversation({ session, conversation, at, onDialog }: ConversationProps) {
  const { account, chats, profiles } = session
  const said = words.value.chats
  const open = useMemo(() => new OpenChat(account, conversation, at), [account, conversation, at])
  useEffect(() => () => open.close(), [open])
  const writing = useMemo(() => new Writing(session, open), [session, open])
  const chat = chats.byKey.value.get(conversation)
  const facts = chat?.conversation
  const title = facts === undefined ? conversation.replace(/^@/, '') : titleOf(facts)
  const isGroup = !conversation.startsWith('@')
  const card: Dialog = isGroup
    ? { kind: 'group', conversation }
    : { kind: 'person', name: conversation.slice(1) }
  const called = isGroup ? undefined : profiles.byName.value.get(title)?.displayName
  const isBlocked = !isGroup && chats.contacts.value.get(conversation.slice(1))?.isBlocked
  const isWritable =
    !isBlocked && (facts === undefined || ['open', 'request'].includes(facts.standing))
  const isAccepted = isWritable && facts?.standing !== 'request'
  return (
    <main class="conversation">
      <header>
        <a href={hrefOf(undefined)} class="icon back" aria-label={said.back}>
          <Icon name="back" />
        </a>
        <button type="button" class="who" onClick={() => onDialog(card)}>
          {isGroup ? (
            <Avatar name={title} isGroup />
          ) : (
            <PersonAvatar session={session} name={title} />
          )}
          <h2>{called ?? title}</h2>
          {called !== undefined && <span>{title}</span>}
          {facts !== undefined && isGroup && <span>{facts.members.join(', ')}</span>}
        </button>
        {facts !== undefined && facts.lifetimeMs > 0 && (
          <button
            type="button"
            class="lifetime"
            aria-label={words.value.notes.lifetimeIs(durationText(facts.lifetimeMs))}
            title={words.value.notes.lifetimeIs(durationText(facts.lifetimeMs))}
            disabled={!isAccepted}
            onClick={() => onDialog({ kind: 'lifetime', conversation })}
          >
            <Icon name="clock" />
            <span aria-hidden="true">{durationText(facts.lifetimeMs)}</span>
          </button>
        )}
        {facts !== undefined && (
          <button
            type="button"
            class="icon"
            aria-label={said.menu(title)}
            title={said.menu(title)}
            onClick={({ currentTarget }) => {
              const spot = currentTarget.getBoundingClientRect()
              onDialog({ kind: 'chat-menu', conversation, title, spot })
            }}
          >
            <Icon name="more" />
          </button>
        )}
      </header>
      <DiskFullBanner onDialog={onDialog} isInChat />
      <MessageLog
        session={session}
        open={open}
        at={at}
        facts={facts}
        title={title}
        writing={writing}
        isWritable={isWritable}
        isAccepted={isAccepted}
      />
      {facts?.knocks !== undefined && isAllowedTo(facts, account.name.value ?? '', 'invite') && (
        <Knocks session={session} group={facts} />
      )}
      <Notice session={session} conversation={conversation} facts={facts} onDialog={onDialog} />
      <ChatFiles
        session={session}
        conversation={conversation}
        writing={writing}
        isWritable={isWritable}
      />
      <ChatViewer open={open} />
      {isWritable && (
        <Composer
          session={session}
          conversation={conversation}
          writing={writing}
          title={title}
          isAccepted={isAccepted}
        />
      )}
    </main>
  )
}
