/** Renders one message or album, with its delivery state, edits and reactions. */

import { useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { truncateEnd } from '../../../../proto/basics/truncate.js'
import {
  type EditedText,
  type Message,
  openPollVotes,
  readOpenPoll,
  shownAtMs,
} from '../../../library/browser.js'
import type { UnsavedEdit } from '../account/unsaved-edits.js'
import { translations } from '../i18n/translations.js'
import { findPollLink } from '../links.js'
import { DisplayAndRegisteredName } from './avatar.js'
import { dateTimeText, formatTimeOfDay, systemMessageText } from './format-text.js'
import { Icon } from './icon.js'
import { AlbumGrid, MessageAttachment } from './message-file.js'
import {
  iconStateOf,
  leastProgressOf,
  overallDeliveryText,
  RecipientDeliveryList,
  shownTextDeliveryProgress,
  stateIcons,
} from './message-state.js'
import { messagePreviewText } from './message-summary.js'
import { CollapsibleMessageText } from './message-text.js'
import { MessageToolbar } from './message-toolbar.js'
import { PollCard } from './poll-card.js'
import { ReactionChips } from './reactions.js'
import { isUnsavedFile } from './unsaved-messages.js'
import type { MessageActions } from './use-message-actions.js'

interface MessageRowProps {
  readonly message: Message
  /** The messages that this row stands for, if it is an album or a repeated notice. */
  readonly parts: readonly Message[] | undefined
  /** Whether small pictures are downloaded automatically. */
  readonly downloadsPictures: boolean
  readonly ownName: string
  /** The sender's display name. */
  readonly called: string | undefined
  /** The message that this one replies to, if it is loaded. */
  readonly answered: Message | undefined
  /** An edit of this message that has not been saved yet. */
  readonly edit: UnsavedEdit | undefined
  /** Whether this message closely follows one from the same sender. */
  readonly isContinuation: boolean
  readonly isLast: boolean
  /** The other members of the group, or undefined in a direct conversation. */
  readonly members: readonly string[] | undefined
  /** Undefined unless the user is selecting messages, and can select this one. */
  readonly isSelected: boolean | undefined
  readonly isFound: boolean
  /** False if only this page has the message, and the home database has not saved it yet. */
  readonly isSaved: boolean
  /** Whether the user can write in this conversation. */
  readonly isWritable: boolean
  /** Whether the user can react to the message, and its sender can edit and delete it. */
  readonly isChangeable: boolean
  /** A ref that is stable while the log is mounted, so that a row is re-rendered only when its other props change. */
  readonly actions: RefObject<MessageActions>
}

export function MessageRow(props: MessageRowProps) {
  const { message, ownName, called, answered, edit, isContinuation, isLast, members, isFound } =
    props
  const { parts, downloadsPictures, isSelected, isSaved, isWritable, isChangeable, actions } = props
  const { talk, chats, files } = translations.value
  const isDetailed = useSignal(false)
  const isHistoryOpen = useSignal(false)
  const checkbox = (label: string) =>
    isSelected !== undefined && (
      // The label covers the whole row, so that a click anywhere on it selects the message.
      <label class="pick">
        <input
          type="checkbox"
          aria-label={truncateEnd(label, 200)}
          checked={isSelected}
          onChange={() => actions.current?.toggleSelected(message)}
        />
      </label>
    )
  if (message.kind === 'note') {
    const note = systemMessageText(message, ownName) + (parts ? ` (${parts.length}×)` : '')
    return (
      <li class={message.note === 'messages-lost' ? 'note gap' : 'note'}>
        {checkbox(note)}
        {note}
      </li>
    )
  }
  const { direction, sender, isDoubtful, edited } = message
  const isOwn = direction === 'out'
  const text = edit?.text ?? message.text
  const poll = readOpenPoll(text)
  const isPoll = poll !== undefined || findPollLink(text) !== undefined
  const { reactions = [] } = message
  const voters = poll === undefined ? [] : openPollVotes(poll, reactions).flat()
  const all = parts ?? [message]
  const unsavedFiles = all.filter(isUnsavedFile)
  const progress = leastProgressOf(
    all.map((part) => shownTextDeliveryProgress(part, part.key === message.key ? edit : undefined)),
  )
  const state = iconStateOf(progress)
  const hasFailed = state === 'failed' || state === 'expired'
  // If the last message is withheld, the reason is shown automatically, because the sender is waiting for a reply.
  const showsDeliveries = hasFailed || isDetailed.value || (state === 'held' && isLast)
  const classes = [
    'message',
    direction,
    parts && 'album',
    isContinuation && 'next',
    isFound && 'found',
  ].filter(Boolean)
  const atMs = shownAtMs(message)
  const isBeingSaved = !(isSaved && edit === undefined) && !hasFailed
  const stateShown = isBeingSaved ? talk.saving : overallDeliveryText(progress)
  return (
    <li class={classes.join(' ')} id={`message-${message.key}`} tabIndex={-1}>
      {isSelected !== undefined && checkbox(`${sender}: ${messagePreviewText(message)}`)}
      <article aria-label={`${isOwn ? chats.you : sender}, ${formatTimeOfDay(atMs)}`}>
        {members !== undefined && !isOwn && !isContinuation && (
          <p class="sender">
            <DisplayAndRegisteredName name={sender} called={called} />
          </p>
        )}
        {message.isForwarded && (
          <p class="forwarded">
            <Icon name="forward" /> {talk.forwarded}
          </p>
        )}
        {answered !== undefined && <RepliedMessageQuote answered={answered} ownName={ownName} />}
        {parts && (
          <AlbumGrid
            message={message}
            parts={parts}
            downloadsPictures={downloadsPictures}
            actions={actions}
          />
        )}
        {!parts && message.file !== undefined && (
          <MessageAttachment
            message={message}
            file={message.file}
            downloadsPictures={downloadsPictures}
            actions={actions}
          />
        )}
        {isPoll && (
          <PollCard
            message={message}
            text={text}
            poll={poll}
            ownName={ownName}
            isChangeable={isChangeable}
            actions={actions}
          />
        )}
        <div class="said">
          {text !== '' && !isPoll && (
            <CollapsibleMessageText text={text} members={members} ownName={ownName} />
          )}
          <footer>
            {edited !== undefined && (
              <button
                type="button"
                class="edited"
                aria-expanded={isHistoryOpen.value}
                onClick={() => {
                  isHistoryOpen.value = !isHistoryOpen.value
                }}
              >
                {talk.edited}
              </button>
            )}
            <time dateTime={new Date(atMs).toISOString()}>{formatTimeOfDay(atMs)}</time>
            {state !== undefined && (
              <button
                type="button"
                class={`state ${state}`}
                aria-expanded={showsDeliveries}
                title={stateShown}
                onClick={() => {
                  isDetailed.value = !isDetailed.value
                }}
              >
                <Icon name={stateIcons[state]} />
                <span class="spoken">{stateShown}</span>
              </button>
            )}
          </footer>
        </div>
        {isDoubtful && <p class="doubtful">{talk.doubtful}</p>}
        {message.isAfterRemoval && <p class="doubtful">{talk.afterRemoval}</p>}
        {message.isEditMissing && <p class="doubtful">{talk.editMissing}</p>}
        {isHistoryOpen.value && edited !== undefined && <EditHistory edited={edited} />}
        {showsDeliveries && <RecipientDeliveryList progress={progress} />}
        {hasFailed && (
          <button type="button" class="link" onClick={() => actions.current?.retry(message)}>
            {talk.again}
          </button>
        )}
        {hasFailed && unsavedFiles.length > 0 && (
          <button
            type="button"
            class="link"
            onClick={() => actions.current?.discardFiles(unsavedFiles)}
          >
            {files.discard}
          </button>
        )}
        {hasFailed &&
          isWritable &&
          unsavedFiles.length === 0 &&
          !(isSaved && edit === undefined) && (
            <button type="button" class="link" onClick={() => actions.current?.takeBack(message)}>
              {talk.edit}
            </button>
          )}
        <ReactionChips
          message={message}
          reactions={reactions.filter(({ name }) => !voters.includes(name))}
          ownName={ownName}
          isChangeable={isChangeable}
          actions={actions}
        />
      </article>
      <MessageToolbar
        message={message}
        isWritable={isWritable}
        isChangeable={isChangeable}
        actions={actions}
      />
    </li>
  )
}

function RepliedMessageQuote({
  answered,
  ownName,
}: {
  readonly answered: Message
  readonly ownName: string
}) {
  const { direction, sender, kind } = answered
  // The quoted message was deleted, and a system message has replaced it.
  if (kind === 'note') return <blockquote>{systemMessageText(answered, ownName)}</blockquote>
  return (
    <blockquote>
      <strong>{direction === 'out' ? translations.value.chats.you : sender}</strong>{' '}
      {truncateEnd(messagePreviewText(answered), 200)}
    </blockquote>
  )
}

function EditHistory({ edited: { earlier } }: { readonly edited: EditedText }) {
  const { talk } = translations.value
  return (
    <ol class="earlier-texts" aria-label={talk.earlierTexts}>
      {earlier.length === 0 && <li>{talk.noEarlierTexts}</li>}
      {earlier.map(({ text, atMs }) => (
        <li key={atMs}>
          <time dateTime={new Date(atMs).toISOString()}>{dateTimeText(atMs)}</time> {text}
        </li>
      ))}
    </ol>
  )
}
