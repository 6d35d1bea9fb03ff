/**
 * Finds words in everything that was said. Texts are read once, the newest first, and stay here until the page closes.
 * client/library/page/text-index.ts makes that reading quick.
 */
import {
  ClientError,
  type Message,
  type Rookery,
  type RookeryEvent,
} from '../../../library/browser.js'
import type { Account } from './account.js'
import { folded, searchWords } from './search.js'

/** What was found is shown this often while the search goes on. */
const showEveryMs = 150

interface KnownText {
  readonly place: number
  readonly folded: string
}

/** Texts by the keys of their messages. */
type KnownPage = Map<string, KnownText>

/** What was read of a conversation. */
interface KnownChat {
  readonly key: string
  /** The newest first. */
  readonly pages: KnownPage[]
  /** All from here on are known; 0: all. */
  from: number
  reading: Promise<void> | undefined
}

export interface SearchOptions {
  /** So many of the newest. */
  readonly countMax: number
  /** Ends it. */
  readonly signal: AbortSignal
  /** Gets what was found so far, the newest first, when there is more than before. */
  readonly onFound?: (messages: readonly Message[]) => void
}

export class TextSearch {
  readonly #account: Pick<Account, 'rookery'>
  readonly #chats = new Map<string, KnownChat>()
  /** Which has told what is known: changes that another one makes are not heard of. */
  #source: Rookery | undefined
  readonly #stop: () => void

  constructor(account: Pick<Account, 'rookery' | 'onEvent'>) {
    this.#account = account
    this.#stop = account.onEvent((event) => this.#follow(event))
  }

  close(): void {
    this.#stop()
    this.#chats.clear()
  }

  /**
   * When the page goes online or offline meanwhile, another Rookery takes over, and is searched from the start.
   * @returns texts that have every word, the newest first
   */
  async find(typed: string, options: SearchOptions): Promise<readonly Message[]> {
    const words = searchWords(typed)
    for (;;) {
      const rookery = await this.#account.rookery()
      try {
        return words.length === 0 ? [] : await this.#search(rookery, words, options)
      } catch (error) {
        const isClosed = error instanceof ClientError && error.code === 'closed'
        if (!isClosed || (await this.#account.rookery()) === rookery) throw error
      }
    }
  }

  async #search(
    rookery: Rookery,
    words: readonly string[],
    { countMax, signal, onFound }: SearchOptions,
  ): Promise<readonly Message[]> {
    if (this.#source !== rookery) this.#chats.clear()
    this.#source = rookery
    const chats = (await rookery.conversations()).map(({ key }) => ({
      chat: this.#chatOf(key),
      pagesSeen: 0,
    }))
    const messages = new Map<string, Message | undefined>()
    let found: { readonly key: string; readonly place: number }[] = []
    let shownAtMs = performance.now() - showEveryMs
    let isMore = false
    for (;;) {
      for (const one of chats) {
        for (const page of one.chat.pages.slice(one.pagesSeen)) {
          for (const [key, { place, folded }] of page) {
            if (!words.every((word) => folded.includes(word))) continue
            found.push({ key, place })
            isMore = true
          }
        }
        one.pagesSeen = one.chat.pages.length
      }
      found = found.sort((a, b) => b.place - a.place).slice(0, countMax)
      const unread = chats.map(({ chat }) => chat).filter(({ from }) => from > 0)
      const [next] = unread.sort((a, b) => b.from - a.from)
      // Whatever is not read yet is older than all of these.
      const isEnough = found.length === countMax && (found.at(-1)?.place ?? 0) >= (next?.from ?? 0)
      if (next === undefined || isEnough) return messagesOf(rookery, found, messages)
      if (signal.aborted) return []
      if (isMore && onFound !== undefined && performance.now() - shownAtMs >= showEveryMs) {
        onFound(await messagesOf(rookery, found, messages))
        shownAtMs = performance.now()
        isMore = false
        continue
      }
      await this.#read(rookery, next)
    }
  }

  #chatOf(key: string): KnownChat {
    const chat = this.#chats.get(key) ?? {
      key,
      pages: [],
      from: Number.MAX_SAFE_INTEGER,
      reading: undefined,
    }
    this.#chats.set(key, chat)
    return chat
  }

  /** Reads one more page, for all who search just now. */
  #read(rookery: Rookery, chat: KnownChat): Promise<void> {
    chat.reading ??= this.#readPage(rookery, chat).finally(() => {
      chat.reading = undefined
    })
    return chat.reading
  }

  async #readPage(rookery: Rookery, chat: KnownChat): Promise<void> {
    const { texts, from } = await rookery.texts(chat.key, { before: chat.from })
    const page: KnownPage = new Map()
    for (const { key, place, text } of texts) page.set(key, { place, folded: folded(text) })
    chat.pages.push(page)
    chat.from = from
  }

  #follow(event: RookeryEvent): void {
    if (event.kind === 'message' || event.kind === 'message-changed') {
      const { message } = event
      this.#change(message.conversation, message.key, (chat) => {
        const [newest] = chat.pages
        if (newest !== undefined && message.place >= chat.from) takeInto(newest, message)
      })
    } else if (event.kind === 'message-removed') {
      this.#change(event.conversation, event.key, () => {})
    } else if (event.kind === 'conversation-deleted') {
      this.#chats.delete(event.conversation)
    } else if (event.kind === 'history-progress' && event.direction === 'in') {
      // Old messages come in without being told one by one.
      this.#chats.clear()
    }
  }

  /** Forgets a text, and what is there now may take its place. */
  #change(conversation: string, key: string, putAgain: (chat: KnownChat) => void): void {
    const chat = this.#chats.get(conversation)
    if (chat === undefined) return
    const change = () => {
      for (const page of chat.pages) page.delete(key)
      putAgain(chat)
    }
    // A page that is being read may have it as it was.
    if (chat.reading === undefined) change()
    else void chat.reading.then(change, change)
  }
}

function takeInto(page: KnownPage, { key, kind, text, place }: Message): void {
  if (kind === 'text' && text !== '') page.set(key, { place, folded: folded(text) })
}

/** As they are now. @param known those that were read before; gets the others */
async function messagesOf(
  rookery: Rookery,
  found: readonly { readonly key: string }[],
  known: Map<string, Message | undefined>,
): Promise<readonly Message[]> {
  const missing = found.filter(({ key }) => !known.has(key))
  const read = await Promise.all(missing.map(({ key }) => rookery.message(key)))
  for (const [i, { key }] of missing.entries()) known.set(key, read[i])
  return found.flatMap(({ key }) => {
    const message = known.get(key)
    return message?.kind === 'text' ? [message] : []
  })
}
