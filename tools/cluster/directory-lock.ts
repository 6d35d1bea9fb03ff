/**
 * Waits for the previous cluster in a directory to end. A cluster takes some seconds to stop after `down` or after its
 * terminal is closed. If its process was killed, its nodes and its mixnet still need that time.
 */
import { existsSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import {
  acquireExclusiveFileLock,
  type ExclusiveFileLock,
  LockedError,
} from '../../client/platform/sqlite/file-lock.js'
import { dataPaths } from '../../node/keys/data-directory.js'
import { mixnetLockPath } from '../localnet/store/storage.js'
import { ClusterError } from './cluster-error.js'
import { type ClusterPaths, type ClusterPlan, formatPathForShell } from './cluster-plan.js'
import { askCluster } from './control-client.js'

/** The longest wait, which is longer than a child process may take to stop. */
const timeoutMs = 20_000
const pollIntervalMs = 200

export interface HandoverOptions {
  readonly signal: AbortSignal
  readonly onEvent: (source: string, text: string) => void
}

/**
 * Locks the cluster's directory, waiting if its holder is just starting or stopping.
 * @throws ClusterError naming the process that holds the directory, or the signal's reason
 */
export async function lockClusterDirectory(
  paths: ClusterPaths,
  options: HandoverOptions,
): Promise<ExclusiveFileLock> {
  return retryWhileHeld(options, async () => {
    try {
      return acquireExclusiveFileLock(paths.lock)
    } catch (error) {
      if (!(error instanceof LockedError)) throw error
    }
    const holderStatus = await askCluster(paths, { ask: 'status' }).catch(() => undefined)
    const isPassing = holderStatus === undefined || holderStatus.stopping === true
    return new LockHeld(alreadyRunningError(paths, holderStatus), isPassing)
  })
}

/**
 * Waits until the previous cluster's nodes and mixnet have released their locks. The caller must hold the directory's
 * lock.
 * @throws ClusterError if one of them keeps running, or the signal's reason
 */
export async function waitForPreviousCluster(
  paths: ClusterPaths,
  { nodes }: ClusterPlan,
  options: HandoverOptions,
): Promise<void> {
  const locks = nodes.map(({ name }) => dataPaths(paths.node(name)).lock)
  for (const lock of [...locks, mixnetLockPath(paths.mixnet)])
    await retryWhileHeld(options, async () => checkWhetherLockIsHeld(lock))
}

/** The result of an attempt that found a lock held by another process. */
class LockHeld {
  constructor(
    readonly reason: Error,
    /** Whether the lock may be released soon, so that waiting makes sense. */
    readonly isPassing = true,
  ) {}
}

function checkWhetherLockIsHeld(path: string): undefined | LockHeld {
  try {
    if (existsSync(path)) acquireExclusiveFileLock(path).release()
    return undefined
  } catch (error) {
    if (error instanceof LockedError) return new LockHeld(new ClusterError(error.message))
    throw error
  }
}

async function retryWhileHeld<Result>(
  { signal, onEvent }: HandoverOptions,
  attempt: () => Promise<Result | LockHeld>,
): Promise<Result> {
  const endMs = performance.now() + timeoutMs
  for (let attempts = 0; ; attempts++) {
    const found = await attempt()
    if (!(found instanceof LockHeld)) return found
    if (!found.isPassing || performance.now() > endMs) throw found.reason
    if (attempts === 0) onEvent('cluster', 'waiting for the previous one to end')
    await pause(pollIntervalMs, undefined, { signal })
  }
}

function alreadyRunningError(
  paths: ClusterPaths,
  holderStatus: Readonly<Record<string, unknown>> | undefined,
): ClusterError {
  const shown = formatPathForShell(paths.directory)
  const holder =
    holderStatus === undefined
      ? 'another process, which is just starting or stopping'
      : `process ${holderStatus.pid}, since ${holderStatus.since}`
  const advice = `To see it: rookery-cluster status --data ${shown}. To stop it: rookery-cluster down --data ${shown}`
  return new ClusterError(`A cluster is already running in ${shown} (${holder}). ${advice}`)
}
