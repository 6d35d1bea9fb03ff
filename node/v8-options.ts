import process from 'node:process'
import { setFlagsFromString } from 'node:v8'

/**
 * The V8 options with which rookery-node runs. The first lines of main.ts and tools/bin/rookery-node.mjs repeat them,
 * and code that starts a node as a child process passes them.
 *
 * The objects that a node allocates for one message are garbage before the next. A young generation fixed at 16 MiB is
 * collected a sixteenth as often as one of 1 MiB, and so little survives that parallel scavenging costs more than it
 * saves. The size can only be set before the process starts.
 *
 * By default, the old generation may grow fourfold between collections, which costs a saturated node about 100 MB.
 */
export const v8Options = [
  '--no-parallel-scavenge',
  '--min-semi-space-size=16',
  '--max-semi-space-size=16',
  '--heap-growing-percent=30',
] as const

/**
 * Stops our options from overriding the `resourceLimits` of threads that start later, which costs a busy thread 50 MB.
 * V8 reads these sizes when it creates a heap, so running threads keep theirs.
 */
export function resetYoungGenerationForNewThreads(): void {
  if (v8Options.every((option) => process.execArgv.includes(option)))
    setFlagsFromString('--min-semi-space-size=0 --max-semi-space-size=0')
}
