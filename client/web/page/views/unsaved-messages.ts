/** Presents texts and files that were sent but not yet saved as `Message` objects, so that the log can render them. */
import type { AttachedFile, Message } from '../../../library/browser.js'
import { sendPositionOf } from '../account/send-order.js'
import { isSentAs, type UnsentFile } from '../account/unsent-files.js'
import type { UnsentMessage } from '../account/unsent-messages.js'
import { errorToMarkedDeliveryReason } from '../i18n/translations.js'
import type { AccountSession } from '../page.js'

export interface UnsavedMessage {
  readonly text?: UnsentMessage
  readonly file?: UnsentFile
  readonly message: Message
}

const fileIdPrefix = 'unsent-'

/** Whether the message stands for an unsaved file. It has no real id yet, so nothing can load it or reply to it. */
export function isUnsavedFile({ id }: Message): boolean {
  return id.startsWith(fileIdPrefix)
}

/**
 * Returns the unsaved messages of a conversation, in the order in which the user sent them.
 * @param saved The saved messages, which are left out. The home database may have a message a moment before it leaves
 *   the queue.
 */
export function unsavedMessagesIn(
  { unsent, unsentFiles, account }: AccountSession,
  conversation: string,
  saved: readonly Message[],
): readonly UnsavedMessage[] {
  const problem = unsent.problems.value.get(conversation)
  const sender = account.name.value ?? ''
  const texts = unsent.all.value
    .filter((text) => text.conversation === conversation)
    .filter(({ id }) => !saved.some((one) => one.id === id && one.direction === 'out'))
    .map((text, i) => {
      const message = placeholderMessageOf(text, sender, i === 0 ? problem : undefined)
      return { text, message, position: sendPositionOf(text) }
    })
  const files = unsentFiles.all.value
    .filter((file) => file.conversation === conversation && !file.isHeld)
    .filter((file) => !saved.some((message) => isSentAs(file, message)))
    .map((file) => {
      const message = filePlaceholderOf(file, sender, unsentFiles.problems.value.get(file.number))
      return { file, message, position: sendPositionOf(file) }
    })
  return [...texts, ...files].sort((a, b) => a.position - b.position)
}

function filePlaceholderOf(unsent: UnsentFile, sender: string, problem: unknown): Message {
  const { number, album, name, size, preview, width, height, durationMs } = unsent
  const text = { ...unsent, id: fileIdPrefix + number, writtenAtMs: sendPositionOf(unsent) }
  // The library detects the exact type when it saves the file. The layout needs only its kind.
  const isVisual = album !== undefined || width !== undefined
  const type = isVisual ? (durationMs === undefined ? 'image/*' : 'video/*') : '*/*'
  const file = { type, name, size, preview, width, height } as AttachedFile
  return { ...placeholderMessageOf(text, sender, problem), file, ...(album && { album }) }
}

function placeholderMessageOf(
  { conversation, id, text, replyTo, writtenAtMs }: UnsentMessage,
  sender: string,
  problem: unknown,
): Message {
  const reason = problem === undefined ? undefined : errorToMarkedDeliveryReason(problem)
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
