import type { Cluster } from './cluster.js'

/**
 * Waits until the cluster should shut down.
 * @returns the reason if it cannot continue, or undefined after `down` or an interrupt
 */
export function waitForShutdown(
  { over }: Pick<Cluster, 'over'>,
  interrupted: AbortSignal,
): Promise<string | undefined> {
  return new Promise((resolve) => {
    if (interrupted.aborted) resolve(undefined)
    interrupted.addEventListener('abort', () => resolve(undefined), { once: true })
    over.then(resolve)
  })
}
