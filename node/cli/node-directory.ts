/** What commands do with a data directory that has, or had, a node. */

import { shellWord } from '../../client/platform/command-line/shell-words.js'
import { isThere } from '../../client/platform/files/folders.js'
import { type DataPaths, dataPaths } from '../keys/data-directory.js'
import { noNodeSentence } from '../membership/new-data-directory.js'
import { askOperatorJson } from '../operator/client.js'
import { OperatorError } from '../operator/protocol.js'
import { openStore, type Store } from '../store/store.js'
import { type Chosen, dataDirectoryOf, UsageError } from './options.js'

/** For a command that a sentence proposes: so it finds the node that this one is about. */
export function typedPlace(chosen: Chosen): string {
  const file = chosen.text('config')
  return file === undefined
    ? `--data ${shellWord(dataDirectoryOf(chosen))}`
    : `--config ${shellWord(file)}`
}

/** @throws UsageError where there is no node */
export function initialisedPaths(chosen: Chosen): DataPaths {
  const paths = dataPaths(dataDirectoryOf(chosen))
  if (isThere(paths.store, '--data')) return paths
  throw new UsageError(noNodeSentence(paths))
}

/** Reads a node's store, also while it runs. */
export function withStore<Result>(paths: DataPaths, read: (store: Store) => Result): Result {
  const store = openStore(paths.store, { readonly: true })
  try {
    return read(store)
  } finally {
    store.close()
  }
}

/** @throws NotRunningError, OperatorError with the node's own words */
export async function askRunning(
  paths: DataPaths,
  ask: string,
  given: object = {},
  onProgress?: (progress: unknown) => void,
): Promise<Record<string, unknown>> {
  const answer = await askOperatorJson(paths.operatorSocket, ask, given, onProgress)
  if (answer !== undefined) return answer
  throw new NotRunningError(
    `The node in ${paths.directory} is not running. Start it: rookery-node start --data ${shellWord(paths.directory)}`,
  )
}

/** Exit code 3. */
export class NotRunningError extends OperatorError {
  override readonly name = 'NotRunningError'
}
