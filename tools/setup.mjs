// Provides what every command of package.json needs: the packages of package-lock.json, and an up-to-date build. This
// file is plain JavaScript without dependencies, because nothing is installed yet when it runs.
import { spawnSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { fail, printNotice, runNpm } from './current-node.mjs'

export const root = fileURLToPath(new URL('..', import.meta.url))

const hasPrebuiltSqlite = /^(linux|darwin|win32)-(x64|arm64)$/.test(
  `${process.platform}-${process.arch}`,
)
/**
 * `npm ci` runs node-gyp for better-sqlite3, which fails without Python, build tools and the headers of Node.js, even if
 * there is nothing to compile.
 */
const withoutBuildTools = hasPrebuiltSqlite ? ['--ignore-scripts'] : []

/**
 * Installs the locked packages, unless node_modules already has them.
 * @param options further options for `npm ci`
 */
export function ensureInstalled(options = []) {
  if (isInstalled()) return
  printNotice('Installing packages (about a minute the first time) …')
  // After `npm ci`, npm runs `prepare`. This variable keeps that from starting a build that the caller may not want.
  process.env.ROOKERY_SETUP = 'running'
  const args = ['ci', '--no-fund', '--no-audit', ...withoutBuildTools, ...options]
  const { status } = runNpm(args, { cwd: root })
  delete process.env.ROOKERY_SETUP
  if (status !== 0) fail('Installing failed; see the messages above.')
}

function isInstalled() {
  try {
    const wanted = read('package-lock.json').packages
    const present = read('node_modules/.package-lock.json').packages
    return Object.entries(wanted).every(
      ([path, { version, optional }]) =>
        path === '' || optional === true || present[path]?.version === version,
    )
  } catch {
    return false
  }
}

function read(file) {
  return JSON.parse(readFileSync(join(root, file), 'utf8'))
}

const sourceFolders = ['proto', 'cluster', 'client', 'node', 'tools', 'test']
const generated = join(root, 'proto/generated')

/**
 * The stamp files that mark a complete build. tools/build.mjs writes one of them last, depending on the kind of build.
 */
export const wholeStamp = 'dist/.built'
export const packageStamp = 'dist/.built-package'

/**
 * Builds dist/, unless it is newer than every source file and folder. Folders count because deleting a file changes
 * their time.
 * @param what `whole` includes the tests and a type check. `programs` is quicker, but keeps an earlier whole build up
 *   to date. Only `package` can be packed.
 */
export function ensureBuilt(what = 'whole') {
  const isWhole = what === 'whole' || (what === 'programs' && existsSync(join(root, wholeStamp)))
  const stamp = join(root, isWhole ? wholeStamp : packageStamp)
  const builtMs = existsSync(stamp) ? statSync(stamp).mtimeMs : 0
  if (newestSourceMs() < builtMs) return
  printNotice('Building …')
  const options = isWhole ? [] : ['--package']
  const { status } = spawnSync(process.execPath, [join(root, 'tools/build.mjs'), ...options], {
    cwd: root,
    stdio: ['ignore', 2, 2],
  })
  if (status !== 0) fail('The build failed; see the messages above.')
}

function newestSourceMs() {
  let newest = 0
  for (const file of ['tsconfig.json', 'package-lock.json']) {
    newest = Math.max(newest, statSync(join(root, file)).mtimeMs)
  }
  for (const folder of sourceFolders) {
    newest = Math.max(newest, statSync(join(root, folder)).mtimeMs)
    for (const entry of readdirSync(join(root, folder), { recursive: true, withFileTypes: true })) {
      if (!entry.isDirectory() && !/\.(tsx?|mjs|js|proto|css|html|svg)$/.test(entry.name)) continue
      // Generated files are skipped, because the build itself writes them.
      if (join(entry.parentPath, entry.name).startsWith(generated)) continue
      newest = Math.max(newest, statSync(join(entry.parentPath, entry.name)).mtimeMs)
    }
  }
  return newest
}
