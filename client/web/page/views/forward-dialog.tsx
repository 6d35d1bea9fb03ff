/** The dialog in which the user chooses the chats to which messages are forwarded. */
import { useSignal } from '@preact/signals'
import { useEffect, useState } from 'preact/hooks'
import type { Conversation, Message } from '../../../library/browser.js'
import { Forwarding, isForwardable } from '../account/forwarding.js'
import { foldForSearch } from '../account/search-matching.js'
import { logEntriesOf } from '../albums.js'
import { selectionTranslations } from '../i18n/selection-translations.js'
import { errorDisplayText } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import { ChatAvatar, PersonName } from './avatar.js'
import { chatTitleOf } from './chat-title.js'
import { Modal } from './modal.js'
import { ErrorAlert } from './problem.js'

interface ForwardDialogProps {
  readonly session: AccountSession
  /** The chosen messages, oldest first. Those that cannot be forwarded are left out. */
  readonly messages: readonly Message[]
  /** Is called with a confirmation once all copies are saved for sending. */
  readonly onDone: (confirmation: string) => void
  readonly onClose: () => void
}

export function ForwardDialog({ session, messages, onDone, onClose }: ForwardDialogProps) {
  const words = selectionTranslations.value
  const forwardable = messages.filter(isForwardable)
  const [forwarding] = useState(() => new Forwarding(forwardable, session.sendOrder))
  const query = useSignal('')
  const chosen = useSignal<readonly Conversation[]>([])
  const problems = useSignal<readonly string[]>([])
  const running = useSignal<AbortController | undefined>(undefined)
  useEffect(() => () => running.peek()?.abort(), [running])
  const isRunning = running.value !== undefined
  const keys = chosen.value.map(({ key }) => key)
  const forward = async () => {
    const controller = new AbortController()
    running.value = controller
    problems.value = []
    const targets = chosen.peek()
    const rookery = await session.account.waitForSendableRookery()
    const failures = await forwarding.run(rookery, keys, controller.signal)
    if (running.peek() === controller) running.value = undefined
    if (failures.size === 0) onDone(words.forwardedTo(targets.map(chatTitleOf).join(', ')))
    if (controller.signal.aborted) return
    problems.value = targets
      .filter(({ key }) => failures.has(key))
      .map((one) => words.failedFor(chatTitleOf(one), errorDisplayText(failures.get(one.key))))
  }
  const done = keys.reduce((sum, key) => sum + (forwarding.counts.value.get(key) ?? 0), 0)
  const all = keys.length * forwardable.length
  // Chosen chats stay in the list whatever the query, so that nothing goes to a chat that the user cannot see.
  const matching = writableChatsMatching(session, query.value)
  const listed = [
    ...chosen.value.filter(({ key }) => !matching.some((one) => one.key === key)),
    ...matching,
  ]
  return (
    <Modal title={words.forwardTitle(logEntriesOf(forwardable).length)} onClose={onClose}>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          if (isRunning) running.value?.abort()
          else if (keys.length > 0) void forward()
        }}
      >
        {forwardable.length < messages.length && <p class="hint">{words.skipped}</p>}
        <input
          type="search"
          autocomplete="off"
          placeholder={words.findChat}
          aria-label={words.findChat}
          disabled={isRunning}
          onInput={(event) => {
            query.value = event.currentTarget.value
          }}
        />
        <div class="targets">
          {listed.map((chat) => (
            <TargetChoice
              key={chat.key}
              session={session}
              chat={chat}
              isChosen={keys.includes(chat.key)}
              isDisabled={isRunning}
              onToggle={() => {
                const others = chosen.value.filter(({ key }) => key !== chat.key)
                chosen.value = keys.includes(chat.key) ? others : [...others, chat]
              }}
            />
          ))}
          {listed.length === 0 && <p class="hint">{words.noChat}</p>}
        </div>
        {problems.value.map((text) => (
          <ErrorAlert key={text} text={text} />
        ))}
        <p class="answer" role="status">
          {(isRunning || done > 0) && words.progress(done, all)}
        </p>
        <button type="submit" class="primary" disabled={keys.length === 0}>
          {isRunning ? words.stop : problems.value.length > 0 ? words.again : words.forward}
        </button>
      </form>
    </Modal>
  )
}

function writableChatsMatching({ chats, profiles }: AccountSession, query: string): Conversation[] {
  return chats.ordered.value
    .map(({ conversation }) => conversation)
    .filter((chat) => {
      const name = chat.kind === 'group' ? '' : chat.key.slice(1)
      const contact = chats.contacts.value.get(name)
      if (chat.standing !== 'open' || contact?.isBlocked || contact?.suspension) return false
      const names = `${chatTitleOf(chat)}\n${profiles.byName.value.get(name)?.displayName ?? ''}`
      return foldForSearch(names).includes(foldForSearch(query.trim()))
    })
}

interface TargetChoiceProps {
  readonly session: AccountSession
  readonly chat: Conversation
  readonly isChosen: boolean
  readonly isDisabled: boolean
  readonly onToggle: () => void
}

function TargetChoice({ session, chat, isChosen, isDisabled, onToggle }: TargetChoiceProps) {
  const title = chatTitleOf(chat)
  const isGroup = chat.kind === 'group'
  return (
    <label class="check person">
      <input type="checkbox" checked={isChosen} disabled={isDisabled} onChange={onToggle} />
      <ChatAvatar session={session} conversation={chat.key} />
      {isGroup ? title : <PersonName session={session} name={title} />}
    </label>
  )
}
