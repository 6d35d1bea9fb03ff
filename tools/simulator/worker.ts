/** The worker thread, which plays the seeds of each task that it receives. */
import { parentPort } from 'node:worker_threads'
import '../../node/keys/sha256.js'
import { loadPlayersFor } from './faults/load-players.js'
import type { SeedRangeTask } from './verdict.js'

parentPort?.on('message', async (task: SeedRangeTask) => {
  const { simulateSeedRange } = await loadPlayersFor(task.planted)
  parentPort?.postMessage(simulateSeedRange(task))
})
