/**
 * Waits for the previous cluster in a directory to end. A cluster takes some seconds to stop after `down` or after its
 * terminal is closed. If its process was killed, its nodes and its mixnet still need that time.
 */
import { existsSync } from 'node:fs'
import { setTimeout as pause } from 'node:timers/promises'
import { dataPaths } from '../../node/keys/data-directory.js'
import { type Lock, LockedError, takeLock } from '../../node/store/lock.js'
import { DirectoryInUseError, lockDirectory } from '../localnet/store/directory-lock.js'
import { ClusterError } from './cluster-error.js'
import { type ClusterPaths, type ClusterPlan, shownPath } from './cluster-plan.js'
import { askCluster } from './control-client.js'

/** The longest wait, which is longer than a child process may take to stop. */
const patienceMs = 20_000
const lookMs = 200

export interface HandoverOptions {
  readonly signal: AbortSignal
  readonly onEvent: (source: string, text: string) => void
}

/**
 * Locks the cluster's directory, waiting if its holder is just starting or stopping.
 * @throws ClusterError naming the process that holds the directory, or the signal's reason
 */
export async function takeDirectory(paths: ClusterPaths, options: HandoverOptions): Promise<Lock> {
  return patiently(options, async () => {
    try {
      return takeLock(paths.lock)
    } catch (error) {
      if (!(error instanceof LockedError)) throw error
    }
    const who = await askCluster(paths, { ask: 'status' }).catch(() => undefined)
    const isPassing = who === undefined || who.stopping === true
    return new Held(heldBy(paths, who), isPassing)
  })
}

/**
 * Waits until the previous cluster's nodes and mixnet have released their locks. The caller must hold the directory's
 * lock.
 * @throws ClusterError if one of them keeps running, or the signal's reason
 */
export async function untilLeft(
  paths: ClusterPaths,
  { nodes }: ClusterPlan,
  options: HandoverOptions,
): Promise<void> {
  for (const { name } of nodes) {
    const { lock } = dataPaths(paths.node(name))
    await patiently(options, async () =>
      existsSync(lock) ? tried(() => takeLock(lock)) : undefined,
    )
  }
  const { mixnet } = paths
  await patiently(options, async () =>
    existsSync(mixnet) ? tried(async () => ({ release: await lockDirectory(mixnet) })) : undefined,
  )
}

/** The result of an attempt that found a lock held by another process. */
class Held {
  constructor(
    readonly reason: Error,
    /** Whether the lock may be released soon, so that waiting makes sense. */
    readonly isPassing = true,
  ) {}
}

async function tried(
  take: () => { release(): unknown } | Promise<{ release(): unknown }>,
): Promise<undefined | Held> {
  try {
    await (await take()).release()
    return undefined
  } catch (error) {
    const isHeld = error instanceof LockedError || error instanceof DirectoryInUseError
    if (isHeld) return new Held(new ClusterError(error.message))
    throw error
  }
}

async function patiently<Result>(
  { signal, onEvent }: HandoverOptions,
  look: () => Promise<Result | Held>,
): Promise<Result> {
  const endMs = performance.now() + patienceMs
  for (let looks = 0; ; looks++) {
    const found = await look()
    if (!(found instanceof Held)) return found
    if (!found.isPassing || performance.now() > endMs) throw found.reason
    if (looks === 0) onEvent('cluster', 'waiting for the previous one to end')
    await pause(lookMs, undefined, { signal })
  }
}

function heldBy(
  paths: ClusterPaths,
  who: Readonly<Record<string, unknown>> | undefined,
): ClusterError {
  const shown = shownPath(paths.directory)
  const holder =
    who === undefined
      ? 'another process, which is just starting or stopping'
      : `process ${who.pid}, since ${who.since}`
  const way = `To see it: rookery-cluster status --data ${shown}. To stop it: rookery-cluster down --data ${shown}`
  return new ClusterError(`A cluster is already running in ${shown} (${holder}). ${way}`)
}
