/**
 * The receiving side of one relay stream. It handles each client message that the peer sends, and returns the outcome
 * on the same stream. When it cannot handle more, it stops reading, so the peer waits and nothing is lost.
 */
import type { Stream } from '@libp2p/interface'
import { concatBytes } from '../../proto/basics/bytes.js'
import { relayFrameBytesMax } from '../../proto/limits.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import { framed, frameReader } from './framing.js'
import { abort } from './protocol-streams.js'

/**
 * The maximum number of messages from one stream that are handled at once. This is about one transaction's worth for a
 * node that receives from several peers.
 */
export const takingMax = 64
/**
 * The maximum number of bytes that are split into frames at once. The limit is needed because a frame may be one byte
 * long.
 */
const cutBytesMax = 65_536

export interface IntakeParts {
  /**
   * Decodes a frame.
   * @returns Undefined if the frame was refused and counted as a fault.
   */
  readonly open: (frame: Uint8Array) => RelayedMessage | undefined
  /**
   * Handles a message. If it rejects, this node is at fault: the stream is aborted, and the peer sends the message
   * again.
   */
  readonly take: (message: RelayedMessage) => Promise<RelayOutcome>
  readonly encode: (outcome: RelayOutcome) => Uint8Array
  /** Returns how long to wait before reading more from the peer, or undefined if the peer is banned. */
  readonly waitMs: () => number | undefined
  /** Called when the peer has violated the framing. */
  readonly broken: (error: unknown) => void
  readonly failed: (error: unknown) => void
}

export function takeFrom(stream: Stream, parts: IntakeParts): void {
  new RelayIntake(stream, parts)
}

class RelayIntake {
  readonly #stream: Stream
  readonly #parts: IntakeParts
  readonly #cut = frameReader(relayFrameBytesMax)
  /** The received bytes that are not yet split into frames. */
  #rest: Uint8Array = new Uint8Array()
  #frames: Uint8Array[] = []
  /** The index of the next frame to handle. */
  #at = 0
  #taking = 0
  #hasEnded = false
  #timer: NodeJS.Timeout | undefined

  constructor(stream: Stream, parts: IntakeParts) {
    this.#stream = stream
    this.#parts = parts
    stream.addEventListener('message', ({ data }) => {
      const bytes = data.subarray()
      this.#rest = this.#rest.length === 0 ? bytes : concatBytes(this.#rest, bytes)
      this.#work()
    })
    stream.addEventListener('drain', () => this.#work())
    stream.addEventListener('close', () => clearTimeout(this.#timer))
    stream.addEventListener('remoteCloseWrite', () => {
      this.#hasEnded = true
      this.#work()
    })
  }

  /** Handles as many received frames as the limits allow, and resumes reading once none are left. */
  #work(): void {
    const stream = this.#stream
    if (stream.status !== 'open') return
    try {
      while (this.#cutMore() && this.#isReady()) {
        void this.#take(this.#frames[this.#at++] as Uint8Array)
      }
    } catch (error) {
      this.#end(error)
      this.#parts.broken(error)
    }
    if (stream.status !== 'open') return
    const isDone = this.#at === this.#frames.length
    if (this.#hasEnded) {
      if (isDone && this.#taking === 0) stream.close().catch(() => undefined)
    } else if (isDone && this.#isReady()) stream.resume()
    else stream.pause()
  }

  /**
   * Splits more of the received bytes into frames if necessary.
   * @returns Whether there is a next frame to handle.
   */
  #cutMore(): boolean {
    while (this.#at === this.#frames.length && this.#rest.length > 0) {
      this.#frames = this.#cut(this.#rest.subarray(0, cutBytesMax))
      this.#at = 0
      this.#rest = this.#rest.subarray(cutBytesMax)
    }
    return this.#at < this.#frames.length
  }

  /** Whether another frame may be handled now. If the peer is rate-limited, this also schedules the next attempt. */
  #isReady(): boolean {
    if (this.#timer !== undefined || this.#taking >= takingMax || this.#stream.writableNeedsDrain) {
      return false
    }
    const waitMs = this.#parts.waitMs()
    if (waitMs === undefined) {
      this.#end(new Error('Cut off'))
      return false
    }
    if (waitMs === 0) return true
    this.#timer = setTimeout(() => {
      this.#timer = undefined
      this.#work()
    }, waitMs)
    this.#timer.unref()
    return false
  }

  async #take(frame: Uint8Array): Promise<void> {
    const message = this.#parts.open(frame)
    if (message === undefined) return
    this.#taking += 1
    try {
      const outcome = await this.#parts.take(message)
      if (this.#stream.status === 'open') this.#stream.send(framed(this.#parts.encode(outcome)))
    } catch (error) {
      this.#parts.failed(error)
      this.#end(error)
    } finally {
      this.#taking -= 1
    }
    this.#work()
  }

  #end(error: unknown): void {
    clearTimeout(this.#timer)
    abort(this.#stream, error)
  }
}
