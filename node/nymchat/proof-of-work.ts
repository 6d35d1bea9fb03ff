/**
 * Computes the proof of work for registrations of nymCHAT's clients, which cannot do it themselves. Jobs run one at a
 * time on a separate thread, so that a rush of registrations slows only registrations. Each sender tag may have one job
 * queued or running. An attacker with many tags can still fill the queue, and all others are then refused with `busy`.
 */
import { Worker } from 'node:worker_threads'
import type { SenderTag } from '../../client/mixnet/transport.js'
import { RefusedError } from '../../proto/errors.js'
import { leadingZeroBitsOfWork, type ProofOfWorkInput } from '../../proto/names/proof-of-work.js'
import { nodeWorkBitsMax, proofOfWorkJobsMax } from './limits.js'
import type { ProofOfWorkSolver } from './ports.js'
import type { ProofOfWorkRequest, ProofOfWorkResult } from './proof-of-work-messages.js'

export interface ProofOfWorkSolverOptions {
  readonly log?: { warn(fields: object, text: string): void } | undefined
  /** An alternative script for the worker thread, for tests. */
  readonly program?: URL
}

export interface ClosableProofOfWorkSolver extends ProofOfWorkSolver {
  /** Stops the thread. Unfinished jobs are refused with `busy`. */
  close(): Promise<void>
}

interface ProofOfWorkJob {
  readonly senderTag: SenderTag
  resolve(counter: number): void
  reject(refusal: RefusedError): void
}

export function createProofOfWorkSolver(
  options: ProofOfWorkSolverOptions = {},
): ClosableProofOfWorkSolver {
  const program = options.program ?? new URL('./work-thread.js', import.meta.url)
  const jobs = new Map<number, ProofOfWorkJob>()
  const sendersWithJob = new Set<SenderTag>()
  let thread: Worker | undefined
  let count = 0
  let closed = false

  function startWorkerThread(): Worker {
    const started = new Worker(program)
    started.unref()
    started.on('message', ({ job, counter }: ProofOfWorkResult) => {
      const done = jobs.get(job)
      if (done === undefined) return
      jobs.delete(job)
      sendersWithJob.delete(done.senderTag)
      if (jobs.size === 0) started.unref()
      done.resolve(counter)
    })
    started.on('error', (reason: Error) => {
      options.log?.warn({ reason: reason.message }, 'the working thread failed')
    })
    started.on('exit', () => {
      if (thread === started) thread = undefined
      rejectAllJobs()
    })
    return started
  }

  function rejectAllJobs(): void {
    const waiting = [...jobs.values()]
    jobs.clear()
    sendersWithJob.clear()
    for (const job of waiting) job.reject(busyError())
  }

  return {
    find(worked: ProofOfWorkInput, bits: number, senderTag: SenderTag) {
      if (leadingZeroBitsOfWork(worked, 0) >= bits) return Promise.resolve(0)
      if (sendersWithJob.has(senderTag)) return Promise.reject(busyError())
      if (closed || bits > nodeWorkBitsMax || jobs.size >= proofOfWorkJobsMax)
        return Promise.reject(busyError())
      return new Promise((resolve, reject) => {
        const job = count++
        jobs.set(job, { senderTag, resolve, reject })
        sendersWithJob.add(senderTag)
        thread ??= startWorkerThread()
        // The thread keeps the process alive only while a job is pending.
        thread.ref()
        const { federationId, name, sequence, ownerKey, nonce } = worked
        const fields = { federationId, name, sequence, ownerKey, nonce }
        thread.postMessage({ job, worked: fields, bits } satisfies ProofOfWorkRequest)
      })
    },
    async close() {
      closed = true
      rejectAllJobs()
      await thread?.terminate()
    },
  }
}

function busyError(): RefusedError {
  return new RefusedError(
    'busy',
    'This node is busy with other registrations. Try again later.',
    60_000,
  )
}
