/**
 * Notifies the user of message requests. Anybody can send one, so the notification contains nothing that the sender has
 * chosen, each conversation causes only one, and they are at least an interval apart.
 */
import type { ChatListEntry, ChatListStore } from './account/chats.js'
import { attentionTranslations } from './i18n/attention-translations.js'
import { translations } from './i18n/translations.js'
import { conversationHrefOf } from './links.js'
import { mayNotifyNow } from './notifications.js'

export const requestNotificationIntervalMs = 10 * 60_000

const tag = 'requests'

export class RequestNotifications {
  readonly #chats: Pick<ChatListStore, 'byKey' | 'isRead'>
  readonly #notified = new Set<string>()
  /** The requests that share the next notification. They are not dropped, because a stranger could then silence a friend's. */
  readonly #waiting = new Set<string>()
  #interval: ReturnType<typeof setTimeout> | undefined

  constructor(chats: Pick<ChatListStore, 'byKey' | 'isRead'>) {
    this.#chats = chats
  }

  stop(): void {
    clearTimeout(this.#interval)
  }

  /** Notifies of a request now, or at the end of the current interval if it is still unread then. */
  async add(conversation: string): Promise<void> {
    if (this.#notified.has(conversation) || !mayNotifyNow()) return
    this.#waiting.add(conversation)
    if (this.#interval === undefined) await this.#notifyOfWaiting()
  }

  /** Closes the notification if no unread request is left. */
  async closeIfRead(): Promise<void> {
    const { byKey, isRead } = this.#chats
    if (isRead.peek() && ![...byKey.peek().values()].some(isUnreadRequest))
      await closeNotification()
  }

  async #notifyOfWaiting(): Promise<void> {
    const due = [...this.#waiting].filter((key) =>
      isUnreadRequest(this.#chats.byKey.peek().get(key)),
    )
    this.#waiting.clear()
    this.#interval = undefined
    if (due.length === 0 || !mayNotifyNow()) return
    for (const key of due) this.#notified.add(key)
    this.#interval = setTimeout(
      () => this.#notifyOfWaiting().catch(() => {}),
      requestNotificationIntervalMs,
    )
    // The old notification is closed first, because a replacement would be silent.
    await closeNotification()
    const registration = await navigator.serviceWorker?.getRegistration()
    await registration?.showNotification(translations.peek().notification.title, {
      body: attentionTranslations.peek().request,
      icon: 'icon.svg',
      tag,
      // A click leads to the chat list, which begins with the requests.
      data: conversationHrefOf(undefined),
    })
    await this.closeIfRead()
  }
}

function isUnreadRequest(chat: ChatListEntry | undefined): boolean {
  return chat?.conversation.standing === 'request' && !chat.conversation.isMuted && chat.unread > 0
}

async function closeNotification(): Promise<void> {
  const registration = await navigator.serviceWorker?.getRegistration()
  for (const shown of (await registration?.getNotifications({ tag })) ?? []) shown.close()
}
