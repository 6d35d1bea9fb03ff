/** The menu of a chat: pin, mute, archive, disappearing messages and delete. */
import { useRef } from 'preact/hooks'
import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import type { Dialog } from './dialogs.js'
import { Icon } from './icon.js'
import { Sheet, type Spot } from './sheet.js'

interface ChatMenuProps {
  readonly session: Session
  readonly conversation: string
  readonly title: string
  readonly spot: Spot
  readonly onDialog: (dialog: Dialog) => void
  readonly onClose: () => void
}

export function ChatMenu(props: ChatMenuProps) {
  const { session, conversation, title, spot, onDialog, onClose } = props
  const { chats: said } = words.value
  const { chats } = session
  const dialog = useRef<HTMLDialogElement>(null)
  const facts = chats.byKey.value.get(conversation)?.conversation
  const { isPinned = false, isMuted = false, isArchived = false } = facts ?? {}
  // Message requests are listed above all chats and cause no notifications, so they cannot be pinned, muted or
  // archived.
  const isRequest = facts?.standing === 'request'
  const closeAfter = (change: Promise<void>) => {
    dialog.current?.close()
    // If the change cannot be saved, the chat simply stays as it was.
    change.catch(() => {})
  }
  return (
    <Sheet dialog={dialog} label={said.menu(title)} spot={spot} onClose={onClose}>
      {!isRequest && (
        <>
          <button
            type="button"
            class="item"
            onClick={() => closeAfter(chats.mark(conversation, { isPinned: !isPinned }))}
          >
            <Icon name="pin" /> {isPinned ? said.unpin : said.pin}
          </button>
          <button
            type="button"
            class="item"
            onClick={() => closeAfter(chats.mark(conversation, { isMuted: !isMuted }))}
          >
            <Icon name={isMuted ? 'bell' : 'muted'} /> {isMuted ? said.unmute : said.mute}
          </button>
          <button
            type="button"
            class="item"
            onClick={() => closeAfter(chats.archive(conversation, !isArchived))}
          >
            <Icon name="archive" /> {isArchived ? said.unarchive : said.archive}
          </button>
        </>
      )}
      {facts?.standing === 'open' && (
        <button
          type="button"
          class="item"
          onClick={() => onDialog({ kind: 'lifetime', conversation })}
        >
          <Icon name="clock" /> {words.value.lifetime.title}
        </button>
      )}
      <button
        type="button"
        class="item danger"
        onClick={() => onDialog({ kind: 'delete-chat', conversation })}
      >
        <Icon name="delete" /> {said.delete}
      </button>
      {!isRequest && <p class="explained">{said.marksText}</p>}
    </Sheet>
  )
}
