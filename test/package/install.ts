/** The package as others install it: packed, and put into an empty folder. */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, relative } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { repositoryFile } from '../support/vectors.js'

export const root = fileURLToPath(repositoryFile('.'))
export const run = promisify(execFile)

interface Test {
  teardown(run: () => unknown): void
}

/** A folder outside the repository, whose own packages would hide what is missing. */
export function emptyFolder(t: Test): string {
  const folder = mkdtempSync(join(tmpdir(), 'rookery-package-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Runs npm on a Node.js: the npm that runs these tests, or else the one on the PATH. */
export function npm(args: readonly string[], cwd: string, node = process.execPath) {
  const script = process.env.npm_execpath
  const [command, first] = script ? [node, [script]] : ['npm', []]
  const env = { ...process.env, npm_config_prefer_offline: 'true' }
  return run(command, [...first, ...args], { cwd, env, maxBuffer: 2 ** 26 })
}

export const { version }: { version: string } = JSON.parse(
  readFileSync(join(root, 'package.json'), 'utf8'),
)

/** Makes a release of what is here, but for its images. @returns the package in it */
export async function release(folder: string): Promise<string> {
  const options = ['--draft', '--image', 'none', '--out', folder]
  await run(process.execPath, ['dist/tools/release/main.js', version, ...options], { cwd: root })
  return join(folder, `rookery-${version}.tgz`)
}

/** What git has of this repository, for npm: it clones and builds that. */
export const gitAddress = `git+file://${root}`

/**
 * Makes a folder with a program's package.json, and installs there.
 * @param source a packed file or a git address
 */
export async function install(source: string, app: string, node?: string): Promise<void> {
  mkdirSync(app)
  writeFileSync(join(app, 'package.json'), '{ "private": true, "type": "module" }')
  await npm(['install', source], app, node)
}

/** Of the installed files. A release leaves out of package.json what only builders need. */
export function sumsOf(app: string): readonly string[] {
  const place = join(app, 'node_modules/rookery')
  const files = readdirSync(place, { recursive: true, withFileTypes: true })
    .filter((one) => one.isFile() && one.name !== 'package.json')
    .map(({ parentPath, name }) => join(parentPath, name))
  return files.sort().map((file) => {
    const sum = createHash('sha256').update(readFileSync(file)).digest('hex')
    return `${sum}  ${relative(place, file)}`
  })
}

/** Writes a program whose users talk on a cluster of its own. It prints what arrived: {@link talked}. */
export function writeTalk(app: string): void {
  writeFileSync(
    join(app, 'talk.js'),
    `import { startCluster } from 'rookery/testing'
    const cluster = await startCluster({ users: ['alice', 'bob'] })
    const { alice, bob } = cluster.users
    await alice.send('bob', 'hello from a package')
    for await (const message of bob.messages()) {
      console.log(message.sender, message.text)
      break
    }
    await cluster.close()`,
  )
}
export const talked = 'alice hello from a package\n'
