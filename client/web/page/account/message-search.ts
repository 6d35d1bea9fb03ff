/**
 * Full-text search over all messages and their file names. Message texts are read once, newest first, and cached until the page closes.
 * client/library/page/text-index.ts makes that reading fast.
 */

import type { Message, Rookery, RookeryEvent } from '../../../library/browser.js'
import type { Account } from './account.js'
import { retryAfterHandover } from './retry-after-handover.js'
import { searchableTextOf, splitQueryIntoWords } from './search-matching.js'

/** The interval at which partial results are reported during a search. */
const reportIntervalMs = 150

interface CachedText {
  readonly place: number
  readonly folded: string
}

/** A batch of cached texts, by message key. */
type CachedPage = Map<string, CachedText>

/** The cached texts of one conversation. */
interface CachedChat {
  readonly key: string
  /** The batches read so far, newest first. */
  readonly pages: CachedPage[]
  /** All messages from this position on are cached. Zero means that the whole conversation is cached. */
  from: number
  reading: Promise<void> | undefined
}

export interface SearchOptions {
  /** The maximum number of results. The newest matches are returned. */
  readonly countMax: number
  /** Aborts the search. */
  readonly signal: AbortSignal
  /** Called with the results so far, newest first, whenever more have been found. */
  readonly onFound?: (messages: readonly Message[]) => void
}

export class MessageSearch {
  readonly #account: Pick<Account, 'rookery'>
  readonly #chats = new Map<string, CachedChat>()
  /**
   * The Rookery instance from which the cache was filled. Another instance may have made changes that no event
   * reported.
   */
  #source: Rookery | undefined
  readonly #stop: () => void

  constructor(account: Pick<Account, 'rookery' | 'onEvent'>) {
    this.#account = account
    this.#stop = account.onEvent((event) => this.#handleEvent(event))
  }

  close(): void {
    this.#stop()
    this.#chats.clear()
  }

  /**
   * Returns the messages that contain every word of the query, newest first. If the page goes online or offline
   * meanwhile, another Rookery instance takes over and the search restarts.
   */
  async find(query: string, options: SearchOptions): Promise<readonly Message[]> {
    const words = splitQueryIntoWords(query)
    if (words.length === 0) return []
    return retryAfterHandover(
      () => this.#account.rookery(),
      (rookery) => this.#searchAllChats(rookery, words, options),
    )
  }

  async #searchAllChats(
    rookery: Rookery,
    words: readonly string[],
    { countMax, signal, onFound }: SearchOptions,
  ): Promise<readonly Message[]> {
    if (this.#source !== rookery) this.#chats.clear()
    this.#source = rookery
    const chats = (await rookery.conversations()).map(({ key }) => ({
      chat: this.#getOrCreateCachedChat(key),
      pagesSeen: 0,
    }))
    const messages = new Map<string, Message | undefined>()
    let found: { readonly key: string; readonly place: number }[] = []
    let shownAtMs = performance.now() - reportIntervalMs
    let hasNewResults = false
    for (;;) {
      for (const cursor of chats) {
        for (const page of cursor.chat.pages.slice(cursor.pagesSeen)) {
          for (const [key, { place, folded }] of page) {
            if (!words.every((word) => folded.includes(word))) continue
            found.push({ key, place })
            hasNewResults = true
          }
        }
        cursor.pagesSeen = cursor.chat.pages.length
      }
      found = found.sort((a, b) => b.place - a.place).slice(0, countMax)
      const unread = chats.map(({ chat }) => chat).filter(({ from }) => from > 0)
      const [next] = unread.sort((a, b) => b.from - a.from)
      // The search can stop if the results are full and every message not yet read is older than all of them.
      const isEnough = found.length === countMax && (found.at(-1)?.place ?? 0) >= (next?.from ?? 0)
      if (next === undefined || isEnough) return loadMatchedMessages(rookery, found, messages)
      if (signal.aborted) return []
      if (
        hasNewResults &&
        onFound !== undefined &&
        performance.now() - shownAtMs >= reportIntervalMs
      ) {
        onFound(await loadMatchedMessages(rookery, found, messages))
        shownAtMs = performance.now()
        hasNewResults = false
        continue
      }
      await this.#cacheOlderPageShared(rookery, next)
    }
  }

  #getOrCreateCachedChat(key: string): CachedChat {
    const chat = this.#chats.get(key) ?? {
      key,
      pages: [],
      from: Number.MAX_SAFE_INTEGER,
      reading: undefined,
    }
    this.#chats.set(key, chat)
    return chat
  }

  /** Reads one more batch of a conversation. Concurrent searches share the read. */
  #cacheOlderPageShared(rookery: Rookery, chat: CachedChat): Promise<void> {
    chat.reading ??= this.#cacheOlderPage(rookery, chat).finally(() => {
      chat.reading = undefined
    })
    return chat.reading
  }

  async #cacheOlderPage(rookery: Rookery, chat: CachedChat): Promise<void> {
    const { texts, from } = await rookery.texts(chat.key, { before: chat.from })
    const page: CachedPage = new Map()
    for (const { key, place, text, fileName } of texts) {
      page.set(key, { place, folded: searchableTextOf(text, fileName) })
    }
    chat.pages.push(page)
    chat.from = from
  }

  #handleEvent(event: RookeryEvent): void {
    if (event.kind === 'message' || event.kind === 'message-changed') {
      const { message } = event
      this.#replaceCachedMessage(message.conversation, message.key, (chat) => {
        const [newest] = chat.pages
        if (newest !== undefined && message.place >= chat.from) addToCache(newest, message)
      })
    } else if (event.kind === 'message-removed') {
      this.#replaceCachedMessage(event.conversation, event.key, () => {})
    } else if (event.kind === 'conversation-deleted') {
      this.#chats.delete(event.conversation)
    } else if (event.kind === 'history-progress' && event.direction === 'in') {
      // A history transfer adds messages without an event for each, so the cache is discarded.
      this.#chats.clear()
    }
  }

  /** Removes a message from the cache, then lets `putAgain` insert its current version. */
  #replaceCachedMessage(
    conversation: string,
    key: string,
    putAgain: (chat: CachedChat) => void,
  ): void {
    const chat = this.#chats.get(conversation)
    if (chat === undefined) return
    const change = () => {
      for (const page of chat.pages) page.delete(key)
      putAgain(chat)
    }
    // A batch that is being read may contain the old version, so the change waits for it.
    if (chat.reading === undefined) change()
    else void chat.reading.then(change, change)
  }
}

function addToCache(page: CachedPage, { key, kind, text, file, place }: Message): void {
  if (kind === 'text') page.set(key, { place, folded: searchableTextOf(text, file?.name) })
}

/**
 * Loads the current versions of the matching messages.
 * @param known The messages loaded earlier. Newly loaded ones are added to it.
 */
async function loadMatchedMessages(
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
