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
import { hasFailedOrExpired, hasUploadFailed, shownTextDeliveryProgress } from './message-state.js'
import { messagePreviewText } from './message-summary.js'
import type { AnchorRect } from './sheet.js'
import { isUnsavedFile, type UnsavedMessage } from './unsaved-messages.js'

/** An action on the message that stands for an album applies to all its pictures. */
export interface MessageActions {
  readonly account: Account
  readonly files: MessageFiles
  /** Opens the menu of a message beside the pressed element. */
  readonly show: (message: Message, pressed: Element, what: 'all' | 'reactions') => void
  readonly reply: (message: Message) => void
  /** Sets the user's reaction. An empty `emoji` removes it. */
  readonly react: (message: Message, emoji: string) => void
  readonly edit: (message: Message) => void
  readonly deleteForMe: (messages: readonly Message[]) => void
  readonly deleteForAll: (messages: readonly Message[]) => void
  /** Opens the dialog in which the user chooses the chats. */
  readonly forward: (messages: readonly Message[]) => void
  /** Adds a message to the selection or removes it. The first call begins a selection. */
  readonly toggleSelected: (message: Message) => void
  readonly stopSelecting: () => void
  /** Retries a message, edit or upload that has failed. */
  readonly retry: (message: Message) => void
  /** Removes files that could not be saved, without sending them. */
  readonly discardFiles: (messages: readonly Message[]) => void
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
  /** The keys of the selected messages, while the user is selecting. */
  readonly selected: Signal<readonly string[] | undefined>
  /** The messages for which the forward dialog is open. */
  readonly forwarded: Signal<readonly Message[] | undefined>
  /** The error text of the last action, if it failed. */
  readonly problem: Signal<string | undefined>
}

export function useMessageActions(
  { account, unsent, unsentFiles, edits, files }: AccountSession,
  writing: ComposerState,
  log: RefObject<HTMLElement | null>,
  unsaved: readonly UnsavedMessage[],
  replyTargetOf: (message: Message) => Message | undefined,
  partsOf: (messages: readonly Message[]) => readonly Message[],
): ActionState {
  const menu = useSignal<ShownMenu | undefined>(undefined)
  const problem = useSignal<string | undefined>(undefined)
  const selected = useSignal<readonly string[] | undefined>(undefined)
  const forwarded = useSignal<readonly Message[] | undefined>(undefined)
  const stopSelecting = () => {
    selected.value = undefined
    // The element that had the focus is about to disappear, so focus moves to the log.
    log.current?.focus({ preventScroll: true })
  }
  const attempt = async (work: (rookery: Rookery) => Promise<unknown>) => {
    problem.value = undefined
    try {
      await work(await account.waitForSendableRookery())
    } catch (error) {
      problem.value = errorDisplayText(error)
    }
  }
  const unsavedOf = (message: Message) =>
    unsaved.find((one) => one.message.key === message.key)?.text
  // The next page deletes a content that cannot be deleted now.
  const discardFiles = (messages: readonly Message[]) =>
    Promise.allSettled(
      unsaved
        .filter(({ message }) => messages.some(({ key }) => key === message.key))
        .map(({ file }) => file && unsentFiles.discard(file)),
    )
  const retryPart = (message: Message) => {
    const edit = edits.pendingEditOf(message.key)
    if (!hasFailedOrExpired(shownTextDeliveryProgress(message, edit))) return
    if (isUnsavedFile(message)) unsentFiles.retrySending()
    else if (unsavedOf(message) !== undefined) unsent.retry(message.conversation)
    else if (edit !== undefined) edits.retrySaving()
    else if (hasUploadFailed(message)) void attempt(() => files.retryUpload(message.key))
    else void attempt((rookery) => rookery.retry(message.key))
  }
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
    react: (message, emoji) =>
      void attempt(async (rookery) => {
        // Other clients react to single pictures, so the user's earlier reaction may be on any of them.
        for (const { key, reactions } of partsOf([message])) {
          if (key === message.key) await rookery.react(key, emoji)
          else if (reactions?.some(({ name }) => name === account.name.peek()))
            await rookery.react(key, '')
        }
      }),
    edit: (message) => writing.startEditing(message),
    deleteForMe: (messages) => {
      const parts = partsOf(messages)
      stopSelecting()
      void discardFiles(parts)
      void attempt(async (rookery) => {
        for (const text of messages.map(unsavedOf)) if (text) await unsent.tryWithdraw(text)
        const saved = parts.filter((part) => !isUnsavedFile(part))
        if (saved.length > 0) await rookery.deleteForMe(saved.map(({ key }) => key))
      })
    },
    deleteForAll: (messages) => {
      stopSelecting()
      void attempt(async (rookery) => {
        for (const { key } of partsOf(messages)) await rookery.deleteForAll(key)
      })
    },
    forward: (messages) => {
      forwarded.value = partsOf(messages)
    },
    toggleSelected: (message) => {
      const keys = selected.peek() ?? []
      const parts = partsOf([message])
      const others = keys.filter((key) => !parts.some((part) => part.key === key))
      selected.value = others.length < keys.length ? others : [...keys, message.key]
    },
    stopSelecting,
    retry: (message) => partsOf([message]).forEach(retryPart),
    discardFiles: (messages) => void discardFiles(messages),
    takeBack: async (message) => {
      const text = unsavedOf(message)
      if (text === undefined) writing.startEditing(message)
      else if (await unsent.tryWithdraw(text))
        writing.restoreToDraft(message.text, replyTargetOf(message))
    },
  }
  const actions = useRef(current)
  actions.current = current
  return { actions, menu, selected, forwarded, problem }
}
