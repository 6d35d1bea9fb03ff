/**
 * Verifies certificates on worker threads when there are many, as while a node catches up. The driver trusts a worker's
 * verdict that a certificate is valid, and verifies all others itself. So a failing worker costs only time.
 */
import { Worker } from 'node:worker_threads'
import type { EncodedCertificate } from '../../cluster/messages.js'
import type { CertificateVerifier } from '../../cluster/ports.js'
import { concatBytes } from '../../proto/basics/bytes.js'
import { encodeCertifiedManifest, type ManifestChain } from '../../proto/members/manifest.js'
import { verificationFailuresMax, verificationJobsMax } from '../settings.js'
import type { VerificationRequest, VerificationResult } from './messages.js'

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

export interface ClosableVerification extends CertificateVerifier {
  /** The number of running workers. */
  readonly running: number
  /** Stops all workers. Pending jobs complete with undefined, which means that nothing was verified. */
  close(): Promise<void>
}

type OnVerified = (holds: readonly boolean[] | undefined) => void

interface PoolWorker {
  readonly worker: Worker
  readonly jobs: Map<number, OnVerified>
  /** The chain that was last sent to this worker. */
  chain: ManifestChain | undefined
}

export function createVerificationWorkerPool(
  options: VerificationOptions = {},
): ClosableVerification {
  return new WorkerVerification(options)
}

class WorkerVerification implements ClosableVerification {
  readonly #threads: number
  readonly #batchMin: number
  readonly #idleMs: number
  readonly #program: URL
  readonly #log: VerificationLog | undefined
  readonly #workers = new Set<PoolWorker>()
  #jobs = 0
  #failures = 0
  #isClosed = false
  #idleTimer: NodeJS.Timeout | undefined

  constructor({ threads = 2, fewest = 16, idleMs = 30_000, log, worker }: VerificationOptions) {
    this.#threads = threads
    this.#batchMin = fewest
    this.#idleMs = idleMs
    this.#program = worker ?? new URL('./worker.js', import.meta.url)
    this.#log = log
  }

  get running(): number {
    return this.#workers.size
  }

  verifyCertificates(
    certificates: readonly EncodedCertificate[],
    chain: ManifestChain,
    done: OnVerified,
  ): void {
    const poolWorker =
      certificates.length < this.#batchMin ? undefined : this.#leastBusyOrNewWorker()
    if (poolWorker === undefined) {
      setImmediate(done, undefined)
      return
    }
    this.#submitJob(poolWorker, certificates, chain, done)
    clearTimeout(this.#idleTimer)
    this.#idleTimer = undefined
  }

  async close(): Promise<void> {
    this.#isClosed = true
    clearTimeout(this.#idleTimer)
    await this.#terminateAllWorkers()
  }

  /**
   * Returns the least busy worker, or starts another if all are busy and the limit allows it. Undefined if none can
   * take a job.
   */
  #leastBusyOrNewWorker(): PoolWorker | undefined {
    if (this.#isClosed || this.#failures >= verificationFailuresMax) return undefined
    let best: PoolWorker | undefined
    for (const one of this.#workers) {
      if (best === undefined || one.jobs.size < best.jobs.size) best = one
    }
    const isBusy = best === undefined || best.jobs.size > 0
    if (isBusy && this.#workers.size < this.#threads) return this.#startWorker()
    return best !== undefined && best.jobs.size < verificationJobsMax ? best : undefined
  }

  #submitJob(
    poolWorker: PoolWorker,
    certificates: readonly EncodedCertificate[],
    chain: ManifestChain,
    done: OnVerified,
  ): void {
    if (poolWorker.chain !== chain) {
      poolWorker.chain = chain
      postToWorker(poolWorker, { kind: 'chain', manifests: chain.map(encodeCertifiedManifest) })
    }
    const job = this.#jobs++
    poolWorker.jobs.set(job, done)
    poolWorker.worker.ref()
    const bytes = concatBytes(...certificates.map((one) => one.bytes))
    const lengths = certificates.map((one) => one.bytes.length)
    postToWorker(poolWorker, { kind: 'open', job, bytes, lengths }, [bytes.buffer as ArrayBuffer])
  }

  #startWorker(): PoolWorker {
    const worker = new Worker(this.#program)
    const poolWorker: PoolWorker = { worker, jobs: new Map(), chain: undefined }
    this.#workers.add(poolWorker)
    // A worker keeps the process alive only while it has pending jobs.
    worker.unref()
    worker.on('message', ({ job, holds }: VerificationResult) => {
      const done = poolWorker.jobs.get(job)
      poolWorker.jobs.delete(job)
      if (poolWorker.jobs.size === 0) worker.unref()
      this.#endWhenIdle()
      done?.(holds)
    })
    worker.on('error', (reason: Error) => {
      this.#log?.warn({ reason: reason.message }, 'a verifying worker failed')
    })
    worker.on('exit', () => {
      if (this.#workers.delete(poolWorker)) this.#failures += 1
      completeJobsAsUnverified(poolWorker)
    })
    return poolWorker
  }

  #endWhenIdle(): void {
    const isBusy = [...this.#workers].some(({ jobs }) => jobs.size > 0)
    if (this.#isClosed || this.#idleTimer !== undefined || isBusy) return
    this.#idleTimer = setTimeout(() => {
      this.#idleTimer = undefined
      void this.#terminateAllWorkers()
    }, this.#idleMs)
    this.#idleTimer.unref()
  }

  async #terminateAllWorkers(): Promise<void> {
    const ending = [...this.#workers]
    this.#workers.clear()
    for (const poolWorker of ending) completeJobsAsUnverified(poolWorker)
    await Promise.all(ending.map(({ worker }) => worker.terminate()))
  }
}

function postToWorker(
  { worker }: PoolWorker,
  message: VerificationRequest,
  transferred: ArrayBuffer[] = [],
): void {
  worker.postMessage(message, transferred)
}

/** Completes a worker's pending jobs with undefined, which means that nothing was verified. */
function completeJobsAsUnverified(poolWorker: PoolWorker): void {
  const waiting = [...poolWorker.jobs.values()]
  poolWorker.jobs.clear()
  for (const done of waiting) done(undefined)
}
