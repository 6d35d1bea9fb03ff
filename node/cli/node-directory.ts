/** Helpers for commands that work on the data directory of an existing node, running or not. */

import { quoteForShell } from '../../client/platform/command-line/shell-commands.js'
import { pathExists } from '../../client/platform/files/folders.js'
import { storeName } from '../backup/content.js'
import { hasContent } from '../damage/old-store.js'
import { describeFinding } from '../damage/remedies.js'
import { type DataPaths, dataPaths } from '../keys/data-directory.js'
import { missingNodeMessage } from '../membership/new-data-directory.js'
import { askOperatorJson } from '../operator/client.js'
import { OperatorError } from '../operator/protocol.js'
import { type NameStore, openNameStore } from '../store/store.js'
import { type CliOptions, dataDirectoryOf, UsageError } from './options.js'

/**
 * Returns the `--data` or `--config` argument for a command suggested in a message, so that it addresses the same node.
 */
export function formatDataOption(cliOptions: CliOptions): string {
  const file = cliOptions.text('config')
  return file === undefined
    ? `--data ${quoteForShell(dataDirectoryOf(cliOptions))}`
    : `--config ${quoteForShell(file)}`
}

/**
 * Returns the paths in the selected data directory.
 * @throws UsageError if the directory holds no node
 */
export function requireInitialisedDataPaths(cliOptions: CliOptions): DataPaths {
  const paths = dataPaths(dataDirectoryOf(cliOptions))
  if (!pathExists(paths.store, '--data')) throw new UsageError(missingNodeMessage(paths))
  if (hasContent(paths.store)) return paths
  throw new Error(describeFinding(paths, { file: storeName, state: 'empty' }))
}

/** Runs `read` on a read-only connection to the node's store. The node may be running. */
export function withReadOnlyStore<Result>(
  paths: DataPaths,
  read: (store: NameStore) => Result,
): Result {
  const store = openNameStore(paths.store, { readonly: true })
  try {
    return read(store)
  } finally {
    store.close()
  }
}

/**
 * Sends a request to the running node over its operator socket, and returns the answer.
 * @throws NotRunningError, or OperatorError with the node's error message
 */
export async function askRunningNode(
  paths: DataPaths,
  ask: string,
  args: object = {},
  onProgress?: (progress: unknown) => void,
): Promise<Record<string, unknown>> {
  const answer = await askOperatorJson(paths.operatorSocket, ask, args, onProgress)
  if (answer !== undefined) return answer
  throw new NotRunningError(
    `The node in ${paths.directory} is not running. Start it: rookery-node start --data ${quoteForShell(paths.directory)}`,
  )
}

/** The command needs a running node, and there is none. The program exits with code 3. */
export class NotRunningError extends OperatorError {
  override readonly name = 'NotRunningError'
}
