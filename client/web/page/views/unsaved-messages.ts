/** Presents messages that were sent but not yet saved as `Message` objects, so that the log can render them. */
import type { Message } from '../../../library/browser.js'
import type { UnsentMessage } from '../account/unsent-messages.js'
import { errorToMarkedDeliveryReason } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'

export interface UnsavedMessage {
  readonly text: UnsentMessage
  readonly message: Message
}

/**
 * Returns the unsaved messages of a conversation.
 * @param saved The saved messages, which are left out. The home database may have a message a moment before it leaves
 *   the queue.
 */
export function unsavedMessagesIn(
  { unsent, account }: AccountSession,
  conversation: string,
  saved: readonly Message[],
): readonly UnsavedMessage[] {
  const problem = unsent.problems.value.get(conversation)
  return unsent.all.value
    .filter((text) => text.conversation === conversation)
    .filter(({ id }) => !saved.some((one) => one.id === id && one.direction === 'out'))
    .map((text, i) => {
      const hasFailed = problem !== undefined && i === 0
      const sender = account.name.value ?? ''
      return {
        text,
        message: placeholderMessageOf(
          text,
          sender,
          hasFailed ? errorToMarkedDeliveryReason(problem) : undefined,
        ),
      }
    })
}

function placeholderMessageOf(
  { conversation, id, text, replyTo, writtenAtMs }: UnsentMessage,
  sender: string,
  reason: string | undefined,
): Message {
  const state = reason === undefined ? 'waiting' : 'failed'
  return {
    // This is the key that the library will assign, so the row is kept when the message is saved.
    key: `${conversation}/${sender}/${id}`,
    id,
    conversation,
    kind: 'text',
    direction: 'out',
    sender,
    text,
    ...(replyTo !== undefined && { replyTo }),
    sentAtMs: writtenAtMs,
    arrivedAtMs: writtenAtMs,
    place: 0,
    isDoubtful: false,
    state,
    deliveries: reason === undefined ? {} : { [conversation]: { state, reason } },
  }
}
