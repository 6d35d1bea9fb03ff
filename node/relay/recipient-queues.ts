/** The relay's sending state for each recipient, indexed by recipient and by home node. */
import type { NodeId } from '../../cluster/ports.js'
import type { NextHop } from './next-hops.js'
import type { SendWindow } from './send-window.js'

export interface RecipientQueue {
  readonly recipient: string
  /** The recipient's home nodes when the queue was last scheduled. */
  homes: readonly NodeId[]
  /**
   * The outbox position of the message sent last. Sending continues behind it, and wraps around to the first message.
   */
  cursor: number
  /** The outbox positions of the messages that were sent and not yet answered. */
  readonly underWay: Set<number>
  /** The next hops that have refused a message, by `mapKeyOfHop`. */
  readonly refusals: Map<string, { readonly count: number; readonly untilMs: number }>
  /** The number of consecutive attempts that found no next hop. */
  noHopCount: number
  /** The next hop in whose send window this queue is waiting for its turn. */
  waitingAt: { readonly window: SendWindow<RecipientQueue>; readonly hop: NextHop } | undefined
  /** Cancels the timer for the queue's next attempt. Undefined if the queue is not sleeping. */
  cancelSleep: (() => void) | undefined
}

export class RecipientQueues {
  readonly #byRecipient = new Map<string, RecipientQueue>()
  readonly #byHome = new Map<NodeId, Set<RecipientQueue>>()

  getOrCreate(recipient: string): RecipientQueue {
    const known = this.#byRecipient.get(recipient)
    if (known !== undefined) return known
    const queue: RecipientQueue = {
      recipient,
      homes: [],
      cursor: 0,
      underWay: new Set<number>(),
      refusals: new Map(),
      noHopCount: 0,
      waitingAt: undefined,
      cancelSleep: undefined,
    }
    this.#byRecipient.set(recipient, queue)
    return queue
  }

  all(): Iterable<RecipientQueue> {
    return this.#byRecipient.values()
  }

  /** Queues of those recipients that have this home node. */
  queuesWithHomeNode(home: NodeId): Iterable<RecipientQueue> {
    return this.#byHome.get(home) ?? []
  }

  setHomeNodes(queue: RecipientQueue, homes: readonly NodeId[]): void {
    const { homes: before } = queue
    if (homes.length === before.length && homes.every((home, i) => home === before[i])) return
    this.#removeFromHomeNodeIndex(queue)
    queue.homes = homes
    for (const home of homes) {
      const queues = this.#byHome.get(home) ?? new Set()
      this.#byHome.set(home, queues.add(queue))
    }
  }

  remove(queue: RecipientQueue): void {
    this.#removeFromHomeNodeIndex(queue)
    this.#byRecipient.delete(queue.recipient)
  }

  #removeFromHomeNodeIndex(queue: RecipientQueue): void {
    for (const home of queue.homes) {
      const queues = this.#byHome.get(home)
      queues?.delete(queue)
      if (queues?.size === 0) this.#byHome.delete(home)
    }
  }
}

export function leaveWindowAndCancelSleep(queue: RecipientQueue): void {
  queue.waitingAt?.window.waiting.delete(queue)
  queue.waitingAt = undefined
  queue.cancelSleep?.()
  queue.cancelSleep = undefined
}
