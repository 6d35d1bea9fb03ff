/** The worker thread that computes proofs of work, one after the other. */
import { parentPort } from 'node:worker_threads'
import { searchProofOfWorkCounter } from '../../proto/names/proof-of-work.js'
import type { ProofOfWorkRequest, ProofOfWorkResult } from './proof-of-work-messages.js'

const port = parentPort
if (port === null) throw new Error('This is a worker')

port.on('message', ({ job, worked, bits }: ProofOfWorkRequest) => {
  const search = searchProofOfWorkCounter(worked, bits)
  for (;;) {
    const { done, value } = search.next()
    if (!done) continue
    port.postMessage({ job, counter: value } satisfies ProofOfWorkResult)
    return
  }
})
