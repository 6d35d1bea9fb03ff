/**
 * Verifies certificates on worker threads when there are many, as while a node catches up. The driver trusts a worker's
 * verdict that a certificate is valid, and verifies all others itself. So a failing worker costs only time.
 */
import { Worker } from 'node:worker_threads'
import type { EncodedCertificate } from '../../cluster/messages.js'
import type { Verification } from '../../cluster/ports.js'
import { concatBytes } from '../../proto/basics/bytes.js'
import { encodeCertifiedManifest, type ManifestChain } from '../../proto/members/manifest.js'
import type { FromWorker, ToWorker } from './messages.js'

export interface VerificationOptions {
  /** The maximum number of workers. They start when they are first needed, and stop when they are idle. */
  readonly threads?: number
  /** The smallest batch that is given to a worker. The main thread verifies smaller ones quickly itself. */
  readonly fewest?: number
  /** The idle time after which the workers stop. */
  readonly idleMs?: number
  readonly log?: VerificationLog
  /** An alternative script for the workers, for tests. */
  readonly worker?: URL
}

export interface VerificationLog {
  warn(fields: object, text: string): void
}

export interface ClosableVerification extends Verification {
  /** The number of running workers. */
  readonly running: number
  /** Stops all workers. Pending jobs complete with undefined, which means that nothing was verified. */
  close(): Promise<void>
}

/** The most pending jobs of one worker. Beyond that, the main thread verifies too. */
const jobsMax = 16
/** The number of unexpected worker exits after which no more workers are started. */
const failuresMax = 3

type Done = (holds: readonly boolean[] | undefined) => void

interface Helper {
  readonly worker: Worker
  readonly jobs: Map<number, Done>
  /** The chain that was last sent to this worker. */
  chain: ManifestChain | undefined
}

export function createVerification(options: VerificationOptions = {}): ClosableVerification {
  return new WorkerVerification(options)
}

class WorkerVerification implements ClosableVerification {
  readonly #threads: number
  readonly #fewest: number
  readonly #idleMs: number
  readonly #program: URL
  readonly #log: VerificationLog | undefined
  readonly #helpers = new Set<Helper>()
  #jobs = 0
  #failures = 0
  #isClosed = false
  #idle: NodeJS.Timeout | undefined

  constructor({ threads = 2, fewest = 16, idleMs = 30_000, log, worker }: VerificationOptions) {
    this.#threads = threads
    this.#fewest = fewest
    this.#idleMs = idleMs
    this.#program = worker ?? new URL('./worker.js', import.meta.url)
    this.#log = log
  }

  get running(): number {
    return this.#helpers.size
  }

  open(certificates: readonly EncodedCertificate[], chain: ManifestChain, done: Done): void {
    const helper = certificates.length < this.#fewest ? undefined : this.#freeHelper()
    if (helper === undefined) {
      setImmediate(done, undefined)
      return
    }
    this.#hand(helper, certificates, chain, done)
    clearTimeout(this.#idle)
    this.#idle = undefined
  }

  async close(): Promise<void> {
    this.#isClosed = true
    clearTimeout(this.#idle)
    await this.#endAll()
  }

  /**
   * Returns the least busy worker, or starts another if all are busy and the limit allows it. Undefined if none can
   * take a job.
   */
  #freeHelper(): Helper | undefined {
    if (this.#isClosed || this.#failures >= failuresMax) return undefined
    let best: Helper | undefined
    for (const one of this.#helpers) {
      if (best === undefined || one.jobs.size < best.jobs.size) best = one
    }
    const isBusy = best === undefined || best.jobs.size > 0
    if (isBusy && this.#helpers.size < this.#threads) return this.#start()
    return best !== undefined && best.jobs.size < jobsMax ? best : undefined
  }

  #hand(
    helper: Helper,
    certificates: readonly EncodedCertificate[],
    chain: ManifestChain,
    done: Done,
  ): void {
    if (helper.chain !== chain) {
      helper.chain = chain
      post(helper, { kind: 'chain', manifests: chain.map(encodeCertifiedManifest) })
    }
    const job = this.#jobs++
    helper.jobs.set(job, done)
    helper.worker.ref()
    const bytes = concatBytes(...certificates.map((one) => one.bytes))
    const lengths = certificates.map((one) => one.bytes.length)
    post(helper, { kind: 'open', job, bytes, lengths }, [bytes.buffer as ArrayBuffer])
  }

  #start(): Helper {
    const worker = new Worker(this.#program)
    const helper: Helper = { worker, jobs: new Map(), chain: undefined }
    this.#helpers.add(helper)
    // A worker keeps the process alive only while it has pending jobs.
    worker.unref()
    worker.on('message', ({ job, holds }: FromWorker) => {
      const done = helper.jobs.get(job)
      helper.jobs.delete(job)
      if (helper.jobs.size === 0) worker.unref()
      this.#endWhenIdle()
      done?.(holds)
    })
    worker.on('error', (reason) => {
      this.#log?.warn({ reason: reason.message }, 'a verifying worker failed')
    })
    worker.on('exit', () => {
      if (this.#helpers.delete(helper)) this.#failures += 1
      giveBack(helper)
    })
    return helper
  }

  #endWhenIdle(): void {
    const isBusy = [...this.#helpers].some(({ jobs }) => jobs.size > 0)
    if (this.#isClosed || this.#idle !== undefined || isBusy) return
    this.#idle = setTimeout(() => {
      this.#idle = undefined
      void this.#endAll()
    }, this.#idleMs)
    this.#idle.unref()
  }

  async #endAll(): Promise<void> {
    const ending = [...this.#helpers]
    this.#helpers.clear()
    for (const helper of ending) giveBack(helper)
    await Promise.all(ending.map(({ worker }) => worker.terminate()))
  }
}

function post({ worker }: Helper, message: ToWorker, transferred: ArrayBuffer[] = []): void {
  worker.postMessage(message, transferred)
}

/** Completes a worker's pending jobs with undefined, which means that nothing was verified. */
function giveBack(helper: Helper): void {
  const waiting = [...helper.jobs.values()]
  helper.jobs.clear()
  for (const done of waiting) done(undefined)
}
