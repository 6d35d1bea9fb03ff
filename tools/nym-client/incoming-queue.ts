import type { Frame } from '../../client/mixnet/transport.js'
import { keptBytesMax, keptMessagesMax } from './limits.js'

/** The numbers of messages dropped since the start, by reason. */
export interface DroppedCounts {
  /** Messages dropped, oldest first, because the application was disconnected or did not read for too long. */
  unread: number
  /** Messages that did not fit into a frame. */
  oversized: number
}

/** A bounded queue of mixnet messages that wait for the application. When it is full, the oldest are dropped. */
export class IncomingQueue {
  readonly dropped: DroppedCounts = { unread: 0, oversized: 0 }
  #frames: Frame[] = []
  #bytes = 0
  #onPut: (() => void) | undefined

  /** The callback for new messages, or undefined while no application is connected. */
  set reader(onPut: (() => void) | undefined) {
    this.#onPut = onPut
  }

  enqueueDroppingOldest(frame: Frame): void {
    this.#frames.push(frame)
    this.#bytes += frame.bytes.length
    while (this.#frames.length > keptMessagesMax || this.#bytes > keptBytesMax) {
      this.take()
      this.dropped.unread += 1
    }
    this.#onPut?.()
  }

  take(): Frame | undefined {
    const frame = this.#frames.shift()
    if (frame !== undefined) this.#bytes -= frame.bytes.length
    return frame
  }
}
