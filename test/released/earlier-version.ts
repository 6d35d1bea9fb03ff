/** Installs released versions from test/fixtures, so that tests can run them beside the current build. */
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath, pathToFileURL } from 'node:url'
import * as library from '../../client/library/index.js'
import { npm } from '../package/install.js'
import { repositoryFile } from '../support/vectors.js'

export interface Version {
  /** The folder of its package, which contains `dist`. */
  readonly folder: string
  /** The result of `import 'rookery'`. It has the current types, although an earlier version may offer less. */
  readonly library: typeof library
}

export const currentVersion: Version = { folder: fileURLToPath(repositoryFile('.')), library }

/** Imports a module of a version. @param path relative to `dist` */
export function importFrom<Module>(
  { folder }: Pick<Version, 'folder'>,
  path: string,
): Promise<Module> {
  return import(pathToFileURL(join(folder, 'dist', path)).href)
}

/** Installs a version with its own dependencies, and caches the installation for later runs. */
export async function earlierVersion(commit: '2cf1d87' | 'f24a687'): Promise<Version> {
  const cache = join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'rookery')
  const installation = join(cache, `test-version-${commit}`)
  const folder = join(installation, 'node_modules/rookery')
  if (!existsSync(folder)) {
    mkdirSync(cache, { recursive: true })
    // The folder gets its final name only when the installation is complete.
    const unfinished = mkdtempSync(`${installation}-`)
    writeFileSync(join(unfinished, 'package.json'), '{ "private": true }')
    const archive = fileURLToPath(repositoryFile(`test/fixtures/rookery-${commit}.tgz`))
    await npm(['install', '--no-fund', '--no-audit', '--ignore-scripts', archive], unfinished)
    moveIntoPlace(unfinished, installation)
  }
  return { folder, library: await importFrom({ folder }, 'client/library/index.js') }
}

/** Another test may have installed the same version in the meantime. */
function moveIntoPlace(unfinished: string, installation: string): void {
  try {
    renameSync(unfinished, installation)
  } catch (error) {
    if (!existsSync(installation)) throw error
    rmSync(unfinished, { recursive: true })
  }
}
