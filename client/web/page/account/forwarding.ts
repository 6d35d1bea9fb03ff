/** Forwards several messages to several chats. After a failure or a stop, another run sends only what is missing. */
import { type Signal, signal } from '@preact/signals'
import { type Message, newMessageId, type Rookery, readOpenPoll } from '../../../library/browser.js'
import { SendOrder } from './send-order.js'

export function isForwardable({ kind, text }: Message): boolean {
  return kind === 'text' && readOpenPoll(text) === undefined
}

export class Forwarding {
  /** How many of the messages each chat has been given, by conversation key. */
  readonly counts: Signal<ReadonlyMap<string, number>> = signal(new Map())
  readonly #messages: readonly Message[]
  readonly #order: SendOrder
  /** The copies of an album's pictures form a new album in each chat. These are the new ids. */
  readonly #albumIds = new Map<string, string>()

  /** @param messages Oldest first. */
  constructor(messages: readonly Message[], order: SendOrder = new SendOrder()) {
    this.#order = order
    this.#messages = messages
  }

  /**
   * Saves the copies for sending. A failure holds back the later messages of that chat, so that they stay in order.
   * @returns The error of each chat that did not get all messages, by conversation key.
   */
  async run(
    rookery: Pick<Rookery, 'forward'>,
    targets: readonly string[],
    signal: AbortSignal,
  ): Promise<ReadonlyMap<string, unknown>> {
    const failures = new Map<string, unknown>()
    for (const target of targets) {
      try {
        await this.#order.untilSaved(target, signal)
        let count = this.counts.peek().get(target) ?? 0
        for (const message of this.#messages.slice(count)) {
          signal.throwIfAborted()
          const album = this.#albumPartOf(message, target)
          await rookery.forward(message.key, target, {
            wait: 'written',
            signal,
            ...(album && { album }),
          })
          count += 1
          this.counts.value = new Map(this.counts.peek()).set(target, count)
        }
      } catch (error) {
        failures.set(target, error)
      }
    }
    return failures
  }

  #albumPartOf(message: Message, target: string): Message['album'] {
    const { album, sender } = message
    if (album === undefined) return undefined
    const parts = this.#messages
      .filter((one) => one.sender === sender && one.album?.id === album.id)
      // A hostile sender can give one id to more pictures than an album may have.
      .slice(0, album.count)
    const index = parts.indexOf(message)
    if (parts.length < 2 || index === -1) return undefined
    const key = `${target} ${sender} ${album.id}`
    const id = this.#albumIds.get(key) ?? newMessageId()
    this.#albumIds.set(key, id)
    return { id, index, count: parts.length }
  }
}
