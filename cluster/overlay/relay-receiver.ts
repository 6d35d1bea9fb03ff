/**
 * The receiving side of one relay stream. It handles each client message that the peer sends, and returns the outcome
 * on the same stream. When it cannot handle more, it stops reading, so the peer waits and nothing is lost.
 */
import type { Stream } from '@libp2p/interface'
import { concatBytes } from '../../proto/basics/bytes.js'
import { relayFrameBytesMax } from '../../proto/limits.js'
import type { RelayedMessage, RelayOutcome } from '../../proto/requests/relay.js'
import { createFrameReader, withLengthPrefix } from './framing.js'
import { relayConcurrentMessagesMax } from './limits.js'
import { abortStream } from './protocol-streams.js'

/**
 * The maximum number of bytes that are split into frames at once. The limit is needed because a frame may be one byte
 * long.
 */
const splitBytesMax = 65_536

export interface IntakeDeps {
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

export function receiveRelayStream(stream: Stream, deps: IntakeDeps): void {
  new RelayReceiver(stream, deps)
}

class RelayReceiver {
  readonly #stream: Stream
  readonly #deps: IntakeDeps
  readonly #splitFrames = createFrameReader(relayFrameBytesMax)
  /** The received bytes that are not yet split into frames. */
  #unsplitBytes: Uint8Array = new Uint8Array()
  #frames: Uint8Array[] = []
  /** The index of the next frame to handle. */
  #nextFrame = 0
  #inProgress = 0
  #hasEnded = false
  #timer: NodeJS.Timeout | undefined

  constructor(stream: Stream, deps: IntakeDeps) {
    this.#stream = stream
    this.#deps = deps
    stream.addEventListener('message', ({ data }) => {
      const bytes = data.subarray()
      this.#unsplitBytes =
        this.#unsplitBytes.length === 0 ? bytes : concatBytes(this.#unsplitBytes, bytes)
      this.#handleFramesWithinLimits()
    })
    stream.addEventListener('drain', () => this.#handleFramesWithinLimits())
    stream.addEventListener('close', () => clearTimeout(this.#timer))
    stream.addEventListener('remoteCloseWrite', () => {
      this.#hasEnded = true
      this.#handleFramesWithinLimits()
    })
  }

  /** Handles as many received frames as the limits allow, and resumes reading once none are left. */
  #handleFramesWithinLimits(): void {
    const stream = this.#stream
    if (stream.status !== 'open') return
    try {
      while (this.#splitMoreFramesIfNeeded() && this.#mayHandleFrameOrScheduleRetry()) {
        void this.#handleFrame(this.#frames[this.#nextFrame++] as Uint8Array)
      }
    } catch (error) {
      this.#abortStream(error)
      this.#deps.broken(error)
    }
    if (stream.status !== 'open') return
    const isDone = this.#nextFrame === this.#frames.length
    if (this.#hasEnded) {
      if (isDone && this.#inProgress === 0) stream.close().catch(() => undefined)
    } else if (isDone && this.#mayHandleFrameOrScheduleRetry()) stream.resume()
    else stream.pause()
  }

  /**
   * Splits more of the received bytes into frames if necessary.
   * @returns Whether there is a next frame to handle.
   */
  #splitMoreFramesIfNeeded(): boolean {
    while (this.#nextFrame === this.#frames.length && this.#unsplitBytes.length > 0) {
      this.#frames = this.#splitFrames(this.#unsplitBytes.subarray(0, splitBytesMax))
      this.#nextFrame = 0
      this.#unsplitBytes = this.#unsplitBytes.subarray(splitBytesMax)
    }
    return this.#nextFrame < this.#frames.length
  }

  /** Whether another frame may be handled now. If the peer is rate-limited, this also schedules the next attempt. */
  #mayHandleFrameOrScheduleRetry(): boolean {
    if (
      this.#timer !== undefined ||
      this.#inProgress >= relayConcurrentMessagesMax ||
      this.#stream.writableNeedsDrain
    ) {
      return false
    }
    const waitMs = this.#deps.waitMs()
    if (waitMs === undefined) {
      this.#abortStream(new Error('Cut off'))
      return false
    }
    if (waitMs === 0) return true
    this.#timer = setTimeout(() => {
      this.#timer = undefined
      this.#handleFramesWithinLimits()
    }, waitMs)
    this.#timer.unref()
    return false
  }

  async #handleFrame(frame: Uint8Array): Promise<void> {
    const message = this.#deps.open(frame)
    if (message === undefined) return
    this.#inProgress += 1
    try {
      const outcome = await this.#deps.take(message)
      if (this.#stream.status === 'open')
        this.#stream.send(withLengthPrefix(this.#deps.encode(outcome)))
    } catch (error) {
      this.#deps.failed(error)
      this.#abortStream(error)
    } finally {
      this.#inProgress -= 1
    }
    this.#handleFramesWithinLimits()
  }

  #abortStream(error: unknown): void {
    clearTimeout(this.#timer)
    abortStream(this.#stream, error)
  }
}
