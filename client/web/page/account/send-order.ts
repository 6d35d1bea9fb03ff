/** Keeps the texts and the files of a conversation in the order in which the user sent them, across their two queues. */

export interface PendingItem {
  readonly conversation: string
  readonly number: number
  /** Takes the place of `number` for a recording, which is stored before the user sends it. */
  readonly sentNumber?: number
}

interface PendingQueue {
  readonly pending: () => readonly PendingItem[]
  readonly resume: () => void
}

export function sendPositionOf({ number, sentNumber }: PendingItem): number {
  return sentNumber ?? number
}

export class SendOrder {
  readonly #queues: PendingQueue[] = []
  readonly #waiters = new Set<() => void>()
  #lastNumber = 0

  addQueue(queue: PendingQueue): void {
    this.#queues.push(queue)
  }

  /**
   * Returns a number above those of all pending items and above `stored`. The clock keeps numbers from being reused,
   * even if another tab is still removing the entries that it has saved.
   */
  nextNumber(stored: readonly number[]): number {
    const pending = this.#queues.flatMap((queue) => queue.pending().map(sendPositionOf))
    this.#lastNumber = Math.max(Date.now() - 1, this.#lastNumber, ...stored, ...pending) + 1
    return this.#lastNumber
  }

  /** Whether everything that the user sent earlier in the item's conversation has been saved or discarded. */
  isNext(item: PendingItem): boolean {
    const isEarlier = (other: PendingItem): boolean =>
      other.conversation === item.conversation && sendPositionOf(other) < sendPositionOf(item)
    return !this.#queues.some((queue) => queue.pending().some(isEarlier))
  }

  /** Resolves when everything that the user has sent in a conversation so far is saved or discarded, or `signal` aborts. */
  untilSaved(conversation: string, signal: AbortSignal): Promise<void> {
    const item = { conversation, number: this.nextNumber([]) }
    return new Promise((resolve) => {
      const check = (): void => {
        if (!signal.aborted && !this.isNext(item)) return
        this.#waiters.delete(check)
        signal.removeEventListener('abort', check)
        resolve()
      }
      this.#waiters.add(check)
      signal.addEventListener('abort', check)
      check()
    })
  }

  /** Lets all queues continue, after an item has left one of them. */
  resume(): void {
    for (const queue of this.#queues) queue.resume()
    for (const check of this.#waiters) check()
  }
}
