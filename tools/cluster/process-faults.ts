/** Simulates a device that sleeps, or is short of processor time, by suspending its process. */
import process from 'node:process'
import { setTimeout as sleep } from 'node:timers/promises'
import type { NymApiDocuments } from '../../client/mixnet/directory-download.js'
import { ClusterError, usageError } from './cluster-error.js'
import { printToStderr } from './command-output.js'
import { createInterruptSignal } from './interruption.js'
import { type FaultJson, injectMixnetFault } from './mixnet-faults.js'

const answerMsMax = 30_000

/**
 * Rotates the keys, and suspends a process for one epoch, after which mixes refuse the keys that it knows. The time
 * really passes, so that the programs that stay awake learn the new keys as usual.
 * @throws ClusterError
 */
export async function sleepThroughKeyChange(api: string, request: FaultJson): Promise<FaultJson> {
  const pid = requireProcess(request)
  await injectMixnetFault(api, { fault: 'rotate-keys' })
  const signal = createInterruptSignal()
  trySignal(pid, 'SIGSTOP')
  try {
    const seconds = await fetchEpochSeconds(api, signal)
    printToStderr(
      `Process ${pid} sleeps for one epoch, ${seconds} s. Press Ctrl-C to wake it earlier.`,
    )
    await sleep(seconds * 1_000, undefined, { signal })
    if (trySignal(pid, 0)) return { ...request, seconds }
  } catch {
    throw new ClusterError(
      signal.aborted
        ? `Process ${pid} woke before its keys expired.`
        : `The nym-api at ${api} does not answer.`,
    )
  } finally {
    trySignal(pid, 'SIGCONT')
  }
  throw new ClusterError(`Process ${pid} has ended.`)
}

/**
 * Lets a process run for only a hundredth of the time.
 * @throws ClusterError
 */
export async function starveProcess(request: FaultJson): Promise<FaultJson> {
  const pid = requireProcess(request)
  const seconds = Number(request.seconds)
  if (!(seconds > 0)) throw usageError('The number of seconds must be above 0.')
  const signal = createInterruptSignal()
  printToStderr(`Process ${pid} is overloaded for ${seconds} s. Press Ctrl-C to end that earlier.`)
  const endMs = performance.now() + seconds * 1_000
  while (performance.now() < endMs) {
    if (signal.aborted) throw new ClusterError(`The overload of process ${pid} has ended early.`)
    if (!trySignal(pid, 'SIGSTOP')) throw new ClusterError(`Process ${pid} has ended.`)
    await sleep(495)
    trySignal(pid, 'SIGCONT')
    await sleep(5)
  }
  return request
}

function requireProcess(request: FaultJson): number {
  if (process.platform === 'win32') throw usageError('This fault does not work on Windows.')
  const pid = Number(request.pid)
  // Zero and negative numbers would mean whole groups of processes.
  if (!Number.isInteger(pid) || pid < 1 || !trySignal(pid, 0))
    throw usageError(`You have no process with the id ${request.pid}.`)
  return pid
}

async function fetchEpochSeconds(api: string, interrupted: AbortSignal): Promise<number> {
  const signal = AbortSignal.any([interrupted, AbortSignal.timeout(answerMsMax)])
  const response = await fetch(new URL('/api/v1/epoch/key-rotation-info', api), { signal })
  const { secs, nanos } = ((await response.json()) as NymApiDocuments['rotation']).epoch_duration
  return secs + nanos / 1e9
}

function trySignal(pid: number, signal: NodeJS.Signals | 0): boolean {
  try {
    return process.kill(pid, signal)
  } catch {
    return false
  }
}
