/** Keeps a supply of acks, which worker threads build. An ack is most of the cryptography of a reply. */
import { availableParallelism } from 'node:os'
import { isDeepStrictEqual } from 'node:util'
import { Worker } from 'node:worker_threads'
import { resetYoungGenerationForNewThreads } from '../v8-options.js'
import { acksPerBatch, ackThreadsMax, preparedAcksMax } from './limits.js'
import type { PreparedAck } from './packets.js'
import type { RoutePlan } from './topology.js'

export interface AckOrder {
  readonly generation: number
  readonly plan: RoutePlan
}

export interface AckBatch {
  readonly generation: number
  readonly acks: readonly PreparedAck[]
}

export interface AckPoolEvents {
  readonly onRefilled: () => void
  readonly onError: (error: Error) => void
}

export class AckPool {
  readonly #workers: readonly Worker[]
  /** Resolves when every thread has loaded its modules, or has ended. */
  readonly #loaded: Promise<unknown>
  #acks: PreparedAck[] = []
  #plan: RoutePlan | undefined
  /** Counts the plans, so that a batch for an earlier one is recognized. */
  #generation = 0
  #batchesOrdered = 0
  #batchesReceived = 0

  constructor({ onRefilled, onError }: AckPoolEvents) {
    const threads = Math.min(ackThreadsMax, availableParallelism())
    const onBatch = ({ generation, acks }: AckBatch): void => {
      this.#batchesReceived += 1
      if (generation === this.#generation) this.#acks.push(...acks)
      this.#refill()
      onRefilled()
    }
    // A small young generation frees OpenSSL's short-lived objects sooner.
    resetYoungGenerationForNewThreads()
    const options = { execArgv: [], resourceLimits: { maxYoungGenerationSizeMb: 3 } }
    this.#workers = Array.from({ length: threads }, () =>
      new Worker(new URL('./ack-worker.js', import.meta.url), options)
        .on('message', (message: AckBatch | 'loaded') => message === 'loaded' || onBatch(message))
        .on('error', onError),
    )
    this.#loaded = Promise.all(
      this.#workers.map(
        (worker) => new Promise((resolve) => worker.once('message', resolve).once('exit', resolve)),
      ),
    )
  }

  get size(): number {
    return this.#acks.length
  }

  /** Sets the routes of the acks, and discards the prepared ones if the mixes or their keys have changed. */
  setPlan(plan: RoutePlan): void {
    if (isDeepStrictEqual(plan, this.#plan)) return
    this.#plan = plan
    this.#generation += 1
    this.#acks = []
    this.#refill()
  }

  /** Removes one ack from the pool, which must not be empty. */
  take(): PreparedAck {
    const ack = this.#acks.pop()
    if (ack === undefined) throw new Error('No ack is prepared')
    this.#refill()
    return ack
  }

  async close(): Promise<void> {
    // V8 aborts the process if a thread is terminated while it evaluates the importers of a module with a top-level await.
    await this.#loaded
    await Promise.all(this.#workers.map((worker) => worker.terminate()))
  }

  #refill(): void {
    if (this.#plan === undefined) return
    const missingBatches = Math.floor((preparedAcksMax - this.size) / acksPerBatch)
    while (this.#batchesOrdered - this.#batchesReceived < missingBatches) {
      const worker = this.#workers[this.#batchesOrdered++ % this.#workers.length]
      worker?.postMessage({ generation: this.#generation, plan: this.#plan } satisfies AckOrder)
    }
  }
}
