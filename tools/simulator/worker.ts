/** The worker thread, which plays the seeds of each task that it receives. */
import { parentPort } from 'node:worker_threads'
import '../../node/keys/sha256.js'
import { type SeedRangeTask, simulateSeedRange } from './verdict.js'

parentPort?.on('message', (task: SeedRangeTask) => parentPort?.postMessage(simulateSeedRange(task)))
