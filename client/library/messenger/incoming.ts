/** What comes in, handed out once: the loops of `messages()` and the marks of what they have dealt with. */
import { ClientError } from '../../core/errors.js'
import type { Message } from '../../messaging/events.js'
import type { Messenger } from '../../messaging/messenger.js'
import type { ShownMarks } from './read-marks.js'

/** So many wait in memory; the rest is read again from the history when it is their turn. */
const queueMax = 1_000

/** A message in somebody's hand. */
export interface InHand {
  readonly message: Message
  /** Notes that it is dealt with. Safe to call twice. */
  done(): Promise<void>
}

export class Incoming {
  readonly #messenger: Pick<Messenger, 'conversations' | 'onEvent'>
  readonly #marks: ShownMarks
  readonly #queue: Message[] = []
  /** Keys of what loops deal with. */
  readonly #inHand = new Set<string>()
  /** Keys of what was in hand since the history began to be read, which may show it once more. */
  #handedOut = new Set<string>()
  readonly #waiting = new Set<() => void>()
  #loops = 0
  #isBehind = false
  #reading: Promise<void> | undefined
  #stopListening = () => {}
  #isEnded = false
  /** Why nothing more comes. */
  #failure: ClientError | undefined
  #isSettled = false
  #marking: Promise<unknown> = Promise.resolve()

  constructor(messenger: Pick<Messenger, 'conversations' | 'onEvent'>, marks: ShownMarks) {
    this.#messenger = messenger
    this.#marks = marks
  }

  /**
   * Until `end`, the signal, or its user ends it. Whoever asks for the next one has dealt with the one before.
   * @throws ClientError `memory`
   */
  async *each(signal: AbortSignal | undefined): AsyncGenerator<InHand, void, undefined> {
    this.#enter()
    try {
      for (;;) {
        const message = await this.#next(signal)
        if (message === undefined) return
        yield* this.#hand(message)
      }
    } finally {
      this.#leave()
    }
  }

  /** Loops end when they ask for the next one. */
  end(): void {
    this.#isEnded = true
    this.#wake()
  }

  /** Resolves when nothing is written any more. What is in hand then is handed out again another time. */
  async settled(): Promise<void> {
    this.#isSettled = true
    await this.#marking.catch(() => undefined)
  }

  async *#hand(message: Message): AsyncGenerator<InHand, void, undefined> {
    const { key } = message
    this.#inHand.add(key)
    if (this.#reading !== undefined) this.#handedOut.add(key)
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
      this.#inHand.delete(key)
      // Its loop broke off: the next one gets it.
      if (marked === undefined) {
        this.#queue.unshift(message)
        this.#wake()
      }
    }
  }

  async #next(signal: AbortSignal | undefined): Promise<Message | undefined> {
    while (!this.#isEnded && !signal?.aborted) {
      if (this.#failure !== undefined) throw this.#failure
      const message = this.#queue.shift()
      if (message !== undefined) return message
      if (this.#isBehind) await this.#read()
      else await this.#news(signal)
    }
    return undefined
  }

  /** Resolves when there may be something to do. */
  #news(signal: AbortSignal | undefined): Promise<void> {
    return new Promise((resolve) => {
      const wake = () => {
        this.#waiting.delete(wake)
        signal?.removeEventListener('abort', wake)
        resolve()
      }
      this.#waiting.add(wake)
      signal?.addEventListener('abort', wake)
    })
  }

  #wake(): void {
    for (const wake of [...this.#waiting]) wake()
  }

  #enter(): void {
    this.#loops += 1
    if (this.#loops > 1) return
    this.#isBehind = true
    this.#stopListening = this.#messenger.onEvent((event) => {
      if (event.kind === 'warning' && event.code === 'memory') {
        this.#failure = new ClientError('memory', event.sentence)
        this.#wake()
      }
      if (event.kind !== 'message' || event.message.direction !== 'in') return
      // In its turn, where older ones are still to be read.
      this.#isBehind ||= this.#queue.length >= queueMax
      if (!this.#isBehind) this.#queue.push(event.message)
      this.#wake()
    })
  }

  /** Nobody asks: what comes stays in the history. */
  #leave(): void {
    this.#loops -= 1
    if (this.#loops > 0) return
    this.#stopListening()
    this.#queue.length = 0
  }

  #read(): Promise<void> {
    this.#reading ??= this.#readHistory().finally(() => {
      this.#reading = undefined
      this.#handedOut.clear()
      this.#wake()
    })
    return this.#reading
  }

  async #readHistory(): Promise<void> {
    this.#isBehind = false
    this.#handedOut = new Set(this.#inHand)
    const found: Message[] = []
    // What is queued or in hand is not marked yet, and found once more.
    const limit = queueMax + this.#queue.length + this.#handedOut.size + 1
    for (const { key } of this.#messenger.conversations()) {
      const unshown = await this.#marks.unshown(key, limit)
      this.#isBehind ||= unshown.length === limit
      found.push(...unshown)
    }
    const known = new Set([...this.#queue.map(({ key }) => key), ...this.#handedOut])
    const all = [...this.#queue, ...found.filter(({ key }) => !known.has(key))].sort(
      (a, b) => a.arrivedAtMs - b.arrivedAtMs || a.place - b.place,
    )
    this.#isBehind ||= all.length > queueMax
    this.#queue.splice(0, this.#queue.length, ...all.slice(0, queueMax))
  }
}
