import type { StoreLimits } from '../gateway/gateway-store.js'

/** The index entry of a queued message. `B` holds the message's bytes or their location. */
export interface QueueEntry<B> {
  readonly sequence: number
  readonly atMs: number
  readonly length: number
  readonly body: B
}

interface ClientMessageQueue<B> {
  entries: QueueEntry<B>[]
  /** The index of the first live entry. Earlier ones have been removed, and are trimmed from the array occasionally. */
  head: number
  bytes: number
}

export type QueueIndex<B> = ReturnType<typeof createQueueIndex<B>>

/**
 * Creates the index of queued messages: one queue for each client, oldest first, within `limits`. Sequence numbers
 * increase across all clients, so each queue is sorted by them.
 */
export function createQueueIndex<B>(limits: StoreLimits) {
  const queues = new Map<string, ClientMessageQueue<B>>()
  let messages = 0
  let bytes = 0

  const removeFromHead = (
    client: string,
    queue: ClientMessageQueue<B>,
    gone: (entry: QueueEntry<B>) => boolean,
  ): number => {
    const before = queue.head
    while (queue.head < queue.entries.length) {
      const entry = queue.entries[queue.head] as QueueEntry<B>
      if (!gone(entry)) break
      queue.head++
      queue.bytes -= entry.length
      bytes -= entry.length
    }
    const count = queue.head - before
    messages -= count
    if (queue.head === queue.entries.length) queues.delete(client)
    else if (queue.head > 1024 && queue.head * 2 > queue.entries.length) {
      queue.entries = queue.entries.slice(queue.head)
      queue.head = 0
    }
    return count
  }

  return {
    fits(client: string, length: number): boolean {
      const queue = queues.get(client)
      const count = queue === undefined ? 0 : queue.entries.length - queue.head
      return (
        count < limits.messagesPerClientMax &&
        (queue?.bytes ?? 0) + length <= limits.bytesPerClientMax &&
        bytes + length <= limits.bytesPerGatewayMax
      )
    },
    add(client: string, entry: QueueEntry<B>): void {
      const queue = queues.get(client) ?? { entries: [], head: 0, bytes: 0 }
      queue.entries.push(entry)
      queue.bytes += entry.length
      queues.set(client, queue)
      messages++
      bytes += entry.length
    },
    oldest(client: string, max: number): QueueEntry<B>[] {
      const queue = queues.get(client)
      return queue === undefined ? [] : queue.entries.slice(queue.head, queue.head + max)
    },
    clients: (): string[] => [...queues.keys()],
    removeThrough(client: string, sequence: number): number {
      const queue = queues.get(client)
      return queue === undefined
        ? 0
        : removeFromHead(client, queue, (entry) => entry.sequence <= sequence)
    },
    expire(oldestMs: number): number {
      let gone = 0
      for (const [client, queue] of queues)
        gone += removeFromHead(client, queue, (e) => e.atMs < oldestMs)
      return gone
    },
    *all(): Generator<readonly [string, QueueEntry<B>]> {
      for (const [client, queue] of queues) {
        for (const entry of queue.entries.slice(queue.head)) yield [client, entry]
      }
    },
    totals: () => ({ messages, bytes }),
  }
}
