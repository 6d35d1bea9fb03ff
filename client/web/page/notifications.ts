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
import { mentionsUser } from './account/unread-mentions.js'
import { translations } from './i18n/translations.js'
import { conversationHrefOf } from './links.js'
import { areNotificationsOn } from './notification-choice.js'
import { messagePreviewText } from './views/message-summary.js'

/** The key of the message that each conversation's notification quotes, if this page has shown it. */
const quotedKeys = new Map<string, string>()
/** The muted groups in which a mention has caused a notification, until they are read. */
const mentioningGroups = new Set<string>()

type NotifiedMessage = Pick<
  Message,
  'key' | 'conversation' | 'sender' | 'text' | 'file' | 'isForwarded'
>

/** Returns whether the unread messages of a conversation have a claim to the user's attention. */
export function isNotifying(chats: ChatListStore, conversation: string): boolean {
  return !chats.isMuted(conversation) || mentioningGroups.has(conversation)
}

/** Returns whether notifications are on, and the user is not looking at the page. */
export function mayNotifyNow(): boolean {
  return document.visibilityState !== 'visible' && areNotificationsOn()
}

/**
 * Shows a notification for a message, if the page is hidden and the settings allow it. In a muted group, only a
 * mention of `ownName` does.
 * @param isLocked Whether the home has a passphrase. Browsers store notifications unencrypted, so they must then
 *   contain no names or message text.
 */
export async function notifyOfMessageIfHidden(
  message: NotifiedMessage,
  chats: ChatListStore,
  { isLocked, ownName }: { readonly isLocked: boolean; readonly ownName: string },
): Promise<void> {
  const { conversation, sender } = message
  const { notifications } = settings.peek()
  if (!mayNotifyNow()) return
  if (chats.isMuted(conversation)) {
    if (!mentionsUser(message, ownName, chats.contacts.peek())) return
    mentioningGroups.add(conversation)
  }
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
  const shown = (await registration?.getNotifications()) ?? []
  for (const key of mentioningGroups) {
    if (!chats.byKey.peek().get(key)?.unread) mentioningGroups.delete(key)
  }
  for (const notification of shown) {
    const { tag } = notification
    const unread =
      tag === genericNotificationTag
        ? chats.unread.peek() + mentioningGroups.size
        : chats.byKey.peek().get(tag)?.unread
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
