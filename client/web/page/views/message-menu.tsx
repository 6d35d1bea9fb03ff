/** The menu with all actions on a message. It is loaded when the user first opens it. */

import { useSignal } from '@preact/signals'
import { useRef } from 'preact/hooks'
import { type Message, readOpenPoll, stripFormatting } from '../../../library/browser.js'
import { isForwardable } from '../account/forwarding.js'
import { deviceTranslations } from '../i18n/device-translations.js'
import { selectionTranslations } from '../i18n/selection-translations.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { textDirectionOf } from '../text-direction.js'
import { DeleteQuestion } from './delete-question.js'
import type { Dialog } from './dialogs.js'
import { EmojiButtons } from './emoji-buttons.js'
import { Icon } from './icon.js'
import { IfReportsReceived } from './if-reports-received.js'
import { groupReactionsByEmoji, reactorNamesText } from './reactions.js'
import { type AnchorRect, PopupMenuSheet } from './sheet.js'
import type { MessageActions } from './use-message-actions.js'

/** The most commonly used reactions. */
const quickEmoji = ['👍', '❤️', '😂', '😮', '😢', '🙏']

export interface MessageMenuProps {
  readonly session: AccountSession
  readonly message: Message
  readonly ownName: string
  readonly spot: AnchorRect
  /** Whether to show only the reactions. */
  readonly isReactionsOnly: boolean
  readonly isWritable: boolean
  readonly isChangeable: boolean
  /** False if only this page has the message so far. */
  readonly isSaved: boolean
  /** Whether the user is an admin of the group, and so can delete the messages of others. */
  readonly isAdmin: boolean
  readonly actions: MessageActions
  readonly onDialog: (dialog: Dialog) => void
  readonly onClose: () => void
}

export function MessageMenu(props: MessageMenuProps) {
  const { message, ownName, spot, isReactionsOnly, isWritable, isChangeable, actions, onClose } =
    props
  const { talk } = translations.value
  const dialog = useRef<HTMLDialogElement>(null)
  const view = useSignal<'actions' | 'emoji' | 'delete'>('actions')
  const isOwn = message.direction === 'out'
  /** Closes the menu before running the action, so that focus first returns to where it was. */
  const closeAndRun = (action: () => void) => {
    dialog.current?.close()
    action()
  }
  const ownReaction = message.reactions?.find(({ name }) => name === ownName)?.emoji
  const react = (emoji: string) =>
    closeAndRun(() => actions.react(message, emoji === ownReaction ? '' : emoji))
  return (
    <PopupMenuSheet
      dialog={dialog}
      label={talk.tools}
      spot={spot}
      view={view.value}
      onClose={onClose}
    >
      {view.value === 'emoji' && (
        <div class="all-emoji">
          <EmojiButtons onPick={react} />
        </div>
      )}
      {view.value === 'delete' && (
        <DeleteQuestion
          messages={[message]}
          isChangeable={isChangeable}
          isAdmin={props.isAdmin}
          actions={actions}
          closeAndRun={closeAndRun}
        />
      )}
      {/* A poll offers no reactions, because a vote is itself a reaction and another one would replace it. */}
      {view.value === 'actions' && isChangeable && readOpenPoll(message.text) === undefined && (
        <div class="quick-emoji">
          {quickEmoji.map((emoji) => (
            <button
              type="button"
              key={emoji}
              aria-pressed={emoji === ownReaction}
              onClick={() => react(emoji)}
            >
              {emoji}
            </button>
          ))}
          <button
            type="button"
            title={talk.otherEmoji}
            aria-label={talk.otherEmoji}
            onClick={() => {
              view.value = 'emoji'
            }}
          >
            <Icon name="add" />
          </button>
        </div>
      )}
      {view.value === 'actions' && !isReactionsOnly && (
        <>
          <WhoReactedList message={message} ownName={ownName} />
          {/* On a phone, this is the only place where part of the text can be selected. */}
          <p class="whole" dir={textDirectionOf(message.text)}>
            {stripFormatting(message.text)}
          </p>
          {message.isBrought && (
            <p class="hint">{deviceTranslations.value.bringing.brought(message.sender)}</p>
          )}
          {isWritable && (
            <button
              type="button"
              class="item"
              onClick={() => closeAndRun(() => actions.reply(message))}
            >
              <Icon name="reply" /> {talk.reply}
            </button>
          )}
          {message.text !== '' && (
            <button
              type="button"
              class="item"
              onClick={() => closeAndRun(() => navigator.clipboard.writeText(message.text))}
            >
              <Icon name="copy" /> {talk.copy}
            </button>
          )}
          {props.isSaved && isForwardable(message) && (
            <button
              type="button"
              class="item"
              onClick={() => closeAndRun(() => actions.forward([message]))}
            >
              <Icon name="forward" /> {selectionTranslations.value.forward}
            </button>
          )}
          {props.isSaved && (
            <button
              type="button"
              class="item"
              onClick={() => closeAndRun(() => actions.toggleSelected(message))}
            >
              <Icon name="stored" /> {selectionTranslations.value.select}
            </button>
          )}
          {isOwn && isChangeable && (
            <button
              type="button"
              class="item"
              onClick={() => closeAndRun(() => actions.edit(message))}
            >
              <Icon name="edit" /> {talk.edit}
            </button>
          )}
          {!isOwn && (
            <IfReportsReceived session={props.session}>
              <button
                type="button"
                class="item"
                onClick={() =>
                  closeAndRun(() =>
                    props.onDialog({ kind: 'abuse-report', name: message.sender, message }),
                  )
                }
              >
                <Icon name="failed" /> {translations.value.request.report}
              </button>
            </IfReportsReceived>
          )}
          <button
            type="button"
            class="item danger"
            onClick={() => {
              view.value = 'delete'
            }}
          >
            <Icon name="delete" /> {talk.delete}
          </button>
        </>
      )}
    </PopupMenuSheet>
  )
}

/** Lists who has reacted, for users who cannot hover over a reaction. */
function WhoReactedList({ message, ownName }: Pick<MessageMenuProps, 'message' | 'ownName'>) {
  const { reactions = [] } = message
  if (reactions.length === 0) return null
  return (
    <ul class="reacted">
      {groupReactionsByEmoji(reactions, ownName).map((group) => (
        <li key={group.emoji}>
          {group.emoji} {reactorNamesText(group)}
        </li>
      ))}
    </ul>
  )
}
