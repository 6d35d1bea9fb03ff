/** The view model of a conversation: it turns messages and events into the items that the chat screen shows. */

import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import { ClientError } from '../library/helpers.js'
import { awaitIgnoringAbort, type HomeCalls } from '../rpc/home-calls.js'
import type { HomeEvent } from '../rpc/server/home-events.js'
import type { ResultOf } from '../rpc/server/methods.js'
import { type Announcer, createAnnouncer } from './announcements.js'
import { runChatCommand } from './chat-commands.js'
import { formatChatTitle, formatConnectionStatus, type HomeNodeState } from './chat-header.js'
import { interleaveNotices, messageToChatItem } from './chat-items.js'
import { withChatCommands } from './federation-command.js'
import type { Command, MessageCommands, MessageCommandsHost } from './message-commands.js'
import type { ChatItem, ChatPort, SubmissionTarget, SubmitResult } from './terminal/chat-port.js'
import { parseChatInput } from './terminal/parse-input.js'
import { watchOwnSuspension } from './text/suspension-lines.js'

export interface ConversationView {
  readonly port: ChatPort
  /** Shows a local notice, which is neither stored nor sent. */
  showNotice(noticeText: string): void
  /** Shows a local notice, highlighted as a warning. */
  showWarning(noticeText: string): void
  close(): Promise<void>
}

const pageRows = 100

type Message = ResultOf<'history'>['messages'][number]
type Conversation = ResultOf<'groups.list'>['groups'][number]

export async function openConversationView(
  calls: HomeCalls,
  conversation: string,
  openTools?: (user: MessageCommandsHost) => MessageCommands,
): Promise<ConversationView> {
  const view = new ConversationViewModel(calls, conversation, openTools)
  await calls.follow((event) => view.handleHomeEvent(event))
  await view.loadInitialState()
  // Failures are ignored, because both requests are only early attempts at work that also happens later.
  calls.ask('checkDeliveries', { conversation }).catch(() => {})
  calls.ask('attend', {}).catch(() => {})
  return view
}

class ConversationViewModel implements ConversationView {
  readonly port: ChatPort
  readonly #calls: HomeCalls
  #conversation: string
  readonly #conversations = new Map<string, Conversation>()
  #homes: readonly HomeNodeState[] = []
  readonly #announcer: Announcer
  readonly #explainOwnSuspension: ReturnType<typeof watchOwnSuspension>
  readonly #listeners = new Set<() => void>()
  readonly #messages = new Map<string, Message>()
  #items = new WeakMap<Message, ChatItem>()
  #notices: readonly ChatItem[] = []
  #noticeCount = 0
  /**
   * The signals that abort when a message is removed, by message key. Notices and pictures that show its content depend
   * on them.
   */
  readonly #removalSignals = new Map<string, AbortController>()
  /** The peer's display name, in a direct conversation. */
  #displayName: string | undefined
  readonly #tools: MessageCommands | undefined
  /** The cached list of items. It is reset to undefined by every change. */
  #cachedItems: readonly ChatItem[] | undefined
  #hasOlder = true
  /** The position of the oldest message that was loaded from the history. */
  #oldestPosition = Number.MAX_SAFE_INTEGER
  #loading: Promise<void> | undefined
  #marking: Promise<void> = Promise.resolve()

  constructor(
    calls: HomeCalls,
    conversation: string,
    openTools?: (user: MessageCommandsHost) => MessageCommands,
  ) {
    this.#calls = calls
    this.#conversation = conversation
    this.#explainOwnSuspension = watchOwnSuspension(calls, (lines) =>
      this.showWarning(lines.join('\n')),
    )
    this.#announcer = createAnnouncer(calls.name, conversation, {
      conversationOf: (key) => this.#conversations.get(key),
      showNotice: (noticeText) => this.showNotice(noticeText),
      showWarning: (noticeText) => this.showWarning(noticeText),
      removeNotice: (notice) => this.#removeNotice(notice),
    })
    this.#tools = openTools?.({
      messages: () => this.#messagesByPosition(),
      notice: (noticeText, quoted) => {
        const notice = this.showNotice(noticeText)
        if (quoted === undefined) return
        this.#removalSignalFor(quoted).addEventListener('abort', () => this.#removeNotice(notice))
      },
      whenGone: (key) => this.#removalSignalFor(key),
      warn: (noticeText) => this.showWarning(noticeText),
      onProgress: (key) => this.#handleFileProgress(key),
    })
    this.port = {
      view: () => ({
        title: formatChatTitle(
          conversation,
          this.#conversations.get(conversation),
          this.#displayName,
        ),
        status: formatConnectionStatus(calls, this.#homes),
        items: this.#allItems(),
        hasOlder: this.#hasOlder,
        mentionCount: this.#announcer.mentionCount(),
      }),
      onChange: (listener) => {
        this.#listeners.add(listener)
        return () => this.#listeners.delete(listener)
      },
      submit: (text, target) => this.#handleSubmittedInput(text, target),
      older: () => this.loadOlderMessages(),
    }
  }

  async loadInitialState(): Promise<void> {
    await this.#loadConversations()
    await this.loadOlderMessages()
    await this.#loadContacts()
    this.#announcer.announceJoinRequests()
    // An older version that has the home open lacks this request.
    const answer = await this.#calls.ask('freshness', {}).catch(() => undefined)
    this.#announcer.handleFreshness(answer?.freshness)
  }

  async #loadContacts(): Promise<void> {
    const { contacts } = await this.#calls.ask('contacts.list', {})
    const peer = contacts.find(({ name }) => `@${name}` === this.#conversation)
    this.#displayName = peer?.displayName
    for (const contact of contacts) this.#announcer.handleContact(contact)
    this.#emitChange()
  }

  /** Shows the state of the home nodes, and explains a suspension of the user's name. */
  #showHomeStates(homes: readonly HomeNodeState[]): void {
    this.#homes = homes
    // If the chat closes meanwhile, there is nobody left to tell.
    this.#explainOwnSuspension(homes).catch(() => {})
    this.#emitChange()
  }

  async #loadConversations(): Promise<void> {
    const { conversations } = await this.#calls.ask('conversations', {})
    for (const one of conversations) this.#conversations.set(one.key, one)
  }

  loadOlderMessages(): Promise<void> {
    this.#loading ??= this.#fetchOlderPage().finally(() => {
      this.#loading = undefined
    })
    return this.#loading
  }

  async #fetchOlderPage(): Promise<void> {
    const wanted = {
      conversation: this.#conversation,
      before: this.#oldestPosition,
      limit: pageRows,
    }
    const { messages: page } = await this.#calls.ask('history', wanted)
    this.#oldestPosition = page[0]?.place ?? this.#oldestPosition
    for (const message of page) {
      // Keep a version that arrived as an event meanwhile, because it is newer than the loaded page.
      if (!this.#messages.has(message.key)) this.#messages.set(message.key, message)
    }
    this.#hasOlder = page.length === pageRows
    this.#markRead(page)
    this.#emitChange()
  }

  showWarning(noticeText: string): void {
    this.showNotice(withChatCommands(noticeText), { isAlarming: true })
  }

  showNotice(noticeText: string, { isAlarming = false } = {}): ChatItem {
    this.#noticeCount += 1
    const notice: ChatItem = {
      key: `notice ${this.#noticeCount}`,
      kind: 'notice',
      isOwn: false,
      sender: '',
      text: noticeText,
      atMs: Math.max(Date.now(), this.#latestItemTimeMs()),
      isAlarming,
    }
    this.#notices = [...this.#notices, notice]
    this.#emitChange()
    return notice
  }

  #removeNotice(notice: ChatItem): void {
    this.#notices = this.#notices.filter((one) => one !== notice)
    this.#emitChange()
  }

  async close(): Promise<void> {
    await this.#tools?.close()
    await awaitIgnoringAbort(this.#marking)
  }

  #messagesByPosition(): readonly Message[] {
    return [...this.#messages.values()].sort((a, b) => a.place - b.place)
  }

  #removalSignalFor(key: string): AbortSignal {
    const watch = this.#removalSignals.get(key) ?? new AbortController()
    this.#removalSignals.set(key, watch)
    return watch.signal
  }

  /** Removes the notices and pictures that show the content of a message. */
  #removeViewsOfMessageContent(key: string): void {
    this.#removalSignals.get(key)?.abort()
    this.#removalSignals.delete(key)
  }

  /** Redraws a message whose file transfer has made progress. */
  #handleFileProgress(key: string): void {
    const message = this.#messages.get(key)
    if (message === undefined) return
    this.#items.delete(message)
    this.#emitChange()
  }

  handleHomeEvent({ kind, data }: HomeEvent): void {
    if (kind === 'home-state') this.#showHomeStates(data.homes)
    if (kind === 'freshness-changed') this.#announcer.handleFreshness(data)
    if (kind === 'contact-changed') this.#announcer.handleContact(data)
    if (kind === 'group-changed') {
      this.#conversations.set(data.key, data)
      if (data.key === this.#conversation) this.#conversation = data.continuedIn ?? data.key
      // Rebuild the items, because the actions that a message offers depend on the user's role.
      if (data.key === this.#conversation) this.#items = new WeakMap()
      this.#announcer.announceJoinRequests()
    }
    // If the request fails, the title keeps the old display name.
    if (kind === 'profile-changed') this.#loadContacts().catch(() => {})
    if (kind === 'file-progress') this.#tools?.hear(data)
    if (kind === 'message-removed') {
      this.#removeViewsOfMessageContent(data.key)
      this.#messages.delete(data.key)
      this.#emitChange()
    }
    if (kind === 'conversation-deleted' && data.conversation === this.#conversation) {
      for (const key of this.#removalSignals.keys()) this.#removeViewsOfMessageContent(key)
      this.#messages.clear()
      this.#emitChange()
    }
    if (kind === 'group-changed') this.#emitChange()
    if (kind === 'message' || kind === 'state-change' || kind === 'message-changed') {
      this.#handleMessage(kind, data)
    }
  }

  #handleMessage(kind: 'message' | 'state-change' | 'message-changed', message: Message): void {
    if (kind === 'message') this.#announcer.announceMessage(message)
    const { continuedIn } = this.#conversations.get(message.conversation) ?? {}
    if (![message.conversation, continuedIn].includes(this.#conversation)) return
    if (message.note === 'deleted') this.#removeViewsOfMessageContent(message.key)
    // Ignore a change to a message older than the loaded ones. Its page will have the current state when it is loaded.
    const isLoaded = this.#messages.has(message.key) || message.place > this.#oldestPosition
    if (kind !== 'message' && !isLoaded) return
    this.#messages.set(message.key, message)
    if (kind === 'message') this.#markRead([message])
    this.#emitChange()
  }

  /** Marks displayed messages as read. */
  #markRead(messages: readonly Message[]): void {
    const keys = messages.filter(({ direction }) => direction === 'in').map(({ key }) => key)
    if (keys.length === 0) return
    this.#marking = this.#marking.then(
      async () => void (await this.#calls.ask('markRead', { keys })),
    )
    // A failure is thrown by `close`.
    this.#marking.catch(() => {})
  }

  #emitChange(): void {
    this.#cachedItems = undefined
    for (const listener of this.#listeners) listener()
  }

  #allItems(): readonly ChatItem[] {
    if (this.#cachedItems !== undefined) return this.#cachedItems
    const reader = {
      name: this.#calls.name,
      conversation: this.#conversations.get(this.#conversation),
    }
    const items = this.#messagesByPosition().map((message) => {
      const item =
        this.#items.get(message) ??
        messageToChatItem(message, this.#tools?.progressOf(message.key), reader)
      this.#items.set(message, item)
      return item
    })
    this.#cachedItems = interleaveNotices(items, this.#notices)
    return this.#cachedItems
  }

  /** Returns the latest timestamp of all items. */
  #latestItemTimeMs(): number {
    return this.#allItems().reduce((last, { atMs }) => Math.max(last, atMs), 0)
  }

  async #handleSubmittedInput(typed: string, target: SubmissionTarget = {}): Promise<SubmitResult> {
    if (target.edited !== undefined) {
      await this.#tools?.edit(target.edited, typed.trimEnd())
      return 'stay'
    }
    const read = parseChatInput(typed)
    if (read.kind === 'command') return this.#tools?.run(read, target) ?? this.#runCommand(read)
    const { text } = read
    const { ask } = this.#calls
    const key = this.#conversation
    if (key.startsWith('@')) await ask('send', { to: key.slice(1), text, wait: 'written' })
    else await ask('groups.send', { group: key, text, wait: 'written' })
    return 'stay'
  }

  async #runCommand(command: Command): Promise<SubmitResult> {
    const outcome =
      command.word === '/retry'
        ? await this.#retryFailedMessagesAndFiles()
        : await runChatCommand(this.#calls, this.#conversation, command)
    if (typeof outcome === 'object') return outcome.wish
    this.showNotice(outcome)
    return 'stay'
  }

  /** @returns The notice to show. */
  async #retryFailedMessagesAndFiles(): Promise<string> {
    const failed = [...this.#messages.values()].filter(
      ({ state }) => state === 'failed' || state === 'expired',
    )
    const files = (await this.#tools?.retryFiles()) ?? 0
    if (failed.length + files === 0)
      throw new ClientError('invalid-input', 'There are no failed messages.')
    // A message whose recipients have left must not stop the others.
    const refusals: unknown[] = []
    for (const { key } of failed)
      await this.#calls.ask('retry', { key }).catch((error: unknown) => refusals.push(error))
    const count = failed.length - refusals.length + files
    if (count === 0) throw refusals[0]
    const rest = refusals.length > 0 ? ` ${refusals.length} could not be sent.` : ''
    return `Sending ${countWithNoun(count, 'message')} again.${rest}`
  }
}
