/**
 * Makes asynchronous work deterministic. Results from other threads, and callbacks for later turns of the event loop,
 * are delivered one at a time in the order in which they were requested. The load on the machine therefore changes
 * nothing, and the same seed gives the same run.
 */
import nodeCrypto from 'node:crypto'
import { syncBuiltinESMExports } from 'node:module'

export interface DeterministicScheduler {
  /** Resolves when no asynchronous work is left, so that only a timer can cause further activity. */
  settle(): Promise<void>
  /**
   * Runs work that waits for something outside the queue, such as a disk. The scheduler does not count as idle until it
   * has finished.
   */
  during<Value>(work: () => Promise<Value>): Promise<Value>
}

type Task = () => void | Promise<void>

/**
 * The number of event loop turns without work after which only a timer can cause further activity. Closing a socket
 * takes one or two turns.
 */
const quietTurns = 3

/** Replaces `setImmediate`, WebCrypto and `scrypt` with versions that complete in a deterministic order. */
export function installDeterministicScheduler(): DeterministicScheduler {
  const { setImmediate: inNextTurn } = globalThis
  const queue: Task[] = []
  let isDraining = false
  let externalOperations = 0
  /** The task that runs now, or that ran last. */
  let current: ReturnType<Task>

  async function run(): Promise<void> {
    current = queue.shift()?.()
    await current
    isDraining = queue.length > 0
    // Yield to the event loop, so that all continuations of this task run before the next task starts.
    if (isDraining) inNextTurn(run)
  }

  function enqueueTask(task: Task): void {
    queue.push(task)
    if (isDraining) return
    isDraining = true
    inNextTurn(run)
  }

  /**
   * Returns a promise that settles like `pending`, but only when its turn in the queue comes.
   * @param pending An operation that has already started, and may run concurrently with others.
   */
  function settleInQueueOrder<Value>(pending: Promise<Value>): Promise<Value> {
    return new Promise((resolve, reject) => {
      pending.catch(() => undefined)
      enqueueTask(() => pending.then(resolve, reject))
    })
  }

  class FakeImmediate {
    isOff = false
    ref(): this {
      return this
    }
    unref(): this {
      return this
    }
    hasRef(): boolean {
      return true
    }
    [Symbol.dispose](): void {
      this.isOff = true
    }
  }
  Object.assign(globalThis, {
    setImmediate(run: (...values: unknown[]) => void, ...values: unknown[]) {
      const immediate = new FakeImmediate()
      enqueueTask(() => {
        if (!immediate.isOff) run(...values)
      })
      return immediate
    },
    clearImmediate(immediate: unknown) {
      if (immediate instanceof FakeImmediate) immediate.isOff = true
    },
  })

  const subtle = Object.getPrototypeOf(globalThis.crypto.subtle) as Record<string, unknown>
  for (const name of Object.getOwnPropertyNames(subtle)) {
    const method = Object.getOwnPropertyDescriptor(subtle, name)?.value
    if (typeof method !== 'function' || name === 'constructor') continue
    subtle[name] = function (this: unknown, ...args: unknown[]) {
      return settleInQueueOrder(method.apply(this, args))
    }
  }

  const { scrypt } = nodeCrypto
  Object.assign(nodeCrypto, {
    scrypt(...args: unknown[]) {
      const done = args.pop() as (...outcome: unknown[]) => void
      const derived = new Promise<unknown[]>((resolve) => {
        Reflect.apply(scrypt, nodeCrypto, [...args, (...outcome: unknown[]) => resolve(outcome)])
      })
      void settleInQueueOrder(derived).then((outcome) => done(...outcome))
    },
  })
  syncBuiltinESMExports()

  return {
    async settle() {
      for (let quiet = 0; quiet < quietTurns;) {
        // Sleep while a task waits for another thread. Polling would take the processor away from that thread.
        if (isDraining) await current
        await new Promise<void>((resolve) => inNextTurn(resolve))
        quiet = isDraining || externalOperations > 0 ? 0 : quiet + 1
      }
    },
    async during(work) {
      externalOperations++
      try {
        return await work()
      } finally {
        externalOperations--
      }
    },
  }
}
