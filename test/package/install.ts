/** Packs the package and installs it into an empty folder, as users do. */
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

/** Creates a folder outside the repository, whose own packages would hide missing dependencies. */
export function emptyFolder(t: Test): string {
  const folder = mkdtempSync(join(tmpdir(), 'rookery-package-'))
  t.teardown(() => rmSync(folder, { recursive: true, force: true }))
  return folder
}

/** Runs npm on the given Node.js. It uses the npm that runs these tests, or else the one on the PATH. */
export function npm(args: readonly string[], cwd: string, node = process.execPath) {
  const script = process.env.npm_execpath
  const [command, first] = script ? [node, [script]] : ['npm', []]
  const env = { ...process.env, npm_config_prefer_offline: 'true' }
  return run(command, [...first, ...args], { cwd, env, maxBuffer: 2 ** 26 })
}

export const { version }: { version: string } = JSON.parse(
  readFileSync(join(root, 'package.json'), 'utf8'),
)

/**
 * Builds a release of the working tree, without its container images.
 * @returns The path of the packed package.
 */
export async function release(folder: string): Promise<string> {
  const options = ['--draft', '--image', 'none', '--out', folder]
  await run(process.execPath, ['dist/tools/release/main.js', version, ...options], { cwd: root })
  return join(folder, `rookery-${version}.tgz`)
}

/** The git URL of this repository. npm clones and builds its committed state. */
export const gitAddress = `git+file://${root}`

/**
 * Creates a folder with an application's package.json, and installs the package there.
 * @param source A packed file or a git URL.
 */
export async function install(source: string, app: string, node?: string): Promise<void> {
  mkdirSync(app)
  writeFileSync(join(app, 'package.json'), '{ "private": true, "type": "module" }')
  await npm(['install', source], app, node)
}

/**
 * Returns the checksums of the installed files. package.json is skipped, because a release removes the fields that only
 * a build needs.
 */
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

/**
 * Writes a program whose users exchange a message on their own cluster. It prints the received message, which should
 * equal {@link expectedChatOutput}.
 */
export function writeChatProgram(app: string): void {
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
export const expectedChatOutput = 'alice hello from a package\n'
