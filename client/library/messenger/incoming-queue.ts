/**
 * Feeds the loops of `messages()`. Each incoming message is yielded once, and is marked as read when its loop has
 * handled it.
 */
import { ClientError } from '../../core/errors.js'
import type { Message } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'
import { incomingQueueMax } from '../limits.js'
import type { ReadMarks } from './read-marks.js'

/** A message that a loop is currently handling. */
export interface YieldedMessage {
  readonly message: Message
  /** Marks the message as handled. It is safe to call more than once. */
  done(): Promise<void>
}

export class IncomingQueue {
  readonly #messenger: Pick<Messenger, 'conversations' | 'onEvent'>
  readonly #marks: ReadMarks
  readonly #queue: Message[] = []
  /** The keys of the messages that loops are currently handling. */
  readonly #beingHandled = new Set<string>()
  /**
   * The keys of the messages that were being handled at any time during the current read of the history. That read may
   * find them again, and must skip them.
   */
  #yieldedDuringRead = new Set<string>()
  readonly #wakeCallbacks = new Set<() => void>()
  #loops = 0
  #hasBacklog = false
  #reading: Promise<void> | undefined
  #stopListening = () => {}
  #isEnded = false
  /** The storage error that has stopped the delivery of messages. */
  #failure: ClientError | undefined
  #isSettled = false
  #marking: Promise<unknown> = Promise.resolve()

  constructor(messenger: Pick<Messenger, 'conversations' | 'onEvent'>, marks: ReadMarks) {
    this.#messenger = messenger
    this.#marks = marks
  }

  /**
   * Yields incoming messages until `end` is called, the signal is aborted or the caller leaves the loop. Asking for the
   * next message marks the previous one as handled.
   * @throws ClientError `memory`
   */
  async *iterateMessages(
    signal: AbortSignal | undefined,
  ): AsyncGenerator<YieldedMessage, void, undefined> {
    this.#registerConsumerLoop()
    try {
      for (;;) {
        const message = await this.#waitForNextMessage(signal)
        if (message === undefined) return
        yield* this.#yieldAndMarkRead(message)
      }
    } finally {
      this.#unregisterConsumerLoop()
    }
  }

  /** Ends every loop when it next asks for a message. */
  endAllLoops(): void {
    this.#isEnded = true
    this.#wakeWaitingLoops()
  }

  /**
   * Stops marking messages, and resolves when the last mark is written. Messages that are still being handled are
   * yielded again in the next run.
   */
  async stopAndFlushReadMarks(): Promise<void> {
    this.#isSettled = true
    await this.#marking.catch(() => undefined)
  }

  async *#yieldAndMarkRead(message: Message): AsyncGenerator<YieldedMessage, void, undefined> {
    const { key } = message
    this.#beingHandled.add(key)
    if (this.#reading !== undefined) this.#yieldedDuringRead.add(key)
    let marked: Promise<void> | undefined
    const done = async () => {
      if (this.#isSettled) return
      marked ??= this.#marks.add([message])
      this.#marking = marked
      await marked
    }
    try {
      yield { message, done }
      await done()
    } finally {
      this.#beingHandled.delete(key)
      // The loop ended without handling the message, so the next loop gets it.
      if (marked === undefined) {
        this.#queue.unshift(message)
        this.#wakeWaitingLoops()
      }
    }
  }

  async #waitForNextMessage(signal: AbortSignal | undefined): Promise<Message | undefined> {
    while (!this.#isEnded && !signal?.aborted) {
      if (this.#failure !== undefined) throw this.#failure
      const message = this.#queue.shift()
      if (message !== undefined) return message
      if (this.#hasBacklog) await this.#loadBacklogShared()
      else await this.#waitForWake(signal)
    }
    return undefined
  }

  /** Resolves when a message may be available, or the loop may have to end. */
  #waitForWake(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        this.#wakeCallbacks.delete(wake)
        signal?.removeEventListener('abort', wake)
        resolve()
      }
      this.#wakeCallbacks.add(wake)
      signal?.addEventListener('abort', wake)
    })
  }

  #wakeWaitingLoops(): void {
    for (const wake of [...this.#wakeCallbacks]) wake()
  }

  #registerConsumerLoop(): void {
    this.#loops += 1
    if (this.#loops > 1) return
    this.#hasBacklog = true
    this.#stopListening = this.#messenger.onEvent((event) => {
      if (event.kind === 'warning' && event.code === 'memory') {
        this.#failure = new ClientError('memory', event.sentence)
        this.#wakeWaitingLoops()
      }
      if (event.kind !== 'message' || event.message.direction !== 'in') return
      // While older messages are still to be read from the history, the new one is not queued. It is read from there in
      // its turn.
      this.#hasBacklog ||= this.#queue.length >= incomingQueueMax
      if (!this.#hasBacklog) this.#queue.push(event.message)
      this.#wakeWaitingLoops()
    })
  }

  /** Unregisters a loop. After the last one, new messages are no longer queued, and stay unread in the history. */
  #unregisterConsumerLoop(): void {
    this.#loops -= 1
    if (this.#loops > 0) return
    this.#stopListening()
    this.#queue.length = 0
  }

  #loadBacklogShared(): Promise<void> {
    this.#reading ??= this.#queueUnreadFromHistory().finally(() => {
      this.#reading = undefined
      this.#yieldedDuringRead.clear()
      this.#wakeWaitingLoops()
    })
    return this.#reading
  }

  async #queueUnreadFromHistory(): Promise<void> {
    this.#hasBacklog = false
    this.#yieldedDuringRead = new Set(this.#beingHandled)
    const found: Message[] = []
    // Messages that are queued or being handled are not marked yet and are found again, so the limit allows for them.
    const limit = incomingQueueMax + this.#queue.length + this.#yieldedDuringRead.size + 1
    for (const { key } of this.#messenger.conversations()) {
      const unread = await this.#marks.listUnread(key, limit)
      this.#hasBacklog ||= unread.length === limit
      found.push(...unread)
    }
    const known = new Set([...this.#queue.map(({ key }) => key), ...this.#yieldedDuringRead])
    const all = [...this.#queue, ...found.filter(({ key }) => !known.has(key))].sort(
      (a, b) => a.arrivedAtMs - b.arrivedAtMs || a.place - b.place,
    )
    this.#hasBacklog ||= all.length > incomingQueueMax
    this.#queue.splice(0, this.#queue.length, ...all.slice(0, incomingQueueMax))
  }
}
