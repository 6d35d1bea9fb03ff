/** Plays many seeds on worker threads. The results do not depend on the number of threads. */
import { Worker } from 'node:worker_threads'
import type { ScenarioOptions } from './make-scenario.js'
import type { SeedRangeTask, WorldVerdict } from './verdict.js'
import type { WorldFault } from './world.js'

/** The number of seeds in one task for a worker, which is a few hundred milliseconds of work. */
const taskSeeds = 20

/**
 * A world's objects all die when it ends. With a young generation this large, few survive long enough for the garbage
 * collector to copy them.
 */
const resourceLimits = { maxYoungGenerationSizeMb: 192 }

export interface RunOptions {
  readonly from: number
  readonly seeds: number
  readonly wish: ScenarioOptions
  readonly threads: number
  readonly planted?: WorldFault | undefined
  /**
   * Receives the verdicts of each task, in no particular order.
   * @returns whether to continue
   */
  readonly onVerdicts: (verdicts: readonly WorldVerdict[]) => boolean
}

/** Resolves when all seeds have been played, or `onVerdicts` has returned false and the running tasks have ended. */
export async function runSeeds(options: RunOptions): Promise<void> {
  const { wish, planted, onVerdicts } = options
  const end = options.from + options.seeds
  let next = options.from
  let isStopped = false

  function takeNextSeedRange(): SeedRangeTask | undefined {
    if (isStopped || next >= end) return undefined
    const from = next
    next = Math.min(end, next + taskSeeds)
    return { from, count: next - from, wish, planted }
  }

  async function runWorkerUntilNoTasksLeft(): Promise<void> {
    const worker = new Worker(new URL('./worker.js', import.meta.url), { resourceLimits })
    try {
      for (let task = takeNextSeedRange(); task !== undefined; task = takeNextSeedRange()) {
        if (!onVerdicts(await runTask(worker, task))) isStopped = true
      }
    } finally {
      await worker.terminate()
    }
  }

  await Promise.all(Array.from({ length: options.threads }, runWorkerUntilNoTasksLeft))
}

function runTask(worker: Worker, task: SeedRangeTask): Promise<readonly WorldVerdict[]> {
  return new Promise((resolve, reject) => {
    const settle = (finish: () => void) => {
      worker.off('message', onMessage)
      worker.off('error', onError)
      finish()
    }
    const onMessage = (verdicts: readonly WorldVerdict[]) => settle(() => resolve(verdicts))
    const onError = (error: Error) => settle(() => reject(error))
    worker.on('message', onMessage)
    worker.on('error', onError)
    worker.postMessage(task)
  })
}
