/**
 * Keeps a queue for each sender, so that its frames are handled one at a time in the order of arrival, and no sender
 * waits for another. Frames beyond the limits are dropped.
 */
import type { SenderTag } from '../../client/mixnet/transport.js'
import type { NymchatSettings } from './ports.js'

interface SenderFrameQueue {
  frames: number
  bytes: number
  last: Promise<void>
}

export interface SenderQueues {
  readonly size: number
  /**
   * Queues the handling of one frame.
   * @param work Handles the frame. It must not throw.
   * @returns A promise that resolves when the frame is handled, or undefined if the queue is full.
   */
  enter(senderTag: SenderTag, bytes: number, work: () => Promise<void>): Promise<void> | undefined
  /** Resolves when every queue is empty. */
  settled(): Promise<void>
}

export function createSenderQueues(
  settings: Pick<NymchatSettings, 'queueFramesMax' | 'queueBytesMax' | 'queuesBytesMax'>,
): SenderQueues {
  const queues = new Map<SenderTag, SenderFrameQueue>()
  let allBytes = 0

  function hasSpace(queue: SenderFrameQueue, bytes: number): boolean {
    if (allBytes + bytes > settings.queuesBytesMax) return false
    return queue.frames < settings.queueFramesMax && queue.bytes + bytes <= settings.queueBytesMax
  }

  return {
    get size() {
      return queues.size
    },
    enter(senderTag, bytes, work) {
      const queue = queues.get(senderTag) ?? { frames: 0, bytes: 0, last: Promise.resolve() }
      if (!hasSpace(queue, bytes)) return undefined
      queues.set(senderTag, queue)
      queue.frames += 1
      queue.bytes += bytes
      allBytes += bytes
      queue.last = queue.last.then(work).finally(() => {
        queue.frames -= 1
        queue.bytes -= bytes
        allBytes -= bytes
        if (queue.frames === 0) queues.delete(senderTag)
      })
      return queue.last
    },
    async settled() {
      while (queues.size > 0) await Promise.all([...queues.values()].map(({ last }) => last))
    },
  }
}
