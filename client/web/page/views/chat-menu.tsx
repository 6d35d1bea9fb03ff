/** The menu of a chat: pin, mute, archive, disappearing messages and delete. */
import { useRef } from 'preact/hooks'
import { chatToolTranslations } from '../i18n/chat-tool-translations.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import type { Dialog } from './dialogs.js'
import { Icon } from './icon.js'
import { type AnchorRect, PopupMenuSheet } from './sheet.js'

interface ChatMenuProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly title: string
  readonly spot: AnchorRect
  readonly onDialog: (dialog: Dialog) => void
  readonly onClose: () => void
}

export function ChatMenu(props: ChatMenuProps) {
  const { session, conversation, title, spot, onDialog, onClose } = props
  const labels = { ...translations.value.chats, ...chatToolTranslations.value.menu }
  const { chats } = session
  const dialog = useRef<HTMLDialogElement>(null)
  const info = chats.byKey.value.get(conversation)?.conversation
  const { isPinned = false, isMuted = false, isArchived = false } = info ?? {}
  // Message requests are listed above all chats and cause no notifications, so they cannot be pinned, muted or
  // archived.
  const isRequest = info?.standing === 'request'
  const closeAfter = (change: Promise<void>) => {
    dialog.current?.close()
    // If the change cannot be saved, the chat simply stays as it was.
    change.catch(() => {})
  }
  return (
    <PopupMenuSheet dialog={dialog} label={labels.menu(title)} spot={spot} onClose={onClose}>
      {!isRequest && (
        <>
          <button
            type="button"
            class="item"
            onClick={() => closeAfter(chats.mark(conversation, { isPinned: !isPinned }))}
          >
            <Icon name="pin" /> {isPinned ? labels.unpin : labels.pin}
          </button>
          <button
            type="button"
            class="item"
            onClick={() => closeAfter(chats.mark(conversation, { isMuted: !isMuted }))}
          >
            <Icon name={isMuted ? 'bell' : 'muted'} /> {isMuted ? labels.unmute : labels.mute}
          </button>
          <button
            type="button"
            class="item"
            onClick={() => closeAfter(chats.archive(conversation, !isArchived))}
          >
            <Icon name="archive" /> {isArchived ? labels.unarchive : labels.archive}
          </button>
        </>
      )}
      {info?.standing === 'open' && (
        <button
          type="button"
          class="item"
          onClick={() => onDialog({ kind: 'lifetime', conversation })}
        >
          <Icon name="clock" /> {chatToolTranslations.value.lifetime.title}
        </button>
      )}
      <button
        type="button"
        class="item danger"
        onClick={() => onDialog({ kind: 'delete-chat', conversation })}
      >
        <Icon name="delete" /> {labels.delete}
      </button>
      {!isRequest && <p class="explained">{labels.marksText}</p>}
    </PopupMenuSheet>
  )
}
