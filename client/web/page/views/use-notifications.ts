import { useEffect, useMemo } from 'preact/hooks'
import type { Message } from '../../../library/browser.js'
import type { ChatListEntry } from '../account/chats.js'
import { messagesRemovedBy } from '../account/removed-messages.js'
import {
  closeReadNotifications,
  closeRemovedMessageNotification,
  isNotifying,
  notifyOfMessageIfHidden,
} from '../notifications.js'
import type { AccountSession } from '../page.js'
import { RequestNotifications } from '../request-notifications.js'
import { navigateToConversation } from '../route.js'
import type { NotificationClick } from '../service-worker.js'

/**
 * Shows notifications for messages that arrive while the page is hidden. They include names only if the user has chosen
 * that.
 */
export function useNotifications({ account, chats, isLocked }: AccountSession): void {
  const requests = useMemo(() => new RequestNotifications(chats), [chats])
  useEffect(() => () => requests.stop(), [requests])
  useEffect(() => {
    const notify = async (message: Message) => {
      const standing = await chats.loadMembershipState(message.conversation)
      if (standing === 'request') return requests.add(message.conversation)
      if (standing !== 'open' || message.kind !== 'text') return
      await notifyOfMessageIfHidden(message, chats, {
        isLocked: isLocked.peek(),
        ownName: account.name.peek() ?? '',
      })
    }
    // The work runs in order, so that a deletion cannot overtake the notification of its message.
    let previous = Promise.resolve()
    const enqueue = (work: () => Promise<void>) => {
      previous = previous.then(work).catch(() => {})
    }
    return account.onEvent((event) => {
      const removed = messagesRemovedBy(event)
      if (removed !== undefined) enqueue(() => closeRemovedMessageNotification(removed))
      if (event.kind !== 'message' || event.message.direction !== 'in') return
      const { kind, note } = event.message
      // An invitation to a group is a request even before it has a text.
      if (kind === 'text' || note === 'joined') enqueue(() => notify(event.message))
    })
  }, [account, chats, isLocked, requests])
  // Muted chats count too, because a mention there has a notification.
  const unread = chats.ordered.value.reduce((sum, chat) => sum + chat.unread, 0)
  useEffect(() => {
    void closeReadNotifications(chats)
    void requests.closeIfRead()
  }, [chats, requests, unread, chats.unread.value])
  useEffect(() => {
    const { serviceWorker } = navigator
    const handleClick = ({ data }: MessageEvent<Partial<NotificationClick>>) => {
      if (data.kind !== 'notification-click') return
      const isNotified = ({ unread, conversation }: ChatListEntry) =>
        unread > 0 && isNotifying(chats, conversation.key)
      const newest = chats.ordered.peek().find(isNotified)?.conversation.key
      if (data.href !== undefined) location.hash = data.href
      else if (newest !== undefined) navigateToConversation(newest)
    }
    serviceWorker?.addEventListener('message', handleClick)
    return () => serviceWorker?.removeEventListener('message', handleClick)
  }, [chats])
}
