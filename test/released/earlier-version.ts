/** Released versions, which tests run beside the current build. */
import { fileURLToPath } from 'node:url'
import * as library from '../../client/library/index.js'
import {
  importFrom,
  installRelease,
  type ReleasedCommit,
} from '../../tools/release/installed-release.js'
import { repositoryFile } from '../support/vectors.js'

export { importFrom }

export interface Version {
  /** Undefined for the current build. */
  readonly commit?: ReleasedCommit
  /** The folder of its package, which contains `dist`. */
  readonly folder: string
  /** The result of `import 'rookery'`. It has the current types, although an older version may offer less. */
  readonly library: typeof library
}

export const currentVersion: Version = { folder: fileURLToPath(repositoryFile('.')), library }

export async function earlierVersion(commit: ReleasedCommit): Promise<Version> {
  const folder = await installRelease(commit)
  return { commit, folder, library: await importFrom({ folder }, 'client/library/index.js') }
}
