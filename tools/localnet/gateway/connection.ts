import { randomBytes } from 'node:crypto'
import type { Socket } from 'node:net'
import type { WebSocket } from 'ws'

export interface ConnectionLimits {
  /** Bytes that a client may leave unread; beyond, nothing more is read from it. */
  readonly bufferedBytesMax: number
  /** Pushed messages that a client's socket has not taken yet; what comes on top is dropped. */
  readonly unconfirmedMessagesMax: number
  readonly unconfirmedBytesMax: number
  /** A client whose socket takes nothing for so long counts as gone. */
  readonly confirmMsMax: number
  /** Time for the pong of a client that seems to be connected twice. */
  readonly pongMsMax: number
}

/** What comes in, in its order. */
export type Frame =
  | { readonly type: 'text' | 'binary' | 'ping' | 'pong'; readonly data: Buffer }
  /** Nothing came in time. */
  | { readonly type: 'silence' }
  | { readonly type: 'end' }

/** Why a connection is not read: answers pile up, packets do, or nobody asks for the next frame. */
export type HoldReason = 'unread' | 'underway' | 'unheard'

const hangUpMsMax = 2_000

/**
 * A client's websocket, as gateways use it: they read one frame after the other, write without waiting, and
 * end the TCP connection without a close frame.
 */
export class Connection {
  readonly #webSocket: WebSocket
  readonly #socket: Socket
  readonly #limits: ConnectionLimits
  readonly #holds = new Set<HoldReason>()
  #waiting: Frame[] = []
  #take: ((frame: Frame) => void) | undefined
  #isListening = false
  #isOver = false
  #owedPong: Buffer | undefined
  #unwritten = { messages: 0, bytes: 0, sinceMs: 0 }
  #asked: { readonly payload: Buffer; answer(isThere: boolean): void } | undefined

  /**
   * @param socket the TCP connection below the websocket
   * @param accessMs the round trip to the client. Incoming messages bear all of it, which adds up to the same for every
   *   exchange and for every packet from client to client.
   */
  constructor(webSocket: WebSocket, socket: Socket, limits: ConnectionLimits, accessMs: number) {
    this.#webSocket = webSocket
    this.#socket = socket
    this.#limits = limits
    // Timers of the same length fire in the order in which they were set.
    const delayed = (call: () => void): unknown =>
      accessMs > 0 ? setTimeout(call, accessMs) : call()
    webSocket.on('message', (data: Buffer, isBinary: boolean) => {
      delayed(() => this.#arrive({ type: isBinary ? 'binary' : 'text', data }))
    })
    webSocket.on('ping', (data: Buffer) => {
      this.#owedPong = data
      this.#arrive({ type: 'ping', data })
      if (this.#isListening) this.#sendPong()
    })
    webSocket.on('pong', (data: Buffer) => {
      if (this.#asked?.payload.equals(data)) this.#asked.answer(true)
      else this.#arrive({ type: 'pong', data })
    })
    webSocket.on('close', () => {
      this.#asked?.answer(false)
      delayed(() => {
        this.#isOver = true
        this.#take?.({ type: 'end' })
      })
    })
  }

  isOpen(): boolean {
    return !this.#isOver && this.#webSocket.readyState === this.#webSocket.OPEN
  }

  /** The next frame, in the order in which they came. */
  next(withinMs: number): Promise<Frame> {
    this.#sendPong()
    const waiting = this.#waiting.shift()
    if (waiting !== undefined) return Promise.resolve(waiting)
    if (this.#isOver) return Promise.resolve({ type: 'end' })
    this.release('unheard')
    return new Promise((resolve) => {
      const take = (frame: Frame): void => {
        clearTimeout(timer)
        this.#take = undefined
        resolve(frame)
      }
      const timer = afterReading(withinMs, () => {
        if (this.#take === take) take({ type: 'silence' })
      })
      this.#take = take
    })
  }

  /** From now on `take` gets every frame at once, first those that wait. */
  listen(take: (frame: Frame) => void): void {
    this.#isListening = true
    this.#sendPong()
    this.#take = take
    for (const frame of this.#waiting.splice(0)) this.#take(frame)
    if (this.#isOver) this.#take({ type: 'end' })
    this.release('unheard')
  }

  say(text: string): void {
    this.#webSocket.send(text, this.#onWritten)
    this.#holdUnread()
    this.#sendPong()
  }

  /** Whether the client reads well enough to get another message. */
  hasRoom(): boolean {
    const { messages, bytes } = this.#unwritten
    const { unconfirmedMessagesMax, unconfirmedBytesMax } = this.#limits
    return messages < unconfirmedMessagesMax && bytes < unconfirmedBytesMax
  }

  push(frame: Buffer): void {
    const unwritten = this.#unwritten
    if (unwritten.messages === 0) unwritten.sinceMs = performance.now()
    unwritten.messages++
    unwritten.bytes += frame.length
    this.#webSocket.send(frame, () => {
      unwritten.messages--
      unwritten.bytes -= frame.length
      unwritten.sinceMs = performance.now()
      this.#onWritten()
    })
  }

  /** Resolves when the socket took all frames, with false when it ended before. */
  async write(frames: readonly Buffer[]): Promise<boolean> {
    const written = frames.map(
      (frame) =>
        new Promise<boolean>((resolve) => {
          this.#webSocket.send(frame, (error) => resolve(error === undefined || error === null))
        }),
    )
    return (await Promise.all(written)).every((isWritten) => isWritten)
  }

  /** Pings the client. Whoever asks while another does is told that it is there. */
  async answersPing(): Promise<boolean> {
    if (this.#asked !== undefined) return true
    if (!this.isOpen()) return false
    const payload = randomBytes(8)
    const isThere = await new Promise<boolean>((resolve) => {
      const timer = afterReading(this.#limits.pongMsMax, () => resolve(false))
      const answer = (value: boolean): void => {
        clearTimeout(timer)
        resolve(value)
      }
      this.#asked = { payload, answer }
      this.#webSocket.ping(payload, undefined, this.#onWritten)
    })
    this.#asked = undefined
    return isThere
  }

  /** Whether the socket has taken nothing for longer than a client may be silent. */
  isStuck(): boolean {
    const { messages, sinceMs } = this.#unwritten
    return messages > 0 && performance.now() - sinceMs > this.#limits.confirmMsMax
  }

  hold(reason: HoldReason): void {
    this.#holds.add(reason)
    if (!this.#webSocket.isPaused) this.#webSocket.pause()
  }

  release(reason: HoldReason): void {
    if (this.#holds.delete(reason) && this.#holds.size === 0) this.#webSocket.resume()
  }

  /** Ends the connection once everything said is on its way. Of what still comes only the end is heard. */
  hangUp(): void {
    const take = this.#take
    this.#take = (frame) => {
      if (frame.type === 'end') take?.(frame)
    }
    this.#socket.destroySoon()
    setTimeout(() => this.cut(), hangUpMsMax).unref()
  }

  /** Ends the connection at once. */
  cut(): void {
    this.#socket.destroy()
  }

  #arrive(frame: Frame): void {
    if (this.#take !== undefined) {
      this.#take(frame)
      return
    }
    this.#waiting.push(frame)
    // Whoever says more than is heard waits, and does not fill our memory.
    this.hold('unheard')
  }

  /** Gateways answer a ping after what they have to say about it. */
  #sendPong(): void {
    if (this.#owedPong === undefined) return
    this.#webSocket.pong(this.#owedPong, undefined, this.#onWritten)
    this.#owedPong = undefined
    this.#holdUnread()
  }

  #holdUnread(): void {
    if (this.#webSocket.bufferedAmount > this.#limits.bufferedBytesMax) this.hold('unread')
  }

  readonly #onWritten = (): void => {
    const isRead = this.#webSocket.bufferedAmount * 2 <= this.#limits.bufferedBytesMax
    if (isRead) this.release('unread')
  }
}

/** Calls back when time is up and what had come by then was read: a busy process must not decide. */
function afterReading(ms: number, callback: () => void): NodeJS.Timeout {
  return setTimeout(() => setImmediate(callback), ms)
}
