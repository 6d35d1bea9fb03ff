/** What one can do with a whole chat. */
import type { Signal } from '@preact/signals'
import { useRef } from 'preact/hooks'
import { type MarkedChats, toggleMark } from '../account/chat-marks.js'
import type { Session } from '../page.js'
import { words } from '../words/words.js'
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
  const { marks, chats } = session
  const { pinned, muted } = marks
  const dialog = useRef<HTMLDialogElement>(null)
  const isPinned = pinned.value.has(conversation)
  const isMuted = muted.value.has(conversation)
  const facts = chats.byKey.value.get(conversation)?.conversation
  const isArchived = facts?.isArchived ?? false
  // Requests stand above all chats, and send no notifications.
  const isRequest = facts?.standing === 'request'
  const toggle = (marked: Signal<MarkedChats>) => {
    dialog.current?.close()
    toggleMark(marked, conversation)
  }
  const archive = ({ isWanted }: { readonly isWanted: boolean }) => {
    dialog.current?.close()
    // Where it cannot be saved, the chat stays where it is.
    chats.archive(conversation, isWanted).catch(() => {})
  }
  return (
    <Sheet dialog={dialog} label={said.menu(title)} spot={spot} onClose={onClose}>
      {!isRequest && (
        <>
          <button type="button" class="item" onClick={() => toggle(pinned)}>
            <Icon name="pin" /> {isPinned ? said.unpin : said.pin}
          </button>
          <button
            type="button"
            class="item"
            onClick={() => {
              toggle(muted)
              // A muted one stays where it is, whatever comes.
              if (isArchived) archive({ isWanted: true })
            }}
          >
            <Icon name={isMuted ? 'bell' : 'muted'} /> {isMuted ? said.unmute : said.mute}
          </button>
          <button type="button" class="item" onClick={() => archive({ isWanted: !isArchived })}>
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
