/**
 * The `chat` command at a nymCHAT server: shows the messages with one contact in a full-screen view until the user
 * quits.
 */

import { failureOf, UsageError } from '../../rpc/failures.js'
import { nameAtServer } from '../../rpc/nymchat/names.js'
import type { TextData } from '../../rpc/nymchat/requests.js'
import { openChat } from '../../tui/terminal/open-chat.js'
import { readTyped } from '../../tui/terminal/typed.js'
import type { ChatItem, ChatPort } from '../../tui/terminal/view.js'
import { type ExitCode, exitCodes } from '../exit-codes.js'
import { expectStoppedByUser } from '../running.js'
import { logIn, outcomeText } from './commands.js'
import { type NymchatCalls, type NymchatRunning, withNymchat } from './with-nymchat.js'

/** The number of messages shown at first, and added each time the user scrolls past the oldest. */
const pageTexts = 100
const commandsText =
  'Commands: /help, /quit. To send a text that starts with a slash, type two slashes.'

export async function chat(running: NymchatRunning, asked: string): Promise<ExitCode> {
  const { screen } = running.terminal
  if (screen === undefined || running.options.json) {
    throw new UsageError(
      'This command needs a terminal. In scripts, use send and inbox with --json.',
    )
  }
  const typed = nameAtServer(asked)
  const warnings: string[] = []
  let warn = (sentence: string) => {
    warnings.push(sentence)
  }
  const onWarning = (sentence: string) => warn(sentence)
  return withNymchat(running, { onWarning, staysAs: 'rookery --nymchat chat' }, async (calls) => {
    await logIn(running, calls)
    const view = await openContactView(calls, typed)
    warn = (sentence) => view.notice(sentence)
    for (const sentence of warnings) view.notice(sentence)
    const restore = running.feedback.divert(() => {})
    try {
      await openChat({
        port: view.port,
        sentenceOf: (error) => failureOf(error)?.message,
        noteActivity: () => calls.ask('nymchat.noteActivity', {}),
        signal: calls.signal,
        ...screen,
      })
      expectStoppedByUser(calls)
    } finally {
      restore()
    }
    return exitCodes.ok
  })
}

/**
 * Opens the view of the messages with a contact.
 * @param typed The contact's name as the user typed it.
 */
export async function openContactView(calls: NymchatCalls, typed: string): Promise<ContactView> {
  const { name } = await calls.ask('nymchat.recipient', { name: typed })
  const view = new ContactView(calls, name)
  await calls.follow((text) => {
    if (text.peer === name) view.take(text)
  })
  await view.read()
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
  #count = pageTexts
  #texts: readonly TextData[] = []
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
      submit: (text) => this.#submit(text),
      older: () => {
        this.#count += pageTexts
        return this.read()
      },
    }
  }

  notice(sentence: string, { isAlarming = true } = {}): void {
    const key = `notice ${this.#notices.length}`
    const item = { kind: 'notice', isOwn: false, sender: '', text: sentence } as const
    this.#notices.push({ ...item, key, atMs: Date.now(), isAlarming })
    this.#refresh()
  }

  async read(): Promise<void> {
    const wanted = { name: this.#peer, isExact: true, limit: this.#count }
    this.#texts = (await this.#calls.ask('nymchat.texts', wanted)).texts
    this.#refresh()
    await this.#mark(this.#texts)
  }

  /** Appends a message that has just arrived. Reloading all messages would be slow. */
  take(text: TextData): void {
    if (this.#texts.some(({ place }) => place === text.place)) return
    this.#texts = [...this.#texts, text]
    this.#refresh()
    // This can fail if the process that has the home open has exited, but then the chat ends anyway.
    this.#mark([text]).catch(() => {})
  }

  /** Marks the displayed messages as read. */
  async #mark(texts: readonly TextData[]): Promise<void> {
    const places = texts.filter(({ isNew }) => isNew).map(({ place }) => place)
    if (places.length > 0) await this.#calls.ask('nymchat.markRead', { places })
  }

  #refresh(): void {
    const texts = this.#texts.map((one) => this.#itemOf(one))
    this.#items = [...texts, ...this.#notices].sort((a, b) => a.atMs - b.atMs)
    for (const listener of this.#listeners) listener()
  }

  #itemOf(one: TextData): ChatItem {
    const { place, direction, text, at, isVerified, outcome } = one
    const isOwn = direction === 'out'
    const state = isOwn ? outcomeText(one) : isVerified ? undefined : 'not verified'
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

  async #submit(text: string): Promise<'stay' | 'quit'> {
    const typed = readTyped(text)
    if (typed.kind === 'command' && typed.word === '/quit') return 'quit'
    if (typed.kind === 'command' && typed.word === '/help') {
      this.notice(`${commandsText} Ctrl-J starts a new line, PageUp and PageDown scroll.`, {
        isAlarming: false,
      })
      return 'stay'
    }
    if (typed.kind === 'command') throw new UsageError(commandsText)
    try {
      await this.#calls.ask('nymchat.send', { to: this.#peer, text: typed.text })
    } finally {
      await this.read()
    }
    return 'stay'
  }
}
