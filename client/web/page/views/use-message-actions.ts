/** Provides the actions on messages of the open conversation, with the state of their menu and their last error. */
import { type Signal, useSignal } from '@preact/signals'
import type { RefObject } from 'preact'
import { useRef } from 'preact/hooks'
import type { Message, Rookery } from '../../../library/browser.js'
import type { Account } from '../account/account.js'
import type { MessageFiles } from '../account/message-files.js'
import { errorDisplayText } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'
import type { ComposerState } from './composer-state.js'
import { hasUploadFailed } from './message-state.js'
import { messagePreviewText } from './message-summary.js'
import type { AnchorRect } from './sheet.js'
import type { UnsavedMessage } from './unsaved-messages.js'

export interface MessageActions {
  readonly account: Account
  readonly files: MessageFiles
  /** Opens the menu of a message beside the pressed element. */
  readonly show: (message: Message, pressed: Element, what: 'all' | 'reactions') => void
  readonly reply: (message: Message) => void
  /** Sets the user's reaction. An empty `emoji` removes it. */
  readonly react: (message: Message, emoji: string) => void
  readonly edit: (message: Message) => void
  readonly deleteForAll: (message: Message) => void
  /** Retries a message, edit or upload that has failed. */
  readonly retry: (message: Message) => void
  /** Moves the text of a failed message back into the composer. */
  readonly takeBack: (message: Message) => void
}

export interface ShownMenu {
  /** The key of the message. */
  readonly key: string
  readonly spot: AnchorRect
  readonly isReactionsOnly: boolean
}

interface ActionState {
  /** A ref that is stable while the log is mounted, so that a row is re-rendered only when its own message changes. */
  readonly actions: RefObject<MessageActions>
  readonly menu: Signal<ShownMenu | undefined>
  /** The error text of the last action, if it failed. */
  readonly problem: Signal<string | undefined>
}

export function useMessageActions(
  { account, unsent, edits, files }: AccountSession,
  writing: ComposerState,
  log: RefObject<HTMLElement | null>,
  unsaved: readonly UnsavedMessage[],
  replyTargetOf: (message: Message) => Message | undefined,
): ActionState {
  const menu = useSignal<ShownMenu | undefined>(undefined)
  const problem = useSignal<string | undefined>(undefined)
  const attempt = async (work: (rookery: Rookery) => Promise<unknown>) => {
    problem.value = undefined
    try {
      await work(await account.waitForSendableRookery())
    } catch (error) {
      problem.value = errorDisplayText(error)
    }
  }
  const unsavedOf = (message: Message) => unsaved.find((one) => one.message === message)?.text
  const current: MessageActions = {
    account,
    files,
    show: ({ key }, pressed, what) => {
      menu.value = {
        key,
        spot: pressed.getBoundingClientRect(),
        isReactionsOnly: what === 'reactions',
      }
    },
    reply: (message) => {
      writing.leaveEditKeepingChanges()
      writing.draft.answered.value = { ...message, text: messagePreviewText(message) }
    },
    react: ({ key }, emoji) => void attempt((rookery) => rookery.react(key, emoji)),
    edit: (message) => writing.startEditing(message),
    deleteForAll: ({ key }) => {
      // The message's buttons had the focus and are about to disappear, so focus moves to the log.
      log.current?.focus({ preventScroll: true })
      void attempt((rookery) => rookery.deleteForAll(key))
    },
    retry: (message) => {
      const text = unsavedOf(message)
      if (text !== undefined) unsent.retry(text.conversation)
      else if (edits.pendingEditOf(message.key) !== undefined) edits.retrySaving()
      else if (hasUploadFailed(message)) void attempt(() => files.retryUpload(message.key))
      else void attempt((rookery) => rookery.retry(message.key))
    },
    takeBack: async (message) => {
      const text = unsavedOf(message)
      if (text === undefined) writing.startEditing(message)
      else if (await unsent.tryWithdraw(text))
        writing.restoreToDraft(message.text, replyTargetOf(message))
    },
  }
  const actions = useRef(current)
  actions.current = current
  return { actions, menu, problem }
}
