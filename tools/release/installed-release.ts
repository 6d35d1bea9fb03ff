/** Installs released versions from test/fixtures, so that tests and benchmarks can run them beside the current build. */
import { execFile } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { promisify } from 'node:util'

export type ReleasedCommit = '2cf1d87' | 'f24a687' | 'cc07c4f'

/**
 * Imports a module from an installed version.
 * @param path the module's path, relative to `dist`
 */
export async function importFrom<Module>(
  { folder }: { readonly folder: string },
  path: string,
): Promise<Module> {
  const module = await import(pathToFileURL(join(folder, 'dist', path)).href)
  // Released versions export these internal functions under other names.
  const { forgetfulPlace, readSite, run } = module
  return {
    createInMemoryStorage: forgetfulPlace,
    loadSiteFiles: readSite,
    runCommandLine: run,
    ...module,
  }
}

/** Installs a version with its own dependencies, and caches it for later runs. Returns the folder that contains its `dist`. */
export async function installRelease(commit: ReleasedCommit): Promise<string> {
  const cache = cacheFolder()
  const installation = join(cache, `test-version-${commit}`)
  const folder = join(installation, 'node_modules/rookery')
  if (existsSync(folder)) return folder
  mkdirSync(cache, { recursive: true })
  // The folder gets its final name only when the installation is complete.
  const unfinished = mkdtempSync(`${installation}-`)
  writeFileSync(join(unfinished, 'package.json'), '{ "private": true }')
  const archive = new URL(`../../../test/fixtures/rookery-${commit}.tgz`, import.meta.url)
  const args = ['install', '--no-fund', '--no-audit', '--ignore-scripts', '--prefer-offline']
  const script = process.env.npm_execpath
  const [command, first] = script ? [process.execPath, [script]] : ['npm', []]
  await promisify(execFile)(command, [...first, ...args, fileURLToPath(archive)], {
    cwd: unfinished,
  })
  moveIntoPlace(unfinished, installation)
  return folder
}

/** Builds a version with its tools from the git history, and caches it. Returns undefined if the history lacks it. */
export async function buildReleaseFromHistory(commit: ReleasedCommit): Promise<string | undefined> {
  const folder = join(cacheFolder(), `source-version-${commit}`)
  if (existsSync(folder)) return folder
  const run = promisify(execFile)
  const root = fileURLToPath(new URL('../../..', import.meta.url))
  if (!(await run('git', ['cat-file', '-e', commit], { cwd: root }).catch(() => undefined)))
    return undefined
  mkdirSync(cacheFolder(), { recursive: true })
  const cwd = mkdtempSync(`${folder}-`)
  await run('git', ['clone', '--quiet', '--no-checkout', root, cwd])
  await run('git', ['checkout', '--quiet', commit], { cwd })
  await run(process.execPath, ['tools/run.mjs', 'build'], { cwd })
  moveIntoPlace(cwd, folder)
  return folder
}

function cacheFolder(): string {
  return join(process.env.XDG_CACHE_HOME || join(homedir(), '.cache'), 'rookery')
}

/**
 * Gives a finished installation its final name. If another process has installed the same version meanwhile, its copy
 * is kept.
 */
function moveIntoPlace(unfinished: string, installation: string): void {
  try {
    renameSync(unfinished, installation)
  } catch (error) {
    if (!existsSync(installation)) throw error
    rmSync(unfinished, { recursive: true })
  }
}
