/** A local mixnet with one real node, running in this process, for end-to-end tests. */
import { mkdtempSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { createMixnetAccess } from '../../node/cli/mixnet-options.js'
import { createLoggers } from '../../node/loggers.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { defaultSettings } from '../../node/settings.js'
import { type RunningNode, startNode } from '../../node/start-node.js'
import { startLocalnet } from '../../tools/localnet/index.js'
import { removeTestFolder } from '../support/systems.js'

export interface LocalFederation {
  readonly apiUrl: string
  readonly node: RunningNode
  readonly dataDirectory: string
  /** Releases all resources. It is safe to call if the node is already closed. */
  close(): Promise<void>
}

export async function startLocalFederation(
  admissionBits = 4,
  clock = Date.now,
): Promise<LocalFederation> {
  const folder = temporaryFolder('rookery-net-')
  const mixnet = await startLocalnet({ dataDirectory: join(folder.path, 'mixnet') })
  const { apiUrl } = mixnet
  const release = async () => {
    await mixnet.close()
    folder.remove()
  }
  try {
    const dataDirectory = join(folder.path, 'node')
    foundSingleMemberFederation({ dataDirectory, admissionBits, quarantineMs: 0 })
    const node = await startNode({
      dataDirectory,
      settings: defaultSettings,
      loggers: createLoggers('silent', { write: () => undefined }),
      clock,
      ...createMixnetAccess({ kind: 'local', apiUrl }),
    })
    const close = async () => {
      await node.close()
      await release()
    }
    return { apiUrl, node, dataDirectory, close }
  } catch (error) {
    await release()
    throw error
  }
}

/**
 * Creates a temporary folder whose path is short enough to hold a node's socket. The path of `t.testdir` is too long.
 */
export function temporaryFolder(prefix: string): { readonly path: string; remove(): void } {
  const path = mkdtempSync(join(tmpdir(), prefix))
  return { path, remove: () => removeTestFolder(path) }
}
