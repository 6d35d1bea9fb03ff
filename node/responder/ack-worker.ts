/** The entry point of a thread that builds acks for `ack-pool.ts`. */
import { parentPort } from 'node:worker_threads'
import type { AckBatch, AckOrder } from './ack-pool.js'
import { acksPerBatch } from './limits.js'
import { buildAck } from './packets.js'

parentPort?.on('message', ({ generation, plan }: AckOrder) => {
  const acks = Array.from({ length: acksPerBatch }, () => buildAck(plan))
  parentPort?.postMessage({ generation, acks } satisfies AckBatch)
})
setImmediate(() => parentPort?.postMessage('loaded'))
