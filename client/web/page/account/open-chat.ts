/** The messages of the conversation that is on the screen: the newest, and older ones as they are asked for. */
import { type Signal, signal } from '@preact/signals'
import { retryDelayMs } from '../../../../proto/basics/exponential-delay.js'
import type { DeliveryState, Message, RookeryEvent } from '../../../library/browser.js'
import type { Account } from './account.js'

const pageLength = 100
/** Fewer at a time while somebody scrolls: each page is drawn between two frames. */
const olderLength = 40
/** A place is a time in microseconds. */
const placesPerMs = 1_000
const hourMs = 3_600_000
/** Home nodes are asked what became of a text after so long, then ever more rarely. */
const asking = { firstMs: 1_000, longestMs: 300_000 }
const underWay: readonly (DeliveryState | undefined)[] = ['sent', 'queued', 'stored']

export class OpenChat {
  readonly key: string
  /** Oldest first. */
  readonly messages: Signal<readonly Message[]> = signal([])
  readonly hasOlder = signal(false)
  /** There are newer ones, which are not shown: somebody looks at what was found further up. */
  readonly hasNewer = signal(false)
  /** False until the first ones were read. */
  readonly isRead = signal(false)
  readonly #account: Account
  readonly #stop: () => void
  #reading: Promise<void> = Promise.resolve()
  #nextQuestion: ReturnType<typeof setTimeout> | undefined
  #isClosed = false

  /** @param at place of a message to begin with; undefined: the newest */
  constructor(account: Account, key: string, at?: number) {
    this.#account = account
    this.key = key
    const stopHearing = account.onEvent((event) => this.#follow(event))
    const stopReading = account.turn.subscribe(() => {
      this.#inTurn(() =>
        at === undefined || this.isRead.peek() ? this.#readNewest() : this.#readAround(at),
      )
    })
    this.#stop = () => {
      this.#isClosed = true
      stopHearing()
      stopReading()
      clearTimeout(this.#nextQuestion)
    }
  }

  close(): void {
    this.#stop()
  }

  older(): Promise<void> {
    return this.#inTurn(async () => {
      const [oldest] = this.messages.value
      if (oldest === undefined) return
      const page = await this.#page(oldest.place, olderLength)
      // They would not stand before what is here now.
      if (this.messages.value[0]?.key !== oldest.key) return
      this.messages.value = [...page, ...this.messages.value]
      this.hasOlder.value = page.length === olderLength
    })
  }

  /** Keeps the newest ones, for somebody who goes there from far above. */
  dropOlder(): void {
    if (this.messages.value.length <= pageLength) return
    this.messages.value = this.messages.value.slice(-pageLength)
    this.hasOlder.value = true
  }

  newest(): Promise<void> {
    return this.#inTurn(async () => {
      this.messages.value = []
      this.hasNewer.value = false
      await this.#readNewest()
    })
  }

  /** Takes up what was written before an event tells of it. */
  add(message: Message): void {
    if (message.conversation !== this.key || this.hasNewer.value) return
    const others = this.messages.value.filter(({ key }) => key !== message.key)
    this.messages.value = [...others, message].sort((a, b) => a.place - b.place)
    if (message.direction === 'out') this.#askLater(0)
  }

  /** For as long as a text is on its way. */
  #askLater(asked: number): void {
    clearTimeout(this.#nextQuestion)
    // What was asked for before it was closed may come later.
    if (this.#isClosed) return
    this.#nextQuestion = setTimeout(
      async () => {
        if (!this.messages.value.some(isUnderWay)) return
        // Who cannot be asked now is asked again.
        await this.#ask().catch(() => {})
        this.#askLater(asked + 1)
      },
      retryDelayMs(asked, asking),
    )
  }

  async #ask(): Promise<void> {
    await (await this.#account.rookery()).checkDeliveries(this.key)
  }

  async #readNewest(): Promise<void> {
    if (this.hasNewer.value) return
    const page = await this.#page(undefined)
    const [first] = page
    // What somebody has scrolled up to stays.
    const older = this.messages.value.filter(
      ({ place }) => first !== undefined && place < first.place,
    )
    this.messages.value = [...older, ...page]
    if (older.length === 0) this.hasOlder.value = page.length === pageLength
    this.isRead.value = true
    this.#askLater(0)
  }

  /** With what was said after it: so much later that it is still on the page. */
  async #readAround(place: number): Promise<void> {
    let found = await this.#page(place + 1)
    for (let afterMs = hourMs; afterMs < 1e12; afterMs *= 4) {
      const page = await this.#page(place + afterMs * placesPerMs)
      if (page.findIndex((message) => message.place === place) < pageLength / 4) {
        if (page.some((message) => message.place === place)) found = page
        break
      }
      found = page
    }
    const [newest] = await this.#history({ limit: 1 })
    this.messages.value = found
    this.hasOlder.value = found.length === pageLength
    this.hasNewer.value = newest !== undefined && newest.place > (found.at(-1)?.place ?? 0)
    this.isRead.value = true
  }

  #page(before: number | undefined, limit = pageLength): Promise<readonly Message[]> {
    return this.#history({ limit, ...(before !== undefined && { before }) })
  }

  async #history(options: { limit: number; before?: number }): Promise<readonly Message[]> {
    const rookery = await this.#account.rookery()
    return rookery.history(this.key, options)
  }

  #follow(event: RookeryEvent): void {
    if (event.kind === 'message') this.add(event.message)
    else if (event.kind === 'message-removed') {
      const { key } = event
      if (event.conversation !== this.key) return
      this.messages.value = this.messages.value.filter((one) => one.key !== key)
    } else if (event.kind === 'conversation-deleted' && event.conversation === this.key) {
      void this.newest()
    } else if (
      (event.kind === 'state-change' || event.kind === 'message-changed') &&
      event.conversation === this.key
    ) {
      const { message } = event
      this.messages.value = this.messages.value.map((one) =>
        one.key === message.key ? message : one,
      )
    } else if (event.kind === 'history-progress' && event.direction === 'in') {
      // Older ones have come, above those that are here, too.
      this.#inTurn(async () => {
        await this.#readNewest()
        const [oldest] = this.messages.value
        if (this.hasOlder.value || oldest === undefined) return
        this.hasOlder.value = (await this.#page(oldest.place, 1)).length > 0
      })
    }
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#reading.then(work)
    // The next Rookery is read anew.
    this.#reading = done.catch(() => {})
    return this.#reading
  }
}

function isUnderWay({ state, edited }: Message): boolean {
  return underWay.includes(state) || underWay.includes(edited?.state)
}
