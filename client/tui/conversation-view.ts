/** The view model of a conversation: it turns messages and events into the items that the chat screen shows. */

import { countWithNoun } from '../../proto/basics/count-with-noun.js'
import {
  ClientError,
  displayTitleOf,
  isAdminOf,
  isAllowedTo,
  normalizeName,
  shownAtMs,
} from '../library/helpers.js'
import { UsageError } from '../rpc/failures.js'
import { awaitIgnoringAbort, type HomeCalls } from '../rpc/home-calls.js'
import type { HomeEvent } from '../rpc/server/home-events.js'
import type { ResultOf } from '../rpc/server/methods.js'
import { conversationHelp, runConversationCommand } from './conversation-commands.js'
import { withChatCommands } from './federation-command.js'
import {
  availableCommandsHint,
  type Command,
  type MessageCommands,
  type MessageCommandsHost,
  messageCommandsHelp,
} from './message-commands.js'
import type { ChatItem, ChatPort, SubmissionTarget, SubmitResult } from './terminal/chat-port.js'
import { parseChatInput } from './terminal/parse-input.js'
import {
  formatMessageBody,
  formatReactions,
  voteHintIfPollLink,
} from './text/format-message-parts.js'
import {
  formatStatusRemarks,
  formatSystemMessage,
  splitSafetyNumber,
} from './text/format-messages.js'
import { formatLifetime, parseLifetimeMs } from './text/lifetime.js'
import {
  formatSuspension,
  type SuspensionData,
  watchOwnSuspension,
} from './text/suspension-lines.js'

export interface ConversationView {
  readonly port: ChatPort
  /** Shows a local notice, which is neither stored nor sent. */
  showNotice(noticeText: string): void
  /** Shows a local notice, highlighted as a warning. */
  showWarning(noticeText: string): void
  close(): Promise<void>
}

const pageRows = 100

const help = `Enter sends; Ctrl-J or Alt-Enter starts a new line. Scroll with PageUp, PageDown and the arrows; Esc jumps to the newest message.
${messageCommandsHelp}
${conversationHelp}
/safety  show the safety number, /accept  a changed key or a message request, /dismiss  a message request
/lifetime 1d  messages disappear a day after they are read, for everybody; also off, 1h, 1w, 4w
/members  list members, /contacts  list contacts, /retry  send failed messages again, /quit  or Ctrl-C: close the chat
To send a text that starts with a slash, type two slashes.`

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
  readonly #conversation: string
  readonly #conversations = new Map<string, Conversation>()
  #homes: readonly { readonly state: string; readonly suspension?: SuspensionData }[] = []
  readonly #explainOwnSuspension: ReturnType<typeof watchOwnSuspension>
  /** Whether the user was told that the peer of this direct conversation is suspended. */
  #isPeerSuspended = false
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
  /** The names whose join requests have already been announced with a notice. */
  #announcedJoinRequests: readonly string[] = []
  /** The peer's display name, in a direct conversation. */
  #displayName: string | undefined
  /** The notices about new messages in other conversations. There is one per conversation, with a count. */
  readonly #otherConversationNotices = new Map<
    string,
    { readonly notice: ChatItem; readonly texts: number }
  >()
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
    this.#tools = openTools?.({
      messages: () => this.#messagesByPosition(),
      notice: (noticeText, quoted) => {
        const notice = this.showNotice(noticeText)
        if (quoted === undefined) return
        this.#removalSignalFor(quoted).addEventListener('abort', () => {
          this.#notices = this.#notices.filter((one) => one !== notice)
        })
      },
      whenGone: (key) => this.#removalSignalFor(key),
      warn: (noticeText) => this.showWarning(noticeText),
      onProgress: (key) => this.#handleFileProgress(key),
    })
    this.port = {
      view: () => ({
        title: this.#title(),
        status: this.#connectionStatusText(),
        items: this.#allItems(),
        hasOlder: this.#hasOlder,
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
    await this.#reloadConversation()
    await this.loadOlderMessages()
    await this.#readDisplayName()
    this.#announceJoinRequests()
  }

  async #readDisplayName(): Promise<void> {
    const { contacts } = await this.#calls.ask('contacts.list', {})
    const peer = contacts.find(({ name }) => `@${name}` === this.#conversation)
    this.#displayName = peer?.displayName
    if (peer !== undefined) this.#announcePeerSuspension(peer)
    this.#emitChange()
  }

  #announcePeerSuspension({
    name,
    suspension,
  }: {
    name: string
    suspension?: SuspensionData
  }): void {
    if (`@${name}` !== this.#conversation || this.#isPeerSuspended === (suspension !== undefined))
      return
    this.#isPeerSuspended = suspension !== undefined
    if (suspension === undefined) this.showNotice(`The suspension of ${name} was lifted.`)
    else
      this.showWarning(
        `${name} is suspended by the operators ${formatSuspension(suspension)}, and can neither send nor receive messages.`,
      )
  }

  /** Shows the state of the home nodes, and explains a suspension of the user's name. */
  #showHomeStates(
    homes: readonly { readonly state: string; readonly suspension?: SuspensionData }[],
  ): void {
    this.#homes = homes
    // If the chat closes meanwhile, there is nobody left to tell.
    this.#explainOwnSuspension(homes).catch(() => {})
    this.#emitChange()
  }

  #announceJoinRequests(): void {
    const group = this.#conversations.get(this.#conversation)
    const knocks = isAllowedTo(group, this.#calls.name, 'invite') ? (group?.knocks ?? []) : []
    const names = knocks.filter(({ isComing }) => !isComing).map(({ name }) => name)
    for (const name of names.filter((one) => !this.#announcedJoinRequests.includes(one))) {
      this.showNotice(
        `${name} wants to join with the group link. Type /let-in ${name} or /turn-away ${name}`,
      )
    }
    this.#announcedJoinRequests = names
  }

  /** Reloads the conversations and returns this one, or undefined if it has no messages yet. */
  async #reloadConversation(): Promise<Conversation | undefined> {
    const { conversations } = await this.#calls.ask('conversations', {})
    for (const one of conversations) this.#conversations.set(one.key, one)
    return this.#conversations.get(this.#conversation)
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
    if (kind === 'contact-changed') this.#announcePeerSuspension(data)
    if (kind === 'group-changed') {
      this.#conversations.set(data.key, data)
      // Rebuild the items, because the actions that a message offers depend on the user's role.
      if (data.key === this.#conversation) this.#items = new WeakMap()
      this.#announceJoinRequests()
    }
    // If the request fails, the title keeps the old display name.
    if (kind === 'profile-changed') this.#readDisplayName().catch(() => {})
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
    if (message.conversation !== this.#conversation) {
      if (kind === 'message') this.#announceOtherConversation(message)
      return
    }
    if (message.note === 'deleted') this.#removeViewsOfMessageContent(message.key)
    // Ignore a change to a message older than the loaded ones. Its page will have the current state when it is loaded.
    const isLoaded = this.#messages.has(message.key) || message.place > this.#oldestPosition
    if (kind !== 'message' && !isLoaded) return
    this.#messages.set(message.key, message)
    if (kind === 'message') this.#markRead([message])
    this.#emitChange()
  }

  /** Shows a notice about a message that arrived in another conversation. */
  #announceOtherConversation({ kind, direction, conversation, sender }: Message): void {
    if (kind !== 'text' || direction !== 'in') return
    const group = this.#conversations.get(conversation)
    if (group?.isMuted) return
    const before = this.#otherConversationNotices.get(conversation)
    this.#notices = this.#notices.filter((one) => one !== before?.notice)
    const texts = (before?.texts ?? 0) + 1
    const isDirect = group === undefined || group.kind === 'pair'
    const [one, several] = isDirect
      ? [`${sender} sent you a message.`, `${sender} sent you ${texts} messages.`]
      : [
          `${sender} wrote in ${displayTitleOf(group)}.`,
          `${texts} new messages in ${displayTitleOf(group)}.`,
        ]
    const noticeText = texts === 1 ? one : several
    this.#otherConversationNotices.set(conversation, { notice: this.showNotice(noticeText), texts })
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
    const isAdmin = isAdminOf(this.#conversations.get(this.#conversation), this.#calls.name)
    const items = this.#messagesByPosition().map((message) => {
      const item =
        this.#items.get(message) ??
        messageToChatItem(message, this.#tools?.progressOf(message.key), { isAdmin })
      this.#items.set(message, item)
      return item
    })
    // Messages keep their order regardless of their timestamps, and each notice follows the items that preceded it.
    let lastMs = 0
    const ordered = items.map((item) => {
      lastMs = Math.max(lastMs, item.atMs)
      return { item, orderMs: lastMs }
    })
    const notices = this.#notices.map((item) => ({ item, orderMs: item.atMs }))
    const all = [...ordered, ...notices].sort((a, b) => a.orderMs - b.orderMs)
    this.#cachedItems = all.map(({ item }) => item)
    return this.#cachedItems
  }

  /** Returns the latest timestamp of all items. */
  #latestItemTimeMs(): number {
    return this.#allItems().reduce((last, { atMs }) => Math.max(last, atMs), 0)
  }

  #title(): string {
    const conversation = this.#conversations.get(this.#conversation)
    const displayNameSuffix = this.#displayName === undefined ? '' : ` (${this.#displayName})`
    if (conversation === undefined) return this.#conversation.slice(1) + displayNameSuffix
    const { kind, members, standing, isAwaited, lifetimeMs } = conversation
    const standings = {
      open: '',
      request: ' (message request: /accept, /dismiss or /block)',
      left: ' (you left)',
      removed: isAwaited ? ' (this device is not in it yet)' : ' (you were removed)',
    }
    const who = kind === 'pair' ? displayNameSuffix : ` (${members.join(', ')})`
    const ends = lifetimeMs > 0 ? ` (messages disappear after ${formatLifetime(lifetimeMs)})` : ''
    return displayTitleOf(conversation) + who + standings[standing] + ends
  }

  #connectionStatusText(): string {
    if (!this.#calls.isOnline) return 'offline: messages will be sent later'
    const homes = this.#homes
    if (homes.some(({ suspension }) => suspension)) return 'your name is suspended'
    const live = homes.filter(({ state }) => state === 'live').length
    if (live === homes.length) return 'online'
    if (live > 0) return `online at ${live} of ${homes.length} home nodes`
    return homes.some(({ state }) => state === 'connecting') ? 'connecting' : 'no home node answers'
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
    const done = await runConversationCommand(this.#calls, this.#conversation, command)
    if (typeof done === 'object') return done.wish
    if (done !== undefined) {
      this.showNotice(done)
      return 'stay'
    }
    const { word, argument } = command
    switch (word) {
      case '/help':
        this.showNotice(help)
        return 'stay'
      case '/quit':
        return 'quit'
      case '/safety':
        await this.#showSafetyNumber(this.#nameArgumentOrPeer(argument))
        return 'stay'
      case '/accept':
        await this.#acceptRequestOrContactKey(argument)
        return 'stay'
      case '/dismiss':
        return this.#dismissMessageRequest()
      case '/contacts':
        await this.#showContacts()
        return 'stay'
      case '/members':
        await this.#showMembers()
        return 'stay'
      case '/lifetime':
        await this.#setMessageLifetime(argument)
        return 'stay'
      case '/retry':
        await this.#retryFailedMessagesAndFiles()
        return 'stay'
      default:
        throw new UsageError(
          `Unknown command: ${word}. See /help. To send a text that starts with a slash, type //.`,
        )
    }
  }

  /**
   * Returns the name in a command's argument, or else the peer of a direct conversation.
   * @throws UsageError in a group if no name is given
   */
  #nameArgumentOrPeer(argument: string | undefined): string {
    if (argument !== undefined) return normalizeName(argument)
    if (this.#conversation.startsWith('@')) return this.#conversation.slice(1)
    throw new UsageError('Add a name, for example: /safety bob')
  }

  async #showSafetyNumber(name: string): Promise<void> {
    const { safetyNumber } = await this.#calls.ask('contacts.show', { name })
    const noticeText = `Compare this number with '${name}' in person or in a call. It must be the same for both of you.`
    this.showNotice([noticeText, ...splitSafetyNumber(safetyNumber)].join('\n'))
  }

  async #acceptRequestOrContactKey(argument: string | undefined): Promise<void> {
    const { ask } = this.#calls
    if (argument === undefined && (await this.#isMessageRequest())) {
      await this.#answerMessageRequest('accept')
      this.showNotice('Message request accepted.')
      return
    }
    const name = this.#nameArgumentOrPeer(argument)
    const { contacts } = await ask('contacts.list', {})
    const contact = contacts.find((one) => one.name === name)
    if (contact?.state !== 'changed') {
      this.showNotice(`There is nothing to accept from '${name}'.`)
      return
    }
    await ask('contacts.accept', { name })
    this.showNotice(`You now trust the new key of '${name}'.`)
  }

  async #dismissMessageRequest(): Promise<'quit'> {
    if (!(await this.#isMessageRequest())) {
      throw new UsageError('This is not a message request. To close the chat, type /quit.')
    }
    await this.#answerMessageRequest('dismiss')
    return 'quit'
  }

  async #isMessageRequest(): Promise<boolean> {
    return (await this.#reloadConversation())?.standing === 'request'
  }

  async #answerMessageRequest(answer: 'accept' | 'dismiss'): Promise<void> {
    const key = this.#conversation
    if (key.startsWith('@')) await this.#calls.ask(`contacts.${answer}`, { name: key.slice(1) })
    else await this.#calls.ask(`groups.${answer}`, { group: key })
  }

  async #showContacts(): Promise<void> {
    const { contacts } = await this.#calls.ask('contacts.list', {})
    const names = contacts.map(({ name, state }) => {
      return state === 'changed' ? `${name} (key changed)` : name
    })
    this.showNotice(
      names.length === 0 ? 'No contacts yet.' : `Contacts: ${names.sort().join(', ')}`,
    )
  }

  async #showMembers(): Promise<void> {
    const { members = [], creator = '', roles } = (await this.#reloadConversation()) ?? {}
    const admins = roles === undefined ? '' : ` Admins: ${roles.admins.join(', ')}.`
    this.showNotice(`Members: you, ${members.join(', ')}. Created by ${creator}.${admins}`)
  }

  /**
   * Sets the timer for disappearing messages. It needs no confirming notice, because a system message shows the change.
   */
  async #setMessageLifetime(argument = ''): Promise<void> {
    const lifetimeMs = parseLifetimeMs(argument)
    await this.#calls.ask('setLifetime', { conversation: this.#conversation, lifetimeMs })
    if (lifetimeMs > 0) {
      this.showNotice('Messages do not disappear for people with an older version of Rookery.')
    }
  }

  async #retryFailedMessagesAndFiles(): Promise<void> {
    const failed = [...this.#messages.values()].filter(
      ({ state }) => state === 'failed' || state === 'expired',
    )
    const files = (await this.#tools?.retryFiles()) ?? 0
    if (failed.length + files === 0)
      throw new ClientError('invalid-input', 'There are no failed messages.')
    for (const { key } of failed) await this.#calls.ask('retry', { key })
    this.showNotice(`Sending ${countWithNoun(failed.length + files, 'message')} again.`)
  }
}

/**
 * Converts a message to an item for the screen.
 * @param progress The progress of its file transfer, or undefined if none is running.
 */
function messageToChatItem(
  message: Message,
  progress: string | undefined,
  role: { readonly isAdmin: boolean },
): ChatItem {
  const { key, kind, direction, sender, note, state, isDoubtful, upload, reactions } = message
  const body = kind === 'note' ? formatSystemMessage(message) : formatMessageBody(message)
  const transferText = progress && `file: ${progress}`
  const remarks = [
    transferText,
    formatStatusRemarks(transferText === undefined ? message : { ...message, upload: undefined }),
    formatReactions(reactions),
    voteHintIfPollLink(message),
  ]
  const shownState = remarks.filter(Boolean).join('  ')
  const hasFailed = state === 'failed' || state === 'expired' || upload?.state === 'failed'
  return {
    key,
    kind,
    sender,
    text: body,
    isOwn: direction === 'out',
    atMs: shownAtMs({ place: message.place, arrivedAtMs: Date.parse(message.arrivedAt) }),
    ...(shownState !== '' && { state: shownState }),
    ...(kind === 'text' && { actions: availableCommandsHint(message, role) }),
    isAlarming:
      isDoubtful ||
      message.isAfterRemoval === true ||
      hasFailed ||
      note === 'key-changed' ||
      note === 'messages-lost',
  }
}
