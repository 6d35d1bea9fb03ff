/** The input area for messages. Its draft survives a reload. */
import { useSignal } from '@preact/signals'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { inputLimits } from '../../../library/browser.js'
import { words } from '../i18n/words.js'
import type { Session } from '../page.js'
import { AttachButton } from './attach-button.js'
import { EmojiPicker } from './emoji-picker.js'
import { Icon } from './icon.js'
import { later } from './later.js'
import { isSendingKey } from './sending-key.js'
import { canRecord, VoiceButton } from './voice-button.js'
import type { Writing } from './writing.js'

const NewPoll = later(async () => (await import('./new-poll.js')).NewPoll)

interface ComposerProps {
  readonly session: Session
  readonly conversation: string
  readonly writing: Writing
  readonly title: string
  /** Whether the user has accepted this conversation, which is required for editing messages. */
  readonly isAccepted: boolean
}

export function Composer(props: ComposerProps) {
  const { session, conversation, writing, title, isAccepted } = props
  const { talk } = words.value
  const { draft } = writing
  const answered = draft.answered.value
  const edited = draft.edited.value
  const isEditing = edited !== undefined && !edited.isLeft
  const typed = isEditing ? draft.words : draft.text
  const text = typed.value
  const field = useRef<HTMLTextAreaElement>(null)
  const isAsking = useSignal(false)
  // A layout effect focuses the field before the next keystroke arrives, also after the poll dialog has closed.
  useLayoutEffect(() => {
    if (matchMedia('(pointer: fine)').matches) field.current?.focus()
  }, [isAsking.value])
  useLayoutEffect(() => {
    if (answered !== undefined || isEditing) field.current?.focus()
  }, [answered, isEditing, edited?.key])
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
    const now = typed.peek()
    if (now.trim() === '' || now.length > inputLimits.textLengthMax) return
    writing.send(now)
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
      writing.leaveEdit()
    } else if (event.key === 'ArrowUp' && isAccepted && !isEditing && field.current?.value === '') {
      event.preventDefault()
      writing.editLast()
    } else if (isSendingKey(event) && matchMedia('(pointer: fine)').matches) {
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
        <Subject writing={writing} />
        {length > inputLimits.textLengthMax && (
          <p role="alert">{talk.tooLong(length, inputLimits.textLengthMax)}</p>
        )}
        <div class="line">
          <EmojiPicker onPick={insert} />
          <AttachButton
            writing={writing}
            onPoll={() => {
              isAsking.value = true
            }}
          />
          <textarea
            ref={field}
            rows={1}
            value={text}
            placeholder={talk.write(title)}
            aria-label={talk.write(title)}
            aria-describedby="subject"
            dir="auto"
            // With autocomplete, browsers would store the typed text unencrypted.
            autocomplete="off"
            onInput={(event) => change(event.currentTarget.value)}
            onKeyDown={onKeyDown}
          />
          {text === '' && !isEditing && canRecord ? (
            <VoiceButton writing={writing} />
          ) : (
            <button type="submit" class="primary" disabled={text.trim() === ''}>
              {isEditing ? talk.save : talk.send}
            </button>
          )}
        </div>
      </form>
      {isAsking.value && (
        <NewPoll
          session={session}
          conversation={conversation}
          writing={writing}
          onClose={() => {
            isAsking.value = false
          }}
        />
      )}
    </>
  )
}

const subjectLength = 120

/** The bar above the input that shows the message being replied to or edited. */
function Subject({ writing }: { readonly writing: Writing }) {
  const { talk } = words.value
  const { answered, edited } = writing.draft
  const { value: changed } = edited
  const { value: former } = answered
  if (changed !== undefined && !changed.isLeft) {
    return (
      <p class="answering" id="subject">
        <Icon name="edit" />
        <span>
          <strong>{talk.editing}</strong> {changed.text.slice(0, subjectLength)}
        </span>
        <button
          type="button"
          class="icon"
          aria-label={talk.stopEditing}
          title={talk.stopEditing}
          onClick={() => writing.leaveEdit()}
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
      {former !== undefined && (
        <p class="answering" id="subject">
          <span>
            {talk.replying(former.direction === 'out' ? undefined : former.sender)}:{' '}
            {former.text.slice(0, subjectLength)}
          </span>
          <button
            type="button"
            class="icon"
            aria-label={talk.noReply}
            title={talk.noReply}
            onClick={() => {
              answered.value = undefined
            }}
          >
            <Icon name="close" />
          </button>
        </p>
      )}
    </>
  )
}
