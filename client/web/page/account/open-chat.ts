/** Holds the messages of the conversation on screen: the newest ones, and older ones that are loaded on demand. */
import { type Signal, signal } from '@preact/signals'
import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'
import type { DeliveryState, Message, RookeryEvent } from '../../../library/browser.js'
import type { Account } from './account.js'

const pageLength = 100
/** The page size while the user scrolls up. It is smaller because each page is rendered between two frames. */
const olderPageLength = 40
/** A message's position (`place`) is a time in microseconds. */
const positionsPerMs = 1_000
const hourMs = 3_600_000
/** The backoff for asking home nodes about the delivery state of sent messages. */
const deliveryCheckDelays = { firstMs: 1_000, longestMs: 300_000 }
const undeliveredStates: readonly (DeliveryState | undefined)[] = ['sent', 'queued', 'stored']

export class OpenChat {
  readonly key: string
  /** The loaded messages, oldest first. */
  readonly messages: Signal<readonly Message[]> = signal([])
  readonly hasOlder = signal(false)
  /** True if newer messages exist but are not loaded, because the user is viewing an older search result. */
  readonly hasNewer = signal(false)
  /** False until the first messages have been loaded. */
  readonly isRead = signal(false)
  readonly #account: Account
  readonly #stop: () => void
  #loading: Promise<void> = Promise.resolve()
  #deliveryCheckTimer: ReturnType<typeof setTimeout> | undefined
  #isClosed = false
  /** The keys of the groups that this chat continues. Late messages may still arrive in them. */
  #predecessors: readonly string[] = []

  /** @param at The position of the message to show first. If it is undefined, the newest messages are shown. */
  constructor(account: Account, key: string, at?: number) {
    this.#account = account
    this.key = key
    const unsubscribeEvents = account.onEvent((event) => this.#handleEvent(event))
    const unsubscribeReload = account.turn.subscribe(() => {
      this.#enqueueLoad(() =>
        at === undefined || this.isRead.peek()
          ? this.#loadNewest()
          : this.#loadPageAroundPosition(at),
      )
    })
    this.#stop = () => {
      this.#isClosed = true
      unsubscribeEvents()
      unsubscribeReload()
      clearTimeout(this.#deliveryCheckTimer)
    }
  }

  close(): void {
    this.#stop()
  }

  loadOlderMessages(): Promise<void> {
    return this.#enqueueLoad(async () => {
      const [oldest] = this.messages.value
      if (oldest === undefined) return
      const page = await this.#loadPage(oldest.place, olderPageLength)
      // The list changed while the page was loading, so the page no longer directly precedes it.
      if (this.messages.value[0]?.key !== oldest.key) return
      this.messages.value = [...page, ...this.messages.value]
      this.hasOlder.value = page.length === olderPageLength
    })
  }

  /** Unloads all but the newest page, for when the user jumps to the end from far above. */
  unloadAllButNewestPage(): void {
    if (this.messages.value.length <= pageLength) return
    this.messages.value = this.messages.value.slice(-pageLength)
    this.hasOlder.value = true
  }

  jumpToNewestPage(): Promise<void> {
    return this.#enqueueLoad(async () => {
      this.messages.value = []
      this.hasNewer.value = false
      await this.#loadNewest()
    })
  }

  /**
   * Inserts a message, or replaces the one with the same key. It may be called before the event that reports the
   * message.
   */
  upsertMessage(message: Message): void {
    if (!this.#includes(message.conversation) || this.hasNewer.value) return
    const others = this.messages.value.filter(({ key }) => key !== message.key)
    this.messages.value = [...others, message].sort((a, b) => a.place - b.place)
    if (message.direction === 'out') this.#scheduleDeliveryCheck(0)
  }

  /** Schedules the next delivery check. Checks repeat with backoff while any sent message is undelivered. */
  #scheduleDeliveryCheck(attempt: number): void {
    clearTimeout(this.#deliveryCheckTimer)
    // A load that started before `close` may finish after it.
    if (this.#isClosed) return
    this.#deliveryCheckTimer = setTimeout(
      async () => {
        if (!this.messages.value.some(isUndelivered)) return
        // A failed check is repeated at the next interval.
        await this.#checkDeliveries().catch(() => {})
        this.#scheduleDeliveryCheck(attempt + 1)
      },
      retryDelayMs(attempt, deliveryCheckDelays),
    )
  }

  async #checkDeliveries(): Promise<void> {
    await (await this.#account.rookery()).checkDeliveries(this.key)
  }

  async #loadNewest(): Promise<void> {
    if (this.hasNewer.value) return
    const page = await this.#loadPage(undefined)
    const [first] = page
    // Older messages that the user has scrolled up to stay loaded.
    const older = this.messages.value.filter(
      ({ place }) => first !== undefined && place < first.place,
    )
    this.messages.value = [...older, ...page]
    if (older.length === 0) this.hasOlder.value = page.length === pageLength
    this.isRead.value = true
    this.#scheduleDeliveryCheck(0)
  }

  /** Loads the page around a position, with as many later messages as fit while the target is still on the page. */
  async #loadPageAroundPosition(place: number): Promise<void> {
    let found = await this.#loadPage(place + 1)
    for (let afterMs = hourMs; afterMs < 1e12; afterMs *= 4) {
      const page = await this.#loadPage(place + afterMs * positionsPerMs)
      if (page.findIndex((message) => message.place === place) < pageLength / 4) {
        if (page.some((message) => message.place === place)) found = page
        break
      }
      found = page
    }
    const [newest] = await this.#readHistory({ limit: 1 })
    this.messages.value = found
    this.hasOlder.value = found.length === pageLength
    this.hasNewer.value = newest !== undefined && newest.place > (found.at(-1)?.place ?? 0)
    this.isRead.value = true
  }

  #loadPage(before: number | undefined, limit = pageLength): Promise<readonly Message[]> {
    return this.#readHistory({ limit, ...(before !== undefined && { before }) })
  }

  async #readHistory(options: { limit: number; before?: number }): Promise<readonly Message[]> {
    const rookery = await this.#account.rookery()
    const groups = this.key.startsWith('@') ? [] : await rookery.conversations()
    this.#predecessors = groups.filter((one) => one.continuedIn === this.key).map(({ key }) => key)
    return rookery.history(this.key, options)
  }

  #includes(conversation: string): boolean {
    return conversation === this.key || this.#predecessors.includes(conversation)
  }

  #handleEvent(event: RookeryEvent): void {
    if (event.kind === 'message') this.upsertMessage(event.message)
    else if (event.kind === 'message-removed') {
      const { key } = event
      if (!this.#includes(event.conversation)) return
      this.messages.value = this.messages.value.filter((one) => one.key !== key)
    } else if (event.kind === 'group-changed') {
      const { key, continuedIn } = event.conversation
      if (continuedIn === this.key && !this.#includes(key)) void this.jumpToNewestPage()
    } else if (event.kind === 'conversation-deleted' && event.conversation === this.key) {
      void this.jumpToNewestPage()
    } else if (
      (event.kind === 'state-change' || event.kind === 'message-changed') &&
      this.#includes(event.conversation)
    ) {
      const { message } = event
      this.messages.value = this.messages.value.map((one) =>
        one.key === message.key ? message : one,
      )
    } else if (event.kind === 'history-progress' && event.direction === 'in') {
      // A history transfer has added older messages, which may precede the loaded ones.
      this.#enqueueLoad(async () => {
        await this.#loadNewest()
        const [oldest] = this.messages.value
        if (this.hasOlder.value || oldest === undefined) return
        this.hasOlder.value = (await this.#loadPage(oldest.place, 1)).length > 0
      })
    }
  }

  #enqueueLoad(work: () => Promise<void>): Promise<void> {
    const done = this.#loading.then(work)
    // If the Rookery instance closes during a load, its successor triggers another load.
    this.#loading = done.catch(() => {})
    return this.#loading
  }
}

function isUndelivered({ state, edited }: Message): boolean {
  return undeliveredStates.includes(state) || undeliveredStates.includes(edited?.state)
}
