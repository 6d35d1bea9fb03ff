/** Runs the local mixnet in a separate process, as users run it. */
import { join } from 'node:path'
import { startProgramUntilReady } from '../cluster/child-program.js'
import { createTemporaryFolder } from './temporary-folder.js'

export interface MixnetProcess {
  readonly apiUrl: string
  readonly gateways: readonly { readonly identity: string }[]
  stop(): Promise<void>
}

/**
 * Starts `rookery-cluster mixnet`.
 * @param args further options for that command
 */
export async function startMixnetProcess(...args: string[]): Promise<MixnetProcess> {
  const folder = createTemporaryFolder()
  const child = await startProgramUntilReady({
    program: 'rookery-cluster',
    args: ['mixnet', '--api-port', '0', '--json', ...args],
    logFile: join(folder.path, 'mixnet.log'),
  })
  const { apiUrl, gateways } = child.ready
  return {
    apiUrl: String(apiUrl),
    gateways: gateways as MixnetProcess['gateways'],
    stop: async () => {
      await child.stop()
      folder.remove()
    },
  }
}
