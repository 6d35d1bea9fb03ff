import { queueBytesMax, queueMessagesMax } from './settings.js'
import { CarrierError } from './transport.js'

interface QueuedJob<Job> {
  readonly id: number
  readonly job: Job
  readonly resolve: () => void
  readonly reject: (error: CarrierError) => void
  waitingSince: number
  attempts: number
}

export interface OutboxOptions {
  /** The maximum number of jobs that are handed over but not yet accepted. */
  readonly windowMax: number
  /** How long a job may wait while the gate is shut, in milliseconds. */
  readonly waitMsMax: number
  /** The maximum number of times that a job is handed over, if the consumer is lost before accepting it. */
  readonly attemptsMax: number
  /**
   * Withdraws a job that the consumer already has. If this is set, such jobs also time out after `waitMsMax` while the
   * gate is shut.
   */
  readonly onWithdrawn?: (id: number) => void
}

/**
 * The bounded send queue of a transport. While its gate is open (the transport is connected), jobs are handed to the
 * consumer in order, a few at a time. While the gate is shut, each job waits for at most `waitMsMax`.
 */
export class Outbox<Job extends { readonly bytes: Uint8Array }> {
  readonly #options: OutboxOptions
  readonly #handOver: (id: number, job: Job) => void
  #waiting: QueuedJob<Job>[] = []
  readonly #inFlight = new Map<number, QueuedJob<Job>>()
  #bytes = 0
  #nextId = 1
  #shutSince: number | undefined = performance.now()
  #reason: string | undefined
  #timer: ReturnType<typeof setTimeout> | undefined
  #ended: CarrierError | undefined

  constructor(options: OutboxOptions, handOver: (id: number, job: Job) => void) {
    this.#options = options
    this.#handOver = handOver
  }

  /**
   * Queues a job, and resolves when the consumer has accepted it.
   * @throws CarrierError as `ClientTransport.send`
   */
  submitAndAwaitAcceptance(job: Job, signal?: AbortSignal): Promise<void> {
    if (signal?.aborted) return Promise.reject(withdrawnError())
    if (this.#ended !== undefined) return Promise.reject(this.#ended)
    const count = this.#waiting.length + this.#inFlight.size
    if (count >= queueMessagesMax || this.#bytes + job.bytes.length > queueBytesMax) {
      const text = `${count} messages with ${this.#bytes} bytes are waiting already: slow down`
      return Promise.reject(new CarrierError('overloaded', text))
    }
    const id = this.#nextId++
    const withdraw = (): void => this.#withdrawJob(id)
    signal?.addEventListener('abort', withdraw)
    const accepted = new Promise<void>((resolve, reject) => {
      this.#bytes += job.bytes.length
      const waitingSince = performance.now()
      this.#waiting.push({ id, job, resolve, reject, waitingSince, attempts: 0 })
      this.#handOverWaitingJobs()
    })
    return signal ? accepted.finally(() => signal.removeEventListener('abort', withdraw)) : accepted
  }

  #withdrawJob(id: number): void {
    if (this.#inFlight.has(id)) {
      this.#options.onWithdrawn?.(id)
      this.rejectInFlight(id, withdrawnError())
      return
    }
    const job = this.#waiting.find((entry) => entry.id === id)?.job
    this.rejectMatchingWaitingJobs((one) => one === job, withdrawnError())
  }

  resumeSending(): void {
    this.#shutSince = undefined
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#handOverWaitingJobs()
  }

  /**
   * Stops handing over jobs. Those already handed over stay with the consumer.
   * @param reason Added to the error message of jobs that time out.
   */
  pauseSending(reason?: string): void {
    this.#shutSince ??= performance.now()
    this.#reason = reason
    this.#scheduleExpiry()
  }

  resolveInFlight(id: number): void {
    this.#removeInFlight(id)?.resolve()
    this.#handOverWaitingJobs()
  }

  rejectInFlight(id: number, error: CarrierError): void {
    this.#removeInFlight(id)?.reject(error)
    this.#handOverWaitingJobs()
  }

  /** Requeues the jobs that a lost consumer had not accepted. Jobs that have reached `attemptsMax` are rejected. */
  requeueInFlight(): void {
    const unaccepted = [...this.#inFlight.values()]
    this.#inFlight.clear()
    const requeued: QueuedJob<Job>[] = []
    for (const entry of unaccepted) {
      if (entry.attempts < this.#options.attemptsMax) requeued.push(entry)
      else {
        this.#bytes -= entry.job.bytes.length
        entry.reject(new CarrierError('failed', 'the mixnet client broke down over this message'))
      }
    }
    this.#waiting = [...requeued, ...this.#waiting]
    this.#handOverWaitingJobs()
  }

  /** Rejects the jobs that match the predicate and have not been handed over. */
  rejectMatchingWaitingJobs(matches: (job: Job) => boolean, error: CarrierError): void {
    const remaining: QueuedJob<Job>[] = []
    for (const entry of this.#waiting) {
      if (!matches(entry.job)) remaining.push(entry)
      else {
        this.#bytes -= entry.job.bytes.length
        entry.reject(error)
      }
    }
    this.#waiting = remaining
  }

  /** Rejects all pending and future jobs with this error. */
  closeAndRejectAll(error: CarrierError): void {
    if (this.#ended !== undefined) return
    this.#ended = error
    clearTimeout(this.#timer)
    for (const entry of [...this.#inFlight.values(), ...this.#waiting]) entry.reject(error)
    this.#inFlight.clear()
    this.#waiting = []
    this.#bytes = 0
  }

  #handOverWaitingJobs(): void {
    if (this.#ended !== undefined) return
    while (this.#shutSince === undefined && this.#inFlight.size < this.#options.windowMax) {
      const entry = this.#waiting.shift()
      if (entry === undefined) return
      entry.attempts += 1
      this.#inFlight.set(entry.id, entry)
      this.#handOver(entry.id, entry.job)
    }
    this.#scheduleExpiry()
  }

  #removeInFlight(id: number): QueuedJob<Job> | undefined {
    const entry = this.#inFlight.get(id)
    if (entry === undefined) return undefined
    this.#inFlight.delete(id)
    this.#bytes -= entry.job.bytes.length
    return entry
  }

  /**
   * Starts the timeout of the oldest job. One timer is enough, because jobs are in order of submission and so expire in
   * that order.
   */
  #scheduleExpiry(): void {
    const [head = this.#waiting[0]] = this.#withdrawableInFlightJobs()
    if (this.#ended !== undefined || this.#timer !== undefined) return
    if (this.#shutSince === undefined || head === undefined) return
    const since = Math.max(this.#shutSince, head.waitingSince)
    const left = since + this.#options.waitMsMax - performance.now()
    this.#timer = setTimeout(() => this.#rejectTimedOutJobs(), Math.max(0, Math.ceil(left)))
  }

  #withdrawableInFlightJobs(): QueuedJob<Job>[] {
    return this.#options.onWithdrawn ? [...this.#inFlight.values()] : []
  }

  #rejectTimedOutJobs(): void {
    this.#timer = undefined
    const shutSince = this.#shutSince
    if (shutSince === undefined) return
    const now = performance.now()
    const waitMsMax = this.#options.waitMsMax
    const because = this.#reason === undefined ? '' : `: ${this.#reason}`
    for (const { id, waitingSince } of this.#withdrawableInFlightJobs()) {
      if (Math.max(shutSince, waitingSince) + waitMsMax > now) break
      this.#options.onWithdrawn?.(id)
      const text = `the mixnet has been out of reach for ${waitMsMax} ms; the message has not left`
      this.#removeInFlight(id)?.reject(new CarrierError('disconnected', text + because))
    }
    while (this.#waiting[0] !== undefined) {
      const entry = this.#waiting[0]
      if (Math.max(shutSince, entry.waitingSince) + waitMsMax > now) break
      this.#waiting.shift()
      this.#bytes -= entry.job.bytes.length
      const text = `the mixnet has been out of reach for ${waitMsMax} ms; the message was not sent`
      entry.reject(new CarrierError('disconnected', text + because))
    }
    this.#scheduleExpiry()
  }
}

function withdrawnError(): CarrierError {
  return new CarrierError('closed', 'the message was withdrawn')
}
