/** The toolbar beside a message. A phone shows only the last button, whose menu has all actions. */
import type { RefObject } from 'preact'
import { type Message, readOpenPoll } from '../../../library/browser.js'
import { translations } from '../i18n/translations.js'
import { Icon } from './icon.js'
import type { MessageActions } from './use-message-actions.js'

interface MessageToolbarProps {
  readonly message: Message
  readonly isWritable: boolean
  readonly isChangeable: boolean
  readonly actions: RefObject<MessageActions>
}

export function MessageToolbar(props: MessageToolbarProps) {
  const { message, isWritable, isChangeable, actions } = props
  const { talk } = translations.value
  const isPoll = readOpenPoll(message.text) !== undefined
  return (
    // Tab stops once at each message's toolbar, and the arrow keys move within it.
    <div class="tools" role="toolbar" aria-label={talk.tools} onKeyDown={moveFocusOnArrowKey}>
      {/* A poll has no reaction button: each person has one reaction, so another would replace the vote. */}
      {isChangeable && !isPoll && (
        <button
          type="button"
          class="quick"
          tabIndex={-1}
          title={talk.react}
          aria-label={talk.react}
          onClick={({ currentTarget }) =>
            actions.current?.show(message, currentTarget, 'reactions')
          }
        >
          <Icon name="smile" />
        </button>
      )}
      {isWritable && (
        <button
          type="button"
          class="quick"
          tabIndex={-1}
          title={talk.reply}
          aria-label={talk.reply}
          onClick={() => actions.current?.reply(message)}
        >
          <Icon name="reply" />
        </button>
      )}
      <button
        type="button"
        title={talk.moreTools}
        aria-label={talk.moreTools}
        onClick={({ currentTarget }) => actions.current?.show(message, currentTarget, 'all')}
      >
        <Icon name="more" />
      </button>
    </div>
  )
}

function moveFocusOnArrowKey(event: KeyboardEvent): void {
  const { activeElement: from } = document
  const neighbours: Readonly<Record<string, Element | null | undefined>> = {
    ArrowLeft: from?.previousElementSibling,
    ArrowRight: from?.nextElementSibling,
  }
  const next = neighbours[event.key]
  if (!(next instanceof HTMLElement)) return
  event.preventDefault()
  next.focus()
}
