/** What people do with messages of the open conversation, and what comes of it. */
import { type Signal, useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useRef } from 'preact/hooks'
import type { Message, Rookery } from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import type { MessageFiles } from '../account/message-files.js'
import { problemText } from '../i18n/words.js'
import type { Session } from '../page.js'
import { isFileStuck } from './message-state.js'
import { saidText } from './said-text.js'
import type { Spot } from './sheet.js'
import type { UnsavedMessage } from './unsaved-messages.js'
import type { Writing } from './writing.js'

export interface MessageActions {
  readonly account: Account
  readonly files: MessageFiles
  /** Opens the menu of a message beside what was pressed. */
  readonly show: (message: Message, pressed: Element, what: 'all' | 'reactions') => void
  readonly reply: (message: Message) => void
  /** @param emoji empty: takes back the one that was there */
  readonly react: (message: Message, emoji: string) => void
  readonly edit: (message: Message) => void
  readonly deleteForAll: (message: Message) => void
  /** Sends again what could not be sent. */
  readonly retry: (message: Message) => void
  /** Puts a text that could not be sent back where it was written. */
  readonly takeBack: (message: Message) => void
}

export interface ShownMenu {
  /** Of the message. */
  readonly key: string
  readonly spot: Spot
  readonly isShort: boolean
}

interface ActionState {
  /** The same while the log is there: a row is drawn again only when its own message has changed. */
  readonly actions: RefObject<MessageActions>
  readonly menu: Signal<ShownMenu | undefined>
  /** What went wrong the last time. */
  readonly problem: Signal<string | undefined>
}

export function useMessageActions(
  { account, unsent, edits, files }: Session,
  writing: Writing,
  log: RefObject<HTMLElement | null>,
  unsaved: readonly UnsavedMessage[],
  answeredBy: (message: Message) => Message | undefined,
): ActionState {
  const menu = useSignal<ShownMenu | undefined>(undefined)
  const problem = useSignal<string | undefined>(undefined)
  const attempt = async (work: (rookery: Rookery) => Promise<unknown>) => {
    problem.value = undefined
    try {
      await work(await account.speaking())
    } catch (error) {
      problem.value = problemText(error)
    }
  }
  const unsavedOf = (message: Message) => unsaved.find((one) => one.message === message)?.text
  const current: MessageActions = {
    account,
    files,
    show: ({ key }, pressed, what) => {
      menu.value = { key, spot: pressed.getBoundingClientRect(), isShort: what === 'reactions' }
    },
    reply: (message) => {
      writing.leaveEdit()
      writing.draft.answered.value = { ...message, text: saidText(message) }
    },
    react: ({ key }, emoji) => void attempt((rookery) => rookery.react(key, emoji)),
    edit: (message) => writing.edit(message),
    deleteForAll: ({ key }) => {
      // The buttons of the message go with it, and the keyboard was there.
      log.current?.focus({ preventScroll: true })
      void attempt((rookery) => rookery.deleteForAll(key))
    },
    retry: (message) => {
      const text = unsavedOf(message)
      if (text !== undefined) unsent.retry(text.conversation)
      else if (edits.of(message.key) !== undefined) edits.retry()
      else if (isFileStuck(message)) void attempt(() => files.retry(message.key))
      else void attempt((rookery) => rookery.retry(message.key))
    },
    takeBack: async (message) => {
      const text = unsavedOf(message)
      if (text === undefined) writing.edit(message)
      else if (await unsent.takeBack(text)) writing.takeUp(message.text, answeredBy(message))
    },
  }
  const actions = useRef(current)
  actions.current = current
  return { actions, menu, problem }
}
