/** The input area for messages. Its draft survives a reload. */

import { useSignal } from '@preact/signals'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { truncateEnd } from '../../../../proto/basics/truncate.js'
import { inputLimits, stripFormatting } from '../../../library/browser.js'
import { translations } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { textDirectionOf } from '../text-direction.js'
import { AttachButton } from './attach-button.js'
import type { ComposerState } from './composer-state.js'
import { EmojiPicker } from './emoji-picker.js'
import { Icon } from './icon.js'
import { lazyComponent } from './lazy-component.js'
import { isSendKey } from './send-key.js'
import { canRecord, RecordVoiceButton } from './voice-button.js'

const NewPoll = lazyComponent(async () => (await import('./new-poll.js')).NewPollDialog)
const MentionSuggestions = lazyComponent(
  async () => (await import('./mention-suggestions.js')).MentionSuggestions,
  () => null,
)

interface ComposerProps {
  readonly session: AccountSession
  readonly conversation: string
  readonly writing: ComposerState
  readonly title: string
  /** The other members of the group, or undefined in a direct conversation. */
  readonly members: readonly string[] | undefined
  /** Whether the user has accepted this conversation, which is required for editing messages. */
  readonly isAccepted: boolean
}

export function Composer(props: ComposerProps) {
  const { session, conversation, writing, title, members, isAccepted } = props
  const { talk } = translations.value
  const { draft } = writing
  const replyTarget = draft.answered.value
  const edited = draft.edited.value
  const isEditing = edited !== undefined && !edited.isLeft
  const typed = isEditing ? draft.words : draft.text
  const text = typed.value
  const field = useRef<HTMLTextAreaElement>(null)
  const isPollDialogOpen = useSignal(false)
  // A layout effect focuses the field before the next keystroke arrives, also after the poll dialog has closed.
  useLayoutEffect(() => {
    if (matchMedia('(pointer: fine)').matches) field.current?.focus()
  }, [isPollDialogOpen.value])
  useLayoutEffect(() => {
    if (replyTarget !== undefined || isEditing) field.current?.focus()
  }, [replyTarget, isEditing, edited?.key])
  // Grows the field with its text, in browsers that do not support `field-sizing`.
  useLayoutEffect(() => {
    const { current: element } = field
    if (element === null || CSS.supports('field-sizing', 'content')) return
    element.style.height = 'auto'
    element.style.height = `${element.scrollHeight + element.offsetHeight - element.clientHeight}px`
  }, [text])
  const change = (changed: string) => {
    typed.value = changed
  }
  const send = () => {
    // Reads the current input, because the last render may be out of date.
    const currentText = typed.peek()
    if (currentText.trim() === '' || currentText.length > inputLimits.textLengthMax) return
    writing.sendOrSaveEdit(currentText)
    field.current?.focus()
  }
  const insert = (emoji: string) => {
    const { current: element } = field
    if (element === null) return
    element.setRangeText(emoji, element.selectionStart, element.selectionEnd, 'end')
    change(element.value)
    element.focus()
  }
  const onKeyDown = (event: KeyboardEvent) => {
    // During IME composition, these keys belong to the input method.
    if (event.isComposing) return
    if (event.key === 'Escape' && isEditing) {
      event.preventDefault()
      writing.leaveEditKeepingChanges()
    } else if (event.key === 'ArrowUp' && isAccepted && !isEditing && field.current?.value === '') {
      event.preventDefault()
      writing.startEditingLastOwnMessage()
    } else if (isSendKey(event) && matchMedia('(pointer: fine)').matches) {
      // Enter sends only on devices with a mouse. On a phone it starts a new line.
      event.preventDefault()
      send()
    }
  }
  const length = text.length
  return (
    <>
      <form
        class="composer"
        onSubmit={(event) => {
          event.preventDefault()
          send()
        }}
      >
        {members && (
          <MentionSuggestions
            session={session}
            members={members}
            field={field}
            text={text}
            onChange={change}
          />
        )}
        <ReplyOrEditBar writing={writing} />
        {length > inputLimits.textLengthMax && (
          <p role="alert">{talk.tooLong(length, inputLimits.textLengthMax)}</p>
        )}
        <div class="line">
          <EmojiPicker onPick={insert} />
          <AttachButton
            writing={writing}
            onPoll={() => {
              isPollDialogOpen.value = true
            }}
          />
          <textarea
            ref={field}
            rows={1}
            value={text}
            placeholder={talk.write(title)}
            aria-label={talk.write(title)}
            aria-describedby="subject"
            dir={textDirectionOf(text)}
            // With autocomplete, browsers would store the typed text unencrypted.
            autocomplete="off"
            onInput={(event) => change(event.currentTarget.value)}
            onKeyDown={onKeyDown}
          />
          {text === '' && !isEditing && canRecord ? (
            <RecordVoiceButton writing={writing} />
          ) : (
            <button type="submit" class="primary" disabled={text.trim() === ''}>
              {isEditing ? talk.save : talk.send}
            </button>
          )}
        </div>
      </form>
      {isPollDialogOpen.value && (
        <NewPoll
          session={session}
          conversation={conversation}
          writing={writing}
          onClose={() => {
            isPollDialogOpen.value = false
          }}
        />
      )}
    </>
  )
}

const excerptLength = 120

/** The bar above the input that shows the message being replied to or edited. */
function ReplyOrEditBar({ writing }: { readonly writing: ComposerState }) {
  const { talk } = translations.value
  const { answered: replyTarget, edited } = writing.draft
  const { value: changed } = edited
  const { value: repliedTo } = replyTarget
  if (changed !== undefined && !changed.isLeft) {
    return (
      <p class="answering" id="subject">
        <Icon name="edit" />
        <span>
          <strong>{talk.editing}</strong>{' '}
          {truncateEnd(stripFormatting(changed.text), excerptLength)}
        </span>
        <button
          type="button"
          class="icon"
          aria-label={talk.stopEditing}
          title={talk.stopEditing}
          onClick={() => writing.leaveEditKeepingChanges()}
        >
          <Icon name="close" />
        </button>
      </p>
    )
  }
  return (
    <>
      {changed !== undefined && (
        <p class="answering">
          <span>{talk.unsavedEdit}</span>
          <button
            type="button"
            class="link"
            onClick={() => {
              edited.value = { ...changed, isLeft: false }
            }}
          >
            {talk.goOnEditing}
          </button>
          <button type="button" class="link" onClick={() => writing.discardEdit()}>
            {talk.discardEdit}
          </button>
        </p>
      )}
      {repliedTo !== undefined && (
        <p class="answering" id="subject">
          <span>
            {talk.replying(repliedTo.direction === 'out' ? undefined : repliedTo.sender)}:{' '}
            {truncateEnd(repliedTo.text, excerptLength)}
          </span>
          <button
            type="button"
            class="icon"
            aria-label={talk.noReply}
            title={talk.noReply}
            onClick={() => {
              replyTarget.value = undefined
            }}
          >
            <Icon name="close" />
          </button>
        </p>
      )}
    </>
  )
}
