/**
 * Shows browser notifications for messages that arrive while the page is hidden, and closes them once the messages are
 * read.
 */
import { truncateEnd } from '../../../proto/basics/truncate.js'
import type { Message } from '../../library/browser.js'
import type { ChatListStore } from './account/chats.js'
import { genericNotificationTag } from './account/push-to-pages.js'
import type { RemovedMessages } from './account/removed-messages.js'
import { settings } from './account/settings.js'
import { translations } from './i18n/translations.js'
import { conversationHrefOf } from './links.js'
import { messagePreviewText } from './views/message-summary.js'

/** The key of the message that each conversation's notification quotes, if this page has shown it. */
const quotedKeys = new Map<string, string>()

/**
 * Shows a notification for a message, if the page is hidden and the settings allow it.
 * @param isLocked Whether the home has a passphrase. Browsers store notifications unencrypted, so they must then
 *   contain no names or message text.
 */
export async function notifyOfMessageIfHidden(
  message: Pick<Message, 'key' | 'conversation' | 'sender' | 'text' | 'file'>,
  chats: ChatListStore,
  isLocked: boolean,
): Promise<void> {
  const { conversation, sender } = message
  const { notifications } = settings.peek()
  const isHidden = document.visibilityState !== 'visible'
  const isWanted = notifications !== 'off' && isHidden && !chats.isMuted(conversation)
  if (!isWanted || !('Notification' in globalThis) || Notification.permission !== 'granted') return
  const { notification } = translations.peek()
  const showsDetails = notifications === 'names' && !isLocked
  const registration = await navigator.serviceWorker?.getRegistration()
  // A later notification with the same tag replaces the earlier one.
  const tag = showsDetails ? conversation : genericNotificationTag
  // The old notification is closed first. A replacement would be silent, because Safari does not support `renotify`.
  for (const former of (await registration?.getNotifications({ tag })) ?? []) former.close()
  const options: NotificationOptions = {
    body: showsDetails ? truncateEnd(messagePreviewText(message), 200) : notification.text,
    icon: 'icon.svg',
    tag,
    data: showsDetails ? conversationHrefOf(conversation) : undefined,
  }
  if (showsDetails) quotedKeys.set(conversation, message.key)
  await registration?.showNotification(showsDetails ? sender : notification.title, options)
  // The user may have returned and read the message in the meantime.
  await closeReadNotifications(chats)
}

/** Closes the notifications of chats that have no unread messages. */
export async function closeReadNotifications(chats: ChatListStore): Promise<void> {
  if (!chats.isRead.peek()) return
  const registration = await navigator.serviceWorker?.getRegistration()
  for (const notification of (await registration?.getNotifications()) ?? []) {
    const { tag } = notification
    const unread =
      tag === genericNotificationTag ? chats.unread.peek() : chats.byKey.peek().get(tag)?.unread
    if (unread === 0) notification.close()
  }
}

/** Closes the notification of a conversation, unless it is known to quote a message that remains. */
export async function closeRemovedMessageNotification({
  conversation,
  key,
}: RemovedMessages): Promise<void> {
  const quoted = quotedKeys.get(conversation)
  if (key !== undefined && quoted !== undefined && quoted !== key) return
  const registration = await navigator.serviceWorker?.getRegistration()
  for (const notification of (await registration?.getNotifications({ tag: conversation })) ?? [])
    notification.close()
}
