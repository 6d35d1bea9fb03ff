/** Starts a single-node federation on a local mixnet, as a child process. */
import { existsSync } from 'node:fs'
import { dataPaths } from '../../node/keys/data-directory.js'
import { defaultPolicy } from '../../node/membership/default-policy.js'
import { foundSingleMemberFederation } from '../../node/membership/new-data-directory.js'
import { type ChildProgram, startProgramUntilReady } from './child-program.js'

export interface LocalNodeOptions {
  /** The node's data directory. It is initialised if it has no store yet. */
  readonly dataDirectory: string
  readonly apiUrl: string
  readonly logFile: string
  /** The proof of work for a name, in bits. It applies only when the node is initialised. */
  readonly admissionBits?: number
  /** Further options for `rookery-node start`. */
  readonly args?: readonly string[]
  /** Aborts the start. */
  readonly signal?: AbortSignal
}

export interface LocalNode {
  readonly child: ChildProgram
  readonly invite: string
}

export async function startLocalNode(options: LocalNodeOptions): Promise<LocalNode> {
  const { dataDirectory, apiUrl, logFile, args = [], signal } = options
  if (!existsSync(dataPaths(dataDirectory).store)) {
    const { admissionBits = defaultPolicy.admissionBits } = options
    foundSingleMemberFederation({
      dataDirectory,
      admissionBits,
      quarantineMs: defaultPolicy.quarantineMs,
    })
  }
  const child = await startProgramUntilReady({
    program: 'rookery-node',
    args: [
      ...['start', '--json', '--data', dataDirectory],
      ...['--mixnet', 'local', '--mixnet-api', apiUrl, ...args],
    ],
    logFile,
    ...(signal && { signal }),
  })
  return { child, invite: String(child.ready.invite) }
}
