import { randomBytes } from 'node:crypto'
import type { Socket } from 'node:net'
import type { WebSocket } from 'ws'

export interface ConnectionLimits {
  /** The most bytes that a client may leave unread. Beyond that, the gateway stops reading from it. */
  readonly bufferedBytesMax: number
  /** The most pushed messages that are not yet written to the client's socket. Further messages are dropped. */
  readonly unconfirmedMessagesMax: number
  readonly unconfirmedBytesMax: number
  /** A client whose socket accepts no data for this long is considered disconnected. */
  readonly confirmMsMax: number
  /** How long to wait for the pong of a client that seems to be connected twice. */
  readonly pongMsMax: number
}

/** An incoming frame, or the timeout or end of the connection. Frames are delivered in order of arrival. */
export type Frame =
  | { readonly type: 'text' | 'binary' | 'ping' | 'pong'; readonly data: Buffer }
  /** No frame arrived before the timeout. */
  | { readonly type: 'silence' }
  | { readonly type: 'end' }

/**
 * The reason why reading from a connection is paused:
 * - `unread`: the client does not read its responses.
 * - `underway`: too many of its packets are in transit.
 * - `unheard`: the gateway is not waiting for the next frame.
 */
export type HoldReason = 'unread' | 'underway' | 'unheard'

const hangUpMsMax = 2_000

/**
 * Wraps a client's websocket to behave like that of a real gateway: it reads frames one at a time, writes without
 * waiting, and ends the TCP connection without a close frame.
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
   * @param socket The TCP connection under the websocket.
   * @param accessMs The simulated round-trip time to the client. All of it is applied to incoming messages, which gives
   *   the same total for each request and response, and for each packet from client to client.
   */
  constructor(webSocket: WebSocket, socket: Socket, limits: ConnectionLimits, accessMs: number) {
    this.#webSocket = webSocket
    this.#socket = socket
    this.#limits = limits
    // Order is preserved, because timers of the same length fire in the order in which they were set.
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

  /** Resolves with the next frame in order of arrival, or with `silence` after `withinMs`. */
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

  /** Passes each frame to `handler` as soon as it arrives, starting with those that are queued. */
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

  /** Whether the client has read enough of its pushed messages to be sent another. */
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

  /** Resolves with true once all frames are written to the socket, or with false if it closed first. */
  async write(frames: readonly Buffer[]): Promise<boolean> {
    const written = frames.map(
      (frame) =>
        new Promise<boolean>((resolve) => {
          this.#webSocket.send(frame, (error) => resolve(error === undefined || error === null))
        }),
    )
    return (await Promise.all(written)).every((isWritten) => isWritten)
  }

  /**
   * Pings the client, and resolves with whether it answers in time. Resolves with true at once if another ping is
   * pending.
   */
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

  /** Whether pushed messages are pending and the socket has accepted none for longer than `confirmMsMax`. */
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

  /** Closes the connection after flushing pending writes. From then on, the handler receives only the `end` frame. */
  hangUp(): void {
    const take = this.#take
    this.#take = (frame) => {
      if (frame.type === 'end') take?.(frame)
    }
    this.#socket.destroySoon()
    setTimeout(() => this.cut(), hangUpMsMax).unref()
  }

  /** Closes the connection immediately. */
  cut(): void {
    this.#socket.destroy()
  }

  #arrive(frame: Frame): void {
    if (this.#take !== undefined) {
      this.#take(frame)
      return
    }
    this.#waiting.push(frame)
    // Pause reading, so that a client that sends faster than its frames are handled cannot fill our memory.
    this.hold('unheard')
  }

  /** Sends the pending pong, if any. Real gateways send it after their own response to the ping. */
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

/**
 * Like `setTimeout`, but first lets the event loop read the data that has arrived. Otherwise a busy process could time
 * out on a frame that came in time.
 */
function afterReading(ms: number, callback: () => void): NodeJS.Timeout {
  return setTimeout(() => setImmediate(callback), ms)
}
