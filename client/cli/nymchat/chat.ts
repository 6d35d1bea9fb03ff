/**
 * The `chat` command at a nymCHAT server: shows the messages with one contact in a full-screen view until the user
 * quits.
 */

import { toReportableFailure, UsageError } from '../../rpc/failures.js'
import { parseNymchatName } from '../../rpc/nymchat/names.js'
import type { NymchatMessageData } from '../../rpc/nymchat/requests.js'
import type { ChatItem, ChatPort } from '../../tui/terminal/chat-port.js'
import { runChatAndReturnUnsentText } from '../../tui/terminal/open-chat.js'
import { parseChatInput } from '../../tui/terminal/parse-input.js'
import { assertStoppedByUser } from '../command-context.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { describeSendOutcome, logInToServer } from './commands.js'
import { type NymchatCalls, type NymchatCommandContext, withNymchatCalls } from './with-nymchat.js'

/** The number of messages shown at first, and added each time the user scrolls past the oldest. */
const pageSize = 100
const commandsText =
  'Commands: /help, /quit. To send a text that starts with a slash, type two slashes.'

export async function runInteractiveChat(
  context: NymchatCommandContext,
  nameInput: string,
): Promise<ExitCode> {
  const { screen } = context.terminal
  if (screen === undefined || context.options.json) {
    throw new UsageError(
      'This command needs a terminal. In scripts, use send and inbox with --json.',
    )
  }
  const typed = parseNymchatName(nameInput)
  const warnings: string[] = []
  let warn = (line: string) => {
    warnings.push(line)
  }
  const onWarning = (line: string) => warn(line)
  return withNymchatCalls(
    context,
    { onWarning, staysAs: 'rookery --nymchat chat' },
    async (calls) => {
      await logInToServer(context, calls)
      const view = await openContactView(calls, typed)
      warn = (line) => view.showNotice(line)
      for (const line of warnings) view.showNotice(line)
      const restore = context.feedback.redirect(() => {})
      try {
        await runChatAndReturnUnsentText({
          port: view.port,
          sentenceOf: (error) => toReportableFailure(error)?.message,
          noteActivity: () => calls.ask('nymchat.noteActivity', {}),
          signal: calls.signal,
          ...screen,
        })
        assertStoppedByUser(calls)
      } finally {
        restore()
      }
      return exitCodes.ok
    },
  )
}

/**
 * Opens the view of the messages with a contact.
 * @param typed The contact's name as the user typed it.
 */
export async function openContactView(calls: NymchatCalls, typed: string): Promise<ContactView> {
  const { name } = await calls.ask('nymchat.recipient', { name: typed })
  const view = new ContactView(calls, name)
  await calls.follow((text) => {
    if (text.peer === name) view.appendArrivedMessage(text)
  })
  await view.loadMessagesAndMarkRead()
  return view
}

/** Provides the messages with one contact to the chat screen. */
class ContactView {
  readonly port: ChatPort
  readonly #calls: NymchatCalls
  readonly #peer: string
  readonly #listeners = new Set<() => void>()
  readonly #notices: ChatItem[] = []
  /** The number of newest messages to show. */
  #count = pageSize
  #texts: readonly NymchatMessageData[] = []
  #items: readonly ChatItem[] = []

  constructor(calls: NymchatCalls, peer: string) {
    this.#calls = calls
    this.#peer = peer
    this.port = {
      view: () => ({
        title: peer,
        status: `${calls.name} at a nymCHAT server`,
        items: this.#items,
        hasOlder: this.#texts.length >= this.#count,
      }),
      onChange: (listener) => {
        this.#listeners.add(listener)
        return () => this.#listeners.delete(listener)
      },
      submit: (text) => this.#handleSubmittedInput(text),
      older: () => {
        this.#count += pageSize
        return this.loadMessagesAndMarkRead()
      },
    }
  }

  showNotice(line: string, { isAlarming = true } = {}): void {
    const key = `notice ${this.#notices.length}`
    const item = { kind: 'notice', isOwn: false, sender: '', text: line } as const
    this.#notices.push({ ...item, key, atMs: Date.now(), isAlarming })
    this.#rebuildItemsAndNotify()
  }

  async loadMessagesAndMarkRead(): Promise<void> {
    const params = { name: this.#peer, isExact: true, limit: this.#count }
    this.#texts = (await this.#calls.ask('nymchat.texts', params)).texts
    this.#rebuildItemsAndNotify()
    await this.#markRead(this.#texts)
  }

  /** Appends a message that has just arrived. Reloading all messages would be slow. */
  appendArrivedMessage(text: NymchatMessageData): void {
    if (this.#texts.some(({ place }) => place === text.place)) return
    this.#texts = [...this.#texts, text]
    this.#rebuildItemsAndNotify()
    // This can fail if the process that has the home open has exited, but then the chat ends anyway.
    this.#markRead([text]).catch(() => {})
  }

  /** Marks the displayed messages as read. */
  async #markRead(texts: readonly NymchatMessageData[]): Promise<void> {
    const places = texts.filter(({ isNew }) => isNew).map(({ place }) => place)
    if (places.length > 0) await this.#calls.ask('nymchat.markRead', { places })
  }

  #rebuildItemsAndNotify(): void {
    const texts = this.#texts.map((one) => this.#toChatItem(one))
    this.#items = [...texts, ...this.#notices].sort((a, b) => a.atMs - b.atMs)
    for (const listener of this.#listeners) listener()
  }

  #toChatItem(one: NymchatMessageData): ChatItem {
    const { place, direction, text, at, isVerified, outcome } = one
    const isOwn = direction === 'out'
    const state = isOwn ? describeSendOutcome(one) : isVerified ? undefined : 'not verified'
    return {
      key: `${place}`,
      kind: 'text',
      isOwn,
      sender: isOwn ? this.#calls.name : this.#peer,
      text,
      atMs: Date.parse(at),
      isAlarming: outcome === 'refused' || !isVerified,
      ...(state !== undefined && { state }),
    }
  }

  async #handleSubmittedInput(text: string): Promise<'stay' | 'quit'> {
    const typed = parseChatInput(text)
    if (typed.kind === 'command' && typed.word === '/quit') return 'quit'
    if (typed.kind === 'command' && typed.word === '/help') {
      this.showNotice(`${commandsText} Ctrl-J starts a new line, PageUp and PageDown scroll.`, {
        isAlarming: false,
      })
      return 'stay'
    }
    if (typed.kind === 'command') throw new UsageError(commandsText)
    try {
      await this.#calls.ask('nymchat.send', { to: this.#peer, text: typed.text })
    } finally {
      await this.loadMessagesAndMarkRead()
    }
    return 'stay'
  }
}
