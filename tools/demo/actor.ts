/** A user in a demo, who goes online and offline, with helpers that wait for the user's messages and groups. */

import type { Conversation, Message, MessengerEvent } from '../../client/messaging/events.js'
import type { Messenger } from '../../client/messaging/messenger.js'
import type { Timings } from '../../client/messaging/runtime/timings.js'
import type { DeliveryState } from '../../client/messaging/store/rows/history-rows.js'
import {
  type ConnectedUser,
  openConnectedUser,
  openPersonMessenger,
  type PersonOptions,
} from '../people/person.js'

/** Timings several times shorter than a real user's, because a person is watching the demo. */
const timings: Partial<Timings> = {
  receiptDelayMs: 200,
  spreadMs: 1_000,
  repeatMaxMs: 5_000,
  checkFromMs: 10_000,
  turnMs: 1_000,
}
/** The timeout of each wait. It allows for a slow machine; anything that takes longer is not going to happen. */
const timeoutMs = 240_000

export class DemoUser {
  readonly person: ConnectedUser
  /** The warnings of this user's messenger. A demo without failures has none. */
  readonly warnings: string[] = []
  readonly #options: PersonOptions
  #messenger: Messenger | undefined
  #waiting = new Set<() => void>()

  static async open(options: PersonOptions): Promise<DemoUser> {
    return new DemoUser(options, await openConnectedUser(options))
  }

  private constructor(options: PersonOptions, person: ConnectedUser) {
    this.#options = options
    this.person = person
  }

  get name(): string {
    return this.#options.name
  }

  get messenger(): Messenger {
    if (this.#messenger === undefined) throw new RangeError(`${this.name} is offline`)
    return this.#messenger
  }

  /** Goes online. Resolves when the waiting messages have been fetched, and strangers can write to this user. */
  async comeOnline(): Promise<void> {
    this.#messenger = await openPersonMessenger(this.person, {
      timings,
      onEvent: (event) => this.#handleEvent(event),
    })
    await this.until('her mailbox is open', () => {
      const { homes } = this.messenger
      const isSettled = homes.every(({ state }) => state !== 'connecting')
      return isSettled && homes.some(({ state }) => state === 'live') ? true : undefined
    })
    await this.messenger.fetch()
  }

  /** Closes the messenger, as if the program ended. The user's data directory stays on disk. */
  async goOffline(): Promise<void> {
    await this.#messenger?.close()
    this.#messenger = undefined
  }

  async close(): Promise<void> {
    await this.goOffline()
    await this.person.close()
  }

  #handleEvent(event: MessengerEvent): void {
    if (event.kind === 'warning') this.warnings.push(`${this.name}: ${event.sentence}`)
    for (const wake of this.#waiting) wake()
  }

  /**
   * Calls `find` after each event until it returns a value, and returns that value.
   * @throws Error on timeout
   */
  async until<T>(what: string, find: () => T | undefined | Promise<T | undefined>): Promise<T> {
    const { signal } = this.#options
    const deadline = performance.now() + timeoutMs
    for (;;) {
      let wake = () => {}
      const woken = new Promise<void>((resolve) => {
        wake = resolve
      })
      // The listener is added first, because an event may occur while `find` runs. The timer covers changes that emit
      // no event.
      this.#waiting.add(wake)
      const timer = setTimeout(wake, 1_000)
      try {
        const found = await find()
        if (found !== undefined) return found
        signal?.throwIfAborted()
        if (performance.now() > deadline)
          throw new Error(`${this.name}: timed out waiting until ${what}.`)
        await woken
      } finally {
        clearTimeout(timer)
        this.#waiting.delete(wake)
      }
    }
  }

  /** Waits until a message that this user sent is in one of `states`. */
  async untilState(message: Message, states: readonly DeliveryState[]): Promise<DeliveryState> {
    return this.until(`'${message.text}' is ${states.join(' or ')}`, async () => {
      const all = await this.messenger.history(message.conversation, { limit: 200 })
      const state = all.find(({ key }) => key === message.key)?.state
      return state !== undefined && states.includes(state) ? state : undefined
    })
  }

  /** Waits for a message with this text, and accepts the conversation if a stranger started it. */
  async waitForMessageAndAccept(conversation: string, text: string): Promise<Message> {
    const message = await this.until(`'${text}' comes`, async () => {
      const all = await this.messenger.history(conversation, { limit: 200 })
      return all.find((one) => one.kind === 'text' && one.text === text)
    })
    await this.messenger.acceptRequest(conversation)
    return message
  }

  async waitForGroupAndAccept(title: string): Promise<Conversation> {
    const group = await this.until(`the group '${title}' is there`, () =>
      this.messenger.conversations().find((one) => one.title === title),
    )
    await this.messenger.acceptRequest(group.key)
    return group
  }

  /** Counts how often each text occurs in a conversation. */
  async countOccurrencesByText(conversation: string): Promise<ReadonlyMap<string, number>> {
    const counts = new Map<string, number>()
    for (const { kind, text } of await this.messenger.history(conversation, { limit: 200 })) {
      if (kind === 'text') counts.set(text, (counts.get(text) ?? 0) + 1)
    }
    return counts
  }
}
