import { randomBytes } from 'node:crypto'
import type { Socket } from 'node:net'
import type { WebSocket } from 'ws'
import type { AccessLine } from './access-line.js'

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
 * - `frozen`: a fault has cut the line.
 */
export type PauseReason = 'unread' | 'underway' | 'unheard' | 'frozen'

const closeTimeoutMs = 2_000

/**
 * Wraps a client's websocket to behave like that of a real gateway: it reads frames one at a time, writes without
 * waiting, and ends the TCP connection without a close frame.
 */
export class Connection {
  readonly #webSocket: WebSocket
  readonly #socket: Socket
  readonly #limits: ConnectionLimits
  readonly #pauseReasons = new Set<PauseReason>()
  #queuedFrames: Frame[] = []
  #handler: ((frame: Frame) => void) | undefined
  #isListening = false
  #isClosed = false
  #pendingPong: Buffer | undefined
  #unwritten = { messages: 0, bytes: 0, sinceMs: 0 }
  #pendingPing: { readonly payload: Buffer; answer(isAlive: boolean): void } | undefined

  /** @param socket The TCP connection under the websocket. */
  constructor(webSocket: WebSocket, socket: Socket, limits: ConnectionLimits, line: AccessLine) {
    this.#webSocket = webSocket
    this.#socket = socket
    this.#limits = limits
    webSocket.on('message', (data: Buffer, isBinary: boolean) => {
      line.carry(data.length, () => this.#handleFrame({ type: isBinary ? 'binary' : 'text', data }))
    })
    webSocket.on('ping', (data: Buffer) => {
      this.#pendingPong = data
      this.#handleFrame({ type: 'ping', data })
      if (this.#isListening) this.#sendPendingPong()
    })
    webSocket.on('pong', (data: Buffer) => {
      if (this.#pendingPing?.payload.equals(data)) this.#pendingPing.answer(true)
      else this.#handleFrame({ type: 'pong', data })
    })
    webSocket.on('close', () => {
      this.#pendingPing?.answer(false)
      line.carry(0, () => {
        this.#isClosed = true
        this.#handler?.({ type: 'end' })
      })
    })
  }

  isOpen(): boolean {
    return !this.#isClosed && this.#webSocket.readyState === this.#webSocket.OPEN
  }

  /** Resolves with the next frame in order of arrival, or with `silence` after `withinMs`. */
  nextFrame(withinMs: number): Promise<Frame> {
    this.#sendPendingPong()
    const waiting = this.#queuedFrames.shift()
    if (waiting !== undefined) return Promise.resolve(waiting)
    if (this.#isClosed) return Promise.resolve({ type: 'end' })
    this.resumeReading('unheard')
    return new Promise((resolve) => {
      const handler = (frame: Frame): void => {
        clearTimeout(timer)
        this.#handler = undefined
        resolve(frame)
      }
      const timer = setTimeoutAfterIo(withinMs, () => {
        if (this.#handler === handler) handler({ type: 'silence' })
      })
      this.#handler = handler
    })
  }

  /** Passes each frame to `handler` as soon as it arrives, starting with those that are queued. */
  setFrameHandler(handler: (frame: Frame) => void): void {
    this.#isListening = true
    this.#sendPendingPong()
    this.#handler = handler
    for (const frame of this.#queuedFrames.splice(0)) this.#handler(frame)
    if (this.#isClosed) this.#handler({ type: 'end' })
    this.resumeReading('unheard')
  }

  sendText(text: string): void {
    this.#webSocket.send(text, this.#onWritten)
    this.#pauseIfBackedUp()
    this.#sendPendingPong()
  }

  /** Whether the client has read enough of its pushed messages to be sent another. */
  canAcceptMessage(): boolean {
    const { messages, bytes } = this.#unwritten
    const { unconfirmedMessagesMax, unconfirmedBytesMax } = this.#limits
    return messages < unconfirmedMessagesMax && bytes < unconfirmedBytesMax
  }

  pushMessageFrame(frame: Buffer): void {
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
  async writeFramesAndWait(frames: readonly Buffer[]): Promise<boolean> {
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
  async pingAndAwaitPong(): Promise<boolean> {
    if (this.#pendingPing !== undefined) return true
    if (!this.isOpen()) return false
    const payload = randomBytes(8)
    const isAlive = await new Promise<boolean>((resolve) => {
      const timer = setTimeoutAfterIo(this.#limits.pongMsMax, () => resolve(false))
      const answer = (value: boolean): void => {
        clearTimeout(timer)
        resolve(value)
      }
      this.#pendingPing = { payload, answer }
      this.#webSocket.ping(payload, undefined, this.#onWritten)
    })
    this.#pendingPing = undefined
    return isAlive
  }

  /** Whether pushed messages are pending and the socket has accepted none for longer than `confirmMsMax`. */
  arePushesStalled(): boolean {
    const { messages, sinceMs } = this.#unwritten
    return messages > 0 && performance.now() - sinceMs > this.#limits.confirmMsMax
  }

  /** Stops all data in both directions without closing the connection. */
  freeze(): void {
    this.pauseReading('frozen')
    this.#socket.cork()
  }

  pauseReading(reason: PauseReason): void {
    this.#pauseReasons.add(reason)
    if (!this.#webSocket.isPaused) this.#webSocket.pause()
  }

  resumeReading(reason: PauseReason): void {
    if (this.#pauseReasons.delete(reason) && this.#pauseReasons.size === 0) this.#webSocket.resume()
  }

  /** Closes the connection after flushing pending writes. From then on, the handler receives only the `end` frame. */
  closeGracefully(): void {
    const handler = this.#handler
    this.#handler = (frame) => {
      if (frame.type === 'end') handler?.(frame)
    }
    this.#socket.destroySoon()
    setTimeout(() => this.closeImmediately(), closeTimeoutMs).unref()
  }

  /** Closes the connection immediately. */
  closeImmediately(): void {
    this.#socket.destroy()
  }

  #handleFrame(frame: Frame): void {
    if (this.#handler !== undefined) {
      this.#handler(frame)
      return
    }
    this.#queuedFrames.push(frame)
    // Pause reading, so that a client that sends faster than its frames are handled cannot fill our memory.
    this.pauseReading('unheard')
  }

  /** Sends the pending pong, if any. Real gateways send it after their own response to the ping. */
  #sendPendingPong(): void {
    if (this.#pendingPong === undefined) return
    this.#webSocket.pong(this.#pendingPong, undefined, this.#onWritten)
    this.#pendingPong = undefined
    this.#pauseIfBackedUp()
  }

  #pauseIfBackedUp(): void {
    if (this.#webSocket.bufferedAmount > this.#limits.bufferedBytesMax) this.pauseReading('unread')
  }

  readonly #onWritten = (): void => {
    const isRead = this.#webSocket.bufferedAmount * 2 <= this.#limits.bufferedBytesMax
    if (isRead) this.resumeReading('unread')
  }
}

/**
 * Like `setTimeout`, but first lets the event loop read the data that has arrived. Otherwise a busy process could time
 * out on a frame that came in time.
 */
function setTimeoutAfterIo(ms: number, callback: () => void): NodeJS.Timeout {
  return setTimeout(() => setImmediate(callback), ms)
}
