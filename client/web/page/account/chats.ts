/** The state of the chat list: all conversations with their last message and unread count, updated from events. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals'
import type {
  Contact,
  Conversation,
  ConversationMarks,
  Message,
  Rookery,
  RookeryEvent,
} from '../../../library/browser.js'
import type { Account } from './account.js'
import type { EncryptedLocalStorage } from './encrypted-local-storage.js'
import { migrateChatMarks } from './migrate-chat-marks.js'
import { UnreadMentions } from './unread-mentions.js'

export interface ChatListEntry {
  readonly conversation: Conversation
  readonly last: Message | undefined
  readonly unread: number
}

export class ChatListStore {
  /** The chats, by conversation key. */
  readonly byKey: Signal<ReadonlyMap<string, ChatListEntry>> = signal(new Map())
  readonly contacts: Signal<ReadonlyMap<string, Contact>> = signal(new Map())
  /** False until the chats have been loaded once. */
  readonly isRead = signal(false)
  /** The chats, with the most recent message first. */
  readonly ordered: ReadonlySignal<readonly ChatListEntry[]> = computed(() =>
    mergeContinuedChats(this.byKey.value).sort(
      (a, b) => lastMessagePositionOf(b) - lastMessagePositionOf(a),
    ),
  )
  /**
   * The total number of unread messages in accepted chats. Muted chats are left out, so that they do not disturb the
   * user.
   */
  readonly unread: ReadonlySignal<number> = computed(() =>
    this.ordered.value
      .filter(({ conversation }) => conversation.standing === 'open')
      .filter(({ conversation }) => !conversation.isMuted)
      .reduce((sum, chat) => sum + chat.unread, 0),
  )
  /** Whether a chat that the user has started or accepted has a message. */
  readonly hasChatted: ReadonlySignal<boolean> = computed(() =>
    this.ordered.value.some(
      ({ conversation, last }) =>
        conversation.standing !== 'request' && !conversation.isNotes && last !== undefined,
    ),
  )
  readonly #account: Account
  readonly #mentions: UnreadMentions
  readonly #localEntries: EncryptedLocalStorage
  readonly #stop: () => void
  #loading: Promise<void> = Promise.resolve()

  constructor(account: Account, localEntries: EncryptedLocalStorage) {
    this.#account = account
    this.#mentions = new UnreadMentions(account, this.contacts)
    this.#localEntries = localEntries
    const unsubscribeReload = account.turn.subscribe(() => this.#reloadAllChats())
    const unsubscribeEvents = account.onEvent((event) => this.#handleEvent(event))
    this.#stop = () => {
      unsubscribeReload()
      unsubscribeEvents()
    }
  }

  close(): void {
    this.#stop()
  }

  isMuted(key: string): boolean {
    return this.byKey.value.get(this.currentKeyOf(key))?.conversation.isMuted ?? false
  }

  /** Returns whether an unread message mentions the user, in a group that is not a request. */
  hasUnreadMention(key: string): boolean {
    const isMarked = this.#mentions.groups.value.some((group) => this.currentKeyOf(group) === key)
    return isMarked && this.byKey.value.get(key)?.conversation.standing !== 'request'
  }

  /** Returns the key under which a conversation is shown. It differs for a group that was replaced automatically. */
  currentKeyOf(key: string): string {
    return this.byKey.value.get(key)?.conversation.continuedIn ?? key
  }

  /** Marks the incoming messages as read, for this page and every other client that uses the same home. */
  async markRead(messages: readonly Message[]): Promise<void> {
    const incoming = messages.filter(({ direction }) => direction === 'in')
    if (incoming.length === 0) return
    const rookery = await this.#account.rookery()
    await rookery.markRead(incoming)
    for (const key of new Set(incoming.map(({ conversation }) => conversation))) {
      const unread = await rookery.unread(key)
      this.#updateChat(key, (chat) => ({ ...chat, unread }))
      this.#mentions.recheck(key)
    }
  }

  /** Archives or unarchives a chat. An archived chat returns with the next message, unless it is muted. */
  async archive(key: string, isArchived: boolean): Promise<void> {
    const rookery = await this.#account.rookery()
    await (isArchived ? rookery.archive(key) : rookery.unarchive(key))
    await this.refresh(key)
  }

  async mark(key: string, marks: ConversationMarks): Promise<void> {
    await (await this.#account.rookery()).mark(key, marks)
    await this.refresh(key)
  }

  /** Deletes a conversation with all its messages. */
  async delete(key: string): Promise<void> {
    await (await this.#account.rookery()).deleteConversation(key)
    await this.refresh(key)
  }

  /** Shows a message request as accepted. Replying to a stranger accepts the request, but no event reports that. */
  answered(key: string): void {
    this.#updateChat(key, (chat) => {
      const { conversation } = chat
      if (conversation.standing !== 'request') return chat
      return { ...chat, conversation: { ...conversation, standing: 'open' } }
    })
  }

  /**
   * Returns the user's membership state in a conversation. A new conversation may not be loaded yet, and is loaded
   * first.
   */
  async loadMembershipState(key: string): Promise<Conversation['standing'] | undefined> {
    if (!this.byKey.peek().has(key)) await this.refresh(key)
    return this.byKey.peek().get(key)?.conversation.standing
  }

  /** Reloads one chat, after a change that no event reports. */
  async refresh(key: string): Promise<void> {
    const rookery = await this.#account.rookery()
    const conversation = (await rookery.conversations()).find((one) => one.key === key)
    const chat = conversation && (await loadChatListEntry(rookery, conversation))
    // The map is copied only after the awaits, because other chats may have been updated in the meantime.
    const chats = new Map(this.byKey.value)
    if (chat === undefined) chats.delete(key)
    else chats.set(key, chat)
    this.byKey.value = chats
    this.#mentions.recheck(key)
    await this.#loadContacts()
  }

  async #loadContacts(): Promise<void> {
    const contacts = await (await this.#account.rookery()).contacts.list()
    this.contacts.value = new Map(contacts.map((one) => [one.name, one]))
  }

  #reloadAllChats(): void {
    this.#loading = this.#loading.then(async () => {
      if (this.#account.name.value === undefined) return
      const rookery = await this.#account.rookery()
      if (rookery.name === undefined) return
      await migrateChatMarks(this.#localEntries, rookery).catch(() => {})
      const conversations = await rookery.conversations()
      const chats = await Promise.all(conversations.map((one) => loadChatListEntry(rookery, one)))
      this.byKey.value = new Map(chats.map((chat) => [chat.conversation.key, chat]))
      await this.#loadContacts()
      this.isRead.value = true
      this.#searchAllMentions()
    })
    // If the Rookery instance closes during the load, its successor triggers another load.
    this.#loading = this.#loading.catch(() => {})
  }

  #searchAllMentions(): void {
    for (const [key, { conversation, unread }] of this.byKey.value) {
      if (conversation.kind === 'group' && unread > 0) this.#mentions.search(key)
      else this.#mentions.recheck(key)
    }
  }

  #handleEvent(event: RookeryEvent): void {
    if (event.kind === 'message-changed') this.#mentions.recheck(event.message.conversation)
    if (event.kind === 'message' || event.kind === 'message-changed')
      this.#mentions.handleMessage(event.message)
    if (event.kind === 'message' || event.kind === 'state-change')
      this.#loadUnknownContact(event.message)
    if (event.kind === 'message') this.#handleMessage(event.message)
    else if (event.kind === 'state-change' || event.kind === 'message-changed') {
      const { message } = event
      this.#updateChat(message.conversation, (chat) =>
        chat.last?.key === message.key ? { ...chat, last: message } : chat,
      )
      // The deleted message may have been unread, so the count is reloaded.
      if (message.note === 'deleted') void this.refresh(message.conversation).catch(() => {})
    } else if (event.kind === 'group-changed') {
      const { conversation } = event
      const known = this.byKey.value.get(conversation.key)
      if (known) this.#updateChat(conversation.key, (chat) => ({ ...chat, conversation }))
      if (conversation.continuedIn !== known?.conversation.continuedIn) this.#reloadAllChats()
      // The user may have read messages on another device.
      if (known?.unread !== 0) void this.refresh(conversation.key).catch(() => {})
    } else if (event.kind === 'history-progress') {
      if (event.direction === 'in') this.#reloadAllChats()
    } else if (event.kind === 'message-removed') {
      const last = this.byKey.value.get(event.conversation)
      if (last?.last?.key === event.key || last?.unread)
        void this.refresh(event.conversation).catch(() => {})
    } else if (event.kind === 'conversation-deleted') {
      void this.refresh(event.conversation).catch(() => {})
    } else if (event.kind === 'contact-changed') {
      const { contact } = event
      const wasBlocked = this.contacts.value.get(contact.name)?.isBlocked ?? false
      this.contacts.value = new Map(this.contacts.value).set(contact.name, contact)
      if (contact.isBlocked !== wasBlocked) this.#searchAllMentions()
      // Another of the user's devices may have dismissed this contact's message request.
      const key = `@${contact.name}`
      const isRequest = this.byKey.value.get(key)?.conversation.standing === 'request'
      if (isRequest) void this.refresh(key).catch(() => {})
    }
  }

  /** No event announces a new contact. The recipient of a first message becomes one while the message is being sent. */
  #loadUnknownContact({ conversation: key, sender }: Message): void {
    const name = key.startsWith('@') ? key.slice(1) : sender
    const isKnown = name === this.#account.name.value || this.contacts.value.has(name)
    if (!isKnown) void this.#loadContacts().catch(() => {})
  }

  #handleMessage(message: Message): void {
    const { conversation: key, direction } = message
    if (!this.byKey.value.has(key)) {
      void this.refresh(key).catch(() => {})
      return
    }
    const isUnread = direction === 'in'
    this.#updateChat(key, (chat) => ({
      ...chat,
      last: (chat.last?.place ?? 0) > message.place ? chat.last : message,
      unread: chat.unread + (isUnread ? 1 : 0),
    }))
  }

  #updateChat(key: string, change: (chat: ChatListEntry) => ChatListEntry): void {
    const chat = this.byKey.value.get(key)
    if (chat === undefined) return
    this.byKey.value = new Map(this.byKey.value).set(key, change(chat))
  }
}

async function loadChatListEntry(
  rookery: Rookery,
  conversation: Conversation,
): Promise<ChatListEntry> {
  const [[last], unread] = await Promise.all([
    rookery.history(conversation.key, { limit: 1 }),
    rookery.unread(conversation.key),
  ])
  return { conversation, last, unread }
}

function lastMessagePositionOf({ last }: ChatListEntry): number {
  return last?.place ?? 0
}

/** Lists a group that was replaced automatically as a part of its successor. */
function mergeContinuedChats(byKey: ReadonlyMap<string, ChatListEntry>): ChatListEntry[] {
  const chats = new Map(byKey)
  for (const [key, earlier] of byKey) {
    const chat = chats.get(earlier.conversation.continuedIn ?? '')
    if (chat === undefined) continue
    const { last } = lastMessagePositionOf(earlier) > lastMessagePositionOf(chat) ? earlier : chat
    chats.set(chat.conversation.key, { ...chat, last, unread: chat.unread + earlier.unread })
    chats.delete(key)
  }
  return [...chats.values()]
}
